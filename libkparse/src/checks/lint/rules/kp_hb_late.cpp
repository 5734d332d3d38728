// SPDX-License-Identifier: MIT
#include <algorithm>

#include "checks/lint/engine/keys.h"
#include "checks/lint/engine/rule.h"
#include "model/error_code.h"
#include "model/consumers/offsets.h"

namespace kparse::lint::kp_hb_late {
namespace {

class HbLate final : public Rule {
 public:
  HbLate(Desk& desk, const RuleInfo& info, const double* values) : Rule(desk, info, values) {
    model().listen<&HbLate::on_request, &HbLate::on_response, &HbLate::on_committed>(this);
  }

  void on_request(const model::GroupRequest& r) {
    const GroupCall& g = r.call;
    Member* const m = r.member ? members_.find(*r.member) : nullptr;
    if (!m) return;
    if (model::leaves(g)) return members_.erase(*r.member);
    judge(*m, g.group, g.member, g.first);
    m->last = g.at;
    // The coordinator keeps a member whose answer is due.
    m->waits = g.kind != GroupCall::Kind::heartbeat;
  }

  void on_response(const model::GroupResponse& r) {
    const GroupCall& asked = r.call;
    const GroupAnswer& a = r.answer;
    if (asked.group_kind != GroupKind::classic || !r.member) return;
    const Stamp& now = frames().response->frame.first;
    if (asked.kind == GroupCall::Kind::join) {
      if (a.error != 0 || asked.session_timeout_ms <= 0) return members_.erase(*r.member);
      members_[*r.member] = {.last = now, .timeout_ms = asked.session_timeout_ms, .joined_on = conn().number};
      return;
    }
    Member* const m = members_.find(*r.member);
    if (!m) return;
    if (a.error >= error_code::coordinator_load_in_progress && a.error <= error_code::not_coordinator) {
      m->waits = true;  // the next coordinator starts its clock anew
      return;
    }
    if (a.error != 0 && a.error != error_code::rebalance_in_progress) return members_.erase(*r.member);
    if (asked.kind != GroupCall::Kind::sync) return;
    m->last = now;
    m->waits = false;
  }

  void on_committed(const model::Committed& c) {
    const OffsetCommit& o = c.commit;
    Member* const m = c.member ? members_.find(*c.member) : nullptr;
    if (!m || o.at.time_ns <= m->last.time_ns) return;
    m->waits |= judge(*m, o.group, o.member, o.first);  // it is out: further commits are no news
    m->last = o.at;
  }

 private:
  struct Member {
    Stamp last;  ///< when the coordinator heard of it, or told it something it had to wait for
    std::int32_t timeout_ms = 0;
    bool waits = false;
    std::uint64_t joined_on = 0, heard_on = joined_on;  ///< connections
  };

  bool judge(Member& m, std::string_view group, std::string_view member, const Stamp& heard) {
    // Before a new connection it may have had another coordinator, which the capture lacks.
    const bool watched = std::exchange(m.heard_on, conn().number) == conn().number || m.joined_on == conn().number;
    const double ms = seconds_between(m.last, heard) * 1000;
    if (watched && !m.waits && ms > m.timeout_ms && !conn().lost[static_cast<int>(Side::client)]) {
      hit({.group = group, .cause = member, .at = &heard, .stable_cause = ""}, [&](Text& t) {
        t << Quoted{group} << ": no heartbeat from " << Quoted{member} << " was captured for " << Decimal{ms, 0}
          << " ms; the session timeout is " << m.timeout_ms << " ms.";
      });
      return true;
    }
    return false;
  }

  model::Slot<model::Member, Member> members_{model()};
};

}  // namespace

KPARSE_RULE(HbLate, Needs::traffic, .id = "KP-HB-LATE", .severity = Severity::warning, .scope = RuleScope::group,
            .condition =
                "The time between two requests from a member to its coordinator (Heartbeat, JoinGroup, SyncGroup or "
                "OffsetCommit) exceeds the session timeout in its JoinGroup, on connections with no missing bytes. "
                "Time spent waiting for a JoinGroup or SyncGroup response does not count.",
            .why =
                "A coordinator that gets no heartbeat for that long removes the member from the group, and a "
                "rebalance follows.",
            .fix =
                "Common reasons are a paused client, heartbeats that wait for record processing, and a fault of the "
                "network or the coordinator. If such pauses are expected, raise session.timeout.ms.",
            .example = "g: no heartbeat from m-1 was captured for 12001 ms; the session timeout is 10000 ms.",
            .sources = "KIP-62");

}  // namespace kparse::lint::kp_hb_late
