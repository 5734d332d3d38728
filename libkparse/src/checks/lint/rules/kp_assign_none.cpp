// SPDX-License-Identifier: MIT
#include <algorithm>
#include <set>
#include <string>
#include <unordered_map>
#include <unordered_set>
#include <vector>

#include "checks/lint/consumers/group_payloads.h"
#include "checks/lint/records/partition_counts.h"
#include "checks/lint/text/subject.h"

namespace kparse::lint::kp_assign_none {
namespace {

/// A leader that notices new partitions, or must hand some over, rejoins at once. That generation does not count.
constexpr double settled_after_s = 2;

class AssignNone final : public GroupPayloadRule {
 public:
  using GroupPayloadRule::GroupPayloadRule;

  void on_leader(const LeaderTold& leader) override { counts_.add(leader); }

  void on_group_call(const GroupCall& call) override {
    if (call.kind != GroupCall::Kind::sync) return;
    Generation* const generation = generation_of(call);
    if (generation == nullptr || call.member != generation->leader || generation->topics.empty()) return;
    // A static leader that is told to keep the old assignment sends none (KIP-814).
    bool readable = call.whole && !call.members.empty();
    for (const GroupMember& member : call.members)
      readable = readable && read(Payload::assignment, member.data, [&](const PartitionRef& p) {
                   generation->owned.insert(partition_key(p.topic, p.partition));
                 });
    if (readable) find_unassigned(*generation);
    generation->sync = witness_of(conn(), call.first);
    generation->topics = {};
    generation->owned = {};
  }

  void on_group_answer(const GroupCall& call, const GroupAnswer& answer) override {
    if (answer.error != 0 || call.group_kind != GroupKind::classic) return;
    if (call.kind == GroupCall::Kind::join && !answer.members.empty()) begin_generation(call, answer);
    Generation* const generation = call.kind == GroupCall::Kind::heartbeat ? generation_of(call) : nullptr;
    if (generation == nullptr || generation->unassigned.empty() ||
        seconds_between(generation->sync.at, call.first) < settled_after_s)
      return;
    for (const Unassigned& u : generation->unassigned)
      hit({.topic = u.topic,
           .partition = u.first,
           .group = call.group,
           .api = "SyncGroup",
           .witness = &generation->sync,
           .any_client = true},
          [&](Text& t) {
            t << Quoted{call.group} << ": generation " << call.generation << " assigns " << u.count << " of "
              << Counted{u.total, "partition", "partitions"} << " of " << Quoted{u.topic, 249}
              << " to no member (first: " << Partition{u.topic, u.first} << "), although the group subscribes to it.";
          });
    generations_.erase(group_key(call));
  }

 private:
  struct Unassigned {
    std::string topic;
    std::int32_t first = -1;
    std::uint64_t count = 0, total = 0;
  };
  struct Generation {
    std::int32_t number = -1;
    std::string leader;
    std::set<std::string, std::less<>> topics;
    /// Includes what members still own when they join: a cooperative rebalance leaves those out for one generation.
    std::unordered_set<PartitionKey, KeyHash> owned;
    std::vector<Unassigned> unassigned;
    Witness sync;
  };

  Generation* generation_of(const GroupCall& call) {
    Generation* const generation = generations_.empty() ? nullptr : generations_.find(group_key(call));
    return generation != nullptr && generation->number == call.generation ? generation : nullptr;
  }

  void begin_generation(const GroupCall& call, const GroupAnswer& answer) {
    // Kafka Streams holds partitions back on purpose.
    if (protocol_type(call) != ProtocolType::consumer || answer.protocol == "stream") return;
    Generation* const generation = generations_.get(group_key(call), room_);
    if (generation == nullptr) return;
    *generation = {};
    generation->number = answer.generation;
    generation->leader = answer.member;
    const bool cooperative =
        answer.protocol != "range" && answer.protocol != "roundrobin" && answer.protocol != "sticky";
    for (const GroupMember& member : answer.members)
      read(Payload::subscription, member.data, [&](const PartitionRef& p) {
        if (p.partition < 0) {
          generation->topics.emplace(p.topic.name);
        } else if (cooperative) {
          generation->owned.insert(partition_key(p.topic, p.partition));
        }
      });
  }

  void find_unassigned(Generation& generation) {
    std::unordered_map<std::uint64_t, std::vector<std::int32_t>> owned_of_topic;
    for (const PartitionKey& key : generation.owned) owned_of_topic[key.topic].push_back(key.partition);
    for (const std::string& name : generation.topics) {
      const std::int32_t total = counts_.in_cluster_of(conn(), name);
      const std::uint64_t topic = topic_key({.name = name});
      const std::int64_t owned =
          std::ranges::count_if(owned_of_topic[topic], [total](std::int32_t p) { return p >= 0 && p < total; });
      if (owned == total) continue;
      std::int32_t first = 0;
      while (generation.owned.contains({topic, first})) ++first;
      generation.unassigned.push_back(
          {name, first, static_cast<std::uint64_t>(total - owned), static_cast<std::uint64_t>(total)});
    }
  }

  PartitionCounts counts_{*this, desk_};
  ExpiringRoom room_{*this, "groups"};
  Bounded<std::string, Generation> generations_;
};

}  // namespace

KPARSE_RULE(AssignNone, Needs::traffic, .id = "KP-ASSIGN-NONE", .severity = Severity::warning,
            .scope = RuleScope::group,
            .condition =
                "The leader of a classic consumer group assigns a partition of a subscribed topic to no member, and a "
                "Heartbeat at least 2 s later still succeeds in that generation. The capture must have the leader's "
                "JoinGroup and SyncGroup and the topic's Metadata. Partitions that change owner in a cooperative "
                "rebalance, and Kafka Streams groups, do not count.",
            .why = "No member is told to read those partitions, although the group looks stable.",
            .fix =
                "Check that the leader has current metadata for all members' topics, and check its assignor. "
                "Restarting the leader starts a new assignment.",
            .example =
                "g: generation 4 assigns 1 of 3 partitions of orders to no member (first: orders-2), although the "
                "group subscribes to it.",
            .sources = "ConsumerPartitionAssignor; KIP-429");

}  // namespace kparse::lint::kp_assign_none
