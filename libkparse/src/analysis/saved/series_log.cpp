// SPDX-License-Identifier: MIT
#include "analysis/saved/series_log.h"

#include <algorithm>
#include <utility>

#include "base/support/saturate.h"
#include "model/cluster/brokers.h"

namespace kparse::analysis::parts {
namespace {

// The length doubles after so many intervals, up to one that still shows short incidents, and after so many bytes.
constexpr std::uint64_t intervals_of_one_length = 256, bytes_of_one_length = std::uint64_t{8} << 20;
constexpr std::int64_t longest_by_time_ns = 8 * Sampled::least_ns;

}  // namespace

SeriesLog::SeriesLog(model::Model& model, std::uint64_t exact_points)
    : traffic_(model.part<model::Connections>()), exact_points_(exact_points), peer_of_(model) {}

std::size_t SeriesLog::current_peer() {
  const model::Connection& on = *traffic_.connection;
  const model::Server* const server = on.to;
  const bool follower = traffic_.purpose != model::Purpose::application;
  const PeerKey key(on.from, server, traffic_.cluster(), server != nullptr && server->cluster_known, follower);
  PeerOfConnection& known = peer_of_[on];
  if (known.number != SIZE_MAX && known.key == key) return known.number;
  const auto [entry, added] = peer_numbers_.try_emplace(key, peers_.size());
  if (added) {
    peers_.push_back({.client = std::string(on.info->client),
                      .server = std::string(on.server()),
                      .proxied = std::string(on.info->proxied),
                      .client_id = on.client_id,
                      .cluster_id = std::string(server != nullptr ? traffic_.brokers().cluster_id(*server) : ""),
                      .proxy_leg = on.info->proxy_leg,
                      .follower = follower});
  }
  known = {key, entry->second};
  return known.number;
}

void SeriesLog::write(const Entry& entry) {
  log_.begin_step(entry.at, entry.peer);
  if (KnownPeer& peer = peers_[entry.peer]; !std::exchange(peer.written, true)) {
    log_.add(Ends{peer.client, peer.server, peer.proxied, false, peer.proxy_leg});
    log_.add(Peer{peer.client_id, peer.cluster_id, peer.follower});
  }
  log_.add(entry.point);
}

void SeriesLog::set_interval(std::int64_t ns) {
  interval_ns_ = std::min(ns, Sampled::most_ns);
  newest_ns_ = traffic_.now.time_ns;
  doubled_at_interval_ = interval_;
  doubled_at_bytes_ = log_.bytes();
  log_.begin_step(traffic_.now, 0);
  log_.add(Sampled{interval_ns_});
}

void SeriesLog::end_interval() {
  std::ranges::sort(entries_, {}, &Entry::order);
  for (const Entry& entry : entries_) write(entry);
  entries_.clear();
  ++interval_;
}

void SeriesLog::follow_clock() {
  if (interval_ns_ == 0) return;
  if (std::exchange(newest_ns_, traffic_.now.time_ns) / interval_ns_ == traffic_.now.time_ns / interval_ns_) return;
  end_interval();
  if ((interval_ns_ < longest_by_time_ns && interval_ - doubled_at_interval_ >= intervals_of_one_length) ||
      log_.bytes() - doubled_at_bytes_ >= bytes_of_one_length)
    set_interval(2 * interval_ns_);
}

std::uint64_t SeriesLog::age(const Series& series) {
  follow_clock();
  return series.interval == 0 ? UINT64_MAX : interval_ - series.interval;
}

void SeriesLog::count_point() {
  if (++points_ == exact_points_ + 1) set_interval(Sampled::least_ns);
}

void SeriesLog::add(Series& series, const Point& point) {
  count_point();
  Entry entry{point, traffic_.now, current_peer(), points_};
  series.peer = static_cast<std::uint32_t>(entry.peer);
  if (interval_ns_ == 0) return write(entry);
  if (age(series) > 0) series = {interval_, 0, series.to_keep, series.peer};
  if (series.place == 0) {
    entries_.push_back(entry);
    series.place = series.to_keep > 0 ? 0 : entries_.size();
    series.to_keep -= series.to_keep > 0 ? 1 : 0;
    return;
  }
  Entry& replaced = entries_[series.place - 1];
  if (point.kind == Point::Kind::sent) entry.point.count = saturated_sum(point.count, replaced.point.count);
  replaced = entry;
}

void SeriesLog::move_to(std::vector<std::string>& blocks) {
  end_interval();
  log_.move_to(blocks);
}

}  // namespace kparse::analysis::parts
