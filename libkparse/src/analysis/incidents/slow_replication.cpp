// SPDX-License-Identifier: MIT
// slow-replication: a follower pauses between a response and its next Fetch, which delays every write with acks=all.
#include <algorithm>
#include <map>
#include <tuple>

#include <fmt/format.h>

#include "analysis/incidents/detector.h"
#include "analysis/incidents/signals.h"
#include "kparse/api_key.h"
#include "kparse/saturate.h"
#include "render/human.h"

namespace kparse::analysis::incidents {
namespace slow_replication_detail {
namespace {

using signals::pausing;

constexpr std::int64_t least_pause = 150 * millisecond;

class Watcher final : public Tracker {
 public:
  using Tracker::Tracker;

  void on_fetch_asked(const FetchAsked& /*fetch*/) override {
    Fetcher* const fetcher = current();
    if (fetcher == nullptr) return;
    const Stamp response = std::exchange(fetcher->response, {});
    Episode& activity = log_.extend(fetcher->following, seen_.now, seen_.now);
    if (response.packet == 0 || fetcher->link != seen_.connection->number || seen_.connection->lossy) return;
    const std::int64_t pause = seen_.now.time_ns - response.time_ns;
    if (pause >= least_pause) return add_pause(log_, fetcher->subject, response, false);
    ++activity.count;
    activity.total += pause;
  }
  void begin_response(const ConversationInfo& /*c*/, const Response& response) override {
    Fetcher* const fetcher = response.api_key == api_key::fetch ? current() : nullptr;
    if (fetcher == nullptr) return;
    fetcher->response = response.timed() && seen_.connection->outstanding.awaited().size() == 0 ? seen_.now : Stamp();
    fetcher->link = seen_.connection->number;
  }
  // A follower backs off on purpose after an error, and has other requests to send after a change of leader.
  void on_error(const ErrorSeen& /*error*/) override { excuse(current()); }
  void begin_request(const ConversationInfo& /*c*/, const Request& request) override {
    if (request.api_key != api_key::fetch) excuse(current());
  }
  // A follower closes the connection when it has nothing left to fetch from this leader.
  void on_segment(const ConversationInfo& /*c*/, const SegmentSeen& s) override {
    if (s.has(SegmentSeen::fin) || s.has(SegmentSeen::rst)) excuse(find(followed()));
  }
  void add_unfinished(Log& copy) const override {
    for (const auto& [key, fetcher] : fetchers_)
      if (fetcher.response.packet != 0 && seen_.now.time_ns - fetcher.response.time_ns >= least_pause)
        add_pause(copy, fetcher.subject, fetcher.response, true);
    merge_limits(copy.observations.limits, {limit_of("replica fetchers", quota_)});
  }

 private:
  struct Fetcher {
    Subject subject;
    Slot following;
    Stamp response;  ///< The last one, until the next Fetch.
    std::uint64_t link = 0;
  };

  static void excuse(Fetcher* fetcher) noexcept {
    if (fetcher != nullptr) fetcher->response = {};
  }

  Fetcher* current() { return find(seen_.connection); }
  Fetcher* find(const model::Connection* link) {
    if (link == nullptr || link->purpose != Purpose::replication || link->from == nullptr || link->to == nullptr)
      return nullptr;
    const std::tuple key(link->from->index, link->to->index, link->replica_id);
    if (const auto known = fetchers_.find(key); known != fetchers_.end()) return &known->second;
    if (!quota_.has_room(fetchers_.size())) return nullptr;
    const Subject subject{
        .server = link->to->address, .client_id = link->from->id, .host = link->from->host, .number = link->replica_id};
    return &fetchers_.emplace(key, Fetcher{subject, log_.slot(signals::following, subject), {}, 0}).first->second;
  }

  void add_pause(Log& log, const Subject& subject, const Stamp& response, bool open) const {
    const std::int64_t pause = seen_.now.time_ns - response.time_ns;
    Episode& e = log.extend(pausing, subject, response, seen_.now);
    ++e.count;
    e.total = saturated_sum(e.total, pause);
    e.open = open;
    raise_peak(e, pause, open ? response : seen_.now);
  }

