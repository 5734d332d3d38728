// SPDX-License-Identifier: MIT
#include "capture/tcp/waits.h"

#include <limits>

#include "capture/elapsed.h"

namespace kparse::capture {

void Waits::hold(Ticket& ticket, Owner& owner, void* subject, const Stamp& since) {
  const Entry entry{&owner, subject, since, position_};  // `since` may refer to the entry that is released
  release(ticket);
  ticket.entry_ = entries_.emplace_hint(entries_.end(), position(entry.since), entry);
  active_ = true;
}

void Waits::release(Ticket& ticket) noexcept {
  if (ticket) entries_.erase(std::exchange(ticket.entry_, {}));
}

std::uint64_t Waits::position(const Stamp& stamp) const noexcept {
  if (stamp.packet == now_.packet && stamp.file == now_.file) return position_;
  const auto found = positions_.find(PacketId{stamp.file, stamp.packet});
  return found == positions_.end() ? 0 : found->second;
}

std::uint64_t Waits::horizon() const noexcept {
  return entries_.empty() ? std::numeric_limits<std::uint64_t>::max() : entries_.begin()->first;
}

bool Waits::end_oldest(bool early) {
  if (entries_.empty()) return false;
  forget_packets();
  const Entry& oldest = entries_.begin()->second;
  const std::int64_t waited_ns = elapsed_ns(oldest.since.time_ns, now_.time_ns);
  const bool overdue =
      waited_ns >= quiet_ns_ || (waited_ns >= usual_ns && position_ - oldest.registered >= usual_packets);
  if (!overdue && !early && recent_.size() < most_packets) return false;
  oldest.owner->end_wait(oldest.subject, !overdue);
  return true;
}

bool Waits::oldest_may_end() const {
  if (entries_.empty()) return false;
  const Entry& oldest = entries_.begin()->second;
  return !oldest.owner->needs_more_time(oldest.subject);
}

void Waits::finish_packet() {
  active_ = !entries_.empty();
  recent_.emplace_back(now_.file, now_.packet);
  if (active_) positions_[recent_.back()] = position_;
  ++position_;
  forget_packets();
}

void Waits::forget_packets() noexcept {
  for (; !recent_.empty() && position_ - recent_.size() < horizon(); recent_.pop_front())
    positions_.erase(recent_.front());
}

}  // namespace kparse::capture
