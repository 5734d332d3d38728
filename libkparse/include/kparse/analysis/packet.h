// SPDX-License-Identifier: MIT
// A packet as a capture file holds it.
#pragma once

#include <cstdint>
#include <string_view>

#include "kparse/bytes.h"
#include "kparse/stamp.h"

namespace kparse::capture {

/// Times are within this distance of 1970, from 1823 to 2116, so that the difference of two does not overflow.
inline constexpr std::int64_t max_time_ns = (std::int64_t{1} << 62) - 1;
[[nodiscard]] constexpr bool is_time(std::int64_t ns) noexcept { return ns >= -max_time_ns && ns <= max_time_ns; }

struct Packet {
  Bytes data;                     ///< what was captured; valid until the next packet of the same file is asked for
  std::uint32_t wire_length = 0;  ///< length on the wire; more than data.size() when the snapshot length cut it
  std::uint16_t link_type = 0;    ///< LINKTYPE_ number (https://www.tcpdump.org/linktypes.html)
  Stamp stamp;                    ///< file: place in the order in which the files were given
  std::uint32_t interface = 0;    ///< of a pcapng, counted from 0 over all its sections
  /// The capture point. Files and interfaces that have packets in common get different numbers, which grow in the order
  /// in which they were given; all others have 0.
  std::uint32_t view = 0;
  std::string_view comment = {};  ///< Its first comment in a pcapng. Valid as long as `data`.
  bool selected = false, redacted = false;  ///< As in FileInfo, for its section of a pcapng.

  /// Set in `view` for a file that has another's sequence numbers but not its content, as generated captures do.
  static constexpr std::uint32_t unrelated_view = 1u << 31;
};

}  // namespace kparse::capture
