// SPDX-License-Identifier: MIT
// How many partitions each topic has, according to Metadata responses.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string_view>

#include "lint/common/keys.h"
#include "lint/engine/rule.h"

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
    const std::uint64_t topic = text_hash(leader.topic.name);
    const std::uint64_t server = text_hash(desk_.conn()->server());
    for (const std::uint64_t key : {topic, mixed(topic, client_hash(*desk_.conn())), mixed(topic, server)}) {
      Count* const count = counts_.get(key, room_);
      if (count == nullptr) continue;
      if (count->response != desk_.responses())
        *count = {.response = desk_.responses(),
                  .server = server,
                  .of_other_server = count->server != server ? count->partitions : count->of_other_server,
                  .disputed = count->is_disputed()};
      count->partitions = std::max(count->partitions, leader.partition + 1);
    }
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
    std::uint64_t response = 0, server = 0;
    std::int32_t partitions = 0, of_other_server = 0;
    bool disputed = false;

    [[nodiscard]] bool is_disputed() const noexcept {
      return disputed || (of_other_server != 0 && of_other_server != partitions);
    }
  };

  using Counts = Bounded<std::uint64_t, Count>;

  const Desk& desk_;
  ExpiringRoom room_;
  Counts& counts_;  ///< Rules share it, since adding a partition of one response twice changes nothing.
};

}  // namespace kparse::lint
