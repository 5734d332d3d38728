// SPDX-License-Identifier: GPL-2.0-or-later
#include "nat_copies.h"

#include <algorithm>
#include <functional>
#include <string_view>

namespace kparse::dissector {
namespace {

std::uint64_t hash_with(std::uint64_t seed, Bytes bytes) noexcept {
  constexpr std::uint64_t odd = 0x9e3779b97f4a7c15;
  const std::uint64_t mixed = seed * odd;
  return mixed ^ (mixed >> 32U) ^ std::hash<std::string_view>{}(text(bytes));
}

}  // namespace

void NatCopies::add(std::uint32_t connection, const Segment& segment) {
  constexpr std::size_t most_recent = 16384;
  constexpr std::size_t compared_bytes = 64;
  if (segment.payload.empty()) return;
  recent_.resize(most_recent);
  const Bytes end = segment.payload.last(std::min(segment.payload.size(), compared_bytes));
  const Recent now{.segment = hash_with((std::uint64_t{segment.seq} << 32U) | segment.ack, end),
                   .addresses = hash_with(hash_with(0, segment.source), segment.destination),
                   .connection = connection};
  Recent& before = recent_[now.segment % most_recent];
  if (before.segment != now.segment)
    before = now;
  else if (before.addresses != now.addresses && original_of(before.connection) != original_of(connection))
    join(before.connection, connection);
}

void NatCopies::join(std::uint32_t original, std::uint32_t copy) {
  constexpr std::size_t most_copies = 8;
  const auto members = [this](std::uint32_t connection) {
    const auto found = groups_.find(connection);
    return found == groups_.end() ? Group{connection} : *found->second;
  };
  const auto group = std::make_shared<Group>(members(original));
  const Group others = members(copy);
  if (group->size() + others.size() > most_copies) return;
  group->insert(group->end(), others.begin(), others.end());
  for (const std::uint32_t member : *group) groups_[member] = group;
}

std::uint32_t NatCopies::original_of(std::uint32_t connection) const noexcept {
  const auto found = groups_.find(connection);
  return found == groups_.end() ? connection : found->second->front();
}

bool NatCopies::counts(const void* statistic, std::uint32_t connection, std::uint64_t message) {
  Counted& counted = counted_[statistic];
  const auto has_counted = [&](std::uint32_t member) { return counted[member].contains(message); };
  // Some clients repeat correlation ids, so a connection may have the same message several times.
  if (has_counted(connection)) return true;
  const auto group = groups_.find(connection);
  if (group != groups_.end() && std::ranges::any_of(*group->second, has_counted)) return false;
  counted[connection].insert(message);
  return true;
}

}  // namespace kparse::dissector
