// SPDX-License-Identifier: MIT
// The part of the model that knows the members and the rebalances of groups of every protocol.
//
// A consumer becomes a member when the coordinator accepts its join, or lists it in the JoinGroup response to the
// leader. One that joined before the capture becomes a member at its first heartbeat or commit, or when a describe
// response lists it. The report's count of member ids can be higher, because a consumer may get a new id when it
// rejoins.
//
// Each new generation of a classic group is a rebalance, and so is each new highest member epoch in a consumer
// (KIP-848), share or Streams group.
#pragma once

#include <map>
#include <optional>

#include "model/network/connections.h"

namespace kparse::model {

class Groups;
struct GroupDescription;
struct Member;

struct Group : Entity {
  static Registry& registry(Model& model);

  std::string key;
  std::string name;
  std::uint32_t cluster = 0;
  std::string protocol_type;
  std::int32_t generation = -1;         ///< The newest generation, or the highest member epoch.
  std::int32_t listed_generation = -1;  ///< The newest one whose list of members was seen.
  std::uint64_t rebalances = 0;
  bool members_known = false;                             ///< It has had a member, or was described as empty.
  std::int64_t changed_ns = never_ns;                     ///< Of the newest join, assignment, departure or description.
  std::int64_t described_ns = never_ns;                   ///< Of the newest description with all members.
  std::map<std::uint32_t, Member*> members;               ///< By index: those that are admitted or leaving.
  std::map<std::string, Member*, std::less<>> instances;  ///< The static ones among them.

  /// Nothing if no member was ever seen, as for consumers that assign partitions to themselves. If such a group is
  /// described, it has 0.
  [[nodiscard]] std::optional<std::int64_t> count_members(std::int64_t now_ns) const noexcept;
};

/// A member id, whether or not the group has admitted it.
struct Member : Entity {
  static Registry& registry(Model& model);
  enum class State : std::uint8_t { candidate, admitted, leaving, departed, fenced };

  std::string key;
  std::string id, instance;
  Ref<Group> group;
  Ref<Client> client;
  std::optional<std::uint64_t> connection;  ///< Of its newest request to the coordinator, if the capture has one.
  State state = State::candidate;
  bool waiting = false;  ///< For the response to a JoinGroup or SyncGroup.
  std::int32_t generation = -1;
  std::int32_t session_timeout_ms = 45'000, rebalance_timeout_ms = 300'000;  ///< Kafka's defaults until it joins.
  std::int64_t departed_ns = never_ns;
  std::int64_t described_ns = never_ns;  ///< Of the newest describe response with it. That does not change `seen_ns`.
  std::uint64_t described_after = 0;     ///< Group::rebalances at that time.

  [[nodiscard]] bool is_member(std::int64_t now_ns) const noexcept;
};

/// What a request means, whatever the protocol.
[[nodiscard]] inline bool joins(const GroupCall& call) noexcept {
  return call.group_kind == GroupKind::classic ? call.kind == GroupCall::Kind::join : call.generation == 0;
}
[[nodiscard]] inline bool leaves(const GroupCall& call) noexcept {
  return call.group_kind == GroupKind::classic ? call.kind == GroupCall::Kind::leave
                                               : call.whole && call.generation < 0;
}
/// Whether this error says that the sender is not in the current generation.
[[nodiscard]] bool is_fencing(std::int16_t error) noexcept;

struct GroupRequest : Origin {
  using Source = Groups;
  const Group& group;
  const Member* member;  ///< Null without a member id, and for a LeaveGroup of several members.
  const GroupCall& call;
};

/// It comes before the Departed records that follow from it.
struct GroupResponse : Origin {
  using Source = Groups;
  const Group& group;
  const Member* member;
  const GroupCall& call;
  const GroupAnswer& answer;
};

struct Departed : Origin {
  using Source = Groups;
  enum class Why : std::uint8_t {
    left,
    left_temporarily,  ///< A static member keeps its place.
    removed,           ///< By another client.
    fenced,
    not_listed,         ///< The next generation is without it.
    replaced,           ///< Its instance has a new member id.
    not_described,      ///< A describe response is without it.
    described_as_away,  ///< A describe response shows that it has left temporarily.
  };
  const Group& group;
  const Member* member;  ///< Null if the capture does not show which one has left.
  Why why;
  GroupMember entry;  ///< In the LeaveGroup. For Why::fenced, only its `error` is set.
};

struct Rebalanced : Origin {
  using Source = Groups;
  const Group& group;
  std::int32_t previous, generation;  ///< `previous` is -1 if it is not known, and higher if the group was recreated.
  bool cooperative;                   ///< One change takes two generations (KIP-429).
};

class Groups final : public Part, public Channels<GroupRequest, GroupResponse, Departed, Rebalanced> {
 public:
  explicit Groups(Model& model);

  /// The group that the current message refers to. Null without a name, and beyond the limit.
  const Group* of(std::string_view name) { return get(name); }
  /// The same, but it adds none.
  [[nodiscard]] const Group* find(std::string_view name) const { return find_in(traffic_.cluster(), name); }
  [[nodiscard]] const Group* find_in(std::uint32_t cluster, std::string_view name) const {
    return groups_.find(key(cluster, name));
  }
  [[nodiscard]] const Member* find(const Group& group, std::string_view id) const {
    return members_.find(key(group.index, id));
  }
  /// A member that the current response lists. Null beyond the limit.
  const Member* of(const Group& group, const GroupMember& entry) {
    return get(groups_.edit(group), entry.member, entry.instance);
  }
  [[nodiscard]] const Pool<Group>& all() const noexcept { return groups_; }
  /// For Assignments. Does nothing and returns false if the group has changed since the request.
  bool apply_description(const Group& described, const GroupDescription& description, std::int64_t asked_ns);

  [[nodiscard]] Wants wants() const noexcept override { return Wants::groups | Wants::offsets; }
  void expire(std::int64_t before_ns) override;
  void on_group_call(const GroupCall& call) override;
  void on_group_answer(const GroupCall& call, const GroupAnswer& answer) override;
  void on_offset_commit(const OffsetCommit& commit) override;
  void on_share_acquired(const ShareAcquired& acquired) override {
    assume_member(get(acquired.group), acquired.member, {});
  }
  void on_share_acknowledged(const ShareAcknowledged& seen) override {
    assume_member(get(seen.group), seen.member, {});
  }

 private:
  friend Group;
  friend Member;

  /// Valid until the next call.
  std::string_view key(std::uint32_t scope, std::string_view name) const;
  Group* get(std::string_view name);
  Member* get(Group& group, std::string_view id, std::string_view instance);
  Member* sender(Group& group, const GroupCall& call, std::string_view id);
  Member* leaver(Group& group, const GroupMember& entry);
  void assume_member(Group* group, std::string_view id, std::string_view instance);
  static void admit(Group& group, Member& member);
  void depart(Group& group, Member* member, Departed::Why why, const GroupMember& entry = {});
  void replace_instance(Group& group, Member& member);
  void follow_generation(Group& group, const GroupCall& call, const GroupAnswer& answer);
  void apply_list(Group& group, const GroupAnswer& answer);
  void apply_departure(Group& group, Member* member, const GroupCall& call, const GroupAnswer& answer);
  void apply_leave(Group& group, const GroupCall& call, const GroupAnswer& answer);

  const Connections& traffic_;
  Table<Group> groups_;
  Table<Member> members_;
  mutable std::string key_;
};

}  // namespace kparse::model
