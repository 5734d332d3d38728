// SPDX-License-Identifier: MIT
// Produced records wait for the broker's answer, which has their offsets.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "kparse/events.h"
#include "kparse/prefetch.h"
#include "analysis/records/heap_holes.h"

namespace kparse::analysis {

/// A records field of a Produce request. Its topic, client id and records stand behind it in memory.
struct HeldField {
  std::uint64_t serial;
  std::uint64_t order;  ///< among those of all conversations
  Stamp at;             ///< see stamp_of()
  std::int32_t partition;
  std::uint32_t records_size;
  std::uint16_t topic_size, client_id_size;
  bool by_id : 1;
  bool cut : 1;  ///< its records end in a CutBatch
  bool client_id_null, taken;
  bool sole;  ///< its request has no other

  [[nodiscard]] TopicRef topic() const noexcept {
    return by_id ? TopicRef{{}, behind()} : TopicRef{text({behind(), topic_size}), nullptr};
  }
  /// Only the first field of a request has it.
  [[nodiscard]] std::string_view client_id() const noexcept { return text({behind() + topic_size, client_id_size}); }
  [[nodiscard]] Bytes records() const noexcept { return {behind() + topic_size + client_id_size, records_size}; }
  [[nodiscard]] std::size_t room() const noexcept {
    return room_for(std::size_t{topic_size} + client_id_size + records_size);
  }
  static constexpr std::size_t room_for(std::size_t bytes) noexcept { return sizeof(HeldField) + (bytes + 7) / 8 * 8; }

 private:
  [[nodiscard]] const std::uint8_t* behind() const noexcept { return reinterpret_cast<const std::uint8_t*>(this + 1); }
};

/// The limit is for the memory that is really taken.
class ProduceHold {
 public:
  static constexpr std::uint64_t default_limit = 64u << 20;

  /// What waits of one conversation, in order. Small fields share a block: they come and go together.
  class Queue {
   public:
    explicit Queue(const ConversationInfo& c) noexcept : conversation(c) {}
    /// nullptr: none waits.
    [[nodiscard]] const HeldField* oldest() const noexcept { return front_; }
    /// The oldest, if it is all that this request has; else nullptr.
    [[nodiscard]] const HeldField* sole(std::uint64_t serial) const noexcept {
      return front_ && front_->serial == serial && front_->sole ? front_ : nullptr;
    }
    void prefetch() const noexcept;

    const ConversationInfo& conversation;

   private:
    friend class ProduceHold;
    struct Block {
      std::unique_ptr<std::uint8_t[]> data;  ///< nullptr: all is taken
      std::size_t capacity;
      std::size_t begin = 0, end = 0;  ///< from the first that isn't taken
      std::size_t last = 0;            ///< where the newest is
      std::uint64_t last_serial = 0;

      [[nodiscard]] HeldField& at(std::size_t n) const noexcept { return *reinterpret_cast<HeldField*>(&data[n]); }
    };
    /// The first block that may have fields of this request.
    [[nodiscard]] std::size_t block_of(std::uint64_t serial) const noexcept;

    std::vector<Block> blocks_;
    std::size_t head_ = 0;   ///< the first that has data
    std::size_t spent_ = 0;  ///< those that have none
    const HeldField* front_ = nullptr;
    std::uint64_t held_ = 0;               ///< bytes
    std::optional<std::uint64_t> listed_;  ///< its key in by_age_
  };

  explicit ProduceHold(std::uint64_t limit = default_limit, capture::MemoryHook hook = nullptr) : limit_(limit), hook_(hook) {}

  /// Copies the field. Serials of a queue never go down.
  void add(Queue&, const Request&, const TopicRef&, std::int32_t partition, Bytes records);
  /// Marks the field that was added last.
  static void mark_cut(Queue& q) noexcept { q.blocks_.back().at(q.blocks_.back().last).cut = true; }
  /// Calls `use(field, client id)` for each field of this request, and lets go of them.
  template <class F>
  void take(Queue& q, std::uint64_t serial, const F& use) {
    if (const HeldField* const f = q.sole(serial)) {
      Queue::Block& b = q.blocks_[q.head_];
      const std::size_t next = b.begin + f->room();
      // The next answer is in the same packet, mostly.
      if (next < b.end) {
        prefetch_bytes<512>(&b.data[next]);
      } else if (q.head_ + 1 < q.blocks_.size() && q.blocks_[q.head_ + 1].data) {
        prefetch_bytes<512>(q.blocks_[q.head_ + 1].data.get());
      }
      use(*f, f->client_id());
      b.begin = next;
      if (next == b.end || b.at(next).taken) return release(q, q.head_, q.head_ + 1);
      q.front_ = &b.at(next);
      return;
    }
    const HeldField* first = nullptr;
    const std::size_t from = q.block_of(serial);
    std::size_t to = from;
    for (bool more = true; more && to < q.blocks_.size(); ++to) {
      const Queue::Block& b = q.blocks_[to];
      for (std::size_t n = b.begin; n < b.end && b.at(n).serial <= serial; n += b.at(n).room()) {
        HeldField& f = b.at(n);
        if (f.serial != serial || f.taken) continue;
        if (!first) first = &f;
        use(f, first->client_id());
        f.taken = true;
      }
      more = b.last_serial == serial;
    }
    if (first) release(q, from, to);
  }
  /// The queue with the oldest field when more is held than the limit allows, else nullptr.
  [[nodiscard]] Queue* surplus() { return is_over_limit() ? longest_waiting() : nullptr; }
  [[nodiscard]] bool is_over_limit() const noexcept { return held_ > limit_; }
  /// Before an empty queue goes.
  void forget(Queue& q) {
    if (q.listed_) by_age_.erase(*q.listed_);
    q.listed_.reset();
  }
  [[nodiscard]] std::uint64_t held() const noexcept { return held_; }  ///< bytes

 private:
  static constexpr std::size_t shared_size = 4096;

  void add_block(Queue&, std::size_t least);
  void release(Queue&, std::size_t from, std::size_t to);
  Queue* longest_waiting();

  std::uint64_t limit_;
  std::uint64_t held_ = 0, fields_ = 0;
  HeapHoles holes_;
  capture::MemoryHook hook_;
  std::vector<std::unique_ptr<std::uint8_t[]>> spare_;  ///< of shared_size; within the limit, too
  /// By the order of a field that is, or once was, their oldest: brought up to date only when the limit is reached.
  std::map<std::uint64_t, Queue*> by_age_;
};

}  // namespace kparse::analysis
