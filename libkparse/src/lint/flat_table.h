// SPDX-License-Identifier: MIT
// As Bounded, for what is looked up, added or erased with every partition or record: no allocation for an entry.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <utility>
#include <vector>

#include "lint/room.h"

namespace kparse::lint {

/// Open addressing, at most two thirds full. Pointers live until the next get() or erase().
template <class Key, class T, class Hash = std::hash<Key>>
class FlatTable {
 public:
  FlatTable() = default;
  FlatTable(FlatTable&& o) noexcept { *this = std::move(o); }
  FlatTable& operator=(FlatTable&& o) noexcept {
    slots_ = std::exchange(o.slots_, {});
    mask_ = std::exchange(o.mask_, 0);
    size_ = std::exchange(o.size_, 0);
    idle_ = std::move(o.idle_);
    return *this;
  }

  [[nodiscard]] T* find(const Key& k) {
    if (slots_.empty()) return nullptr;
    Slot& s = slots_[place_of(k)];
    if (!s) return nullptr;
    idle_.use(k);
    return &s.value;
  }
  [[nodiscard]] bool contains(const Key& k) const noexcept { return !slots_.empty() && slots_[place_of(k)]; }
  T* get(const Key& k, Room& room) {
    if (T* const there = find(k)) return there;
    idle_.expire(room, size_, [this](const auto& used) {
      for (Slot& s : slots_) {
        if (!s || used.contains(s.key)) continue;
        s = Slot{};
        --size_;
      }
      rebuild(slots_.size());
    });
    if (!room.beside(size_)) return nullptr;
    if (3 * size_ >= 2 * mask_) rebuild(2 * (mask_ + 1));
    idle_.use(k);
    Slot& s = slots_[place_of(k)];
    s.key = k;
    s.used = true;
    ++size_;
    return &s.value;
  }
  void erase(const Key& k) noexcept {
    if (slots_.empty()) return;
    std::size_t hole = place_of(k);
    if (!slots_[hole]) return;
    idle_.erase(k);
    // Those behind it move up where the hole would end the search for them.
    for (std::size_t at = (hole + 1) & mask_; slots_[at]; at = (at + 1) & mask_) {
      if (((at - home_of(slots_[at].key)) & mask_) < ((at - hole) & mask_)) continue;
      slots_[hole] = std::move(slots_[at]);
      hole = at;
    }
    slots_[hole] = Slot{};
    if (--size_ == 0 && slots_.size() > 1024) *this = {};
  }
  [[nodiscard]] bool empty() const noexcept { return size_ == 0; }
  [[nodiscard]] std::size_t size() const noexcept { return size_; }

 private:
  struct Slot {
    Key key{};
    bool used = false;
    T value{};
    explicit operator bool() const noexcept { return used; }
  };

  [[nodiscard]] std::size_t home_of(const Key& k) const noexcept {
    return static_cast<std::size_t>(std::uint64_t{Hash{}(k)} * 0x9e3779b97f4a7c15u >> 40) & mask_;
  }
  /// Where it is, or would be put.
  [[nodiscard, gnu::always_inline]] std::size_t place_of(const Key& k) const noexcept {
    std::size_t at = home_of(k);
    while (slots_[at] && slots_[at].key != k) at = (at + 1) & mask_;
    return at;
  }
  [[gnu::noinline]] void rebuild(std::size_t slots) {
    std::vector<Slot> old = std::exchange(slots_, std::vector<Slot>(slots));
    mask_ = slots_.size() - 1;
    for (Slot& s : old) {
      if (!s) continue;
      Slot& to = slots_[place_of(s.key)];
      to = std::move(s);
    }
  }

  std::vector<Slot> slots_;
  std::size_t mask_ = 0, size_ = 0;
  IdleKeys<Key, Hash> idle_;
};

}  // namespace kparse::lint
