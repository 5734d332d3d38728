// SPDX-License-Identifier: MIT
#pragma once

#include "kparse/analysis/file_info.h"

namespace kparse::capture {

/// Whether the file merely ends inside its last packet, as it does if tcpdump was killed or is still writing.
/// This goes by the reason's text, because saved summaries have nothing else.
[[nodiscard]] inline bool is_cut_last_packet(const Damage& damage) noexcept {
  return damage.reason.starts_with("cut off inside ") || damage.reason.starts_with("truncated dump file");  // libpcap's
}

}  // namespace kparse::capture
