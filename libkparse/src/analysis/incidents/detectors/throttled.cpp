// SPDX-License-Identifier: MIT
// throttled: brokers slow a client down because it exceeds a quota.
#include <algorithm>

#include <fmt/format.h>

#include "analysis/common/phrases.h"
#include "analysis/common/topic_index.h"
#include "analysis/incidents/detector.h"
#include "analysis/incidents/signals.h"
#include "kparse/analysis/packet.h"
#include "kparse/saturate.h"
#include "model/partitions.h"
#include "render/human.h"

namespace kparse::analysis::incidents {
namespace throttled_detail {
namespace {

/// Subject: client_id, host, the user as name, and the topic of the response, if any. count: responses. total, peak:
/// throttle time in ns. value: the bytes of those requests and of their fetched records. notes: the APIs.
constexpr SignalType throttling{"throttling", 10 * second, second};
/// When a pause ends, the broker serves the request that waited, and throttles it or one of the next two.
constexpr std::uint64_t most_requests_to_throttle = 3;
/// Consecutive throttle times of one client differ by less than this factor.
constexpr std::int64_t throttle_variation = 2;

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen(this, &Watcher::on_appended, &Watcher::on_fetched, &Watcher::on_response);
  }

  void on_appended(const model::Appended& appended) { topic_ = appended.partition.topic; }

  void on_fetched(const model::Fetched& fetched) { fetched_ += fetched.result.record_bytes; }

  void on_response(const model::Responded& r) {
    const std::uint64_t fetched = std::exchange(fetched_, 0);
    const model::Topic* const topic = std::exchange(topic_, nullptr);
    if (r.throttle_ms <= 0 || r.client == nullptr) return;
    const std::int64_t time = r.throttle_ms * millisecond;
    Stamp until = r.at;
    until.time_ns = std::min(until.time_ns + time, capture::max_time_ns);
    Episode& e = log_.extend(throttling,
                             {.client_id = r.client->id,
                              .host = r.client->host,
                              .name = model::clipped(r.connection.user, 128),
                              .topic = topic != nullptr ? topic->kept() : TopicKept()},
                             r.at, until);
    ++e.count;
    e.value =
        saturated_sum(e.value, static_cast<std::int64_t>(fetched + (r.exchange != nullptr ? r.exchange->size : 0)));
    e.total = saturated_sum(e.total, time);
    add_note(e, name_or_key(r.api_key));
    raise_peak(e, time, r.first);
    add_earlier_pause(r, time);
  }

 private:
  void add_earlier_pause(const model::Responded& r, std::int64_t throttle_ns) {
    const model::Connection& c = r.connection;
    if (c.any_syn || c.requests > most_requests_to_throttle || r.server == nullptr ||
        std::exchange(throttled_[c], true) || r.at.time_ns - c.opened.time_ns > throttle_variation * throttle_ns)
      return;
    ++log_.extend(signals::muted, {.server = r.server->address, .client_id = r.client->id, .host = r.client->host},
                  c.opened, r.at)
          .count;
  }

  model::PerConnection<bool> throttled_{model_};
  std::uint64_t fetched_ = 0;
  const model::Topic* topic_ = nullptr;  ///< The last one in the current response.
};

/// A quota applies to a user, or to a client id, on all hosts together.
bool same_client(const Row& a, const Row& b) {
  if (!a.subject->name.empty() && a.subject->name == b.subject->name && a.note == b.note) return true;
  return a.subject->client_id == b.subject->client_id &&
         (!a.subject->client_id.empty() || a.subject->host == b.subject->host);
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  for (const RowList& rows :
       bursts(facts.suspects(throttling, [](const Row& /*row*/) { return true; }), 10 * second, same_client)) {
    const Row all = joined(rows);
    if (seconds(all.total) < 0.2) continue;
    const Subject& main = *(*std::ranges::max_element(rows, {}, [](const Row* row) {
                             return std::pair(row->value, row->total);
                           }))->subject;
    Candidate incident = about_clients("throttled", rows);
    incident.ongoing = facts.near_end(all.last.time_ns, second);
    for (const Row* pause : facts.rows(signals::muted))
      if (pause->subject->client_id == main.client_id && incident.hosts.contains(pause->subject->host) &&
          pause->period().touches(all.period()))
        incident.start_ns = std::min(incident.start_ns, pause->first.time_ns);
    incident.culprit = {.address = main.host, .client_id = main.client_id, .topic = facts.topic(main).shown()};
    incident.summary =
        fmt::format("Brokers throttled {}{} for exceeding a quota: {} to {} told it to wait, for up to {} each.",
                    client_name(main.client_id, main.host),
                    incident.hosts.size() > 1 ? " and " + plural(incident.hosts.size() - 1, "other host") : "",
                    plural(all.count, "response"), names_text(notes_of(rows), "API"), duration_text(seconds(all.peak)));
    if (incident.affected.size() > 1)
      incident.summary += fmt::format(" It moved the most bytes of {} of user {}, which may share one quota.",
                                      plural(incident.affected.size(), "throttled client"), main.name);
    incident.evidence.push_back({all.first, "The first response with a throttle time."});
    if (all.count > 1) incident.evidence.push_back({all.peak_at, "The longest throttle time."});
    incident.next =
        "Compare the client's rate with its quota (kafka-configs.sh --describe --entity-type clients, or users).";
    if (seconds(all.total) < 1 || seconds(all.total) < all.period().length() / 50)
      incident.doubt =
          "It waited so little that it may not have noticed. A longer capture would show whether it gets worse.";
    found.push_back(std::move(incident));
  }
}

}  // namespace
}  // namespace throttled_detail

const Detector throttled{start<throttled_detail::Watcher>, throttled_detail::judge, Fault::throttled};

}  // namespace kparse::analysis::incidents
