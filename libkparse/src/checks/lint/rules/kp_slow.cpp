// SPDX-License-Identifier: MIT
#include "checks/lint/connections/latency.h"

namespace kparse::lint::kp_slow {
namespace {

constexpr RuleOption options[] = {{"slow-ms", 5000, "ms", "highest acceptable latency"}};

void write_duration(Text& t, double ms) {
  if (ms < 1000)
    t << Decimal{ms, 0} << " ms";
  else
    t << Decimal{ms / 1000, 1} << " s";
}

void write_times(Text& t, const Latency& l) {
  write_duration(t, l.ms);
  bool in_brackets = false;
  const auto remark = [&](const char* before, double ms, const char* after) {
    t << (in_brackets ? "; " : " (") << before;
    write_duration(t, ms);
    t << after;
    in_brackets = true;
  };
  // A smaller difference could be lost in rounding.
  if (l.ms - l.first_ms >= (l.ms < 1000 ? 1 : 100)) remark("the response started after ", l.first_ms, "");
  if (l.wait_ms > 0) remark("a wait of up to ", l.wait_ms, " is expected");
  if (l.behind_ms >= 1) remark("", l.behind_ms, " queued behind the previous request");
  t << (in_brackets ? ")." : ".");
}

class Slow final : public LatencyRule {
 public:
  using LatencyRule::LatencyRule;

  void answered(const Conn& c, const Response& r, const Latency& l) override {
    // A queue of requests that are each just fast enough is slow too. Behind a slow one, that one is the finding.
    if (l.net() + (l.ahead_ms > option(0) ? 0 : l.queued_ms) <= option(0)) return;
    const std::string what = api_text(r.api, r.api_key);
    hit({.cause = what}, [&](Text& t) {
      t << what << " v" << r.request_version << " took ";
      write_times(t, l);
      t << time_split_text(c, r, l.net() + l.queued_ms);
    });
  }
};

}  // namespace

KPARSE_RULE(Slow, Needs::traffic, .id = "KP-SLOW", .severity = Severity::warning, .scope = RuleScope::frame,
            .condition = "A request's latency exceeds slow-ms after subtracting expected waits: the max wait of Fetch "
                         "and ShareFetch, a rebalance in JoinGroup and SyncGroup, throttling, and the timeout of a "
                         "Produce request with acks=-1 that times out. Time queued behind earlier requests on the "
                         "connection counts, unless one of them had an expected wait or was slow itself.",
            .why = "Requests this slow risk exceeding the client's timeout.",
            .fix = "Look where the message says that the time went. If it does not say, check the broker's load and "
                   "disks; kparse report shows whether the network was slow too.",
            .example = "Metadata v4 took 6 s.",
            .sources = "Allegro's post on tail latencies", .options = options);

}  // namespace kparse::lint::kp_slow
