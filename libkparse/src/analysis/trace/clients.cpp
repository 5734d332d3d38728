// SPDX-License-Identifier: MIT
#include "analysis/trace/clients.h"

namespace kparse::analysis::trace {

std::uint32_t Clients::actor(Person who) {
  who.address = std::string(host_of(who.address));
  if (numbers_.size() >= max_actors_ && !numbers_.contains({who.address, who.client_id})) {
    ++left_out_;
    who = {};
    who.client_id = "(others)";
    who.client_id_null = false;
  }
  const auto [it, added] =
      numbers_.try_emplace({who.address, who.client_id}, static_cast<std::uint32_t>(actors_.size()));
  if (added) actors_.push_back({.who = std::move(who), .group = {}, .several_groups = false});
  return it->second;
}

void Clients::note_membership(const Person& who, std::string_view group, const Stamp& at, bool leaves) {
  const HostAndClientId client{host_of(who.address), who.client_id};
  if (!memberships_.contains(client) && (leaves || memberships_.size() >= max_actors_)) return;
  std::map<std::string, Membership>& groups = memberships_[client];
  const std::string name = clipped(group);
  if (!groups.contains(name) && (leaves || groups.size() >= max_groups_per_client)) return;
  Membership& membership = groups.try_emplace(name, Membership{.first = at, .left = {}}).first->second;
  if (earlier(at, membership.first)) membership.first = at;
  membership.left = leaves ? at : Stamp{};
}

std::uint32_t Clients::add_reader(std::uint32_t actor, const Stamp& at) {
  const auto number = static_cast<std::uint32_t>(readers_.size());
  if (readers_.size() >= max_readers) {
    const auto [it, added] = shared_readers_.try_emplace(actor, number);
    if (!added) return it->second;
  }
  readers_.push_back({.actor = actor, .first = at, .last = at});
  return number;
}

// The membership only has to overlap the connection's lifetime: in a capture that starts in mid-stream, the first
// heartbeat can come after the first records. A connection that ended before it belongs to another process.
std::uint32_t Clients::actor_with_group(const Reader& reader) {
  const Person& who = actors_[reader.actor].who;
  const auto groups = memberships_.find({who.address, who.client_id});
  if (groups == memberships_.end()) return reader.actor;
  std::string group;
  std::size_t candidates = 0;
  for (const auto& [name, membership] : groups->second) {
    if (earlier(reader.last, membership.first)) continue;
    if (membership.left.packet != 0 && earlier(membership.left, reader.first)) continue;
    group = ++candidates == 1 ? name : std::string();
  }
  if (candidates == 0) return reader.actor;
  const auto [it, added] =
      with_group_.try_emplace({reader.actor, group, candidates > 1}, static_cast<std::uint32_t>(actors_.size()));
  if (added) actors_.push_back({.who = who, .group = group, .several_groups = candidates > 1});
  return it->second;
}

std::vector<std::uint32_t> Clients::actors_of_readers() {
  std::vector<std::uint32_t> actors;
  actors.reserve(readers_.size());
  for (const Reader& reader : readers_) actors.push_back(actor_with_group(reader));
  return actors;
}

}  // namespace kparse::analysis::trace
