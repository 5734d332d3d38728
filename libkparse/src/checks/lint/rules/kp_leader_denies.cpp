// SPDX-License-Identifier: MIT
#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "base/support/sort_rows.h"
#include "checks/lint/engine/keys.h"
#include "checks/lint/errors/broker_messages.h"
#include "checks/lint/text/subject.h"
#include "checks/lint/text/telling.h"
#include "kparse/api_key.h"
#include "model/cluster/leader_denials.h"
#include "model/error_code.h"

namespace kparse::lint::kp_leader_denies {
namespace {

constexpr RuleOption options[] = {{"denies-min", 4, "times", "refusals, each after the same leader was named again"},
                                  {"denies-seconds", 5, "s", "duration after which it is reported even if it ends"}};
/// A new leader needs a moment to take over, and a capture may end in that moment.
constexpr double min_unresolved_s = 0.5;

class LeaderDenies final : public Rule {
 public:
  using Rule::Rule;

  void on_error(const ErrorSeen& error) override {
    if (error.code == error_code::not_leader_or_follower) error_ = error;
  }

  void on_finish(const Stamp& /*end*/) override {
    std::vector<Run*> unresolved;
    runs_.each([&](const model::Partition& /*partition*/, Run& run) {
      if (run.seconds >= min_unresolved_s) unresolved.push_back(&run);
    });
    sort_rows(unresolved, {}, [](const Run* run) { return std::pair(run->first.at.time_ns, run->partition); });
    for (Run* const run : unresolved) report(*run);
  }

 private:
  struct Run : model::Denial {
    std::string topic, api;
    Text quote;
    std::int32_t partition = -1;
    std::uint64_t reported = 0;
    double seconds = 0;
  };

  void on_refusal(const model::Partition& partition, Run& run) {
    if (run.refusals == 1) {
      run.topic = topic(partition.topic->ref());
      run.partition = partition.number;
      run.api = api_text(find_api(run.api_key), run.api_key);
      if (run.api_key == api_key::produce) run.quote = messages_.quote(error_);
    }
    run.seconds = seconds_between(run.first.at, {.time_ns = run.last_ns});
    if (run.seconds >= option(1)) report(run);
  }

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
         .error_code = error_code::not_leader_or_follower},
        [&](Text& t) {
          if (run.names_itself) {
            t << run.first.server << " returned NOT_LEADER_OR_FOLLOWER (6) for " << Partition{run.topic, run.partition}
              << " " << run.refusals << " times in " << Decimal{run.seconds} << " s, and each leader hint named broker "
              << run.leader << ", which is advertised at that address itself." << run.quote;
            return;
          }
          t << "Metadata named broker " << run.leader << " as the leader of " << Partition{run.topic, run.partition}
            << " " << run.refusals << " times in " << Decimal{run.seconds} << " s, and each time " << run.first.server
            << " returned NOT_LEADER_OR_FOLLOWER (6)." << run.quote;
        });
  }

  ErrorSeen error_{};  ///< The newest refusal. Its views are valid during its response.
  BrokerMessages messages_{desk_};
  model::LeaderDenials<Run> runs_{
      model(), [this](const auto& /*origin*/, const auto& partition, Run& run) { on_refusal(partition, run); }};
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
        "The client's retries keep failing. Common reasons are an address that leads to another broker, a client that "
        "uses the wrong connection, and a leader that has not taken over the partition.",
    .fix =
        "Check that each broker has its own address in advertised.listeners, and that no load balancer, service mesh "
        "or port forward redirects it. Then check the client's choice of connection, and that broker's log.",
    .example =
        "Metadata named broker 1 as the leader of orders-0 4 times in 2 s, and each time 10.0.0.2:9092 returned "
        "NOT_LEADER_OR_FOLLOWER (6).",
    .sources = "Broker configuration: advertised.listeners", .options = options, .instead = instead);

}  // namespace kparse::lint::kp_leader_denies
