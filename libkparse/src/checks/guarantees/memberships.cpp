// SPDX-License-Identifier: MIT
#include "checks/guarantees/memberships.h"

#include "kparse/node.h"

namespace kparse::model::coordinated {
namespace {

std::string generation_name(GroupKind kind, std::int32_t number) {
  return phrase(kind == GroupKind::classic ? "generation " : "epoch ", number);
}

}  // namespace

Memberships::Memberships(Model& model)
    : Check(model), groups_(model.part<Groups>()), standings_(model), filtered_(model) {
  model.listen<&Memberships::on_request, &Memberships::on_response, &Memberships::on_departed,
               &Memberships::on_committed, &Memberships::on_described>(this);
  coordinators_.on_responses(api_key::delete_groups, [this](const Response& response) { on_deleted(response); });
  coordinators_.on_responses(api_key::list_groups, [this](const Response& response) { on_listed(response); });
  coordinators_.on_requests(api_key::list_groups, [this](const Request& request) {
    coordinators_.read(request, [this](const FieldValue&) { filtered_[*traffic_.exchange] = true; });
  });
}

bool Memberships::is_alive(const Member& member) const noexcept {
  const Standing* const standing = of(member);
  return standing != nullptr && member.state == Member::State::admitted &&
         coordinators_.has_kept(*member.group, standing->confirmed) &&
         coordinators_.age_ns(standing->confirmed) <
             std::min(session_ns, std::int64_t{member.session_timeout_ms} * 1'000'000);
}

// Kafka requires a session timeout above the heartbeat interval.
bool Memberships::has_stayed(const Member& member, const Sighting& since) const noexcept {
  const Standing* const standing = of(member);
  const Connection* const on = standing != nullptr ? traffic_.find(standing->confirmed.connection) : nullptr;
  return on != nullptr && traffic_.is_open(*on) && !on->lost[0] && !on->lost[1] && standing->since &&
         !standing->denial && member.state == Member::State::admitted &&
         History::is_before(standing->since.at, since.at) &&
         coordinators_.age_ns(standing->confirmed) < std::int64_t{standing->interval_ms} * 1'000'000;
}

void Memberships::deny(const Member& member, Denied what, const Guarantee& broken, std::string_view fact,
                       Excuses open) {
  Standing* const standing = standings_.find(member);
  if (standing == nullptr || standing->denial || !coordinators_.precedes(standing->since) ||
      !coordinators_.has_kept(*member.group, standing->confirmed))
    return;
  if (what != Denied::membership && !coordinators_.precedes(standing->given)) return;
  standing->denial = std::make_unique<Suspicion>(Suspicion{&broken, coordinators_.here(), std::string(fact), open});
  standing->denied = what;
  standing->left = false;
}

void Memberships::deny_members(const Group& group, const Guarantee& broken, std::string_view fact) {
  int remaining = 8;  // One that stays is proof enough.
  for (auto next = group.members.rbegin(); next != group.members.rend() && remaining > 0; ++next, --remaining)
    deny(*next->second, Denied::membership, broken, fact);
}

void Memberships::settle_denial(const Member& member, Standing& standing, std::int32_t generation, bool assigns) {
  const bool later = coordinators_.precedes(standing.denial->seen);
  const Denied what = standing.denied;
  const bool changed = generation != standing.generation || (assigns && what != Denied::generation);
  // In the newer protocols, only a member's own heartbeat changes it.
  const bool explained = changed && what != Denied::membership && (standing.kind == GroupKind::classic || !later);
  if (!later && !explained) return;
  std::unique_ptr<Suspicion> denial = std::move(standing.denial);
  // A change may have been lost with the member's previous connection.
  if (explained || (what != Denied::membership && !coordinators_.shares_connection(standing.given))) return;
  if (!coordinators_.holds(*member.group, denial->seen) || !coordinators_.saw_all(standing.confirmed)) return;
  const Excuses loading = coordinators_.unseen_load();
  report(*denial->guarantee, *member.group,
         phrase("still accepts the member ", in_quotes(member.id),
                standing.given ? phrase(", which got ", generation_name(standing.kind, standing.generation),
                                        " in packet ", standing.given.at.packet)
                               : ""),
         denial->seen, denial->fact, nullptr, static_cast<Excuses>(denial->open | loading));
  if (loading != 0) standing.denial = std::move(denial);  // Another request may yet prove it.
}

void Memberships::check_accepted(const Member& member, Standing& standing, std::int32_t generation) {
  if (generation == standing.generation || !coordinators_.precedes(standing.given) ||
      !coordinators_.holds(*member.group, standing.given))
    return;
  const bool wrong = generation < standing.generation
                         ? standing.has_leader
                         : coordinators_.shares_connection(standing.given) && coordinators_.saw_all(standing.given);
  if (!wrong) return;
  const Excuses loading = coordinators_.unseen_load();
  report(row::fenced_generation, *member.group,
         phrase("accepts ", generation_name(standing.kind, generation), " from the member ", in_quotes(member.id)),
         standing.given, phrase("gave it ", generation_name(standing.kind, standing.generation)), nullptr, loading);
  if (loading == 0) standing.given = {};  // Otherwise another request may yet prove it.
}

void Memberships::on_request(const GroupRequest& request) {
  Standing* const standing =
      joins(request.call) && request.member != nullptr ? standings_.find(*request.member) : nullptr;
  if (standing == nullptr) return;
  standing->since = {};
  standing->denial.reset();
  // The newer protocols keep the member id, even if the group has been deleted meanwhile.
  if (!standing->has_leader) standing->given = {};
  standing->given.connection = UINT64_MAX;  // It may now get a higher generation, which the capture may lack.
}

void Memberships::on_response(const GroupResponse& response) {
  const GroupCall& call = response.call;
  const GroupAnswer& answer = response.answer;
  // A heartbeat that has timed out may still raise the epoch.
  if (answer.error != 0 && call.group_kind != GroupKind::classic && response.member != nullptr) {
    if (Standing* const standing = standings_.find(*response.member)) standing->given = {};
  }
  if (answer.error != 0 || !call.whole || !coordinators_.is_usable()) return;
  coordinators_.confirm(response.group);
  if (response.member == nullptr || !coordinators_.follows(*response.member) || leaves(call)) return;
  const Member& member = *response.member;
  Standing& standing = standings_[member];
  const bool classic = call.group_kind == GroupKind::classic;
  const bool gives = !classic || joins(call);
  const std::int32_t generation = gives ? answer.generation : call.generation;
  standing.kind = call.group_kind;
  standing.interval_ms = answer.heartbeat_interval_ms;
  if (joins(call)) {
    standing.denial.reset();
    standing.has_leader = !answer.leader.empty();
  } else {
    if (standing.denial) settle_denial(member, standing, generation, answer.assignment_told);
    check_accepted(member, standing, call.generation);
  }
  // A ConsumerGroupHeartbeat response that is below its own request has another row. A KIP-848 group may have replaced
  // a classic one, with new epochs and without a leader.
  if (gives && (!classic || standing.has_leader) && generation < standing.generation &&
      (generation >= call.generation || call.group_kind != GroupKind::consumer) &&
      coordinators_.precedes(standing.given) && coordinators_.holds(response.group, standing.given) &&
      coordinators_.saw_all(standing.given)) {
    report(row::generation_order, response.group,
           phrase("gives the member ", in_quotes(member.id), " ", generation_name(standing.kind, generation)),
           standing.given, phrase("gave it ", generation_name(standing.kind, standing.generation)));
  }
  standing.confirmed = coordinators_.here();
  // JoinGroup may return before a new group is stored, and so before other requests can see it.
  if (!standing.since && !(classic && gives)) standing.since = standing.confirmed;
  if (!gives) return;
  standing.given = standing.confirmed;
  standing.generation = generation;
}

void Memberships::on_departed(const Departed& departed) {
  using Why = Departed::Why;
  Standing* const standing = departed.member != nullptr ? standings_.find(*departed.member) : nullptr;
  if (standing == nullptr || !coordinators_.is_usable()) return;
  const Member& member = *departed.member;
  const std::int16_t error = departed.entry.error;
  if (departed.why == Why::left || (departed.why == Why::removed && !departed.entry.member.empty())) {
    // Only a member can leave.
    if (standing->denial && !standing->left && member.instance.empty() &&
        coordinators_.shares_connection(standing->confirmed))
      settle_denial(member, *standing, standing->generation, false);
    standing->denial.reset();
    deny(member, Denied::membership, row::fenced_member, "confirmed that it had left");
    standing->left = true;
  } else if (departed.why == Why::replaced) {
    deny(member, Denied::membership, row::fenced_member, "gave its instance id to another member");
  } else if (departed.why == Why::not_listed) {
    deny(member, Denied::membership, row::fenced_member, "began a generation without it");
  } else if (departed.why == Why::not_described) {
    deny(member, Denied::membership, row::described_group, "described the group without it");
  } else if (error == error_code::unknown_member_id || error == error_code::fenced_instance_id) {
    deny(member, Denied::membership, row::fenced_member, phrase("refused it with ", error_name(error)));
  }
}

void Memberships::on_committed(const Committed& committed) {
  const OffsetCommit& commit = committed.commit;
  // Version 0 writes to ZooKeeper, through any broker.
  if (!commit.answered || commit.error != 0 || !coordinators_.is_usable() || traffic_.exchange->version == 0) return;
  const Group& group = *committed.progress.group;
  if (commit.generation < 0 && commit.member.empty() && !commit.transactional)
    return deny_members(group, row::occupied_group,
                        "accepted a commit from outside the group, which must be empty for that");
  Standing* const standing = committed.member != nullptr ? standings_.find(*committed.member) : nullptr;
  if (standing == nullptr || commit.generation <= 0) return;
  if (standing->denial && standing->denied == Denied::membership)
    settle_denial(*committed.member, *standing, commit.generation, false);
  check_accepted(*committed.member, *standing, commit.generation);
}

void Memberships::on_described(const GroupDescribed& described) {
  if (!coordinators_.is_usable()) return;
  for (const MemberDescription& entry : described.description.members) {
    const Member* const member = groups_.find(described.group, entry.id);
    const Standing* const standing = member != nullptr ? of(*member) : nullptr;
    if (standing == nullptr || standing->kind != described.description.kind) continue;
    if (standing->denial && standing->left) {
      const Sighting& left = standing->denial->seen;
      if (coordinators_.precedes(left) && coordinators_.holds(described.group, left) && coordinators_.saw_all(left))
        report(row::described_group, described.group, "has the member " + in_quotes(entry.id), left,
               standing->denial->fact);
    } else if (standing->kind != GroupKind::classic && entry.epoch != standing->generation) {
      deny(*member, Denied::generation, row::described_group, phrase("described it with epoch ", entry.epoch));
    }
  }
}

void Memberships::on_deleted(const Response& response) {
  const Group* group = nullptr;
  coordinators_.read(response, [&](const FieldValue& value) {
    const Mark mark = field(value.node).mark;
    if (mark == Mark::group) group = groups_.find(text(value.bytes));
    if (mark == Mark::error && value.number == 0 && group != nullptr)
      deny_members(*group, row::occupied_group, "confirmed the deletion of the group");
  });
}

// ListGroups silently omits the groups that its client may not describe.
bool Memberships::has_same_rights(const Member& member) const noexcept {
  const Connection& on = *traffic_.connection;
  const Connection* const other = member.connection ? traffic_.find(*member.connection) : nullptr;
  const auto is_anonymous = [](const Connection& c) { return c.from_syn && !c.lost[0] && !c.tls && !c.sasl_seen; };
  if (other == nullptr || other->client_host() != on.client_host()) return false;
  return other == &on || (is_anonymous(on) && is_anonymous(*other)) || (!on.user.empty() && on.user == other->user);
}

void Memberships::on_listed(const Response& response) {
  namespace listed = node::list_groups_response::groups;
  if (traffic_.outcome.error != 0) return;
  std::set<const Group*> present;
  const Group* group = nullptr;
  coordinators_.read(response, [&](const FieldValue& value) {
    const std::string_view word = text(value.bytes);
    if (value.node == listed::group_id) present.insert(group = groups_.find(word));
    if (group != nullptr && value.node == listed::group_state && (word == "Empty" || word == "Dead"))
      deny_members(*group, row::described_group, phrase("listed the group as ", word));
  });
  if (filtered_.find(*traffic_.exchange) != nullptr) return;
  standings_.each([&](const Member& member, const Standing&) {
    if (is_alive(member) && member.group->cluster == traffic_.cluster() && !present.contains(member.group) &&
        has_same_rights(member))
      deny(member, Denied::membership, row::described_group, "listed this coordinator's groups without this one",
           excuse::hidden);
  });
}

}  // namespace kparse::model::coordinated
