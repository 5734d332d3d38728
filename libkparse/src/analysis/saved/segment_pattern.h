// SPDX-License-Identifier: MIT
// Predicts the next segments of a connection, so that a log has only the length of most, and no ordinary bare ACKs.
//
// A replay thus knows when data was sent, and every gap, retransmission, zero window, SYN, FIN and RST. It does not
// know when data was acknowledged, or the size of an open window. These are measured in the shard.
#pragma once

#include <algorithm>
#include <array>
#include <string_view>

#include "analysis/saved/events.h"
#include "model/network/ports.h"

namespace kparse::analysis::parts {

/// Whether the connections from one host to `server` may be in several shards, so that a log needs all their segments.
/// ConnectionSplit may take such a port for the client's.
[[nodiscard]] inline bool may_span_shards(std::string_view server) noexcept { return model::port_of(server) >= 32'768; }

class SegmentPattern {
 public:
  /// Whether the segment only continues its stream, and acknowledges nothing that the capture lacks.
  [[nodiscard]] bool is_ordinary(const SegmentSeen& s) const noexcept {
    const Stream &own = streams_[s.direction & 1], &other = streams_[~s.direction & 1];
    return own.is_flowing && other.is_flowing && is_plain(s) && s.offset == own.end && s.acknowledged <= other.end;
  }

  /// For each segment that the log has in full.
  void add(const SegmentSeen& s) noexcept {
    Stream& own = streams_[s.direction & 1];
    own.is_flowing = is_plain(s);
    own.window = s.window;
    const bool has_data = s.length > 0 && !s.keepalive && !s.has(SegmentSeen::rst);
    if (s.placed && has_data) own.end = std::max(own.end, s.offset + s.length);
  }

  /// Returns what a NextSegment stands for.
  SegmentSeen add(const NextSegment& next, const Stamp& at) noexcept {
    Stream& own = streams_[next.is_second ? 1 : 0];
    own.end += next.length;
    return {.at = at,
            .direction = next.is_second ? 1 : 0,
            .flags = SegmentSeen::ack,
            .placed = true,
            .acknowledges = true,
            .offset = own.end - next.length,
            .length = next.length,
            .acknowledged = streams_[next.is_second ? 0 : 1].end,
            .window = own.window};
  }

 private:
  struct Stream {
    std::uint64_t end = 0;
    std::uint32_t window = 0;
    bool is_flowing = false;  ///< Its newest segment was plain.
  };

  static bool is_plain(const SegmentSeen& s) noexcept {
    const bool only_acknowledges = (s.flags & ~SegmentSeen::psh) == SegmentSeen::ack && s.acknowledges;
    const bool is_new = s.placed && !s.again && !s.keepalive;
    return only_acknowledges && is_new && s.window > 0 && !s.reset_ignored;
  }

  std::array<Stream, 2> streams_;
};

}  // namespace kparse::analysis::parts
