// SPDX-License-Identifier: MIT
// The requests of a connection that wait for an answer, in order.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <vector>

#include "stream/frame/pipelined.h"
#include "kparse/connection.h"
#include "kparse/prefetch.h"

namespace kparse::frame {

struct Pending {
  std::int16_t key = -1, version = -1;
  std::int64_t first_ns = 0;  ///< time of its first packet

  [[nodiscard]] const Api* api() const noexcept { return find_api(key); }
};

/// Places are valid until the next push or answer. Where many wait, a search passes a small filter, and is then binary
/// if the ids ascend, and otherwise linear.
class PendingTable {
 public:
  static constexpr std::size_t none = static_cast<std::size_t>(-1);

  explicit PendingTable(std::uint32_t limit) noexcept : limit_(limit) {}

  [[gnu::noinline]] void push(const Request&);
  /// push() of a whole request that is of the kind of the one before. `one_packet`: its three stamps are the same.
  [[gnu::always_inline]] void push_like(const Request& r, bool one_packet) {
    if (!r.answer_expected || full() || !newest_.push(r, one_packet)) [[unlikely]]
      push(r);
  }
  /// match() and answer() of the very first, if it waits and has this response's id, key and version.
  [[nodiscard, gnu::always_inline]] bool answer_first(Response& r) {
    if (!entries_.empty() || newest_.size() == 0) [[unlikely]]
      return answer_first_entry(r);
    const Asked first = newest_.front();
    if (!is_for(first, r)) [[unlikely]]
      return false;
    tell(first, r);
    newest_.pop();
    return true;
  }
  /// Is it the id of the very first, which waits? All have places afterwards.
  [[nodiscard]] bool due(std::int32_t id) {
    enter_newest();
    return waiting_ > 0 && entries_[head_].id == id && entries_[head_].state == State::waits;
  }
  /// The first with this id at or after place `from` that waits for an answer; failing that, a silent one.
  [[nodiscard]] std::size_t find(std::int32_t id, std::size_t from) {
    return due(id) && from == 0 ? 0 : search(id, from);
  }
  [[nodiscard]] bool has(std::int32_t id) { return find(id, 0) != none; }
  /// The first that waits for an answer.
  [[nodiscard]] std::size_t oldest();
  [[nodiscard]] std::int32_t id(std::size_t place) const noexcept { return entries_[head_ + place].id; }
  [[nodiscard]] bool waits(std::size_t place) const noexcept { return entries_[head_ + place].state == State::waits; }
  /// Was this one passed over by later answers?
  [[nodiscard]] bool passed(std::size_t place) const noexcept { return entries_[head_ + place].state == State::passed; }
  [[nodiscard, gnu::always_inline]] Pending at(std::size_t place) const noexcept {
    const Entry& e = entries_[head_ + place];
    return {e.key, e.version, e.ends == same ? e.completed_ns - e.began_ns : ends_[e.ends].first.time_ns};
  }
  /// What a response, which has its frame, takes over from this request.
  void match(std::size_t place, Response&) const noexcept;
  /// Takes it out. What was sent before it and waits still has been passed over, and is given up some answers later.
  void answer(std::size_t place);
  /// Is there one that waits and hasn't been passed over, and no other?
  [[nodiscard]] bool one_waits() const noexcept { return waiting_ + newest_.size() == 1; }
  /// Does any wait that hasn't been passed over?
  [[nodiscard]] bool waiting() const noexcept { return waiting_ + newest_.size() > 0; }

  void give_up_all();
  [[nodiscard]] bool any_given_up() const noexcept { return !given_up_.empty(); }
  [[nodiscard]] bool take_given_up(std::uint64_t& serial) noexcept;
  void prefetch(Side side) const noexcept {
    if (newest_.size() > 0) return newest_.prefetch(side);
    if (entries_.data())
      prefetch_bytes<sizeof(Entry)>(entries_.data() + (side == Side::client ? entries_.size() : head_));
  }

 private:
  enum class State : std::uint8_t { waits, silent, passed, done };
  static constexpr std::uint32_t same = 0xffffffff;
  /// A request, and what became of it.
  struct Entry : Asked {
    State state = State::waits;
    bool silent = false;          ///< no answer is due (acks=0), but some mock broker sends one
    std::uint32_t ends = same;    ///< where began_before() can't tell: place in ends_ of its other stamps
    std::uint32_t passed_at = 0;  ///< the low half of answers_ at that time
  };
  struct Ends {
    Stamp first, last;
  };
  /// For searching among many, which few connections need.
  struct Index {
    std::array<std::uint16_t, 1024> open{};  ///< how many entries that aren't done have an id of each bucket
    std::vector<std::int32_t> ids;           ///< beside entries_
    bool sorted = true;                      ///< ids from head_ on, as nearly always
    [[gnu::noinline]] void add(std::int32_t id);
  };
  static constexpr std::size_t index_from = 64;  ///< entries
  static std::size_t bucket(std::int32_t id) noexcept { return static_cast<std::uint32_t>(id) % 1024; }
  [[nodiscard]] bool full() const noexcept { return entries_.size() - head_ + newest_.size() >= limit_; }
  static bool is_for(const Asked& a, const Response& r) noexcept {
    return a.id == r.correlation_id && a.key == r.api_key && a.version == r.version;
  }
  [[gnu::always_inline]] static void tell(const Asked& a, Response& r) noexcept {
    r.matched = r.expected = true;
    r.request_whole = a.whole;
    if (!a.whole) [[unlikely]] r.request_cut = !a.lost;
    r.request_version = a.version;
    r.serial = a.serial;
    r.request_offset = a.offset;
    r.latency_ns = r.frame.completed.time_ns - a.completed_ns;
    r.first_byte_ns = r.frame.first.time_ns - a.completed_ns;
    // TCP holds back a response that was captured before its request. That is no latency of 0.
    if (r.first_byte_ns < 0 && r.frame.last.time_ns < a.completed_ns) [[unlikely]]
      r.latency_ns = r.frame.last.time_ns - a.completed_ns;
    r.request_first = {a.completed_ns - a.began_ns, a.completed_packet - a.began_packets, a.completed_file};
    r.request_last = {a.completed_ns, a.completed_packet, a.completed_file};
    r.request_completed = {a.completed_ns, a.completed_packet, a.completed_file};
  }
  [[gnu::noinline]] bool answer_first_entry(Response&);
  Entry& enter(const Asked&, bool silent);
  void enter_newest();
  [[nodiscard]] std::size_t search(std::int32_t id, std::size_t from);
  void make_index();
  void make_room(bool silent);
  void keep_ends(const Frame&, Entry&);
  void close(std::size_t place, State);
  void drop_front() noexcept;

  std::uint32_t limit_;
  std::size_t head_ = 0;
  std::vector<Entry> entries_;
  Pipelined newest_;  ///< after entries_, and without places until one is asked for
  std::vector<std::uint64_t> given_up_;
  std::unique_ptr<Index> index_;  ///< made by the first search among many
  std::size_t waiting_ = 0, silent_ = 0;
  std::size_t first_waiting_ = 0;  ///< no entry before this place (from the vector's start) is in state waits
  std::uint64_t answers_ = 0;
  std::size_t given_up_read_ = 0;
  std::vector<Ends> ends_;
  std::vector<std::uint32_t> free_ends_;  ///< places in ends_
};

}  // namespace kparse::frame
