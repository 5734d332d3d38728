// SPDX-License-Identifier: MIT
// State that is kept for each open connection.
#pragma once

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <utility>
#include <vector>

#include "kparse/prefetch.h"

namespace kparse {

/// Identifies a connection, as ConversationInfo does: `number` is never reused, and `slot` is a small index.
template <class C>
concept ConnectionKey = requires(const C& c) {
  { c.number } -> std::convertible_to<std::uint64_t>;
  { c.slot } -> std::convertible_to<std::uint32_t>;
};

/// One value for each connection. Erase it in Observer::on_close.
///
/// A lookup is one array access if no two open connections have the same slot, so the map is as large as the source's
/// own table of connections. Connections that share a slot, or were never erased, move to a slower overflow table. That
/// holds at most max_overflow values; beyond that the one with the lowest number is dropped and counted in dropped().
///
/// A value keeps its address until it is erased or dropped. If an insertion throws, no value is added.
template <class T>
class ConnectionMap {
 public:
  static constexpr std::size_t max_overflow = std::size_t{1} << 16;

  ConnectionMap() = default;
  /// Copies the values.
  ConnectionMap(const ConnectionMap& other) : dropped_(other.dropped_) {
    slots_.reserve(other.slots_.size());
    for (const Slot& slot : other.slots_)
      slots_.push_back({slot.number, slot.value ? std::make_unique<T>(*slot.value) : nullptr});
    for (const auto& [number, value] : other.overflow_) overflow_.emplace(number, std::make_unique<T>(*value));
  }
  ConnectionMap(ConnectionMap&&) noexcept = default;
  ConnectionMap& operator=(ConnectionMap&&) noexcept = default;
  ~ConnectionMap() = default;

  /// The connection's value. If it has none, one is constructed from `arguments`.
  template <ConnectionKey C, class... Arguments>
  T& get(const C& c, Arguments&&... arguments) {
    if (T* const value = in_slot(c.number, c.slot)) [[likely]]
      return *value;
    return insert(c.number, c.slot, std::forward<Arguments>(arguments)...);
  }
  template <ConnectionKey C>
  T& operator[](const C& c) {
    return get(c);
  }

  /// The connection's value, or nullptr.
  template <ConnectionKey C>
  [[nodiscard]] T* find(const C& c) noexcept {
    return look_up(c.number, c.slot);
  }
  template <ConnectionKey C>
  [[nodiscard]] const T* find(const C& c) const noexcept {
    return look_up(c.number, c.slot);
  }

  /// Removes the connection's value and returns it, or nullptr.
  template <ConnectionKey C>
  [[nodiscard]] std::unique_ptr<T> take(const C& c) noexcept {
    if (in_slot(c.number, c.slot)) return std::move(slots_[c.slot].value);
    return overflow_.empty() ? nullptr : take_from_overflow(c.number);
  }
  template <ConnectionKey C>
  void erase(const C& c) noexcept {
    take(c).reset();
  }
  void clear() noexcept {
    slots_.clear();
    overflow_.clear();
  }

  /// Calls f(number, value) for every value: by slot, then the overflow table by number. `f` must not add or erase.
  template <class F>
  void each(F&& f) {
    for (const Slot& slot : slots_)
      if (slot.value) f(slot.number, *slot.value);
    for (const auto& [number, value] : overflow_) f(number, *value);
  }
  template <class F>
  void each(F&& f) const {
    const_cast<ConnectionMap&>(*this).each([&f](std::uint64_t number, const T& value) { f(number, value); });
  }

  /// How many values were dropped because the overflow table was full.
  [[nodiscard]] std::uint64_t dropped() const noexcept { return dropped_; }

  /// For Observer::prefetch. Step 0 prefetches the slot and returns nullptr. Later steps return the value in the slot,
  /// if any, for the caller to prefetch; it may be another connection's.
  template <ConnectionKey C>
  const T* prefetch(const C& c, int step) const noexcept {
    if (c.slot >= slots_.size()) return nullptr;
    if (step > 0) return slots_[c.slot].value.get();
    prefetch_object(&slots_[c.slot]);
    return nullptr;
  }

 private:
  /// Larger slots use the overflow table, so that one stray index cannot allocate gigabytes.
  static constexpr std::uint32_t max_slots = 1u << 24;

  struct Slot {
    std::uint64_t number = 0;
    std::unique_ptr<T> value;
  };

  T* in_slot(std::uint64_t number, std::uint32_t slot) const noexcept {
    return slot < slots_.size() && slots_[slot].number == number ? slots_[slot].value.get() : nullptr;
  }

  T* look_up(std::uint64_t number, std::uint32_t slot) const noexcept {
    T* const value = in_slot(number, slot);
    return value || overflow_.empty() ? value : in_overflow(number);
  }

  [[gnu::noinline]] T* in_overflow(std::uint64_t number) const noexcept {
    const auto at = overflow_.find(number);
    return at == overflow_.end() ? nullptr : at->second.get();
  }

  [[gnu::noinline]] std::unique_ptr<T> take_from_overflow(std::uint64_t number) noexcept {
    auto node = overflow_.extract(number);
    return node ? std::move(node.mapped()) : nullptr;
  }

  template <class... Arguments>
  [[gnu::noinline]] T& insert(std::uint64_t number, std::uint32_t slot, Arguments&&... arguments) {
    if (T* const value = in_overflow(number)) return *value;
    auto value = std::make_unique<T>(std::forward<Arguments>(arguments)...);
    if (slot >= max_slots) return move_to_overflow(number, value);
    if (slot >= slots_.size()) slots_.resize(std::size_t{slot} + 1);
    Slot& place = slots_[slot];
    if (place.value) move_to_overflow(place.number, place.value);
    place = {number, std::move(value)};
    return *place.value;
  }

  T& move_to_overflow(std::uint64_t number, std::unique_ptr<T>& value) {
    if (overflow_.size() == max_overflow) {
      overflow_.erase(overflow_.begin());
      ++dropped_;
    }
    std::unique_ptr<T>& place = overflow_[number];
    place = std::move(value);
    return *place;
  }

  std::vector<Slot> slots_;
  std::map<std::uint64_t, std::unique_ptr<T>> overflow_;
  std::uint64_t dropped_ = 0;
};

}  // namespace kparse
