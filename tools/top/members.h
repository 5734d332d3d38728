// SPDX-License-Identifier: MIT
// The members that each group has now, as far as their heartbeats and joins are in the capture.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "kparse/group_events.h"

namespace kparse::top {

class Members {
 public:
  static constexpr std::size_t max_members = 50'000;  ///< Of all groups together. It limits the groups too.

  void update(const GroupCall& call, const GroupAnswer& answer);
  /// Forgets members whose session has timed out, and groups that have long been empty.
  void expire(std::int64_t now_ns);
  /// Nothing if no member of the group was seen, as for consumers that assign partitions to themselves.
  [[nodiscard]] std::optional<std::int64_t> count(std::string_view group) const;
  /// Responses to members that did not fit.
  [[nodiscard]] std::uint64_t left_out() const noexcept { return left_out_; }

 private:
  struct Member {
    std::int64_t last_ns = 0;
    std::int64_t timeout_ns = 45'000'000'000;  ///< Kafka's default, unless a JoinGroup has shown another.
  };
  struct Group {
    std::map<std::string, Member, std::less<>> members;
    std::int32_t generation = -1;
    std::int64_t last_ns = 0;
  };

  void keep(Group& group, std::string_view member, const GroupCall& call);
  void remove(Group& group, std::string_view member);

  std::map<std::string, Group, std::less<>> groups_;
  std::size_t size_ = 0;
  std::uint64_t left_out_ = 0;
};

}  // namespace kparse::top
