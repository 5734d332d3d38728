// SPDX-License-Identifier: MIT
#include <algorithm>
#include <cstdlib>
#include <tuple>
#include <vector>

#include "base/support/sort_rows.h"
#include "checks/lint/engine/keys.h"
#include "checks/lint/engine/rule.h"
#include "model/error_code.h"
#include "model/consumers/groups.h"

namespace kparse::lint::kp_join_ghost {
namespace {

constexpr RuleOption options[] = {{"ghost-ms", 1000, "ms",
                                   "member ids issued within this time are attributed to one consumer"}};

class JoinGhost final : public Rule {
 public:
  JoinGhost(Desk& desk, const RuleInfo& info, const double* values) : Rule(desk, info, values) {
    model().listen<&JoinGhost::on_request, &JoinGhost::on_response>(this);
  }

  void on_request(const model::GroupRequest& r) {
    if (Handed* const h = r.member ? issued_.find(*r.member) : nullptr) h->used = true;
  }

  void on_response(const model::GroupResponse& r) {
    if (r.call.kind != GroupCall::Kind::join || !r.member || !r.client) return;
    const Stamp& now = frames().response->frame.first;
    if (Handed* const h = issued_.find(*r.member)) {
      if (r.answer.error == 0 && h->waited < 0) h->waited = seconds_between(r.call.at, now);
    } else if (r.answer.error == error_code::member_id_required && r.call.member.empty()) {
      issued_[*r.member] = {r.client->number, r.group.name, r.member->id, witness_of(conn(), now)};
      issued_on_[conn()].emplace_back(r.member);
    }
  }

  void on_close(const Conn& c, const Stamp&) override {
    if (const auto* const members = issued_on_.find(c))
      for (const model::Member* member : *members) {
        issued_[*member].lost = c.lost[0] || c.lost[1];
        issued_[*member].closed = c.is_ended();
      }
  }

  void on_finish(const Stamp&) override {
    std::vector<Handed> handed;
    issued_.each([&](const model::Member&, Handed& h) { handed.push_back(std::move(h)); });
    // Those of one client and group side by side, in order of time.
    sort_rows(handed, [](const Handed& a, const Handed& b) {
      return std::tie(a.client, a.group, a.who.at.time_ns) < std::tie(b.client, b.group, b.who.at.time_ns);
    });
    for (std::size_t i = 0; i < handed.size(); ++i) {
      if (handed[i].used || handed[i].lost) continue;
      const Handed* other = nullptr;
      for (std::size_t step = 1; step <= nearest && !other; ++step) {
        if (i + step < handed.size() && twins(handed[i], handed[i + step])) other = &handed[i + step];
        if (step <= i && twins(handed[i], handed[i - step])) other = &handed[i - step];
      }
      if (!other) continue;
      const Handed& ghost = handed[i];
      hit({.group = ghost.group, .api = "JoinGroup", .cause = ghost.member, .witness = &ghost.who,
           .stable_cause = ""}, [&](Text& t) {
        t << Quoted{ghost.group} << ": member id " << Quoted{ghost.member}
          << " was issued, but no captured request uses it";
        if (other->waited >= 0) t << "; the JoinGroup with the other id took " << Decimal{other->waited} << " s";
        t << ".";
      });
    }
  }

 private:
  static constexpr std::size_t nearest = 16;

  struct Handed {
    std::uint64_t client = 0;
    std::string group, member;
    Witness who;
    double waited = -1;
    bool used = false, lost = false, closed = false;
  };

  /// Is `used` the id that the client went on with, when it forgot `ghost`?
  bool twins(const Handed& ghost, const Handed& used) const {
    if (!used.used || ghost.client != used.client || ghost.group != used.group) return false;
    if (std::abs(seconds_between(ghost.who.at, used.who.at)) * 1000 > option(0)) return false;
    return ghost.who.conversation == used.who.conversation || ghost.closed || used.closed;
  }

  model::Slot<model::Member, Handed> issued_{model()};
  PerConnection<std::vector<model::Ref<model::Member>>> issued_on_{model()};
};

}  // namespace

KPARSE_RULE(
    JoinGhost, Needs::traffic, .id = "KP-JOIN-GHOST", .severity = Severity::warning, .scope = RuleScope::group,
    .condition =
        "Two JoinGroup responses with MEMBER_ID_REQUIRED (79) issue two member ids to one client (address and client "
        "id) within ghost-ms, and only one of the ids is used afterwards. Both requests had no member id and came on "
        "the same connection, or on two connections of which one is closed. Two consumers that each use their id are "
        "not reported.",
    .why = "If the coordinator counts the unused id as a member, the whole group waits for the rebalance timeout.",
    .fix = "Send one JoinGroup at a time, and repeat it with the member id from the response. If the client is "
           "librdkafka, update it (librdkafka#5570).",
    .example =
        "g: member id m-aaaa was issued, but no captured request uses it; the JoinGroup with the other id took 45 s.",
    .sources = "librdkafka#5570; kafka-python#2598; KIP-394", .options = options);

}  // namespace kparse::lint::kp_join_ghost
