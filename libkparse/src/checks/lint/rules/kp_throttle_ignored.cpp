// SPDX-License-Identifier: MIT
#include <utility>

#include "kparse/api_key.h"
#include "checks/lint/engine/keys.h"
#include "checks/lint/engine/rule.h"
#include "checks/lint/text/subject.h"
#include "checks/lint/text/telling.h"

namespace kparse::lint::kp_throttle_ignored {
namespace {

constexpr double in_flight_ms = 10;

/// First versions whose answers come at once and leave it to the client to wait (KIP-219). Newer APIs were made so.
constexpr std::pair<std::int16_t, std::int16_t> first_versions[] = {
    {api_key::produce, 6}, {api_key::fetch, 8}, {api_key::list_offsets, 3}, {api_key::metadata, 6},
    {api_key::offset_commit, 4}, {api_key::offset_fetch, 4}, {api_key::find_coordinator, 2}, {api_key::join_group, 3},
    {api_key::leave_group, 2}, {api_key::sync_group, 2}, {api_key::describe_groups, 2}, {api_key::list_groups, 2},
    {api_key::create_topics, 3}, {api_key::delete_topics, 2}, {api_key::delete_records, 1},
    {api_key::init_producer_id, 1}, {api_key::add_partitions_to_txn, 1}, {api_key::add_offsets_to_txn, 1},
    {api_key::end_txn, 1}, {api_key::txn_offset_commit, 1}, {api_key::describe_acls, 1}, {api_key::create_acls, 1},
    {api_key::delete_acls, 1}, {api_key::describe_configs, 2}, {api_key::alter_configs, 1},
    {api_key::alter_replica_log_dirs, 1}, {api_key::describe_log_dirs, 1}, {api_key::create_partitions, 1},
    {api_key::create_delegation_token, 1}, {api_key::renew_delegation_token, 1},
    {api_key::expire_delegation_token, 1}, {api_key::describe_delegation_token, 1}, {api_key::delete_groups, 1}};

bool client_waits(std::int16_t api, std::int16_t version) noexcept {
  for (const auto& [key, first] : first_versions)
    if (key == api) return version >= first;
  return api > api_key::delete_groups;
}

class ThrottleIgnored final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void on_throttle(std::int32_t ms) override {
    const Response* const r = frames().response;
    if (!r || !r->matched || !client_waits(r->api_key, r->request_version)) return;
    State& s = states_[conn()];
    attend(conn(), Next::request);
    const Stamp& now = r->frame.last;
    const std::int64_t until = now.time_ns + std::int64_t{ms} * 1'000'000;
    if (until <= s.until) return;
    // What else is under way may have left the client before it heard.
    s = {.from = now, .until = until, .pipelined = !conn().outstanding.empty()};
  }

  void begin_request(const Conn& c, const Request& r) override {
    State* const s = states_.find(c);
    if (!s || r.api_key == api_key::heartbeat || r.api_key == api_key::api_versions) return;
    const Stamp& now = r.frame.first;
    if (now.time_ns >= s->until) return states_.erase(c);
    attend(c, Next::request);
    if (now.time_ns < s->from.time_ns) return;
    if (s->pipelined && seconds_between(s->from, now) * 1000 < in_flight_ms) return;
    const double early = static_cast<double>(s->until - now.time_ns) / 1e6;
    hit({}, [&](Text& t) {
      t << who(c) << " sends another request " << Decimal{early, 0} << " ms before its throttle time ends.";
    });
  }

 private:
  struct State {
    Stamp from;
    std::int64_t until = 0;
    bool pipelined = false;
  };
  PerConnection<State> states_{model()};
};

}  // namespace

KPARSE_RULE(ThrottleIgnored, Needs::traffic, .id = "KP-THROTTLE-IGNORED", .severity = Severity::notice,
            .scope = RuleScope::client,
            .condition =
                "The client sends another request (other than Heartbeat or ApiVersions) on the same connection within "
                "the throttle time of a response, in an API version that requires the client to wait. Requests that "
                "were already in flight when the response arrived do not count.",
            .why = "Kafka mutes the connection meanwhile, so the request just waits and appears slow.",
            .fix = "In the client, wait for throttle_time_ms before sending the next request.",
            .example = "10.0.0.1:50000 (\"t1\") sends another request 3750 ms before its throttle time ends.",
            .sources = "brod#321; KIP-219");

}  // namespace kparse::lint::kp_throttle_ignored
