// SPDX-License-Identifier: MIT
#pragma once

#include "kparse/analysis/file_info.h"

namespace kparse::capture {

/// Whether the file merely ends inside its last packet or compressed block, as it does if tcpdump was killed or is
/// still writing. This goes by the reason's text, because saved summaries have nothing else.
[[nodiscard]] inline bool is_cut_last_packet(const Damage& damage) noexcept {
  return damage.reason.starts_with("cut off inside ") || damage.reason.ends_with(" data ends early") ||
         damage.reason.starts_with("truncated dump file");  // libpcap's
}

/// Whether part of the file could not be read, because of an error, damage or a limit.
[[nodiscard]] inline bool is_unfinished(const FileInfo& file) noexcept {
  return !file.error.empty() || (file.damage && !is_cut_last_packet(*file.damage));
}

}  // namespace kparse::capture
