// SPDX-License-Identifier: MIT
#include <string>

#include "checks/lint/consumers/group_payloads.h"
#include "checks/lint/text/subject.h"

namespace kparse::lint::kp_assign_twice {
namespace {

class AssignTwice final : public GroupPayloadRule {
 public:
  using GroupPayloadRule::GroupPayloadRule;

  void on_group_call(const GroupCall& call) override {
    if (call.kind != GroupCall::Kind::sync || call.members.empty() || !call.whole) return;
    Generation* const generation = generation_of(call);
    if (generation == nullptr) return;
    *generation = {.number = call.generation, .leader_seen = true};
    for (const GroupMember& member : call.members) add(call, *generation, member.member, member.data);
    generation->owners = {};
  }

  void on_group_answer(const GroupCall& call, const GroupAnswer& answer) override {
    if (answer.error != 0 || !call.whole) return;
    // A deleted group uses its generation numbers again.
    if (call.kind == GroupCall::Kind::join) generations_.erase(group_key(call));
    Generation* const generation = call.kind == GroupCall::Kind::sync ? generation_of(call) : nullptr;
    if (generation == nullptr || generation->leader_seen) return;
    // A static member that restarts gets a new member id within the same generation.
    add(call, *generation, call.instance.empty() ? call.member : call.instance, answer.assignment);
  }

 private:
  struct Generation {
    std::int32_t number = -1;
    bool leader_seen = false;
    Bounded<PartitionKey, std::string, KeyHash> owners{};
  };

  Generation* generation_of(const GroupCall& call) {
    if (protocol_type(call) == ProtocolType::other) return nullptr;
    Generation* const generation = generations_.get(group_key(call), room_for_groups_);
    if (generation != nullptr && generation->number != call.generation) *generation = {.number = call.generation};
    return generation;
  }

  void add(const GroupCall& call, Generation& generation, std::string_view member, Bytes assignment) {
    read(Payload::assignment, assignment, [&](const PartitionRef& p) {
      std::string* const owner = generation.owners.get(partition_key(p.topic, p.partition), room_for_partitions_);
      if (owner == nullptr) return;
      if (owner->empty()) *owner = member;
      if (*owner == member) return;
      hit({.topic = p.topic.name, .partition = p.partition, .group = call.group, .any_client = true}, [&](Text& t) {
        t << Quoted{call.group} << ": SyncGroup assigns " << Partition{p.topic.name, p.partition} << " to both "
          << Quoted{*owner} << " and " << Quoted{member} << " in generation " << call.generation << ".";
      });
    });
  }

  ExpiringRoom room_for_groups_{*this, "groups"};
  Room room_for_partitions_{*this, "a group's partitions", 100'000};
  Bounded<std::string, Generation> generations_;
};

}  // namespace

KPARSE_RULE(
    AssignTwice, Needs::message, .id = "KP-ASSIGN-TWICE", .severity = Severity::error, .scope = RuleScope::group,
    .condition = "In one generation of a classic consumer group, SyncGroup gives the same partition to two members.",
    .why =
        "The broker does not check assignments. Members that get the same partition both process its records, and "
        "overwrite each other's committed offsets.",
    .fix = "Fix, update or change the assignor of the group's leader (partition.assignment.strategy).",
    .example = "g: SyncGroup assigns orders-2 to both m-1 and m-2 in generation 4.",
    .sources = "ConsumerPartitionAssignor");

}  // namespace kparse::lint::kp_assign_twice
