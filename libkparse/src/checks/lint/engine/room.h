// SPDX-License-Identifier: MIT
// How much a table holds, and how often there was no place for more.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string_view>
#include <unordered_set>

#include "base/support/quota.h"
#include "model/core/budget.h"

namespace kparse::lint {

class Desk;
class Rule;

/// The bound of a table, or of all tables of a kind that a rule has: one for each connection, one for each topic. What
/// finds no place is told by Linter::limits().
class Room {
 public:
  static constexpr std::size_t usual = 50'000;

  /// `what` there is a place for, as in "a table of clients". Lives as long as the rule. `most` is the limit under the
  /// default memory budget.
  Room(Rule&, std::string_view what, std::size_t most = usual);
  /// Of a table that rules share.
  Room(Desk&, std::string_view what, std::size_t most = usual);
  Room(const Room&) = delete;
  Room& operator=(const Room&) = delete;

  /// Is there a place beside so many? Where not, that is counted if it `matters`.
  [[nodiscard]] bool beside(std::size_t so_many, bool matters = true) noexcept {
    return matters ? quota_.has_room(so_many) : so_many < most();
  }
  /// The table is kept by another rule, for this one too.
  void same_as(const Room& other) noexcept { counted_ = &other; }
  void leave_out(std::uint64_t n) noexcept { quota_.leave_out(n); }

  [[nodiscard]] std::string_view rule() const noexcept { return rule_; }   ///< "" shared
  [[nodiscard]] std::string_view what() const noexcept { return what_; }
  [[nodiscard]] std::size_t most() const noexcept { return quota_.limit(); }
  [[nodiscard]] std::uint64_t left_out() const noexcept { return counted_->quota_.left_out(); }
  [[nodiscard]] model::Expiry& expiry() const noexcept { return expiry_; }
  [[nodiscard]] bool expires() const noexcept { return expires_ && expiry_.idle_ns > 0; }

 protected:
  bool expires_ = false;

 private:
  std::string_view rule_, what_;
  Quota quota_;
  model::Expiry& expiry_;
  const Room* counted_ = this;
};

/// In an endless run, a Bounded with this Room drops its idle entries when it is filling up. Use it if the
/// rule keeps no pointer to an entry beyond the current message, and does not take a missing entry for evidence.
struct ExpiringRoom : Room {
  template <class Owner>
  ExpiringRoom(Owner& owner, std::string_view what, std::size_t most = usual) : Room(owner, what, most) {
    expires_ = true;
  }
};

/// Finds the idle entries of a table in an endless run. It notes the keys in use only while the table is filling up,
/// so that entries need no time of their own.
template <class Key, class Hash>
class IdleKeys {
 public:
  void use(const Key& key) {
    if (watch_ != nullptr) [[unlikely]]
      watch_->used.insert(key);
  }
  void erase(const Key& key) {
    if (watch_ != nullptr) watch_->used.erase(key);
  }
  /// Call it before adding to a table of this size. It may call `keep_only(keys)`.
  template <class F>
  void expire(const Room& room, std::size_t size, const F& keep_only) {
    model::Expiry& expiry = room.expiry();
    if (!room.expires() || !model::Expiry::is_filling(size, room.most())) return;
    if (watch_ != nullptr) {
      if (watch_->since_ns >= expiry.before_ns()) return;
      keep_only(watch_->used);
      expiry.dropped += size - std::min(size, watch_->used.size());
    }
    watch_ = std::make_shared<Watch>(Watch{expiry.now_ns, {}});
  }

 private:
  struct Watch {
    std::int64_t since_ns;
    std::unordered_set<Key, Hash> used;
  };
  std::shared_ptr<Watch> watch_;  ///< Shared, so that tables can be copied.
};

}  // namespace kparse::lint
