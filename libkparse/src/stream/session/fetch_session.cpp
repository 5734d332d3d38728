// SPDX-License-Identifier: MIT
#include "kparse/fetch_session.h"

#include <algorithm>
#include <cstring>
#include <iterator>

namespace kparse {
namespace {

/// Inserting moves at most this many partitions, in whatever order a request has them.
constexpr std::size_t max_block = 64;

}  // namespace

int FetchSession::Place::compare(const TopicRef& topic, std::int32_t number) const noexcept {
  // The order of TopicOrder: names before ids.
  if ((name == nullptr) != (topic.id != nullptr)) return name != nullptr ? -1 : 1;
  const int order = name != nullptr ? name->compare(topic.name) : std::memcmp(id.data(), topic.id, id.size());
  if (order != 0) return order;
  return static_cast<int>(partition > number) - static_cast<int>(partition < number);
}

FetchSession::Position FetchSession::find(const TopicRef& topic, std::int32_t partition) const noexcept {
  if (blocks_.empty()) return {};
  const auto precedes = [&](const Place& place) { return place.compare(topic, partition) < 0; };
  const auto block = std::partition_point(blocks_.begin(), std::prev(blocks_.end()),
                                          [&](const Block& places) { return precedes(places.back()); });
  const auto place = std::ranges::partition_point(*block, precedes);
  return {static_cast<std::size_t>(block - blocks_.begin()), static_cast<std::size_t>(place - block->begin()),
          place != block->end() && place->compare(topic, partition) == 0};
}

void FetchSession::put(const FetchTarget& target) {
  Position at = find(target.topic, target.partition);
  if (at.found) {
    Place& known = blocks_[at.block][at.index];
    known.offset = target.offset;
    known.leader_epoch = target.leader_epoch;
    return;
  }
  Place added{.offset = target.offset, .partition = target.partition, .leader_epoch = target.leader_epoch};
  if (target.topic.id != nullptr) {
    std::memcpy(added.id.data(), target.topic.id, added.id.size());
  } else {
    added.name = share_name(at, target.topic.name);
  }

  if (blocks_.empty()) {
    blocks_.push_back({std::move(added)});
    ++size_;
    return;
  }
  if (blocks_[at.block].size() == max_block) at = split(at);
  Block& block = blocks_[at.block];
  // Sessions are many and seldom grow, so doubling would waste much.
  if (block.size() == block.capacity()) block.reserve(block.size() + block.size() / 4 + 1);
  block.insert(block.begin() + static_cast<std::ptrdiff_t>(at.index), std::move(added));
  ++size_;
}

std::shared_ptr<const std::string> FetchSession::share_name(const Position& at, std::string_view name) const {
  if (!blocks_.empty()) {
    const Block& block = blocks_[at.block];
    const Place* const before = at.index > 0   ? &block[at.index - 1]
                                : at.block > 0 ? &blocks_[at.block - 1].back()
                                               : nullptr;
    for (const Place* const place : {before, at.index < block.size() ? &block[at.index] : nullptr})
      if (place != nullptr && place->name != nullptr && *place->name == name) return place->name;
  }
  return std::make_shared<const std::string>(name);
}

FetchSession::Position FetchSession::split(const Position& at) {
  constexpr std::size_t half = max_block / 2;
  const Block& full = blocks_[at.block];
  Block lower(full.begin(), full.begin() + half);
  Block upper(full.begin() + half, full.end());
  blocks_.insert(blocks_.begin() + static_cast<std::ptrdiff_t>(at.block) + 1, std::move(upper));
  blocks_[at.block] = std::move(lower);
  return at.index < half ? at : Position{at.block + 1, at.index - half};
}

void FetchSession::forget(const TopicRef& topic, std::int32_t partition) {
  const Position at = find(topic, partition);
  if (!at.found) return;
  Block& block = blocks_[at.block];
  block.erase(block.begin() + static_cast<std::ptrdiff_t>(at.index));
  --size_;
  if (block.empty()) {
    blocks_.erase(blocks_.begin() + static_cast<std::ptrdiff_t>(at.block));
  } else if (block.size() < block.capacity() / 4) {
    block.shrink_to_fit();
  }
}

std::int64_t FetchSession::offset(const TopicRef& topic, std::int32_t partition) const {
  const Position at = find(topic, partition);
  return at.found ? blocks_[at.block][at.index].offset : -1;
}

}  // namespace kparse
