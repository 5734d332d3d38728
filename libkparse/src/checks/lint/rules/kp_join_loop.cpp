// SPDX-License-Identifier: MIT
#include "checks/lint/engine/keys.h"
#include "checks/lint/engine/rule.h"
#include "checks/lint/text/subject.h"
#include "model/error_code.h"

namespace kparse::lint::kp_join_loop {
namespace {

constexpr RuleOption options[] = {{"join-loop-min", 3, "times",
                                   "consecutive JoinGroup requests without the issued member id"}};

class JoinLoop final : public Rule {
 public:
  using Rule::Rule;

  void on_group_call(const GroupCall& g) override {
    if (g.group_kind != GroupKind::classic || g.kind != GroupCall::Kind::join) return;
    State* const s = states_[conn()].get(std::string(g.group), room_);
    if (!s) return;
    if (!g.member.empty()) {
      *s = {.spoke = s->spoke};
      return;
    }
    if (!s->given) return;
    s->given = false;
    if (++s->again == 1) s->first = g.first;
    if (static_cast<double>(s->again) < option(0)) return;
    const Place place{.group = g.group,
                      .at = s->spoke ? nullptr : &s->first,
                      .count = s->spoke ? 1 : s->again,
                      .peak = static_cast<double>(s->again)};
    hit(place, [&](Text& t) {
      t << Quoted{g.group} << ": " << conn().client() << " ignores the member id that it was given (" << s->again
        << " times).";
    });
    s->spoke = true;
  }

  void on_group_answer(const GroupCall& asked, const GroupAnswer& a) override {
    if (asked.group_kind != GroupKind::classic || asked.kind != GroupCall::Kind::join || !asked.member.empty()) return;
    if (State* const s = states_[conn()].get(std::string(asked.group), room_))
      s->given = a.error == error_code::member_id_required && !a.member.empty();
  }

 private:
  struct State {
    std::uint64_t again = 0;
    Stamp first{};
    bool given = false, spoke = false;
  };
  ExpiringRoom room_{*this, "a connection's groups"};
  PerConnection<Bounded<std::string, State>> states_{model()};
};

}  // namespace

KPARSE_RULE(JoinLoop, Needs::traffic, .id = "KP-JOIN-LOOP", .severity = Severity::warning, .scope = RuleScope::group,
            .condition =
                "After MEMBER_ID_REQUIRED (79), the client sends JoinGroup without a member id again on the same "
                "connection, at least join-loop-min times in a row.",
            .why = "The client cannot join the group until it sends that id.",
            .fix = "Retry with the member id from the response (KIP-394).",
            .example = "g: 10.0.0.1:50000 ignores the member id that it was given (3 times).",
            .sources = "kafka-python#2598; KIP-394", .options = options);

}  // namespace kparse::lint::kp_join_loop
