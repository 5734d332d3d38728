// SPDX-License-Identifier: GPL-2.0-or-later
// Keeps decompressed batches for as long as the packet's tree. They share one tab of the byte view, because the GUI
// takes seconds to make thousands of tabs.
#pragma once

#include <cstdint>

#include "compat.h"
#include "kparse/bytes.h"

namespace kparse::dissector {

/// Call it before each packet, with the size of its tab. A tree that is not displayed needs none.
void begin_decompressed_bytes(std::uint64_t tab_size) noexcept;

struct KeptBatch {
  tvbuff_t* tvb = nullptr;  ///< Null if the packet's batches together exceed kparse.max_uncompressed.
  int at = 0;
};
[[nodiscard]] KeptBatch keep_decompressed(Bytes bytes, tvbuff_t* parent, packet_info* pinfo);

}  // namespace kparse::dissector
