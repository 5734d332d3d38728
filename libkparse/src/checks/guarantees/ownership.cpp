// SPDX-License-Identifier: MIT
// Checks who is given a partition, and who acts as its owner. Assignments has the likeliest owner from all sources,
// whereas this needs what each member itself was told.
#include "checks/guarantees/memberships.h"

namespace kparse::model::coordinated {
namespace {

class Ownership final : public Check {
 public:
  explicit Ownership(Model& model)
      : Check(model),
        groups_(model.part<Groups>()),
        assignments_(model.part<Assignments>()),
        memberships_(model.part<Memberships>()),
        members_(model) {
    model.listen<&Ownership::on_request, &Ownership::on_response, &Ownership::on_committed, &Ownership::on_described>(
        this);
  }

 private:
  /// Sorted digests of partitions, tasks or topics.
  using Keys = std::vector<std::uint64_t>;
  /// Larger assignments, subscriptions and groups are not checked.
  static constexpr std::size_t max_keys = 256, max_members = 256;

  struct OfMember {
    Sighting told;  ///< Of `assigned`.
    Keys assigned;
    std::size_t topics = 0;  ///< In `assigned`.
    Keys owned;              ///< What it was assigned and has last reported to own.
    Sighting joined;         ///< Unset if the following lists may be incomplete.
    Keys ever_assigned, ever_subscribed;
    bool any_topic = false;  ///< It has a pattern, or may have inherited the assignment of its instance.
  };

  static std::uint64_t key(const PartitionRef& p) noexcept { return digest_of(wire_form(p.topic), p.partition); }
  static bool has(const Keys& keys, std::uint64_t wanted) noexcept { return std::ranges::binary_search(keys, wanted); }
  static bool holds(const OfMember& state, std::uint64_t wanted) noexcept {
    return state.told && (has(state.assigned, wanted) || has(state.owned, wanted));
  }
  static void add(Keys& keys, std::uint64_t added) {
    if (keys.size() < max_keys && !has(keys, added)) keys.insert(std::ranges::lower_bound(keys, added), added);
  }
  static std::size_t count_topics(std::span<const PartitionRef> partitions) {
    Keys topics;
    for (const PartitionRef& partition : partitions) add(topics, digest_of(wire_form(partition.topic)));
    return topics.size();
  }
  static Keys keys_of(GroupKind kind, std::span<const PartitionRef> partitions, std::span<const StreamsTask> tasks) {
    Keys keys;
    if (kind != GroupKind::streams)
      for (const PartitionRef& partition : partitions) add(keys, key(partition));
    for (const StreamsTask& task : tasks)
      if (task.role == StreamsTask::Role::active) add(keys, digest_of(task.subtopology, task.partition));
    return keys;
  }

  void on_request(const GroupRequest& request) {
    const GroupCall& call = request.call;
    if (request.member != nullptr && coordinators_.follows(*request.member) && coordinators_.is_usable() &&
        (joins(call) || call.topics_told || call.owned_told || !call.topic_regex.empty()))
      apply(*request.member, call);
  }

  void apply(const Member& member, const GroupCall& call) {
    OfMember& state = members_[member];
    if (joins(call)) {
      if (memberships_.of(member) == nullptr || call.member.empty())
        state.joined = {call.first, traffic_.connection->number};
      state.told = {};
    }
    for (const std::string_view topic : call.topics) add(state.ever_subscribed, digest_of(topic));
    if (!call.topic_regex.empty() || !call.instance.empty() || state.ever_subscribed.size() == max_keys)
      state.any_topic = true;
    if (!call.owned_told) return;
    Keys owned;
    for (const PartitionRef& partition : call.owned) {
      if (holds(state, key(partition))) {
        add(owned, key(partition));
      } else if (state.told && !has(state.ever_assigned, key(partition)) && is_complete(state)) {
        report(row::claimed_partition, *member.group,
               phrase("says that the member ", in_quotes(member.id), " owns ", partition_name(partition)), state.told,
               "did not assign that, and neither did an earlier response");
        state.joined = {};
      }
    }
    state.owned = std::move(owned);
  }

  /// Whether the capture has all of the member's heartbeats.
  [[nodiscard]] bool is_complete(const OfMember& state) const {
    return coordinators_.shares_connection(state.joined) && state.ever_assigned.size() < max_keys &&
           coordinators_.saw_all(state.joined);
  }

  void on_response(const GroupResponse& response) {
    const GroupCall& call = response.call;
    const GroupAnswer& answer = response.answer;
    if (response.member == nullptr || !coordinators_.follows(*response.member) || !coordinators_.is_usable()) return;
    const bool classic = call.group_kind == GroupKind::classic;
    if (!classic && call.whole && call.member.empty() && joins(call)) apply(*response.member, call);
    OfMember& state = members_[*response.member];
    // The coordinator sends a change once, and it may have been in a response that failed or never arrived.
    if (!classic && (answer.error != 0 || !coordinators_.shares_connection(state.told))) state.told = {};
    if (answer.error != 0 || !answer.assignment_told || leaves(call)) return;
    if (!classic) check_grants(response, state);
    if (!state.told) state.owned.clear();
    state.assigned = keys_of(call.group_kind, answer.assigned, answer.tasks);
    state.topics = count_topics(answer.assigned);
    // A classic assignment also has no partitions if it cannot be decoded.
    const bool known = state.assigned.size() < max_keys && !(classic && state.assigned.empty());
    state.told = known ? coordinators_.here() : Sighting{};
  }