  std::map<std::tuple<std::size_t, std::size_t, std::int32_t>, Fetcher> fetchers_;
  Quota quota_{Signal::max_tracks};
};

bool same_follower(const Row& a, const Row& b) {
  return a.subject->number == b.subject->number && a.subject->host == b.subject->host;
}

/// For each other follower that was active, the seconds that its worst fetcher paused during `period`.
std::vector<double> pauses_of_others(Facts& facts, const Row& follower, const Period& period) {
  std::map<const Subject*, double> fetchers;
  std::map<std::pair<std::int32_t, std::string_view>, double> followers;
  for (const Row* row : facts.rows(signals::following))
    if (!same_follower(*row, follower) && row->period().touches(period))
      followers[{row->subject->number, row->subject->host}];
  for (const Row* row : facts.rows(pausing)) {
    if (same_follower(*row, follower) || !row->period().touches(period)) continue;
    double& worst = followers[{row->subject->number, row->subject->host}];
    worst = std::max(worst, fetchers[row->subject] += part_in(*row, seconds(row->total), period));
  }
  std::vector<double> pauses;
  pauses.reserve(followers.size());
  for (const auto& [key, pause] : followers) pauses.push_back(pause);
  return pauses;
}

Candidate describe(Facts& facts, const RowList& pauses, const Row& worst, bool compared) {
  const Row all = joined(pauses);
  Candidate incident = candidate("slow-replication", all);
  incident.culprit = facts.broker(all.subject->number, all.subject->host);
  incident.hosts = {all.subject->host};
  for (const Row* row : pauses) incident.servers.insert(row->subject->server);
  incident.summary = fmt::format(
      "{} replicated slowly: as a follower it paused for up to {} between a response and its next Fetch, {} in total. "
      "Writes with acks=all and consumers wait for it while it is in sync.",
      facts.name_of(incident.culprit, true), duration_text(seconds(all.peak)), duration_text(seconds(worst.total)));
  incident.evidence.push_back({all.first, "The response before its first long pause."});
  if (all.peak_at != all.first)
    incident.evidence.push_back({all.peak_at, all.open && all.last != all.peak_at
                                                  ? "The response before its longest pause."
                                                  : "The Fetch after its longest pause."});
  const RowList waits =
      facts.rows(signals::late_replicated, [&](const Row& row) { return row.period().overlap(all.period()) > 0; });
  if (!waits.empty()) {
    const Row wait = joined(waits);
    incident.evidence.push_back(
        {wait.peak_at, fmt::format("A request waited {} for replication.", duration_text(seconds(wait.peak)))});
  }
  add_waiting_clients(facts, incident);
  incident.next = "Look at that broker's disk writes and replica fetcher threads, and at replication quotas.";
  const RowList serving =
      facts.rows(signals::responding, [&](const Row& row) { return row.subject->server == incident.culprit.address; });
  if (worst.count < 3 && covered(serving, all.period()) < all.period().length() / 2) {
    incident.doubt = "The whole broker may have been frozen or cut off. A capture on that broker would settle it.";
  } else if (!compared && waits.empty()) {
    incident.doubt =
        "The capture has no other follower to compare it with, and no write that waited. A capture on the leader would "
        "settle it.";
  }
  return incident;
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  const RowList suspects = facts.suspects(pausing, [](const Row& row) {
    return seconds(row.total) >= 4 && seconds(row.total) >= row.period().length() / 2;
  });
  for (const RowList& pauses : bursts(suspects, 5 * second, same_follower)) {
    const Row& worst = **std::ranges::max_element(pauses, {}, &Row::total);
    // A distant follower always needs a round trip, so it must also be much slower than it usually is.
    const RowList prompt = facts.rows(signals::following, [&](const Row& row) { return same_follower(row, worst); });
    const bool ever_prompt = !prompt.empty() && joined(prompt).count >= 10;
    if (!ever_prompt && seconds(worst.peak) < 0.8) continue;
    if (worst.count < 3 && lacks_traffic(facts, *worst.subject, worst.period())) continue;
    const std::vector<double> others = pauses_of_others(facts, worst, worst.period());
    const auto as_slow = std::ranges::count_if(others, [&](double pause) { return pause >= seconds(worst.total) / 3; });
    // If most followers are slow, the fault is not this one's. slow_requests reports that.
    if (!others.empty() && 2 * static_cast<std::size_t>(as_slow) > others.size()) continue;
    found.push_back(describe(facts, pauses, worst, !others.empty()));
  }
}

}  // namespace
}  // namespace slow_replication_detail

const Detector slow_replication{start<slow_replication_detail::Watcher>, slow_replication_detail::judge};

}  // namespace kparse::analysis::incidents
