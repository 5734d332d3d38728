// SPDX-License-Identifier: MIT
#include "analysis/pipeline/dispatcher.h"

#include <algorithm>
#include <tuple>

namespace kparse::analysis {

void Dispatcher::start(capture::Waits& waits, std::function<void(const Route&)> on_closed) {
  waits_ = &waits;
  on_closed_ = std::move(on_closed);
}

void Dispatcher::publish_info(Route& route) {
  if (stages_ == nullptr) return;
  const DelayedInfo::Change change = route.first_lane.delayed()->change_to(route.info);
  if (!stages_->add(route, change)) route.analyse(change);
}

bool Dispatcher::is_later(const Entry& a, const Entry& b) noexcept {
  return std::tie(a.position, a.sequence) > std::tie(b.position, b.sequence);
}

void Dispatcher::enqueue(Route& route, const ConnectionEvent& event) {
  const std::uint64_t position = route.order.place(event, *waits_);
  // This comes first, because a connection must not be destroyed by its own Closed event while it is still emitting it.
  while (queued_bytes_ > most_queued_bytes_ever && deliver_next(UINT64_MAX)) ++facts_.unordered;
  auto queued = std::make_unique<Queued>(Queued{&route, event, {}});
  queued->bytes.reserve(std::visit([](const auto& e) { return EventCopier::room_for(e, false); }, event));
  std::visit(EventCopier(queued->bytes, false), queued->event);
  queued_bytes_ += queued->memory();
  heap_.push_back({position, enqueued_++, std::move(queued)});
  std::ranges::push_heap(heap_, is_later);
}

bool Dispatcher::deliver_next(std::uint64_t horizon) {
  if (heap_.empty() || heap_.front().position >= horizon) return false;
  std::ranges::pop_heap(heap_, is_later);
  const std::unique_ptr<Queued> queued = std::move(heap_.back().queued);
  heap_.pop_back();
  queued_bytes_ -= queued->memory();
  std::visit([&](const auto& event) { deliver(*queued->route, event); }, queued->event);
  if (std::holds_alternative<Closed>(queued->event)) on_closed_(*queued->route);
  return true;
}

bool Dispatcher::is_queue_full() noexcept {
  is_queue_full_ = queued_bytes_ > (is_queue_full_ ? most_queued_bytes / 2 : most_queued_bytes);
  return is_queue_full_;
}

}  // namespace kparse::analysis
