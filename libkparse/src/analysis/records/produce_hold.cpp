// SPDX-License-Identifier: MIT
#include "analysis/records/produce_hold.h"

#include <algorithm>
#include <new>
#include <utility>

#include "kparse/prefetch.h"
#include "analysis/records/record_out.h"

namespace kparse::analysis {

void ProduceHold::Queue::prefetch() const noexcept {
  if (!front_) return;
  prefetch_object(&blocks_[head_]);
  prefetch_object(&blocks_.back());
  prefetch_bytes<512>(front_);
}

std::size_t ProduceHold::Queue::block_of(std::uint64_t serial) const noexcept {
  if (head_ == blocks_.size() || blocks_[head_].last_serial >= serial) return head_;  // answers mostly come in order
  return std::ranges::lower_bound(blocks_, serial, {}, &Block::last_serial) - blocks_.begin();
}

void ProduceHold::add_block(Queue& q, std::size_t least) {
  const bool shared = least <= shared_size / 4 && q.held_ >= shared_size;  // at most twice what waits
  const std::size_t capacity = shared ? shared_size : least;
  if (shared && !spare_.empty()) {
    q.blocks_.push_back({std::move(spare_.back()), capacity});
    spare_.pop_back();
  } else {
    while (!spare_.empty() && held_ + capacity + spare_.size() * shared_size > limit_) {
      spare_.pop_back();
      holes_.freed(shared_size);
    }
    if (!holes_.fill(capacity) && held_ > limit_ / 2) holes_.give_back_if_many(hook_);
    q.blocks_.push_back({std::make_unique_for_overwrite<std::uint8_t[]>(capacity), capacity});
  }
  q.held_ += capacity;
  held_ += capacity;
}

void ProduceHold::add(Queue& q, const Request& r, const TopicRef& of, std::int32_t partition, Bytes records) {
  const bool first = q.blocks_.empty() || q.blocks_.back().last_serial != r.serial;
  if (!first && q.blocks_.back().data) q.blocks_.back().at(q.blocks_.back().last).sole = false;
  const std::string_view topic = wire_form(of);
  const std::string_view client_id = first ? r.client_id : std::string_view{};
  const std::size_t room = HeldField::room_for(topic.size() + client_id.size() + records.size());
  if (q.blocks_.empty() || !q.blocks_.back().data || room > q.blocks_.back().capacity - q.blocks_.back().end)
    add_block(q, room);
  Queue::Block& b = q.blocks_.back();
  auto* const f = new (&b.data[b.end]) HeldField{.serial = r.serial,
                                                 .order = fields_++,
                                                 .at = stamp_of(r.frame),
                                                 .partition = partition,
                                                 .records_size = static_cast<std::uint32_t>(records.size()),
                                                 .topic_size = static_cast<std::uint16_t>(topic.size()),
                                                 .client_id_size = static_cast<std::uint16_t>(client_id.size()),
                                                 .by_id = of.id != nullptr,
                                                 .cut = false,
                                                 .client_id_null = r.client_id_null,
                                                 .taken = false,
                                                 .sole = first};
  char* to = reinterpret_cast<char*>(f + 1);
  to += topic.copy(to, topic.size());
  to += client_id.copy(to, client_id.size());
  text(records).copy(to, records.size());
  b.last = std::exchange(b.end, b.end + room);
  if (b.end < b.capacity) prefetch_bytes<448>(&b.data[b.end]);
  b.last_serial = r.serial;
  if (!q.front_) q.front_ = f;
  if (!q.listed_) by_age_.emplace(q.listed_.emplace(f->order), &q);
}

void ProduceHold::release(Queue& q, std::size_t from, std::size_t to) {
  for (Queue::Block& b : std::span(q.blocks_).subspan(from, to - from)) {
    while (b.begin < b.end && b.at(b.begin).taken) b.begin += b.at(b.begin).room();
    if (b.begin < b.end || !b.data) continue;
    if (b.capacity == shared_size) spare_.push_back(std::move(b.data));
    if (b.data) holes_.freed(b.capacity);
    b.data.reset();
    q.held_ -= b.capacity;
    held_ -= b.capacity;
    ++q.spent_;
  }
  if (2 * q.spent_ > q.blocks_.size()) {
    std::erase_if(q.blocks_, [](const Queue::Block& b) { return !b.data; });
    if (q.blocks_.capacity() > 64 + 4 * q.blocks_.size()) q.blocks_.shrink_to_fit();
    q.head_ = q.spent_ = 0;
  }
  while (q.head_ < q.blocks_.size() && !q.blocks_[q.head_].data) ++q.head_;
  q.front_ = q.blocks_.empty() ? nullptr : &q.blocks_[q.head_].at(q.blocks_[q.head_].begin);
}

ProduceHold::Queue* ProduceHold::longest_waiting() {
  while (!by_age_.empty()) {
    Queue& q = *by_age_.begin()->second;
    if (q.front_ && q.front_->order == q.listed_) return &q;
    auto node = by_age_.extract(by_age_.begin());
    q.listed_.reset();
    if (!q.front_) continue;
    node.key() = q.listed_.emplace(q.front_->order);
    by_age_.insert(by_age_.end(), std::move(node));
  }
  return nullptr;
}

}  // namespace kparse::analysis
