// SPDX-License-Identifier: MIT
// Record headers by topic and name.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "kparse/header_register.h"
#include "kparse/records.h"
#include "analysis/common/bounded_table.h"
#include "analysis/common/topic_index.h"
#include "analysis/report/key.h"
#include "kparse/analysis/traffic.h"

namespace kparse::analysis::report {

struct LiveHeader : HeaderRow {
  std::uint64_t last_record = 0;         ///< HeaderMeaning::record of the newest
  std::uint64_t marks = 0;               ///< see HeaderConvention
  bool is_traceparent = false;
};

using HeaderTable = BoundedTable<LiveHeader>;

/// What a record's headers are read with, besides their bytes.
struct HeaderMeaning {
  const HeaderRegister& names;           ///< must outlive the table
  std::uint64_t record = 0;              ///< which it is: from 1, never the same again for one table
  bool draft = false;                    ///< the record is a draft's, with integer keys
};

/// What is told of a record's headers together.
struct HeaderSums {
  std::uint64_t bytes = 0;               ///< of names and values
  std::uint64_t marks = 0;               ///< see HeaderConvention
};

/// The row of a name in a topic, made if it is new; nullptr: left out.
[[nodiscard]] HeaderTable::Slot* find_header(std::string_view name, const HeaderMeaning&, const TopicRef&, HeaderTable&,
                                             KeyBuilder&);

}  // namespace kparse::analysis::report
