// SPDX-License-Identifier: MIT
// Checks that the JoinGroup and SyncGroup responses of a classic group agree with each other and with the requests.
#include "checks/guarantees/memberships.h"
#include "kparse/node.h"

namespace kparse::model::coordinated {
namespace {

class Generations final : public Check {
 public:
  explicit Generations(Model& model)
      : Check(model),
        groups_(model.part<Groups>()),
        memberships_(model.part<Memberships>()),
        rounds_(model),
        members_(model),
        static_leaders_(model) {
    model.listen<&Generations::on_request, &Generations::on_response, &Generations::on_committed,
                 &Generations::on_described>(this);
    coordinators_.on_responses(api_key::join_group, [this](const Response& response) { forget_if_returned(response); });
  }

 private:
  /// The newest generation of a group.
  struct Round {
    std::int32_t number = -1;
    Sighting begun, listed, planned;
    std::string leader, protocol;
    int plans = 0;  ///< Of several, the capture does not show which one counts.
  };
  struct Payload {
    std::uint64_t digest = digest_of({});
    std::size_t size = 0;
    bool operator==(const Payload&) const = default;
  };
  struct OfMember {
    Stamp joined, listed;  ///< Round::begun, if it has got that round's response, and is in its list.
    Sighting offered;
    Payload metadata, assignment;
  };

  static Payload payload(Bytes bytes) noexcept { return {digest_of(text(bytes)), bytes.size()}; }
  static std::string difference(const Payload& given, const Payload& other) {
    return given.size == other.size ? "other bytes" : phrase(other.size, " bytes");
  }
  OfMember* state_of(const Member* member) {
    return member != nullptr && coordinators_.follows(*member) ? &members_[*member] : nullptr;
  }

  void on_response(const GroupResponse& response) {
    const GroupCall& call = response.call;
    if (call.group_kind != GroupKind::classic) return rounds_.erase(response.group);
    if (response.answer.error != 0 || response.member == nullptr || !call.whole || !coordinators_.is_usable() ||
        !coordinators_.follows(response.group) || leaves(call))
      return;
    if (joins(call)) return on_joined(response);
    check_current(*response.member, call.generation);
    if (call.kind == GroupCall::Kind::sync) check_assignment(response);
  }

  void on_committed(const Committed& committed) {
    const OffsetCommit& commit = committed.commit;
    if (committed.member != nullptr && commit.answered && commit.error == 0 && coordinators_.is_usable())
      check_current(*committed.member, commit.generation);
  }

  // Memberships compares with the member's own JoinGroup response, and this with those of the others.
  void check_current(const Member& member, std::int32_t generation) {
    const Round* const round = rounds_.find(*member.group);
    if (round == nullptr || generation >= round->number) return;
    const Memberships::Standing* const standing = memberships_.of(member);
    if (standing == nullptr || !standing->has_leader || standing->generation != generation || !standing->given ||
        !History::is_before(standing->given.at, round->begun.at) || !coordinators_.precedes(round->begun) ||
        !coordinators_.holds(*member.group, round->begun) || member.departed_ns >= round->begun.at.time_ns)
      return;
    report(row::fenced_generation, *member.group,
           phrase("accepts generation ", generation, " from the member ", in_quotes(member.id)), round->begun,
           phrase("began generation ", round->number), nullptr, coordinators_.unseen_load());
  }

  void on_joined(const GroupResponse& response) {
    const GroupAnswer& answer = response.answer;
    // A classic member of a KIP-848 group has no leader.
    if (answer.leader.empty()) return rounds_.erase(response.group);
    // A static member may return into a running generation, under a new id. Only a leader is told so (KIP-814).
    constexpr int version_that_tells = 9;
    Round& round = rounds_[response.group];
    if (response.call.member.empty() && !response.call.instance.empty()) {
      if (answer.members.empty() || traffic_.exchange->version < version_that_tells ||
          answer.generation == round.number)
        return;
      static_leaders_[*traffic_.exchange] = &response.group;
    }
    const bool known = coordinators_.holds(response.group, round.begun);
    const bool later = coordinators_.precedes(round.begun);
    if (known && answer.generation < round.number) {
      if (!later) return;
      check_fall(response, round);
    }
    // A recreated group repeats the numbers, so only requests that waited together surely share a generation.
    if (known && !later && answer.generation == round.number) {
      check_same(response.group, round, "leader", answer.leader, round.leader);
      check_same(response.group, round, "protocol", answer.protocol, round.protocol);
    } else if (answer.generation == round.number) {
      if (round.leader != answer.leader) round = {};
      return;
    } else {
      round = {answer.generation,          coordinators_.here(),        {}, {},
               std::string(answer.leader), std::string(answer.protocol)};
    }
    add_joined(response, round);
    if (!answer.members.empty() && !round.listed) add_list(response, round);
  }

  void forget_if_returned(const Response& response) {
    const Ref<Group>* const group = static_leaders_.find(*traffic_.exchange);
    if (group == nullptr) return;
    coordinators_.read(response, [&](const FieldValue& value) {
      if (value.node == node::join_group_response::skip_assignment && value.number != 0) rounds_.erase(**group);
    });
  }

