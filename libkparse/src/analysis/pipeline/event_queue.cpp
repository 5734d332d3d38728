// SPDX-License-Identifier: MIT
#include "analysis/pipeline/event_queue.h"

#include <algorithm>
#include <tuple>

#include "analysis/pipeline/event_copier.h"
#include "kparse/analysis/run_stats.h"

namespace kparse::analysis {
namespace {

std::size_t memory_of(const EventQueue::Item& item) noexcept { return sizeof item + 64 + item.bytes.capacity(); }

}  // namespace

bool EventQueue::later(const Entry& a, const Entry& b) noexcept {
  return std::tie(a.position, a.sequence) > std::tie(b.position, b.sequence);
}

void EventQueue::push(std::uint64_t position, Dialog& dialog, const Event& event) {
  auto item = std::make_unique<Item>(Item{&dialog, event, {}});
  item->bytes.reserve(std::visit([](const auto& e) { return EventCopier::room_for(e, false); }, event));
  std::visit(EventCopier(item->bytes, false), item->event);
  bytes_ += memory_of(*item);
  heap_.push_back({position, pushed_++, std::move(item)});
  std::ranges::push_heap(heap_, later);
}

std::unique_ptr<EventQueue::Item> EventQueue::pop(std::uint64_t horizon) {
  if (heap_.empty() || heap_.front().position >= horizon) return nullptr;
  std::ranges::pop_heap(heap_, later);
  std::unique_ptr<Item> item = std::move(heap_.back().item);
  heap_.pop_back();
  bytes_ -= memory_of(*item);
  return item;
}

bool EventQueue::full() noexcept {
  full_ = bytes_ > (full_ ? most_queued_bytes / 2 : most_queued_bytes);
  return full_;
}

}  // namespace kparse::analysis
