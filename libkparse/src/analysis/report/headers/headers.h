// SPDX-License-Identifier: MIT
// Record headers by topic and name.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "kparse/carriers.h"
#include "kparse/header_register.h"
#include "kparse/records.h"
#include "analysis/common/bounded_table.h"
#include "analysis/common/people.h"
#include "analysis/common/topic_index.h"
#include "analysis/report/key.h"
#include "kparse/analysis/traffic.h"

namespace kparse::analysis::report {

struct LiveTopicClient;
struct LiveClientHeader;

/// Enough for Kafka's longest topic name, the client ids of Kafka Streams, a host and a header name.
inline constexpr std::size_t max_client_key = 768;

}  // namespace kparse::analysis::report

template <>
inline constexpr std::size_t kparse::analysis::max_key_of<kparse::analysis::report::LiveTopicClient> = report::max_client_key;
template <>
inline constexpr std::size_t kparse::analysis::max_key_of<kparse::analysis::report::LiveClientHeader> = report::max_client_key;

namespace kparse::analysis::report {

struct LiveHeader : HeaderRow {
  std::uint64_t last_record = 0;         ///< HeaderMeaning::record of the newest
  std::uint64_t marks = 0;               ///< see HeaderConvention
  bool is_traceparent = false;
};

using HeaderTable = BoundedTable<LiveHeader>;

struct LiveClientHeader : ClientHeaderRow {
  std::uint64_t last_record = 0;             ///< As in LiveHeader.
  const HeaderConvention* format = nullptr;  ///< Null if any value will do.
};

/// The sums by topic have a table of their own, so that they stay whole when there are too many clients.
struct HeaderTables {
  HeaderTable by_topic;
  BoundedTable<LiveClientHeader> by_client;

  [[nodiscard]] std::uint64_t evictions() const noexcept { return by_topic.evictions() + by_client.evictions(); }
};

/// A packet number of 0 stands for no message. Returns whether `first` has changed.
inline bool keep_earliest(Stamp& first, const Stamp& other) noexcept {
  if (other.packet == 0 || (first.packet != 0 && !earlier(other, first))) return false;
  first = other;
  return true;
}

/// What a record's headers are read with, besides their bytes.
struct HeaderMeaning {
  const HeaderRegister& names;           ///< must outlive the table
  std::uint64_t record = 0;              ///< which it is: from 1, never the same again for one table
  bool draft = false;                    ///< the record is a draft's, with integer keys
  LiveTopicClient* client = nullptr;     ///< Null if its row was left out.
  Stamp at = {};                         ///< Of the message.
  std::uint32_t cluster = 0;             ///< Of the topic.
};

/// What is told of a record's headers together.
struct HeaderSums {
  std::uint64_t bytes = 0;               ///< of names and values
  std::uint64_t marks = 0;               ///< see HeaderConvention
};

/// The row of a name in a topic, made if it is new; nullptr: left out.
[[nodiscard]] HeaderTable::Slot* find_header(std::string_view name, const HeaderMeaning&, const TopicRef&, HeaderTable&,
                                             KeyBuilder&);
/// The same for the name in the records of HeaderMeaning::client.
[[nodiscard]] LiveClientHeader* find_client_header(std::string_view name, const HeaderMeaning&, HeaderTables&, KeyBuilder&);

}  // namespace kparse::analysis::report