  // The group cannot have been deleted while its leader is still in it.
  void check_fall(const GroupResponse& response, const Round& round) {
    const Member* const leader = groups_.find(response.group, round.leader);
    const OfMember* const own = members_.find(*response.member);
    if (leader == nullptr || own != nullptr || !memberships_.is_alive(*leader) || !leader->instance.empty() ||
        !coordinators_.saw_all(round.begun))
      return;
    memberships_.deny(*leader, Memberships::Denied::membership, row::generation_order,
                      phrase("gave a new member generation ", response.answer.generation, " after ", round.number));
  }

  void check_same(const Group& group, const Round& round, std::string_view what, std::string_view given,
                  std::string_view known) {
    if (given != known)
      report(row::one_generation, group,
             phrase("gives generation ", round.number, " the ", what, " ", in_quotes(given)), round.begun,
             "gave it " + in_quotes(known));
  }

  void add_joined(const GroupResponse& response, const Round& round) {
    OfMember* const state = state_of(response.member);
    const auto offer = std::ranges::find(response.call.protocols, round.protocol, &GroupProtocol::name);
    if (state == nullptr || offer == response.call.protocols.end()) return;
    const Payload metadata = payload(offer->metadata);
    const bool absent = state->listed != round.begun.at;
    if (round.listed && (absent || (metadata != state->metadata && !response.connection.info->redacted))) {
      report(row::one_generation, response.group,
             phrase("admits the member ", in_quotes(response.member->id), " to generation ", round.number),
             round.listed, absent ? "listed the members without it" : "listed it with other metadata than it sent");
    }
    state->joined = round.begun.at;
    state->offered = {response.call.first};
    state->metadata = metadata;
  }

  void add_list(const GroupResponse& response, Round& round) {
    for (const GroupMember& entry : response.answer.members) {
      OfMember* const state = state_of(groups_.of(response.group, entry));
      if (state == nullptr) return;
      const Payload metadata = payload(entry.data);
      if (state->joined == round.begun.at && metadata != state->metadata && !response.connection.info->redacted) {
        report(row::one_generation, response.group,
               phrase("lists the member ", in_quotes(entry.member), " with ", metadata.size, " bytes of metadata"),
               state->offered, "sent " + difference(metadata, state->metadata));
      }
      state->listed = round.begun.at;
      state->metadata = metadata;
      state->assignment = {};
    }
    round.listed = coordinators_.here();
    for (const auto& [index, member] : response.group.members) {
      const OfMember* const state = members_.find(*member);
      const Memberships::Standing* const standing = memberships_.of(*member);
      if (member == response.member || state == nullptr || standing == nullptr || state->joined != round.begun.at ||
          state->listed == round.begun.at)
        continue;
      report(row::one_generation, response.group,
             phrase("lists the members of generation ", round.number, " without ", in_quotes(member->id)),
             standing->confirmed, "admitted it");
    }
  }

  // A follower may get its assignment before the leader gets its response.
  void on_request(const GroupRequest& request) {
    const GroupCall& call = request.call;
    Round* const round = call.kind == GroupCall::Kind::sync ? rounds_.find(request.group) : nullptr;
    if (round == nullptr || !call.whole || !coordinators_.is_usable() || call.generation != round->number ||
        call.member != round->leader || request.connection.info->redacted)
      return;
    ++round->plans;
    round->planned = coordinators_.here();
    for (const GroupMember& entry : call.members)
      if (OfMember* const state = state_of(groups_.find(request.group, entry.member)))
        state->assignment = payload(entry.data);
  }

  void check_assignment(const GroupResponse& response) {
    const Round* const round = rounds_.find(response.group);
    const OfMember* const state = members_.find(*response.member);
    if (round == nullptr || state == nullptr || !round->planned || round->plans != 1 ||
        response.call.generation != round->number || state->listed != round->begun.at)
      return;
    const Payload given = payload(response.answer.assignment);
    if (given == state->assignment || !coordinators_.holds(response.group, round->listed) ||
        !coordinators_.saw_all(round->listed))
      return;
    report(row::assignment, response.group,
           phrase("gives the member ", in_quotes(response.member->id), " an assignment of ", given.size, " bytes"),
           round->planned, phrase("has ", difference(given, state->assignment), " for it from the leader"));
  }

  void on_described(const GroupDescribed& described) {
    const GroupDescription& description = described.description;
    const Round* const round = rounds_.find(described.group);
    if (round == nullptr || description.kind != GroupKind::classic || description.protocol.empty() ||
        description.protocol == round->protocol || !coordinators_.is_usable())
      return;
    for (const auto& [index, member] : described.group.members) {
      const OfMember* const state = members_.find(*member);
      if (state != nullptr && state->joined == round->begun.at)
        memberships_.deny(*member, Memberships::Denied::generation, row::described_group,
                          phrase("described the protocol as ", in_quotes(description.protocol), " instead of ",
                                 in_quotes(round->protocol)));
    }
  }

  Groups& groups_;
  Memberships& memberships_;
  Slot<Group, Round> rounds_;
  Slot<Member, OfMember> members_;
  PerRequest<Ref<Group>> static_leaders_;
};

}  // namespace

void follow_generations(Model& model) { model.part<Generations>(); }

}  // namespace kparse::model::coordinated