  void check_grants(const GroupResponse& response, OfMember& state) {
    for (const PartitionRef& partition : response.answer.assigned) {
      add(state.ever_assigned, key(partition));
      if (holds(state, key(partition))) continue;
      const std::string_view topic = partition.topic.name;
      if (!state.any_topic && !topic.empty() && !has(state.ever_subscribed, digest_of(topic)) && is_complete(state)) {
        report(row::subscribed_topics, response.group,
               phrase("assigns ", partition_name(partition), " to the member ", in_quotes(response.member->id)),
               state.joined, "did not subscribe to that topic, and neither did a later request");
        state.any_topic = true;
      }
      if (response.call.group_kind == GroupKind::consumer)
        contest(response, key(partition), [&] { return partition_name(partition); });
    }
    for (const StreamsTask& task : response.answer.tasks) {
      const std::uint64_t granted = digest_of(task.subtopology, task.partition);
      if (task.role == StreamsTask::Role::active && !holds(state, granted))
        contest(response, granted, [&] { return phrase("the task ", task.subtopology, "_", task.partition); });
    }
  }

  template <class Name>
  void contest(const GroupResponse& response, std::uint64_t granted, const Name& name) {
    if (response.group.members.size() > max_members) return;
    for (const auto& [index, other] : response.group.members) {
      const OfMember* const state = other != response.member ? members_.find(*other) : nullptr;
      if (state == nullptr || !holds(*state, granted) || !coordinators_.precedes(state->told) ||
          !coordinators_.saw_all(state->told))
        continue;
      memberships_.deny(*other, Memberships::Denied::ownership, row::one_owner,
                        phrase("gave ", name(), " to ", in_quotes(response.member->id),
                               " while this member owned it, as assigned up to packet ", state->told.at.packet));
    }
  }

  void on_described(const GroupDescribed& described) {
    const GroupKind kind = described.description.kind;
    if (!coordinators_.is_usable()) return;
    for (const MemberDescription& entry : described.description.members) {
      const Member* const member = entry.assignment_known ? groups_.find(described.group, entry.id) : nullptr;
      if (member == nullptr) continue;
      const OfMember* const state = members_.find(*member);
      const Memberships::Standing* const standing = memberships_.of(*member);
      if (state == nullptr || standing == nullptr || standing->kind != kind || !coordinators_.precedes(state->told))
        continue;
      const Keys keys = keys_of(kind, entry.partitions, entry.tasks);
      // The newer APIs omit deleted topics.
      const bool whole = kind == GroupKind::classic || count_topics(entry.partitions) >= state->topics;
      const bool fits = whole ? keys == state->assigned : std::ranges::includes(state->assigned, keys);
      if (!fits && coordinators_.saw_all(state->told))
        memberships_.deny(*member, Memberships::Denied::assignment, row::described_group,
                          phrase("described another assignment than it got in packet ", state->told.at.packet));
    }
  }

  void on_committed(const Committed& committed) {
    const OffsetCommit& commit = committed.commit;
    if (committed.member == nullptr || !commit.answered || commit.error != 0 || commit.offset == committed.previous)
      return;
    const Group& group = *committed.progress.group;
    const Partition& partition = *committed.progress.partition;
    const Member* const owner = assignments_.member_with(group, partition);
    if (owner == nullptr || owner == committed.member || !assignments_.is_assigned(*owner) ||
        !coordinators_.is_usable())
      return;
    const OfMember* const state = members_.find(*committed.member);
    const Memberships::Standing* const standing = memberships_.of(*committed.member);
    if (state == nullptr || standing == nullptr || standing->kind == GroupKind::streams ||
        standing->generation != commit.generation || !coordinators_.precedes(state->told))
      return;
    const TopicRef topic = partition.topic->ref();
    const bool classic = standing->kind == GroupKind::classic;
    if (classic ? topic.name.empty() : topic.id == nullptr) return;
    const std::uint64_t wanted = key({classic ? TopicRef{topic.name} : topic, partition.number});
    const OfMember* const theirs = members_.find(*owner);
    if (!classic && (theirs == nullptr || !coordinators_.precedes(theirs->told))) return;
    if (holds(*state, wanted) || !coordinators_.has_kept(group, state->told) || !coordinators_.saw_all(state->told))
      return;
    report(row::foreign_commit, group,
           phrase("accepts offset ", commit.offset, " from the member ", in_quotes(commit.member)), state->told,
           phrase("did not assign it that partition, which ", in_quotes(owner->id), " owns"), &partition);
  }

  const Groups& groups_;
  const Assignments& assignments_;
  Memberships& memberships_;
  Slot<Member, OfMember> members_;
};

}  // namespace

void follow_ownership(Model& model) { model.part<Ownership>(); }

}  // namespace kparse::model::coordinated
