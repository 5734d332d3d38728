// SPDX-License-Identifier: MIT
// The stages that are holding data back, and the limits on how long they may.
//
// TCP holds segments while it waits for a missing one; the Kafka decoder holds bytes until it has found where a message
// begins. Each registers a wait here, with the oldest packet whose data it holds. Events from later packets must not
// reach an analyzer before that wait ends, so the oldest wait is the horizon up to which events may be released.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <utility>

#include "base/support/hash_table.h"
#include "kparse/stamp.h"

namespace kparse::capture {

/// Not thread-safe. Times are capture times. Memory: about 60 bytes for each packet since the oldest wait began.
class Waits {
 public:
  /// A wait ends once this much time and this many TCP packets of the capture have passed...
  static constexpr std::int64_t usual_ns = 1'000'000'000;
  static constexpr std::uint64_t usual_packets = 256;
  /// ...or, on a quiet link, after this much time alone...
  static constexpr std::int64_t longest_ns = 10'000'000'000;
  /// ...which is less on an interface, where packets come in order and someone is watching...
  static constexpr std::int64_t longest_live_ns = 250'000'000;
  /// ...or, on a busy one, after this many packets alone.
  static constexpr std::size_t most_packets = 1u << 17;

  class Owner {
   public:
    virtual ~Owner() = default;
    /// The wait of `subject` is over: deliver its oldest data, then release its ticket or renew it with a later packet.
    /// `early`: a memory limit ended it before its time.
    virtual void end_wait(void* subject, bool early) = 0;
    /// Whether ending the wait now could count bytes as lost that are only a moment late.
    [[nodiscard]] virtual bool needs_more_time(void* /*subject*/) { return false; }
  };

 private:
  struct Entry {
    Owner* owner;
    void* subject;
    Stamp since;
    std::uint64_t registered;  // the position of the packet that was being processed
  };
  using Entries = std::multimap<std::uint64_t, Entry>;

 public:
  /// Identifies a wait. It must be released before it is destroyed.
  class Ticket {
   public:
    explicit operator bool() const noexcept { return entry_ != Entries::iterator(); }
    /// The oldest packet that is held. Only for a ticket that is in use.
    [[nodiscard]] const Stamp& since() const noexcept { return entry_->second.since; }

   private:
    friend class Waits;
    Entries::iterator entry_{};
  };

  /// `now` always names the packet that is being processed, and must outlive this object.
  /// `quiet_ns` replaces `longest_ns`.
  explicit Waits(const Stamp& now, std::int64_t quiet_ns = longest_ns) : now_(now), quiet_ns_(quiet_ns) {}

  /// Starts a wait, or moves the ticket's wait to another packet.
  void hold(Ticket&, Owner&, void* subject, const Stamp& since);
  void release(Ticket&) noexcept;

  [[nodiscard]] const Stamp& now() const noexcept { return now_; }
  /// True from the first hold() until the end of the packet with which the last wait ended.
  [[nodiscard]] bool active() const noexcept { return active_; }
  /// A number that grows in capture order. It is 0 for a packet from before every wait.
  [[nodiscard]] std::uint64_t position(const Stamp&) const noexcept;
  /// No event from before this position is still to come. The largest number if nothing waits.
  [[nodiscard]] std::uint64_t horizon() const noexcept;

  /// Ends the oldest wait if it is overdue, or regardless with `early`. False: no wait was ended.
  bool end_oldest(bool early);
  /// Whether there is a wait, and the oldest does not need more time.
  [[nodiscard]] bool oldest_may_end() const;
  /// Call after each packet while active().
  void finish_packet();
  /// Call instead when only the time of now() has moved.
  void finish_tick() noexcept { active_ = !entries_.empty(); }

 private:
  using PacketId = std::pair<std::uint32_t, std::uint64_t>;

  void forget_packets() noexcept;

  const Stamp& now_;
  const std::int64_t quiet_ns_;
  bool active_ = false;
  std::uint64_t position_ = 1;  // of now_; counts only while active
  Entries entries_;
  std::deque<PacketId> recent_;  // the packets since the horizon; the last is at position_ - 1
  HashMap<PacketId, std::uint64_t> positions_;
};

}  // namespace kparse::capture
