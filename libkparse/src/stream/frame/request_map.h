// SPDX-License-Identifier: MIT
// State that is kept from a request until its response.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <type_traits>
#include <utility>
#include <vector>

namespace kparse {

/// Values of one connection's requests, keyed by Request::serial. A request may have any number of values, which keep
/// their order. For all connections, use ConnectionMap<RequestMap<T>>.
///
/// Add values while handling the request. Erase them at the response, and in Observer::on_unanswered. A request whose
/// `answer_expected` is false gets neither.
///
/// It is a ring buffer: it allocates only to grow, and takes constant time when responses come in request order. It
/// spans at most `MaxItems` values, counted from the oldest one that is not erased. When it is full, add() drops the
/// oldest value and counts it in dropped().
///
/// T must be default-constructible and movable. Pointers and references are valid until the next add(), or until the
/// value is erased. If add() throws std::bad_alloc, the map is unchanged.
template <class T, std::uint32_t MaxItems = 1u << 16>
class RequestMap {
 public:
  static constexpr std::size_t max_items = MaxItems;
  static_assert(MaxItems > 0 && MaxItems <= 1u << 31);

  RequestMap() = default;
  RequestMap(const RequestMap&) = default;
  RequestMap& operator=(const RequestMap&) = default;
  RequestMap(RequestMap&& other) noexcept { *this = std::move(other); }
  RequestMap& operator=(RequestMap&& other) noexcept {
    ring_ = std::move(other.ring_);
    capacity_ = std::exchange(other.capacity_, 0);
    head_ = std::exchange(other.head_, 0);
    used_ = std::exchange(other.used_, 0);
    dropped_ = std::exchange(other.dropped_, 0);
    return *this;
  }
  ~RequestMap() = default;

  /// Adds a value after those that the request already has. It is fastest when serials never decrease.
  T& add(std::uint64_t serial, T value) {
    if (used_ == capacity_ || used_ == MaxItems) [[unlikely]]
      make_room();
    std::uint32_t n = used_++;
    for (; n > 0 && at(n - 1).serial > serial; --n) at(n) = std::move(at(n - 1));
    Item& item = at(n);
    item.serial = serial;
    item.live = true;
    return item.value = std::move(value);
  }

  /// The request's first value, or nullptr.
  [[nodiscard]] const T* find(std::uint64_t serial) const noexcept {
    for (std::uint32_t n = lower_bound(serial); n < used_ && at(n).serial == serial; ++n)
      if (at(n).live) return &at(n).value;
    return nullptr;
  }
  [[nodiscard]] T* find(std::uint64_t serial) noexcept { return const_cast<T*>(std::as_const(*this).find(serial)); }

  /// The newest value whose serial is at most `serial`, or nullptr. For state that is recorded only when it changes.
  [[nodiscard]] const T* find_at_or_before(std::uint64_t serial) const noexcept {
    std::uint32_t n = used_ == 0 || at(used_ - 1).serial <= serial ? used_ : lower_bound(serial + 1);
    while (n > 0 && !at(n - 1).live) --n;
    return n > 0 ? &at(n - 1).value : nullptr;
  }

  /// The value with the lowest serial, or nullptr.
  [[nodiscard]] const T* oldest() const noexcept { return used_ > 0 ? &at(0).value : nullptr; }

  /// Calls f(const T&) for each value of the request. `f` must not change the map.
  template <class F>
  void each(std::uint64_t serial, F&& f) const {
    for (std::uint32_t n = lower_bound(serial); n < used_ && at(n).serial == serial; ++n)
      if (at(n).live) f(at(n).value);
  }

  /// Calls f(serial, const T&) for all values, oldest first. `f` must not change the map.
  template <class F>
  void each(F&& f) const {
    for (std::uint32_t n = 0; n < used_; ++n)
      if (at(n).live) f(at(n).serial, at(n).value);
  }

  /// Erases all values of the request and returns the first.
  std::optional<T> take(std::uint64_t serial) {
    T* const found = find(serial);
    if (!found) return std::nullopt;
    std::optional<T> value(std::move(*found));
    erase(serial);
    return value;
  }

  /// Erases all values of the request.
  void erase(std::uint64_t serial) noexcept {
    while (used_ > 0 && (at(0).serial == serial || !at(0).live)) pop_front();
    if (used_ == 0 || at(0).serial > serial) return;
    for (std::uint32_t n = lower_bound(serial); n < used_ && at(n).serial == serial; ++n) {
      at(n).live = false;
      release(at(n));
    }
  }

  [[nodiscard]] bool empty() const noexcept { return used_ == 0; }
  /// How many values were dropped because the map was full.
  [[nodiscard]] std::uint64_t dropped() const noexcept { return dropped_; }

 private:
  /// Items are sorted by serial. An erased one stays until it is the first, so the first is always live.
  struct Item {
    std::uint64_t serial = 0;
    bool live = false;
    T value{};
  };

  Item& at(std::uint32_t n) noexcept { return ring_[(head_ + n) & (capacity_ - 1)]; }
  const Item& at(std::uint32_t n) const noexcept { return ring_[(head_ + n) & (capacity_ - 1)]; }

  /// Frees what the value owns. Assigning T{} would not do: a string keeps its buffer.
  static void release([[maybe_unused]] Item& item) noexcept {
    if constexpr (!std::is_trivially_destructible_v<T>) {
      [[maybe_unused]] const T released = std::move(item.value);
    }
  }

  void pop_front() noexcept {
    release(at(0));
    head_ = (head_ + 1) & (capacity_ - 1);
    --used_;
  }

  [[gnu::noinline]] void make_room() {
    if (used_ == MaxItems) {
      ++dropped_;
      do pop_front();
      while (used_ > 0 && !at(0).live);
      return;
    }
    std::vector<Item> larger(capacity_ == 0 ? 2 : 2 * std::size_t{capacity_});
    for (std::uint32_t n = 0; n < used_; ++n) larger[n] = std::move(at(n));
    ring_ = std::move(larger);
    capacity_ = static_cast<std::uint32_t>(ring_.size());
    head_ = 0;
  }

  [[nodiscard]] std::uint32_t lower_bound(std::uint64_t serial) const noexcept {
    if (used_ == 0 || at(0).serial >= serial) return 0;
    std::uint32_t low = 0, high = used_;
    while (low < high) {
      const std::uint32_t middle = low + (high - low) / 2;
      if (at(middle).serial < serial) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  std::vector<Item> ring_;
  std::uint32_t capacity_ = 0;  ///< ring_.size(), a power of two; a copy saves the division by sizeof(Item)
  std::uint32_t head_ = 0, used_ = 0;
  std::uint64_t dropped_ = 0;
};

}  // namespace kparse
