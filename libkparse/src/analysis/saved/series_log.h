// SPDX-License-Identifier: MIT
// Keeps every point of all series up to a limit, and afterwards only the last one of each series in each interval.
//
// Intervals are 1, 2, 4 and so on seconds long, and begin at multiples of their length. So at the end of the longest
// one, the series of all parts are complete, and the lag that a merge computes then is exact.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "analysis/saved/log_writer.h"
#include "model/network/connections.h"

namespace kparse::analysis::parts {

class SeriesLog {
 public:
  /// The state of one series.
  struct Series {
    std::uint64_t interval = 0;  ///< The number of the one in which it last had a point. They count from 1.
    std::size_t place = 0;       ///< Of its point that a later one replaces, plus 1.
    std::uint32_t to_keep = 0;   ///< So many of its next points are kept in any case.
    std::uint32_t peer = 0;      ///< Of its newest point.
  };

  SeriesLog(model::Model& model, std::uint64_t exact_points);

  /// 0 while every point is kept.
  [[nodiscard]] std::int64_t interval_ns() const noexcept { return interval_ns_; }
  /// How many intervals ago the series had its newest point.
  [[nodiscard]] std::uint64_t age(const Series& series);
  /// Keeps the newest point of the series, and so many more.
  static void keep(Series& series, std::uint32_t more) noexcept { series = {series.interval, 0, more, series.peer}; }
  /// For the current message. The texts of `point` must live as long as this object.
  void add(Series& series, const Point& point);
  /// After the last message, for a series that has a point.
  void add_last(const Series& series, const Point& point) {
    entries_.push_back({point, traffic_.now, series.peer, ++points_});
  }
  /// Counts something that is saved elsewhere, and is thinned out with the series.
  void count_point();
  /// After the last point.
  void move_to(std::vector<std::string>& blocks);

 private:
  /// The client, the server, its cluster, and whether that is known and the client is a follower.
  using PeerKey = std::tuple<const model::Client*, const model::Server*, std::uint32_t, bool, bool>;
  struct KnownPeer {
    std::string client, server, proxied, client_id, cluster_id;
    bool proxy_leg = false, follower = false;
    bool written = false;
  };
  struct PeerOfConnection {
    PeerKey key;
    std::size_t number = SIZE_MAX;
  };
  struct Entry {
    Point point;
    Stamp at;
    std::size_t peer;
    std::uint64_t order;
  };

  std::size_t current_peer();
  void follow_clock();
  void end_interval();
  void set_interval(std::int64_t ns);
  void write(const Entry& entry);

  const model::Connections& traffic_;
  LogWriter log_{UINT64_MAX, {series_mark}};
  const std::uint64_t exact_points_;
  std::uint64_t points_ = 0;
  std::map<PeerKey, std::size_t> peer_numbers_;
  std::deque<KnownPeer> peers_;
  model::PerConnection<PeerOfConnection> peer_of_;
  std::int64_t interval_ns_ = 0, newest_ns_ = 0;
  std::uint64_t interval_ = 1;
  std::uint64_t doubled_at_interval_ = 0, doubled_at_bytes_ = 0;
  std::vector<Entry> entries_;  ///< Of the current interval.
};

}  // namespace kparse::analysis::parts
