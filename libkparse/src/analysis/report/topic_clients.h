// SPDX-License-Identifier: MIT
// The tables of who produces and fetches what, with which headers.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

#include "analysis/common/bounded_table.h"
#include "analysis/report/headers/header_places.h"
#include "analysis/report/key.h"
#include "kparse/analysis/traffic.h"

namespace kparse::analysis::report {

struct LiveTopicClient : TopicClientRow {
  HeaderPlaces places;
  std::string_view key;  ///< Of its slot.
  Stamp latest_first;    ///< The latest `first` of this row and of its headers.
};

using TopicClientTable = BoundedTable<LiveTopicClient>;

/// A client of one connection.
struct RecordsClient {
  std::uint64_t number;  ///< No other has it, and it is not 0.
  const ClientName& name;
  std::string_view host;
  std::uint32_t cluster;  ///< That its connection leads to.
};

/// Finds the rows of one table, and the recent ones without making a key.
class TopicClientFinder {
 public:
  /// `topic_uid` is that of the topic's slot. Returns null if the row is left out.
  [[gnu::always_inline]] LiveTopicClient* find(TopicClientTable& table, const TopicRef& topic, std::uint64_t topic_uid,
                                               Copy copy, const RecordsClient& client) {
    const std::uint64_t way = topic_uid * 4 + static_cast<std::uint64_t>(copy);
    Recent& recent = recent_[(client.number * 61 + way) % recent_.size()];
    if (recent.client == client.number && recent.way == way && recent.slot->uid == recent.uid) [[likely]]
      return &recent.slot->row;
    TopicClientTable::Slot* const slot = look_up(table, topic, copy, client);
    if (slot == nullptr) return nullptr;
    recent = {client.number, way, slot->uid, slot};
    return &slot->row;
  }

 private:
  struct Recent {
    std::uint64_t client = 0, way = 0, uid = 0;
    TopicClientTable::Slot* slot = nullptr;
  };

  [[gnu::noinline]] TopicClientTable::Slot* look_up(TopicClientTable& table, const TopicRef& topic, Copy copy,
                                                    const RecordsClient& client);

  std::array<Recent, 1024> recent_{};
  KeyBuilder key_;
};

}  // namespace kparse::analysis::report
