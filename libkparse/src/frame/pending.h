// SPDX-License-Identifier: MIT
// The requests of a connection that wait for an answer, in order.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <vector>

#include "kparse/connection.h"
#include "kparse/prefetch.h"

namespace kparse::frame {

struct Pending {
  std::int16_t key = -1, version = -1;
  std::int64_t first_ns = 0;  ///< time of its first packet

  [[nodiscard]] const Api* api() const noexcept { return find_api(key); }
};

/// Places are valid until the next push or answer. A search is linear; where many wait, four bytes an entry, after a
/// small filter.
class PendingTable {
 public:
  static constexpr std::size_t none = static_cast<std::size_t>(-1);

  explicit PendingTable(std::uint32_t limit) noexcept : limit_(limit) {}

  /// `one_packet`: it is known that its three stamps are the same.
  [[gnu::always_inline]] void push(const Request& r, bool one_packet = false) noexcept {
    const bool silent = !r.answer_expected;
    if (silent || entries_.size() - head_ >= limit_ || entries_.size() == entries_.capacity()) [[unlikely]]
      make_room(silent);
    const Frame& f = r.frame;
    Entry& e = entries_.emplace_back(r);
    if (!one_packet) keep_ends(f, e);
    if (index_) [[unlikely]]
      index_->add(r.correlation_id);
    ++(silent ? silent_ : waiting_);
  }
  /// Is it the id of the very first, which waits?
  [[nodiscard]] bool due(std::int32_t id) const noexcept {
    return waiting_ > 0 && entries_[head_].id == id && entries_[head_].state == State::waits;
  }
  /// The first with this id at or after place `from` that waits for an answer; failing that, a silent one.
  [[nodiscard]] std::size_t find(std::int32_t id, std::size_t from) const noexcept {
    return from == 0 && due(id) ? 0 : search(id, from);
  }
  [[nodiscard]] bool has(std::int32_t id) const noexcept { return find(id, 0) != none; }
  /// The first that waits for an answer.
  [[nodiscard]] std::size_t oldest() const noexcept;
  [[nodiscard]] std::int32_t id(std::size_t place) const noexcept { return entries_[head_ + place].id; }
  /// Was this one passed over by later answers?
  [[nodiscard]] bool passed(std::size_t place) const noexcept { return entries_[head_ + place].state == State::passed; }
  [[nodiscard, gnu::always_inline]] Pending at(std::size_t place) const noexcept {
    const Entry& e = entries_[head_ + place];
    return {e.key, e.version, e.ends == same ? e.completed_ns - e.began_ns : ends_[e.ends].first.time_ns};
  }
  /// What a response, which has its frame, takes over from this request.
  [[gnu::always_inline]] void match(std::size_t place, Response& r) const noexcept {
    const Entry& e = entries_[head_ + place];
    r.matched = true;
    r.api_key = e.key;
    r.version = r.request_version = e.version;
    r.serial = e.serial;
    r.expected = !e.silent;
    r.request_offset = e.offset;
    r.request_whole = e.whole;
    r.latency_ns = r.frame.completed.time_ns - e.completed_ns;
    r.first_byte_ns = r.frame.first.time_ns - e.completed_ns;
    r.request_first = {e.completed_ns - e.began_ns, e.completed_packet - e.began_packets, e.completed_file};
    r.request_last = {e.completed_ns, e.completed_packet, e.completed_file};
    r.request_completed = {e.completed_ns, e.completed_packet, e.completed_file};
    if (e.ends == same) return;
    r.request_first = ends_[e.ends].first;
    r.request_last = ends_[e.ends].last;
  }
  /// Takes it out. What was sent before it and waits still has been passed over, and is given up some answers later.
  void answer(std::size_t place) noexcept;
  /// answer(0) of one that is due().
  [[gnu::always_inline]] void answer_due() noexcept {
    const Entry* const e = &entries_[head_];
    if (waiting_ == 1 || e[1].state != State::waits || e->ends != same || index_) return answer(0);
    prefetch_bytes<1>(e + std::min<std::size_t>(waiting_, 6));
    ++answers_;
    --waiting_;
    first_waiting_ = ++head_;
  }
  /// Is there one that waits and hasn't been passed over, and no other?
  [[nodiscard]] bool one_waits() const noexcept { return waiting_ == 1; }
  /// Does any wait that hasn't been passed over?
  [[nodiscard]] bool waiting() const noexcept { return waiting_ > 0; }

  void give_up_all() noexcept;
  [[nodiscard]] bool any_given_up() const noexcept { return !given_up_.empty(); }
  [[nodiscard]] bool take_given_up(std::uint64_t& serial) noexcept;
  void prefetch(Side side) const noexcept {
    if (entries_.data())
      prefetch_bytes<4 * sizeof(Entry)>(entries_.data() + (side == Side::client ? entries_.size() : head_));
  }

 private:
  enum class State : std::uint8_t { waits, silent, passed, done };
  /// Pending, and what became of it: small, since thousands wait where a capture has many connections.
  struct Entry {
    [[gnu::always_inline]] explicit Entry(const Request& r) noexcept
        : serial(r.serial),
          offset(r.frame.offset),
          completed_ns(r.frame.completed.time_ns),
          completed_packet(r.frame.completed.packet),
          completed_file(r.frame.completed.file),
          id(r.correlation_id),
          key(r.api_key),
          version(r.version),
          state(r.answer_expected ? State::waits : State::silent),
          whole(r.frame.whole()),
          silent(!r.answer_expected) {}

    std::uint64_t serial, offset;
    std::int64_t completed_ns;
    std::uint64_t completed_packet;
    std::uint32_t completed_file;
    std::int32_t id;
    std::uint32_t began_ns = 0, began_packets = 0;  ///< so much earlier; its last packet is the one that completed it
    std::uint32_t ends = same;                      ///< where these can't tell: place in ends_ of its other stamps
    std::uint32_t passed_at = 0;                    ///< the low half of answers_ at that time
    std::int16_t key, version;
    State state;
    bool whole;   ///< the request has all its bytes
    bool silent;  ///< no answer is due (acks=0), but some mock broker sends one
  };
  static constexpr std::uint32_t same = 0xffffffff;
  struct Ends {
    Stamp first, last;
  };
  /// For searching among many, which few connections need.
  struct Index {
    std::array<std::uint16_t, 1024> open{};  ///< how many entries that aren't done have an id of each bucket
    std::vector<std::int32_t> ids;           ///< beside entries_
    [[gnu::noinline]] void add(std::int32_t id) noexcept;
  };
  static constexpr std::size_t index_from = 64;  ///< entries
  static std::size_t bucket(std::int32_t id) noexcept { return static_cast<std::uint32_t>(id) % 1024; }
  [[nodiscard]] std::size_t search(std::int32_t id, std::size_t from) const noexcept;
  void make_index() const noexcept;
  void make_room(bool silent) noexcept;
  void keep_ends(const Frame&, Entry&) noexcept;
  void close(std::size_t place, State) noexcept;
  void drop_front() noexcept;

  std::uint32_t limit_;
  std::size_t head_ = 0;
  std::vector<Entry> entries_;
  mutable std::unique_ptr<Index> index_;  ///< made by the first search among many
  std::size_t waiting_ = 0, silent_ = 0;
  std::size_t first_waiting_ = 0;  ///< no entry before this place (from the vector's start) is in state waits
  std::uint64_t answers_ = 0;
  std::vector<std::uint64_t> given_up_;
  std::size_t given_up_read_ = 0;
  std::vector<Ends> ends_;
  std::vector<std::uint32_t> free_ends_;  ///< places in ends_
};

}  // namespace kparse::frame
