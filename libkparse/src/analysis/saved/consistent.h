// SPDX-License-Identifier: MIT
// What a stored value must satisfy beyond its type, so that merging and rendering it is safe.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <limits>

#include "kparse/analysis/packet.h"
#include "kparse/analysis/summary.h"

namespace kparse::analysis {

template <class T>
bool consistent(const T& /*value*/) {
  return true;
}

inline bool consistent(TableLimit::Why why) { return why <= TableLimit::Why::holes; }
inline bool consistent(TlsSealed reason) { return reason <= TlsSealed::workLimit; }
inline bool consistent(TlsRole role) { return role <= TlsRole::group; }
inline bool consistent(Carrier carrier) { return static_cast<std::size_t>(carrier) < carrier_count; }
inline bool consistent(capture::Encapsulation::Kind kind) { return kind <= capture::Encapsulation::Kind::wifi_other; }
inline bool consistent(GroupKind kind) { return kind <= GroupKind::streams; }
inline bool consistent(StreamsTask::Role role) { return role <= StreamsTask::Role::warmup; }
inline bool consistent(groups::What what) { return what <= groups::What::unanswered; }
inline bool consistent(txns::Outcome outcome) { return outcome <= txns::Outcome::unknown; }
inline bool consistent(report::Copy copy) { return copy <= report::Copy::replicated; }
inline bool consistent(timeline::Role role) { return role <= timeline::Role::setup; }

inline bool consistent(const Stamp& stamp) { return capture::is_time(stamp.time_ns); }
inline bool consistent(const Finding& finding) { return finding.rule != nullptr && !finding.places.empty(); }
inline bool consistent(const audit::Client& client) { return client.hosts.size() == 1; }

inline bool consistent(const capture::FileInfo& file) {
  return capture::is_time(file.first_time.value_or(0)) && capture::is_time(file.last_time.value_or(0));
}

inline bool consistent(const report::SlowExchange& exchange) {
  std::int64_t transfer_ns = 0;
  return !__builtin_sub_overflow(exchange.latency_ns, exchange.first_byte_ns, &transfer_ns);
}

inline bool consistent(const details::Throttled& throttled) {
  constexpr std::int64_t max_ms = std::numeric_limits<std::int64_t>::max() / 1'000'000;
  return std::min(throttled.sum_ms, throttled.most_ms) >= -max_ms &&
         std::max(throttled.sum_ms, throttled.most_ms) <= max_ms;
}

inline bool consistent(const timeline::Timeline& t) {
  // 128 buckets of this width span all valid times.
  constexpr int max_doublings = 30;
  if (t.doublings > max_doublings) return false;
  const std::int64_t bound = capture::max_time_ns / t.step_ns() + 1;
  if (t.first < -bound || t.end > bound || t.end < t.first || t.end - t.first > timeline::Timeline::max_buckets)
    return false;
  bool inside = true;
  timeline::Timeline::each_series(t, [&](const auto& buckets) {
    if (!buckets.values.empty())
      inside = inside && buckets.first >= t.first && buckets.first <= t.end - std::ssize(buckets.values);
  });
  return inside;
}

inline bool consistent(const incidents::Track& track) {
  return track.episodes.size() <= incidents::Track::max_episodes &&
         std::ranges::all_of(track.episodes, [](const auto& e) { return e.first.time_ns <= e.last.time_ns; });
}

inline bool consistent(const RunStats& run) {
  return std::ranges::all_of(run.clocks, [&](const capture::ClockOffset& clock) {
    return std::max({clock.point.file, clock.series.file, clock.reference.file}) < run.inputs.size();
  });
}

inline bool consistent(const groups::Group& group) {
  const auto member = [&](std::uint32_t number) { return number <= group.members.size(); };
  const auto person = [&](std::uint32_t number) { return number <= group.people.size(); };
  const auto event = [&](const groups::Event& e) {
    return member(e.member) && person(e.by) &&
           std::ranges::all_of(e.plan, [&](const auto& entry) { return member(entry.first); }) &&
           std::ranges::all_of(e.moved, [&](const groups::Moved& m) { return member(m.from) && member(m.to); });
  };
  return std::ranges::all_of(group.events, event) &&
         std::ranges::all_of(group.members, [&](const groups::Member& m) { return person(m.person); }) &&
         std::ranges::all_of(group.commits, [&](const groups::Commit& c) { return member(c.member) && person(c.by); });
}

inline bool consistent(const txns::TxnsSeen& seen) {
  return std::ranges::all_of(seen.first_offsets,
                             [&](const auto& entry) { return entry.second.producer < std::ssize(seen.producers); });
}

inline bool consistent(const trace::Written& written) {
  return written.base >= 0 && written.count > 0 && capture::is_time(written.answered_ns);
}

inline bool consistent(const trace::Read& read) {
  return read.from >= 0 && read.to >= read.from && read.to - read.from <= std::numeric_limits<std::uint32_t>::max();
}

inline bool consistent(const trace::TraceSeen& seen) {
  const auto has_actor = [&](const auto& row) { return row.actor < seen.actors.size(); };
  return std::ranges::all_of(seen.written, has_actor) && std::ranges::all_of(seen.read, has_actor) &&
         std::ranges::all_of(seen.delays, has_actor) &&
         std::ranges::all_of(seen.marked, [&](const auto& entry) { return entry.second < seen.marks.size(); });
}

}  // namespace kparse::analysis
