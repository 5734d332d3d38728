// SPDX-License-Identifier: MIT
// The part of the model that knows which member of a group owns a partition: from SyncGroup, heartbeats, describe
// responses and commits. Groups has the members of describe responses only if this part is built.
//
// A describe response also lists silent members and those on other hosts, with the addresses that the broker saw. A
// truncated one never removes a member.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "model/consumers/group_description.h"
#include "model/consumers/offsets.h"

namespace kparse::model {

class Assignments;

struct Owner {
  /// As in Client. Of a member that only a leader's list shows: its instance or member id, and no host.
  std::string client_id, host;
  bool seen = false;  ///< The capture has a request of this member itself.
};

/// One for each member in a describe response, also in an outdated one.
struct MemberDescribed : Origin {
  using Source = Assignments;
  const Group& group;
  std::string_view client_id, host;  ///< As in Client.
};

/// One for each group in a describe response, after the records of its members.
struct GroupDescribed : Origin {
  using Source = Assignments;
  const Group& group;
  const GroupDescription& description;
  Stamp asked;
  bool outdated;  ///< The group has changed since the request, so the model has ignored it.
};

/// Another client's message has a member's whole assignment: a describe response, or the leader's SyncGroup.
struct AssignmentListed {
  using Source = Assignments;
  const Member& member;
  std::span<const PartitionRef> partitions;
  std::span<const StreamsTask> tasks;
};

class Assignments final : public Part, public Channels<MemberDescribed, GroupDescribed, AssignmentListed> {
 public:
  explicit Assignments(Model& model);

  /// The present owner, as far as it is known. A silent member owns its partitions until the group is seen to go on
  /// without it. The partitions of a share group have no owner.
  [[nodiscard]] std::optional<Owner> owner_of(const Group& group, const Partition& partition) const;
  /// The same, or null.
  [[nodiscard]] const Member* member_with(const Group& group, const Partition& partition) const noexcept;
  [[nodiscard]] Owner identify(const Member& member) const;
  /// Whether the member's newest assignment still holds.
  [[nodiscard]] bool is_assigned(const Member& member) const noexcept;
  /// The current response has this description. Saved events call it, since they have no bodies.
  void apply(const GroupDescription& description, const Stamp& asked);

  void expire(std::int64_t before_ns) override;
  void on_group(const GroupSeen& seen) override;
  void end_response(const ConversationInfo& c, const Response& response, const Error& error) override;

 private:
  /// What a member's claims come from.
  enum class Basis : std::uint8_t {
    commits,
    partial,  ///< An assignment that may not name all its partitions, as one of tasks.
    whole,
  };
  struct OfMember {
    Ref<Client> committer;
    std::uint64_t round = 0;   ///< See round_of().
    std::uint32_t serial = 0;  ///< Raising it ends all of its claims, so it needs no list of them.
    Basis basis = Basis::commits;
  };
  struct Claim {
    std::uint32_t group = 0, serial = 0;
    Ref<Member> member;
  };

  /// Each generation of a classic group ends all assignments.
  [[nodiscard]] std::uint64_t round_of(const Group& group) const noexcept;
  [[nodiscard]] bool holds(const Claim& claim) const noexcept;
  OfMember& reset(const Member& member, Basis basis);
  void add_claim(const Partition& partition, const Member& member, std::uint32_t serial);
  void assign(const Member& member, GroupKind kind, std::span<const PartitionRef> partitions, bool whole);
  void apply_plan(const GroupResponse& response);
  void on_group_response(const GroupResponse& response);
  void on_departed(const Departed& departed);
  void on_committed(const Committed& committed);
  void on_partitions_joined(const PartitionsJoined& joined);

  const Connections& traffic_;
  Groups& groups_;
  Partitions& partitions_;
  DescriptionReader reader_;
  ConsumerProtocol payloads_;
  std::set<std::string, std::less<>> selected_;  ///< The groups of the current response that no filter hides.
  Quota quota_;
  Slot<Group, std::uint64_t> rounds_;
  Slot<Member, OfMember> members_;
  Slot<Member, Owner> described_;
  Slot<Partition, std::vector<Claim>> claims_;  ///< At most one for each group, in the order of their indexes.
};

}  // namespace kparse::model
