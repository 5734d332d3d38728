// SPDX-License-Identifier: MIT
// throttled: brokers slow a client down because it exceeds a quota. The throttle time in their responses shows it.
#include "analysis/common/phrases.h"
#include "analysis/common/topic_index.h"
#include "analysis/incidents/detector.h"
#include "kparse/analysis/packet.h"
#include "model/cluster/partitions.h"

namespace kparse::analysis::incidents::throttled {
namespace {

constexpr double least_wait_s = 0.2;          ///< A short burst over the quota costs less in total.
constexpr double noticeable_wait_s = 1;       ///< With less in total, the confidence is low: buffers absorb it.
constexpr int negligible_divisor = 50;        ///< Likewise if the client waited for less than 2 % of the time.
constexpr int most_requests_to_throttle = 3;  ///< After a pause, a broker throttles one of the next few requests.
constexpr int throttle_variation = 2;  ///< Consecutive throttle times of one client differ by less than this factor.
constexpr std::size_t max_user_length = 128;  ///< Bounds the memory of a subject.

/// Subject: client_id, host, the user as name, and the topic of the response, if any.
struct Throttles {
  std::uint64_t responses = 0;
  std::int64_t wait_ns = 0, bytes = -1;  ///< The bytes are those of the requests and of the fetched records.
  Peak longest_ns;
  Labels apis;
  void map(auto as) { as.counter(responses).sum(wait_ns).newest(bytes).maximum(longest_ns).labels(apis); }
};
constexpr SignalType<Throttles> throttling{"throttling", short_lull, second};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_appended, &Watcher::on_fetched, &Watcher::on_response>(this);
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
    auto e = log_.extend(throttling,
                         {.client_id = r.client->id,
                          .host = r.client->host,
                          .name = model::clipped(r.connection.user, max_user_length),
                          .topic = topic != nullptr ? topic->kept() : TopicKept()},
                         r.at, until);
    ++e.responses;
    e.bytes =
        saturated_sum(e.bytes, static_cast<std::int64_t>(fetched + (r.exchange != nullptr ? r.exchange->size : 0)));
    e.wait_ns = saturated_sum(e.wait_ns, time);
    e.apis.add(name_or_key(r.api_key));
    e.longest_ns.raise(time, r.first);
    add_earlier_pause(r, time);
  }

 private:
  /// Records that a connection's silence at the start of the capture was a throttle too, and no broker stall.
  void add_earlier_pause(const model::Responded& r, std::int64_t throttle_ns) {
    const model::Connection& c = r.connection;
    if (c.any_syn || c.requests > most_requests_to_throttle || r.server == nullptr ||
        std::exchange(throttled_[c], true) || r.at.time_ns - c.opened.time_ns > throttle_variation * throttle_ns)
      return;
    ++log_.extend(signals::muted, about(*r.client, r.server), c.opened, r.at)->times;
  }

  model::PerConnection<bool> throttled_{model_};
  std::uint64_t fetched_ = 0;
  const model::Topic* topic_ = nullptr;  ///< The last one in the current response.
};

/// A quota applies to a user, or to a client id, on all hosts together.
bool same_client(const Row<Throttles>& a, const Row<Throttles>& b) {
  if (!a.subject->name.empty() && a.subject->name == b.subject->name && a.apis.newest == b.apis.newest) return true;
  return a.subject->client_id == b.subject->client_id &&
         (!a.subject->client_id.empty() || a.subject->host == b.subject->host);
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  for (const auto& rows : bursts(facts.suspects(throttling), short_lull, same_client)) {
    const auto all = joined(rows);
    if (seconds(all.wait_ns) < least_wait_s) continue;
    const Subject& main = *largest(rows, [](const auto* row) { return std::pair(row->bytes, row->wait_ns); }).subject;
    Candidate incident = about_clients(facts, "throttled", rows);
    incident.only_these_topics = false;  // A throttle holds back the whole connection.
    incident.ongoing = facts.near_end(all.last.time_ns, one_poll);
    for (const auto* pause : facts.rows(signals::muted))
      if (pause->subject->client_id == main.client_id && incident.hosts.contains(pause->subject->host) &&
          pause->period().touches(all.period()))
        incident.start_ns = std::min(incident.start_ns, pause->first.time_ns);
    incident.culprit = {.address = main.host, .client_id = main.client_id, .topic = facts.topic(main).shown()};
    incident.summary =
        fmt::format("Brokers throttled {}{} for exceeding a quota: {} to {} told it to wait, for up to {} each.",
                    client_name(main.client_id, main.host),
                    incident.hosts.size() > 1 ? " and " + plural(incident.hosts.size() - 1, "other host") : "",
                    plural(all.responses, "response"), names_text(distinct(rows, &Throttles::apis), "API"),
                    duration_text(seconds(all.longest_ns)));
    if (incident.affected.size() > 1)
      incident.summary += fmt::format(" It moved the most bytes of {} of user {}.",
                                      plural(incident.affected.size(), "throttled client"), main.name);
    incident.evidence.push_back({all.first, "The first response with a throttle time."});
    if (all.responses > 1) incident.evidence.push_back({all.longest_ns.at, "The longest throttle time."});
    incident.next =
        "Compare the client's rate with its quota. kafka-configs.sh --describe --entity-type users --entity-type "
        "clients shows those for a user with a client id, and each type alone shows the others.";
    incident.reason = Proof::throttle_time;
    incident.prove_if(seconds(all.wait_ns) >= std::max(noticeable_wait_s, all.length() / negligible_divisor),
                      Proof::throttle_time, "It was told to wait so little that it may not have noticed.");
    found.push_back(std::move(incident));
  }
}

}  // namespace

const Detector detector{start<Watcher>, judge, Fault::throttled};

}  // namespace kparse::analysis::incidents::throttled
