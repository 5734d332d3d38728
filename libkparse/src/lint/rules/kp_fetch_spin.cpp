// SPDX-License-Identifier: MIT
#include <utility>

#include "kparse/api_key.h"
#include "lint/keys.h"
#include "lint/telling.h"

namespace kparse::lint::kp_fetch_spin {
namespace {

constexpr RuleOption options[] = {{"spin-min", 20, "fetches", "consecutive empty fetches needed for a finding"},
                                  {"spin-rate", 15, "fetches per second", "highest acceptable rate of empty fetches"}};

class FetchSpin final : public Rule {
 public:
  using Rule::Rule;

  [[nodiscard]] Hooks skips(Routine routine) const noexcept override { return all_if(routine == Routine::produce); }

  void on_fetch_asked(const FetchAsked& fetch) override {
    if (fetch.replica_id >= 0) return;
    Run& run = runs_[conn()];
    run.min_bytes = fetch.min_bytes;
    run.max_wait_ms = fetch.max_wait_ms;
  }
  void on_fetch_answered(const FetchAnswered& fetch) override { empty_ = fetch.error == 0 && fetch.asked_known; }
  void on_partition_fetched(const PartitionFetched& partition) override {
    if (partition.error != 0 || partition.record_bytes > 0 || partition.preferred_read_replica >= 0) empty_ = false;
  }
  void on_throttle(std::int32_t /*ms*/) override { empty_ = false; }

  void end_response(const Conn& connection, const Response& response, const Error& error) override {
    const bool empty = std::exchange(empty_, false) && !error && response.frame.whole();
    Run* const run = response.matched && response.api_key == api_key::fetch ? runs_.find(connection) : nullptr;
    if (run == nullptr) return;
    if (!empty) {
      run->fetches = 0;
      return;
    }
    const double seconds = seconds_between(run->first, response.request_first);
    // One slow fetch must not hide a loop that follows it, so a run that is too slow starts again.
    if (run->fetches == 0 || seconds * option(1) > static_cast<double>(run->fetches) + 1) {
      run->fetches = run->reported = 0;
      run->first = response.request_first;
    }
    if (static_cast<double>(++run->fetches) >= option(0) && seconds > 0) report(*run, response, seconds);
  }

  void on_close(const Conn& connection, const Stamp& /*at*/) override { runs_.erase(connection); }

 private:
  struct Run {
    std::int32_t min_bytes = 0, max_wait_ms = 0;
    std::uint64_t fetches = 0, reported = 0;
    Stamp first;
  };

  void report(Run& run, const Response& response, double seconds) {
    const bool returned_early = run.min_bytes > 0 && response.latency_ns < std::int64_t{run.max_wait_ms} * 500'000;
    const std::string_view cause = run.min_bytes <= 0 ? "minBytes" : returned_early ? "server" : "maxWaitMs";
    const std::uint64_t count = run.fetches - std::exchange(run.reported, run.fetches);
    hit({.cause = cause, .at = &run.first, .count = count, .peak = static_cast<double>(run.fetches)}, [&](Text& t) {
      t << who(conn()) << " sent " << run.fetches << " fetches in " << Decimal{seconds, 2}
        << " s that returned nothing: ";
      if (run.min_bytes <= 0) {
        t << "with minBytes " << run.min_bytes << " the broker never waits for records.";
      } else if (returned_early) {
        t << conn().server() << " does not wait for minBytes " << run.min_bytes << " or maxWaitMs " << run.max_wait_ms
          << ".";
      } else {
        t << "maxWaitMs is only " << run.max_wait_ms << ".";
      }
    });
  }

  PerConnection<Run> runs_{model()};
  bool empty_ = false;  ///< The current Fetch response has no records and no error.
};

}  // namespace

KPARSE_RULE(FetchSpin, .id = "KP-FETCH-SPIN", .severity = Severity::notice, .scope = RuleScope::client,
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
