// SPDX-License-Identifier: MIT
#include <list>

#include "checks/lint/engine/keys.h"
#include "checks/lint/engine/rule.h"
#include "model/consumers/groups.h"
#include "protocol/decode/message_secrets.h"

namespace kparse::lint::kp_rebal_storm {
namespace {

constexpr RuleOption options[] = {
    {"storm-generations", 5, "times", "highest acceptable number of rebalances in a minute"},
    {"storm-grace-seconds", 30, "s", "time allowed for a group to start after it is first seen"}};
constexpr double window = 60;

class RebalStorm final : public Rule {
 public:
  RebalStorm(Desk& desk, const RuleInfo& info, const double* values) : Rule(desk, info, values) {
    model().listen<&RebalStorm::on_request, &RebalStorm::on_rebalanced>(this);
  }

  void on_request(const model::GroupRequest& r) {
    const GroupCall& g = r.call;
    Group* const s = &groups_[r.group];
    if (!s->seen) s->first = g.first;
    s->seen = true;
    s->joins += model::joins(g);
    s->leaves += model::leaves(g);
    std::string_view reason = g.reason;
    for (const GroupMember& m : g.members)
      if (g.kind == GroupCall::Kind::leave && !m.reason.empty()) reason = m.reason;
    if (!reason.empty()) s->reason = reason.substr(0, 200);
  }

  void on_rebalanced(const model::Rebalanced& r) {
    Group* const s = groups_.find(r.group);
    if (!s) return;
    const Stamp& now = r.at;
    if (r.generation < r.previous) s->times.clear();
    if (r.previous < 0 || seconds_between(s->first, now) < option(1)) return;
    s->times.push_back(now);
    while (s->times.size() > 10'000 || seconds_between(s->times.front(), now) > window) s->times.pop_front();
    const std::size_t rebalances = r.cooperative ? (s->times.size() + 1) / 2 : s->times.size();
    if (static_cast<double>(rebalances) <= option(0)) return;
    hit({.group = r.group.name, .any_client = true, .peak = static_cast<double>(rebalances)}, [&](Text& t) {
      t << Quoted{r.group.name} << ": " << rebalances << " rebalances in one minute (" << s->joins << " joins and "
        << s->leaves << " leaves since the group was first seen";
      if (!s->reason.empty()) t << "; last reason: " << Quoted{without_secrets(s->reason, {}, 200), SIZE_MAX};
      t << ").";
    });
  }

 private:
  struct Group {
    Stamp first;
    bool seen = false;
    std::list<Stamp> times;  ///< when a generation was first seen
    std::uint64_t joins = 0, leaves = 0;
    std::string reason;
  };
  model::Slot<model::Group, Group> groups_{model()};
};

}  // namespace

KPARSE_RULE(
    RebalStorm, Needs::traffic, .id = "KP-REBAL-STORM", .severity = Severity::warning, .scope = RuleScope::group,
    .condition =
        "After its first storm-grace-seconds in the capture, a group goes through more than storm-generations "
        "generations (or epochs) within a minute. With the cooperative protocol, two generations count as one "
        "rebalance.",
    .why = "Consumers pause during each rebalance. Possible causes are members that restart, an exceeded "
           "max.poll.interval.ms, a short session timeout, and a client that misses heartbeats or rejoins needlessly.",
    .fix =
        "Check the reasons in the LeaveGroup and JoinGroup requests. Use static membership, the cooperative protocol "
        "or the KIP-848 protocol.",
    .example = "g: 6 rebalances in one minute (7 joins and 0 leaves since the group was first seen).",
    .sources = "kafkajs#1361; KAFKA-9801", .options = options);

}  // namespace kparse::lint::kp_rebal_storm
