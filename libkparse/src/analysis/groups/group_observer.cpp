// SPDX-License-Identifier: MIT
#include "analysis/groups/group_observer.h"

#include <utility>

#include "analysis/common/group_partitions.h"
#include "analysis/common/members.h"
#include "base/support/sort_rows.h"
#include "protocol/dump/record_match.h"
#include "kparse/analysis/summary.h"

namespace kparse::analysis::groups {
namespace {

/// Gives a member the state that it has when the capture ends.
void settle(Member& row, const model::Member* member, std::int64_t now_ns) {
  using State = model::Member::State;
  if (member && member->is_member(now_ns)) {
    row.gone = row.gone_reason = "";
  } else if (!member || member->state < State::departed) {
    const State state = member ? member->state : State::candidate;
    row.gone = state == State::candidate ? not_admitted : state == State::leaving ? "left" : "no heartbeat";
    row.gone_reason.clear();
    row.gone_at = row.last;
  }
}

}  // namespace

GroupObserver::GroupObserver(Model& model, std::vector<std::string> only, const Budget& budget)
    : only_(std::move(only)), budget_(budget), model_(model) {
  for (Quota* quota : {&budget_.events, &budget_.members, &budget_.people, &budget_.commits, &budget_.partitions,
                       &budget_.rows, &budget_.bytes, &budget_.texts})
    *quota = Quota(model.budget().rows(quota->limit()));
  model.listen<&GroupObserver::on_request, &GroupObserver::on_response, &GroupObserver::on_departed,
               &GroupObserver::on_committed, &GroupObserver::on_described, &GroupObserver::on_listed>(this);
}

GroupState* GroupObserver::group(const model::Group* of) {
  if (!of || !matches_name(only_, of->name)) return nullptr;
  std::optional<GroupState>& state = groups_[*of];
  return state ? &*state : &state.emplace(of->name, budget_, model_.part<model::Topics>());
}

Speaker GroupObserver::speaker(const Stamp& first, const Stamp& at) const {
  return {.person = person_of(*context_.connection), .first = first, .at = at};
}

void GroupObserver::on_request(const model::GroupRequest& r) {
  GroupState* g = group(&r.group);
  if (!g) return;
  const GroupCall& c = r.call;
  g->call(c, speaker());
  if (c.kind == GroupCall::Kind::heartbeat || !context_.exchange) return;
  open_[*context_.exchange] = {.group = &r.group,
                               .member = std::string(c.member),
                               .call = c.kind == GroupCall::Kind::join   ? "JoinGroup"
                                       : c.kind == GroupCall::Kind::sync ? "SyncGroup"
                                                                         : "LeaveGroup"};
}

void GroupObserver::on_response(const model::GroupResponse& r) {
  GroupState* g = group(&r.group);
  if (!g) return;
  g->answer(r.call, r.answer, speaker());
  if (!context_.whole && r.member) g->forget_assignment(r.member->id, speaker());
}

void GroupObserver::on_departed(const model::Departed& d) {
  if (GroupState* g = group(&d.group)) g->departed(d, speaker());
}

void GroupObserver::on_committed(const model::Committed& c) {
  if (GroupState* g = group(c.progress.group)) g->commit(c.commit, key_of(*c.progress.partition), speaker());
}

void GroupObserver::on_described(const model::GroupDescribed& d) {
  GroupState* g = group(&d.group);
  if (!g || d.outdated) return;
  const Speaker asker = speaker();
  g->described(d.description, asker);
  for (const model::MemberDescription& entry : d.description.members)
    if (const model::Member* m = known_.find(d.group, entry.id)) g->described_member(*m, assignments_.identify(*m), asker);
}

void GroupObserver::on_listed(const model::AssignmentListed& l) {
  if (GroupState* g = group(l.member.group)) g->listed(l, context_.at);
}

void GroupObserver::on_share_acquired(const ShareAcquired& a) {
  if (GroupState* g = group(known_.find(a.group))) g->acquired(a, speaker());
}

void GroupObserver::on_share_acknowledged(const ShareAcknowledged& a) {
  if (GroupState* g = group(known_.find(a.group))) g->acknowledged(a, speaker());
}

void GroupObserver::on_unanswered(const ConversationInfo&, std::uint64_t) {
  const model::Exchange* const request = context_.exchange;
  if (const Open* open = request ? open_.find(*request) : nullptr)
    group(open->group)->unanswered(std::string(open->call), open->member, speaker(request->first, request->completed));
}

void GroupObserver::finish(Summary& summary) {
  GroupsSeen& out = summary.shards.back().groups.emplace();
  model_.part<model::Topics>().learn_names();
  model_.part<model::Partitions>().all().each([&out](const model::Partition& p) {
    if (p.end.offset >= 0 && !p.topic->joined) out.ends[key_of(p)] = {p.end.offset, p.end.at};
  });
  known_.all().each([this](const model::Group& of) { group(&of); });
  const model::Offsets& offsets = model_.part<model::Offsets>();
  std::set<const model::Group*> ends_missed;
  offsets.all().each([&](const model::Progress& p) {
    GroupState* g = group(p.group);
    if (!g) return;
    g->add_progress(p, offsets.is_current(p));
    if (p.lag >= 0 && context_.defects.may_lack_newer(p.partition->end.at)) ends_missed.insert(p.group);
    if (const model::Member* m = assignments_.member_with(*p.group, *p.partition)) g->add_owned(*m, key_of(*p.partition));
  });
  auto totals = count_group_partitions(offsets, model_.part<model::Partitions>());
  groups_.each([&](const model::Group& of, std::optional<GroupState>& state) {
    const auto still_holds = [&](const Member& row) {
      const model::Member* m = known_.find(of, row.member);
      return m && assignments_.is_assigned(*m);
    };
    Group& done = out.groups.emplace_back(state->finish(budget_, still_holds));
    done.generations = of.rebalances;
    done.ends_missed = ends_missed.contains(&of);
    done.cluster_id = context_.brokers().id_of(of.cluster);
    if (std::string label = offsets.label_of(of); label != of.name) done.label = std::move(label);
    done.partition_count = static_cast<std::uint64_t>(totals[&of]);
    for (Member& m : done.members) settle(m, known_.find(of, m.member), context_.now.time_ns);
  });
  sort_rows(out.groups, {}, &Group::name);
  if (!out.groups.empty() || !out.ends.empty()) out.topics = labels_of(model_.part<model::Topics>());
  out.limits = {limit_of("members of groups", budget_.members),
                limit_of("clients of groups", budget_.people),
                limit_of("events of groups", budget_.events),
                limit_of("commits", budget_.commits),
                limit_of("partitions in assignments", budget_.partitions),
                limit_of("owners and deliveries of partitions", budget_.rows),
                limit_of("long texts of groups", budget_.bytes),
                limit_of("subscriptions and statuses of members", budget_.texts)};
  add_model_limits(out.limits, model_);
}

}  // namespace kparse::analysis::groups
