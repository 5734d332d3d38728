// SPDX-License-Identifier: MIT
#include "analysis/common/failures.h"
#include "analysis/incidents/lines.h"
#include "protocol/schema/enums.h"

namespace kparse::analysis::incidents::not_enough_replicas {
namespace {

constexpr std::int64_t longest_pause = 10 * second;

/// Subject: topic, and the error as name.
struct FailedWrites {
  std::uint64_t writes = 0;
  std::string error;
  Names clients;
  void map(auto as) { as.ranked_counter(writes).label(error).names(clients); }
};
constexpr SignalType<FailedWrites> rejecting{"too-few-replicas", longest_pause, 1};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_appended, &Watcher::on_failed>(this);
  }

 private:
  // Failed comes before the model knows how long the partition has been refused.
  void on_appended(const model::Appended& a) {
    if (a.exchange != nullptr) add(a, a.error, a.partition.topic);
  }

  void on_failed(const model::Failed& f) {
    if (f.exchange == nullptr || f.exchange->api_key != api_key::produce) add(f, f.code, f.topic);
  }

  void add(const model::Origin& r, std::int16_t code, const model::Topic* topic) {
    if (code != error_code::not_enough_replicas && code != error_code::not_enough_replicas_after_append) return;
    if (producers_.is_excused(code) || is_injected(notes_, seen_.first, code)) return;
    auto e = log_.extend(
        rejecting,
        {.name = error_text(code), .topic = topic != nullptr ? topic->kept() : TopicKept(), .cluster = here()}, r.at,
        r.at);
    ++e.writes;
    e.error = error_text(code);
    if (r.client != nullptr) e.clients.add(r.client->name());
  }

  const model::Producers& producers_ = model_.part<model::Producers>();
  const model::ProxyNotes& notes_ = model_.part<model::ProxyNotes>();
};

void list(Facts& facts, Lines& lines) {
  const auto by_error = [](const FailedWrites& row) { return row.error; };
  for (const auto& rows : bursts_by(facts.rows(rejecting), longest_pause, by_error)) {
    const auto all = joined(rows);
    const Participants who(facts, rows);
    lines.add(who, true,
              format_text("{} of {}{} got {}.", plural(all.writes, "write"), who.clients_text(),
                          who.topics.empty() ? "" : " to " + who.topics_text(), all.error),
              "The first of these responses.");
  }
}

Definition define() {
  return {format_text(
              "A partition in a response has NOT_ENOUGH_REPLICAS or NOT_ENOUGH_REPLICAS_AFTER_APPEND. Brokers also use "
              "the first to make a transactional write wait, so there it counts only after a second in which the "
              "partition got no other result on that connection. Those with one code that are at most {} apart are one "
              "line.",
              threshold_text(longest_pause)),
          "Always."};
}

}  // namespace

const TrackerType tracker{start<Watcher>};
const Kind kind{
    "not-enough-replicas",
    Basis::statement,
    list,
    define,
    {{{"A follower is down or has fallen behind.", "Run kafka-topics --describe --under-min-isr-partitions."},
      {"min.insync.replicas is higher than the replication factor.",
       "Every write to the topic with acks=all fails, while all brokers are up."}}}};

}  // namespace kparse::analysis::incidents::not_enough_replicas
