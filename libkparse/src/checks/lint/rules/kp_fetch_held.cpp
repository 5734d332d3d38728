// SPDX-License-Identifier: MIT
#include "checks/lint/engine/rule.h"
#include "checks/lint/text/telling.h"

namespace kparse::lint::kp_fetch_held {
namespace {

constexpr RuleOption options[] = {{"held-ms", 1000, "ms", "a shorter wait is only an info"}};
constexpr std::string_view instead[] = {"KP-FETCH-UNSATISFIABLE"};
constexpr std::uint64_t min_fetches = 2;

class FetchHeld final : public Rule {
 public:
  FetchHeld(Desk& desk, const RuleInfo& info, const double* values) : Rule(desk, info, values) {
    model().listen<&FetchHeld::on_responded>(this);
  }

  void on_fetch_asked(const FetchAsked& fetch) override {
    if (fetch.min_bytes > 1 && fetch.max_wait_ms > 0 && fetch.replica_id < 0 && exchange() != nullptr)
      min_bytes_[*exchange()] = static_cast<std::uint32_t>(fetch.min_bytes);
  }

  void on_responded(const model::Responded& response) {
    if (!response.has_records || response.exchange == nullptr) return;
    if (const std::uint32_t* const min_bytes = min_bytes_.find(*response.exchange)) judge(response, *min_bytes);
  }

 private:
  [[gnu::noinline]] void judge(const model::Responded& response, std::uint32_t min_bytes) {
    const Conn& on = response.connection;
    if ((!response.timed && !response.interrupted) || response.error != 0 || response.throttle_ms > 0 ||
        on.response_size >= min_bytes)
      return;
    const std::int64_t wait_ns = response.exchange->wait_ns;
    // The broker's timer is coarse, and may fire a little early.
    if (response.first.time_ns - response.exchange->sent_ns < wait_ns - wait_ns / 20) return;
    const std::uint64_t fetches = ++held_[on];
    if (fetches < min_fetches) return;
    const std::int64_t wait_ms = wait_ns / 1'000'000;
    const bool harmless = static_cast<double>(wait_ms) < option(0);
    hit({.api = "Fetch", .at = &response.first, .count = fetches == min_fetches ? fetches : 1, .harmless = harmless},
        [&](Text& t) {
          t << who(on) << " gets records up to " << wait_ms << " ms late: it asks for at least " << min_bytes
            << " bytes, so the broker held a response of " << on.response_size << " bytes for the whole wait.";
        });
  }

  PerRequest<std::uint32_t> min_bytes_{model()};
  PerConnection<std::uint64_t> held_{model()};
};

}  // namespace

KPARSE_RULE(FetchHeld, Needs::traffic, .id = "KP-FETCH-HELD", .severity = Severity::notice, .scope = RuleScope::client,
            .condition =
                "At least twice on a connection, a consumer's Fetch takes its whole maxWaitMs, and the response has "
                "records but is smaller than minBytes. An info if the wait is below held-ms.",
            .why = "On a quiet topic, records arrive late and in bursts. This saves requests, and may be intended.",
            .fix = "If the delay matters, set fetch.min.bytes to 1 or lower fetch.max.wait.ms.",
            .example =
                "10.0.0.1:50000 (\"t1\") gets records up to 5000 ms late: it asks for at least 10000 bytes, so the "
                "broker held a response of 141 bytes for the whole wait.",
            .sources = "kafka-go#102; Kafka's protocol guide: Fetch", .healthy = true, .options = options,
            .instead = instead);

}  // namespace kparse::lint::kp_fetch_held
