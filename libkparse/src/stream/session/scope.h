// SPDX-License-Identifier: MIT
// Which topic, partition and group surround a field: one level for each struct that is open.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <new>
#include <string_view>
#include <type_traits>

#include "kparse/events.h"
#include "kparse/schema.h"

namespace kparse {

struct Level {
  // Nearest around: taken over from the struct outside.
  TopicRef topic;
  std::int32_t partition = -1;
  std::int32_t broker_id = -1;
  std::string_view group;

  // Of this struct itself.
  enum : std::uint8_t {
    own_name = 1,
    own_id = 2,
    own_partition = 4,
    own_group = 8,
    own_member = 16,
    own_endpoint = 32,
    told_partition = 64,            ///< a partition of the own topic was told
    produced = 128,                 ///< answers a produced partition
  };
  std::uint8_t has = 0;             ///< together: most structs have nothing that is told when they end
  std::uint8_t pending_count = 0;
  std::int16_t last_error = 0;
  std::int32_t port = -1;
  std::string_view member, host;
  std::int64_t base_offset = -1;
  std::int64_t append_time = -1;

  // An error code may stand before the name of what failed: told when the struct ends.
  struct Pending {
    std::int16_t code;
    NodeId node;
  };
  std::array<Pending, 4> pending;  ///< the first pending_count

  /// Is there anything to tell when it ends?
  [[nodiscard]] bool has_news() const noexcept {
    return pending_count != 0 || (has & told_partition ? has & ~(told_partition | own_name | own_id) : has) != 0;
  }
  [[nodiscard]] bool own_topic() const noexcept { return (has & (own_name | own_id)) != 0; }
  [[nodiscard]] bool has_topic() const noexcept { return topic.id || !topic.name.empty(); }

  Level() noexcept {}   // NOLINT: not = default, which would set `pending`
  struct Around {
    const Level& level;
  };
  /// A struct inside of that one.
  explicit Level(Around o) noexcept
      : topic(o.level.topic), partition(o.level.partition), broker_id(o.level.broker_id), group(o.level.group) {}
};

/// Deeper than kschema lets a message nest.
inline constexpr int max_levels = 16;

/// The structs around a place, outermost first. Those that no walk comes to cost nothing.
class Levels {
 public:
  Levels() noexcept : top_(new (bytes_) Level) {}
  Levels(const Levels&) = delete;
  Levels& operator=(const Levels&) = delete;
  Level& top() noexcept { return *top_; }
  Level& outermost() noexcept { return *std::launder(reinterpret_cast<Level*>(bytes_)); }
  void enter() noexcept { top_ = new (top_ + 1) Level(Level::Around{*top_}); }
  void leave() noexcept { --top_; }

 private:
  static_assert(std::is_trivially_destructible_v<Level>);
  Level* top_;
  alignas(Level) std::byte bytes_[sizeof(Level) * max_levels];
};

}  // namespace kparse
