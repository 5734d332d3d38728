// SPDX-License-Identifier: MIT
#include "model/consumers/assignments.h"

#include <algorithm>
#include <array>

#include "platform/addresses.h"

namespace kparse::model {
namespace {

/// Java writes "name/address", mostly without the name, and does not shorten IPv6 addresses.
std::string described_host(std::string_view host) {
  host.remove_prefix(host.rfind('/') + 1);
  std::array<std::uint8_t, 16> address{};
  if (!platform::parse_ip(true, host.substr(0, host.find('%')), address.data())) return clipped(host, 255);
  return platform::ip_text(true, address.data());
}

}  // namespace

Assignments::Assignments(Model& model)
    : traffic_(model.part<Connections>()),
      groups_(model.part<Groups>()),
      partitions_(model.part<Partitions>()),
      quota_(model.budget().rows(200'000)),
      rounds_(model),
      members_(model),
      described_(model),
      claims_(model) {
  model.listen<&Assignments::on_group_response, &Assignments::on_departed, &Assignments::on_committed,
               &Assignments::on_partitions_joined>(this);
  model.add_limit("owners of partitions", quota_);
}

std::uint64_t Assignments::round_of(const Group& group) const noexcept {
  const std::uint64_t* const round = rounds_.find(group);
  return round != nullptr ? *round : 0;
}

bool Assignments::holds(const Claim& claim) const noexcept {
  const OfMember* const state = members_.find(*claim.member);
  return state != nullptr && state->serial == claim.serial && state->round == round_of(*claim.member->group);
}

bool Assignments::is_assigned(const Member& member) const noexcept {
  const OfMember* const state = members_.find(member);
  return state != nullptr && state->basis != Basis::commits && state->round == round_of(*member.group);
}

const Member* Assignments::member_with(const Group& group, const Partition& partition) const noexcept {
  const std::vector<Claim>* const claims = claims_.find(partition);
  if (claims == nullptr) return nullptr;
  const auto found = std::ranges::lower_bound(*claims, group.index, {}, &Claim::group);
  if (found == claims->end() || found->group != group.index || !holds(*found)) return nullptr;
  const Member* const member = found->member;
  if (member->state == Member::State::admitted) return member;
  // A static member that has left temporarily keeps its partitions until a description is without it.
  const bool away = member->state == Member::State::departed &&
                    std::max(member->departed_ns, member->described_ns) >= group.described_ns;
  return away ? member : nullptr;
}

std::optional<Owner> Assignments::owner_of(const Group& group, const Partition& partition) const {
  const Member* const member = member_with(group, partition);
  return member != nullptr ? std::optional(identify(*member)) : std::nullopt;
}

Owner Assignments::identify(const Member& member) const {
  const Client* client = member.client;
  if (const OfMember* const state = members_.find(member); client == nullptr && state != nullptr)
    client = state->committer;
  if (client != nullptr) return {client->id, client->host, true};
  if (const Owner* const described = described_.find(member)) return *described;
  return {member.instance.empty() ? member.id : member.instance, {}, member.connection.has_value()};
}

Assignments::OfMember& Assignments::reset(const Member& member, Basis basis) {
  OfMember& state = members_[member];
  ++state.serial;
  state.round = round_of(*member.group);
  state.basis = basis;
  return state;
}

void Assignments::add_claim(const Partition& partition, const Member& member, std::uint32_t serial) {
  std::vector<Claim>& claims = claims_[partition];
  const std::uint32_t group = member.group->index;
  const auto place = std::ranges::lower_bound(claims, group, {}, &Claim::group);
  if (place != claims.end() && place->group == group) {
    *place = {group, serial, &member};
  } else if (quota_.take()) {
    claims.insert(place, {group, serial, &member});
  }
}

void Assignments::assign(const Member& member, GroupKind kind, std::span<const PartitionRef> partitions, bool whole) {
  const std::uint32_t serial =
      reset(member, whole && kind != GroupKind::streams ? Basis::whole : Basis::partial).serial;
  if (kind == GroupKind::share) return;
  for (const PartitionRef& named : partitions)
    if (const Partition* const partition = partitions_.of(named.topic, named.partition))
      add_claim(*partition, member, serial);
}

// Only the leader's request shows the partitions of members that are on other hosts, or have crashed.
void Assignments::apply_plan(const GroupResponse& response) {
  if (!response.call.whole || (response.answer.protocol_type != "consumer" && response.answer.assigned.empty())) return;
  std::vector<PartitionRef> partitions;
  const auto add = [&](const PartitionRef& partition) {
    if (quota_.has_room(partitions.size())) partitions.push_back(partition);
  };
  for (const GroupMember& entry : response.call.members) {
    const Member* const member = groups_.find(response.group, entry.member);
    // The coordinator ignores a second plan for a generation, as from a static leader that has restarted.
    if (member == nullptr || member->state != Member::State::admitted || is_assigned(*member)) continue;
    partitions.clear();
    const Error error = payloads_.read(ConsumerProtocol::Payload::assignment, entry.data, add);
    if ((error && !ConsumerProtocol::only_ends_early(error)) ||
        (partitions.empty() && response.connection.info->redacted))
      continue;
    assign(*member, GroupKind::classic, partitions, true);
    emit(AssignmentListed{*member, partitions, {}});
  }
}

void Assignments::on_group_response(const GroupResponse& response) {
  const GroupAnswer& answer = response.answer;
  const bool classic = response.call.group_kind == GroupKind::classic;
  if (classic) rounds_[response.group] = response.group.rebalances;
  if (!answer.assignment_told || answer.error != 0 || response.member == nullptr ||
      response.member->state != Member::State::admitted ||
      (classic && response.call.generation != response.group.generation))
    return;
  // A classic assignment also has no partitions if it cannot be decoded.
  assign(*response.member, response.call.group_kind, answer.assigned,
         traffic_.whole && !(classic && answer.assigned.empty()));
  if (classic) apply_plan(response);
}

// The coordinator keeps the partitions of a static member for its return.
void Assignments::on_departed(const Departed& departed) {
  using Why = Departed::Why;
  if (departed.member != nullptr && departed.why != Why::left_temporarily && departed.why != Why::described_as_away &&
      members_.find(*departed.member) != nullptr)
    reset(*departed.member, Basis::commits);
}

void Assignments::on_committed(const Committed& committed) {
  const Member* const member = committed.member;
  if (member == nullptr || member->state != Member::State::admitted || !committed.commit.answered ||
      committed.commit.error != 0)
    return;
  OfMember& state = members_[*member];
  if (state.committer == nullptr) state.committer = committed.consumer;
  if (state.round != round_of(*member->group)) reset(*member, Basis::commits);
  // A member also commits partitions that it is giving up.
  if (state.basis != Basis::whole) add_claim(*committed.progress.partition, *member, state.serial);
}

void Assignments::on_partitions_joined(const PartitionsJoined& joined) {
  const std::vector<Claim> claims = std::move(claims_[joined.merged]);
  claims_.erase(joined.merged);
  quota_.give_back(claims.size());
  for (const Claim& claim : claims)
    if (holds(claim) && member_with(*claim.member->group, joined.kept) == nullptr)
      add_claim(joined.kept, *claim.member, claim.serial);
}

void Assignments::on_group(const GroupSeen& seen) {
  if (describes_groups(traffic_.response_key) && !selected_.contains(seen.group) && quota_.has_room(selected_.size()))
    selected_.emplace(seen.group);
}

void Assignments::end_response(const ConversationInfo& c, const Response& response, const Error& error) {
  if (selected_.empty()) [[likely]]
    return;
  // In a malformed response, any field may have been read at a wrong position.
  const bool malformed = error && response.frame.whole();
  if (!malformed && response.known && response.api != nullptr && traffic_.exchange != nullptr) {
    reader_.read(response, c.redacted, [this](const GroupDescription& description) {
      // A group that is named twice counts once.
      if (selected_.erase(std::string(description.group)) > 0) apply(description, traffic_.exchange->first);
    });
  }
  selected_.clear();
}

void Assignments::apply(const GroupDescription& description, const Stamp& asked) {
  const Group* const group = groups_.of(description.group);
  if (group == nullptr) return;
  const bool current = groups_.apply_description(*group, description, asked.time_ns);
  for (const MemberDescription& entry : description.members) {
    const std::string host = described_host(entry.host);
    if (const Member* const member = current ? groups_.find(*group, entry.id) : nullptr) {
      if (member->client == nullptr) described_[*member] = {std::string(kept_name(entry.client_id)), host, false};
      if (entry.assignment_known) {
        assign(*member, description.kind, entry.partitions, true);
        emit(AssignmentListed{*member, entry.partitions, entry.tasks});
      }
    }
    emit(MemberDescribed{traffic_.origin(), *group, entry.client_id, host});
  }
  emit(GroupDescribed{traffic_.origin(), *group, description, asked, !current});
}

void Assignments::expire(std::int64_t before_ns) {
  const auto has_ended = [&](const Claim& claim) {
    const Member& member = *claim.member;
    return !holds(claim) || member.group->seen_ns < before_ns ||
           (std::max(member.seen_ns, member.described_ns) < before_ns && !member.is_member(traffic_.now.time_ns));
  };
  claims_.each([&](const Partition& partition, std::vector<Claim>& claims) {
    quota_.give_back(std::erase_if(claims, has_ended));
    if (!claims.empty()) partition.seen_ns = std::max(partition.seen_ns, before_ns);
  });
}

}  // namespace kparse::model
