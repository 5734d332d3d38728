// SPDX-License-Identifier: MIT
// All of it put together: files in, streams out.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "capture/net/decoder.h"
#include "capture/lookahead.h"
#include "capture/tcp/tcp.h"
#include "capture/file/timeline.h"

namespace kparse::capture {

struct CaptureStats {
  std::uint64_t packets = 0;  ///< that passed the filter
  std::uint64_t tcp = 0;      ///< of these (datagrams put together from fragments: with their last fragment)
  std::uint64_t other = 0;
  std::uint64_t fragments = 0;  ///< that didn't complete a datagram
  std::uint64_t undecodable = 0;
};

/// Not thread-safe. A time range is not applied here: conversations are numbered before it counts, so whoever sees the
/// events drops those outside.
class Capture {
 public:
  Capture(std::vector<std::string> names, StreamHandler& handler, TimelineOptions timeline = {}, TcpOptions tcp = {})
      : timeline_(std::move(names), timeline),
        tcp_(handler, tcp),
        lookahead_(timeline_, tcp_, handler),
        look_ahead_from_(tcp.short_cut ? Lookahead::worth_from : SIZE_MAX) {}

  /// See Timeline. Before open().
  [[nodiscard]] std::string filter(std::string expression) { return timeline_.filter(std::move(expression)); }
  /// If set, segments for which it is false are dropped before TCP.
  std::function<bool(const Segment&)> keeps;
  void open() { timeline_.open(); }
  /// One packet. Null: that was the last; finish() is next.
  const Packet* step();
  /// In place of step(): a packet that is not from the files.
  void add(const Packet&);
  /// See TcpTable.
  void advance(std::int64_t time_ns) { tcp_.advance(time_ns); }
  void pause() { tcp_.pause(); }
  void finish() { tcp_.finish(); }

  [[nodiscard]] const CaptureStats& stats() const noexcept { return stats_; }
  [[nodiscard]] const TcpStats& tcp_stats() const noexcept { return tcp_.stats(); }
  /// `incomplete()` are datagrams of which fragments are missing, `given_up()` those that the full table dropped.
  [[nodiscard]] const Fragments& fragments() const noexcept { return decoder_.fragments(); }
  [[nodiscard]] const UnreadPackets& unread() const noexcept { return decoder_.unread(); }
  [[nodiscard]] const Timeline& timeline() const noexcept { return timeline_; }
  [[nodiscard]] Timeline& timeline() noexcept { return timeline_; }

 private:
  void process(const Packet&, Flow* guess);

  Timeline timeline_;
  Decoder decoder_;
  TcpTable tcp_;
  Lookahead lookahead_;
  const std::size_t look_ahead_from_;  ///< connections
  Segment segment_;
  CaptureStats stats_;
};

}  // namespace kparse::capture
