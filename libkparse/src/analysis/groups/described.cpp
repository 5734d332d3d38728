// SPDX-License-Identifier: MIT
// GroupState: members and assignments that only other clients' messages or commits show.
#include "analysis/groups/group_state.h"

namespace kparse::analysis::groups {

void GroupState::described(const model::GroupDescription& description, const Speaker& s) {
  coordinator(s.person.server);
  if (description.members.empty()) {
    // Kafka also keeps the offsets of consumers that never join in an empty classic group, so the kind says little.
    group_.described_empty = true;
    return;
  }
  group_.described_empty = false;
  if (!group_.kind_known) kind(description.kind);
  if (group_.protocol_type.empty()) group_.protocol_type = clipped(description.protocol_type, 128);
  if (group_.protocol.empty()) group_.protocol = clipped(description.protocol, 128);
}

void GroupState::described_member(const model::Member& of, const model::Owner& who, const Speaker& s) {
  Member* const m = row(member(of.id, of.instance, nullptr, s.at));
  if (m == nullptr || m->person != 0) return;
  Speaker named;
  named.person.client_id = clipped(who.client_id);
  named.person.client_id_null = false;
  named.person.address = who.host;
  named.person.server = s.person.server;
  m->person = person(named);
}

void GroupState::listed(const model::AssignmentListed& assignment, const Stamp& at) {
  const auto known = by_id_.find(assignment.member.id);
  const std::uint32_t number =
      known != by_id_.end() ? known->second : member(assignment.member.id, assignment.member.instance, nullptr, at);
  if (number == 0) return;
  forget_listed(number);
  GroupAnswer answer;
  answer.assigned = assignment.partitions;
  answer.tasks = assignment.tasks;
  listed_[number] = assignment_of(answer, false);
}

void GroupState::forget_listed(std::uint32_t member) {
  if (const auto old = listed_.extract(member))
    budget_->partitions.give_back(old.mapped().partitions.size() + old.mapped().tasks.size());
}

void GroupState::apply_listed(const std::function<bool(const Member&)>& still_holds) {
  for (const auto& [number, assignment] : listed_) {
    Member& m = *row(number);
    m.assigned_known = !assignment.cut && still_holds(m);
    m.assigned.clear();
    m.tasks.clear();
    if (!m.assigned_known) continue;
    m.assigned.insert(assignment.partitions.begin(), assignment.partitions.end());
    m.tasks.insert(assignment.tasks.begin(), assignment.tasks.end());
  }
  for (Member& m : group_.members)
    if (m.assigned_known) m.inferred.clear();
}

void GroupState::add_owned(const model::Member& of, const PartitionKey& key) {
  const auto known = by_id_.find(of.id);
  if (known == by_id_.end()) return;
  if (Member& m = *row(known->second); !m.assigned_known || listed_.contains(known->second)) m.inferred.insert(key);
}

}  // namespace kparse::analysis::groups
