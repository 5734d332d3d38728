// SPDX-License-Identifier: MIT
#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "kparse/api_key.h"
#include "lint/common/broker_messages.h"
#include "lint/common/keys.h"
#include "lint/common/subject.h"
#include "lint/common/telling.h"
#include "model/brokers.h"
#include "model/partition_map.h"

namespace kparse::lint::kp_leader_denies {
namespace {

constexpr RuleOption options[] = {{"denies-min", 4, "times", "refusals, each after the same leader was named again"},
                                  {"denies-seconds", 5, "s", "duration after which it is reported even if it ends"}};
constexpr std::int16_t not_leader = 6;
/// A new leader needs a moment to take over, and a capture may end in that moment.
constexpr double min_unresolved_s = 0.5;

class LeaderDenies final : public Rule {
 public:
  LeaderDenies(Desk& desk, const RuleInfo& info, const double* values) : Rule(desk, info, values) {
    model().listen(this, &LeaderDenies::on_leader_seen, &LeaderDenies::on_fetched, &LeaderDenies::on_appended);
  }

  void on_error(const ErrorSeen& error) override {
    const Response* const response = frames().response;
    if (error.code != not_leader || error.partition < 0 || response == nullptr || !response->matched) return;
    // Only for these two is a success seen, which ends the run.
    if (response->api_key != api_key::fetch && response->api_key != api_key::produce) return;
    const model::Partition* const partition = partitions_.of(error.topic, error.partition);
    if (partition == nullptr || conn().from == nullptr) return;
    Run* const run = runs_.get(*partition, conn().from->number);
    if (run == nullptr) return;
    if (run->first.server != conn().server()) {
      *run = {};
      run->first = witness_of(conn(), response->frame.first);
      run->topic = topic(error.topic);
      run->partition = error.partition;
      run->api = api_text(response->api, response->api_key);
    }
    // A request that was sent before the leader was named again proves nothing.
    if (!run->named_again || response->request_first.time_ns < run->named_ns) return;
    run->named_again = false;
    if (brokers().is_another_broker(run->leader, conn().server())) return;
    if (++run->refusals == 1) run->quote = messages_.quote(error);
    run->seconds = seconds_between(run->first.at, response->frame.first);
    if (run->seconds >= option(1)) report(*run);
  }

  void on_leader_seen(const model::LeaderSeen& told) {
    if (told.client == nullptr || told.source != LeaderTold::Source::metadata) return;
    Run* const run = runs_.find(told.partition, told.client->number);
    if (run == nullptr) return;
    const bool changed = run->leader >= 0 && (told.leader != run->leader || told.epoch != run->epoch);
    if (told.leader < 0 || changed) return runs_.erase(told.partition, told.client->number);
    run->leader = told.leader;
    run->epoch = told.epoch;
    if (!std::exchange(run->named_again, true)) run->named_ns = frames().response->frame.first.time_ns;
  }

  void on_fetched(const model::Fetched& p) {
    if (p.result.error == 0 && p.client != nullptr) runs_.erase(p.partition, p.client->number);
  }
  void on_appended(const model::Appended& p) {
    if (p.error == 0 && p.client != nullptr) runs_.erase(p.partition, p.client->number);
  }

  void on_finish(const Stamp& /*end*/) override {
    std::vector<Run*> unresolved;
    runs_.each([&](const model::Partition& /*partition*/, Run& run) {
      if (run.seconds >= min_unresolved_s) unresolved.push_back(&run);
    });
    std::ranges::sort(unresolved, {}, [](const Run* run) { return std::pair(run->first.at.time_ns, run->partition); });
    for (Run* const run : unresolved) report(*run);
  }

 private:
  /// Refusals of one client and partition by one server, while the named leader and its epoch stay the same.
  struct Run {
    Witness first;
    std::string topic, api, quote;
    std::int32_t partition = -1, leader = -1, epoch = -1;
    bool named_again = false;
    std::int64_t named_ns = 0;
    std::uint64_t refusals = 0, reported = 0;
    double seconds = 0;
  };

  void report(Run& run) {
    if (static_cast<double>(run.refusals) < option(0) || run.reported == run.refusals) return;
    const std::uint64_t count = run.refusals - std::exchange(run.reported, run.refusals);
    hit({.topic = run.topic,
         .partition = run.partition,
         .api = run.api,
         .cause = run.first.server,
         .witness = &run.first,
         .count = count,
         .peak = static_cast<double>(run.refusals),
         .stable_cause = "",
         .error_code = not_leader},
        [&](Text& t) {
          t << "Metadata named broker " << run.leader << " as the leader of " << Partition{run.topic, run.partition}
            << " " << run.refusals << " times in " << Decimal{run.seconds} << " s, and each time " << run.first.server
            << " returned NOT_LEADER_OR_FOLLOWER (6): "
            << (brokers().serves(run.leader, run.first.server) == model::Brokers::Serves::yes
                    ? "that address is probably routed to another broker."
                    : "that address is routed to another broker, or the client still uses the old leader.")
            << run.quote;
        });
  }

  model::Partitions& partitions_ = model().part<model::Partitions>();
  BrokerMessages messages_{desk_};
  model::PartitionMap<Run> runs_{model(), "partitions that a leader denies"};
};

constexpr std::string_view instead[] = {"KP-NOTLEADER-LOOP"};

}  // namespace

KPARSE_RULE(
    LeaderDenies, Needs::traffic, .id = "KP-LEADER-DENIES", .severity = Severity::warning, .scope = RuleScope::client,
    .condition =
        "A Produce or Fetch gets NOT_LEADER_OR_FOLLOWER (6), the client is given the same leader and epoch again, and "
        "is refused again at "
        "the same address, at least denies-min times. Reported if this lasts denies-seconds, or at least 0.5 s without "
        "a success or a new leader afterwards. Not reported if the address is advertised for another broker.",
    .why =
        "Retries do not help: the address leads to another broker, the client uses the wrong connection, or the "
        "leader has not taken over the partition.",
    .fix =
        "Give each broker its own address in advertised.listeners, and check that no load balancer, service mesh "
        "or port forward redirects it. Then check the client's choice of connection, and that broker's log.",
    .example =
        "Metadata named broker 1 as the leader of orders-0 4 times in 2 s, and each time 10.0.0.2:9092 returned "
        "NOT_LEADER_OR_FOLLOWER (6): that address is probably routed to another broker.",
    .sources = "Broker configuration: advertised.listeners", .options = options, .instead = instead);

}  // namespace kparse::lint::kp_leader_denies
