// SPDX-License-Identifier: MIT
#include "analysis/incidents/lines.h"
#include "model/network/proxy_notes.h"

namespace kparse::analysis::incidents::throttled {
namespace {

constexpr std::int64_t longest_pause = 35 * second;       ///< A throttled client sends nothing for that time.
constexpr std::int64_t failing_time = 200 * millisecond;  ///< A short burst over the quota costs less.
constexpr std::size_t max_user_length = 128;              ///< Bounds the memory of a subject.

/// Subject: client_id, host, the user as name, and the last topic of the response, if it has one.
struct Throttles {
  std::uint64_t responses = 0;
  std::int64_t wait_ns = 0;
  Peak longest_ns;
  Labels apis;

  void map(auto as) { as.counter(responses).sum(wait_ns).maximum(longest_ns).labels(apis); }
};
constexpr SignalType<Throttles> throttling{"throttling", longest_pause, failing_time};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_appended, &Watcher::on_response>(this);
  }

 private:
  void on_appended(const model::Appended& appended) { topic_ = appended.partition.topic; }

  void on_response(const model::Responded& r) {
    const model::Topic* const topic = std::exchange(topic_, nullptr);
    // After a gap, what is taken for the start of a message may be none.
    if (r.throttle_ms <= 0 || r.client == nullptr || !seen_.whole) return;
    if ((notes_.of_packet(r.first).kinds & model::ProxyEffects::throttle) != 0) return;
    Subject subject = about(*r.client);
    subject.name = model::clipped(r.connection.user, max_user_length);
    if (topic != nullptr) subject.topic = topic->kept();
    auto e = log_.extend(throttling, std::move(subject), r.at, r.at);
    ++e.responses;
    e.wait_ns = saturated_sum(e.wait_ns, r.throttle_ms * millisecond);
    e.longest_ns.raise(r.throttle_ms * millisecond, r.first);
    e.apis.add(name_or_key(r.api_key));
  }

  const model::ProxyNotes& notes_ = model_.part<model::ProxyNotes>();
  const model::Topic* topic_ = nullptr;
};

void list(Facts& facts, Lines& lines) {
  const auto key = [](const AnyRow& row) { return std::pair(row.subject->client_id, row.subject->name); };
  for (const auto& rows : bursts_by(facts.rows(throttling), longest_pause, key)) {
    const auto all = joined(rows);
    const Participants who(facts, rows);
    const std::string& user = all.subject->name;
    Line& line = lines.add(
        who, all.wait_ns >= failing_time,
        format_text("{} ({}) to {}{} had a throttle time: {} in all, and at most {}.",
                    plural(all.responses, "response"), apis_text(distinct(rows, &Throttles::apis)), who.clients_text(),
                    user.empty() ? "" : " as user " + user, time_text(all.wait_ns), time_text(all.longest_ns)),
        "The first of these responses.");
    line.parties.only_these_topics = false;  // A quota is for all its topics.
  }
}

Definition define() {
  return {format_text("A completely captured response has a throttle time. Those for one client id and user that are "
                      "at most {} apart are one line.",
                      threshold_text(longest_pause)),
          format_text("{} in all.", threshold_text(failing_time))};
}

}  // namespace

const TrackerType tracker{start<Watcher>};
const Kind kind{
    "throttled",
    Basis::statement,
    list,
    define,
    {{{"The client exceeds a quota for bytes.",
       "Only Produce or Fetch is throttled. Run kafka-configs --describe --entity-type users --entity-type clients, "
       "and with each type alone."},
      {"The client exceeds the quota for request time.", "Other APIs are throttled too."},
      {"Several clients share one quota.", "They have the same user or client id, and are throttled together."}}}};

}  // namespace kparse::analysis::incidents::throttled
