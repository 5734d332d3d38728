// SPDX-License-Identifier: MIT
// Wording and layout that several sections of the text share.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/common/phrases.h"
#include "analysis/report/report.h"
#include "analysis/render/human.h"

namespace kparse::analysis::report {

/// Nothing was observed.
inline constexpr std::string_view none = "–";

template <class Row>
[[nodiscard]] std::vector<const Row*> rows_of(const Rows<Row>& table) {
  std::vector<const Row*> rows;
  for (const auto& [key, row] : table.by_key) rows.push_back(&row);
  return rows;
}

/// "API key 200" for one that is not in the tables.
[[nodiscard]] std::string api_name(std::int16_t key);

/// The name of one capture; of several: "a.pcap, b.pcap, c.pcap and 2 more".
[[nodiscard]] std::string files_shown(const std::vector<capture::FileInfo>&);

/// The name of the capture that a stamp means, without the folder that all captures share.
[[nodiscard]] std::string capture_shown(const Report&, const Stamp&);

/// See Report::is_internal().
[[nodiscard]] bool is_internal(const Report&, const ClientRow&);

/// The client ids of applications, whatever their software and principal.
[[nodiscard]] std::uint64_t distinct_clients(const Report&);

/// An empty line and the section's title, with what is worth saying of all of it.
void title(Page&, std::string_view name, std::string_view remark = {});

/// "… 12 more topics (see --all)" when some rows aren't shown. For one row, the first plural in `what` loses its s.
void and_more(Page&, std::size_t shown, std::size_t all, std::string_view what, bool at_least = false);

/// "98.2 %" of so many records; a count where that is more than there are: names that only look the same.
[[nodiscard]] std::string share(std::uint64_t n, std::uint64_t records);
/// The conventions that nearly all records of a topic follow. Kafka's own topics have none.
[[nodiscard]] std::vector<CarrierTally::Agreed> looks_like(const NamedTopic&);
/// The convention as people call it; a user's kind as he calls it; "" for what isn't worth a word.
[[nodiscard]] std::string_view kind_title(std::string_view kind);

/// Short, for columns: "850ns", "1.25ms", "2.4s".
[[nodiscard]] std::string brief_duration(std::int64_t ns);
/// Of a percentile; "–" of no values.
[[nodiscard]] std::string brief_percentile(const Histogram&, unsigned percent);
/// "0" is "–" too: a count of nothing seen.
[[nodiscard]] std::string brief_count(std::uint64_t);

/// A client id for people: quoted only where it is empty or null.
[[nodiscard]] std::string shown(const ClientName&);
/// Any name from the capture, harmless to a terminal, at most `width` columns. The default has room for
/// the longest topic name that Kafka allows.
[[nodiscard]] std::string shown(std::string_view name, std::size_t width = 256);

/// "a, b, c and 4 more", at most `limit` of them. `cut`: the items are of a list that didn't keep all.
[[nodiscard]] std::string listed(const std::vector<std::string>& items, std::size_t limit, bool cut = false);

/// "packet 10,233 of node1-2.pcap", without the file where there is just one.
[[nodiscard]] std::string place(const Report&, const Stamp&);

}  // namespace kparse::analysis::report
