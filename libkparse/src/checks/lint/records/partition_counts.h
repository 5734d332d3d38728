// SPDX-License-Identifier: MIT
// How many partitions each topic has, according to Metadata responses.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <string_view>

#include "checks/lint/engine/keys.h"
#include "checks/lint/engine/rule.h"

namespace kparse::lint {

/// Counts are kept by client, because clients learn of new partitions at different times, and two clusters in one
/// capture may have topics of the same name. The rule that owns it passes on on_leader().
class PartitionCounts {
 public:
  PartitionCounts(Rule& rule, Desk& desk)
      : desk_(desk), room_(rule, "partition counts", 200'000), counts_(desk.shared<Counts>()) {}

  void add(const LeaderTold& leader) {
    if (leader.source != LeaderTold::Source::metadata || leader.partition < 0 || leader.partition >= max_partitions)
      return;
    // A response lists the partitions of a topic together. A full table is asked again, to count what it leaves out.
    const std::string_view name = leader.topic.name;
    if (response_ != desk_.responses() || name.data() != topic_.data() || name.size() != topic_.size() ||
        room_.left_out() > 0)
      begin_topic(name);
    for (Count* const count : current_)
      if (count != nullptr) count->partitions = std::max(count->partitions, leader.partition + 1);
  }

  /// As last given to this connection's client, or else to any client. 0 if unknown.
  [[nodiscard]] std::int32_t of(const Conn& connection, std::string_view topic_name) {
    const std::uint64_t topic = text_hash(topic_name);
    const Count* count = counts_.find(mixed(topic, client_hash(connection)));
    if (count == nullptr) count = counts_.find(topic);
    return count != nullptr ? count->partitions : 0;
  }

  /// As last given by this connection's server, or else by all other servers alike. 0 if unknown.
  [[nodiscard]] std::int32_t in_cluster_of(const Conn& connection, std::string_view topic_name) {
    const std::uint64_t topic = text_hash(topic_name);
    if (const Count* const own = counts_.find(mixed(topic, text_hash(connection.server())))) return own->partitions;
    const Count* const count = counts_.find(topic);
    return count != nullptr && !count->is_disputed() ? count->partitions : 0;
  }

 private:
  static constexpr std::int32_t max_partitions = 1'000'000;
  struct Count {
    std::uint64_t server = 0;
    std::uint32_t response = 0;  ///< The low bits of its number, since each topic has three of these.
    std::int32_t partitions = 0, of_other_server = 0;
    bool disputed = false;

    [[nodiscard]] bool is_disputed() const noexcept {
      return disputed || (of_other_server != 0 && of_other_server != partitions);
    }
  };

  using Counts = Bounded<std::uint64_t, Count>;

  [[gnu::noinline]] void begin_topic(std::string_view name) {
    const std::uint64_t topic = text_hash(name), server = text_hash(desk_.conn()->server());
    current_ = {counts_.get(topic, room_), counts_.get(mixed(topic, client_hash(*desk_.conn())), room_),
                counts_.get(mixed(topic, server), room_)};
    response_ = desk_.responses();
    topic_ = name;
    const auto response = static_cast<std::uint32_t>(response_);
    for (Count* const count : current_) {
      if (count == nullptr || count->response == response) continue;
      *count = {.server = server,
                .response = response,
                .of_other_server = count->server != server ? count->partitions : count->of_other_server,
                .disputed = count->is_disputed()};
    }
  }

  const Desk& desk_;
  ExpiringRoom room_;
  Counts& counts_;  ///< Rules share it, since adding a partition of one response twice changes nothing.
  std::uint64_t response_ = 0;
  std::string_view topic_;           ///< In `response_`. Only its address and size are compared.
  std::array<Count*, 3> current_{};  ///< The counts of `topic_`. They are valid only during `response_`.
};

}  // namespace kparse::lint
