// SPDX-License-Identifier: MIT
#include <utility>

#include "checks/lint/engine/change_rule.h"
#include "checks/lint/engine/keys.h"
#include "checks/lint/text/subject.h"
#include "checks/lint/text/telling.h"
#include "model/consumers/readers.h"

namespace kparse::lint::kp_fetch_spin {
namespace {

constexpr RuleOption options[] = {{"spin-min", 20, "fetches", "consecutive empty fetches needed for a finding"},
                                  {"spin-rate", 15, "fetches per second", "highest acceptable rate of empty fetches"}};

class FetchSpin final : public ChangeRule<model::NothingFetched> {
 public:
  using ChangeRule::ChangeRule;

  void on_change(const model::NothingFetched& fetch) override {
    Run& run = runs_[fetch.connection];
    const double seconds = seconds_between(run.first, fetch.requested);
    // One slow fetch must not hide a loop that follows it, so a run that is too slow starts again.
    if (fetch.times == 1 || seconds * option(1) > static_cast<double>(run.fetches) + 1)
      run = {.first = fetch.requested};
    if (static_cast<double>(++run.fetches) >= option(0) && seconds > 0) report(run, fetch, seconds);
  }

 private:
  struct Run {
    Stamp first;
    std::uint64_t fetches = 0, reported = 0;
  };

  void report(Run& run, const model::NothingFetched& fetch, double seconds) {
    const bool returned_early = fetch.min_bytes > 0 && fetch.latency_ns < std::int64_t{fetch.max_wait_ms} * 500'000;
    const std::string_view cause = fetch.min_bytes <= 0 ? "minBytes" : returned_early ? "server" : "maxWaitMs";
    const std::uint64_t count = run.fetches - std::exchange(run.reported, run.fetches);
    hit({.cause = cause, .at = &run.first, .count = count, .peak = static_cast<double>(run.fetches)}, [&](Text& t) {
      t << who(conn()) << " sent " << run.fetches << " fetches in " << Decimal{seconds, 2}
        << " s that returned nothing: ";
      if (fetch.min_bytes <= 0) {
        t << "with minBytes " << fetch.min_bytes << " the broker never waits for records.";
      } else if (returned_early) {
        t << conn().server() << " does not wait for minBytes " << fetch.min_bytes << " or maxWaitMs "
          << fetch.max_wait_ms << ".";
      } else {
        t << "maxWaitMs is only " << fetch.max_wait_ms << ".";
      }
    });
  }

  PerConnection<Run> runs_{model()};
};

}  // namespace

KPARSE_RULE(FetchSpin, Needs::traffic, .id = "KP-FETCH-SPIN", .severity = Severity::notice, .scope = RuleScope::client,
            .condition =
                "A consumer sends at least spin-min consecutive fetches on a connection, faster than spin-rate, and "
                "none returns records, an error or a throttle time.",
            .why = "An idle consumer uses CPU and network on both sides instead of waiting at the broker.",
            .fix =
                "Set fetch.min.bytes to at least 1 and fetch.max.wait.ms to a few hundred; new records still arrive at "
                "once. If the server ignores both, update it.",
            .example =
                "10.0.0.1:50000 (\"t1\") sent 4 fetches in 0.03 s that returned nothing: with minBytes 0 the broker "
                "never waits for records.",
            .sources = "Kafka's protocol guide: Fetch", .healthy = true, .options = options);

}  // namespace kparse::lint::kp_fetch_spin
