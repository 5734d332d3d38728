// SPDX-License-Identifier: MIT
// Text that several analyzers write alike.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/render/page.h"
#include "kparse/analysis/run_stats.h"
#include "kparse/analysis/table_limit.h"
#include "kparse/analysis/topics.h"
#include "protocol/schema/enums.h"

namespace kparse::analysis {

/// "" for a key that is not in the tables.
[[nodiscard]] std::string_view name_of_api(std::int16_t key) noexcept;
/// The name, or else the key in digits.
[[nodiscard]] std::string name_or_key(std::int16_t key);

/// "orders [0-3,7], payments [1]", for at most `most` topics.
[[nodiscard]] std::string partitions_text(std::vector<PartitionKey> keys, const TopicLabels& topics,
                                          std::size_t most = 8);

/// "08:02:17.2", in UTC. It begins with the date if the captures span more than a day.
[[nodiscard]] std::string time_of_day(std::int64_t time_ns, const RunStats& run);

/// Whether a larger memory budget raises this limit.
[[nodiscard]] bool follows_budget(const TableLimit& limit);
/// One sentence for all such limits that were reached, or "".
[[nodiscard]] std::string beyond_budget(const std::vector<TableLimit>& limits);

/// That sentence, and a warning for each other limit that was reached.
void compose_limits(Page& page, const std::vector<TableLimit>& limits,
                    std::string_view lead = "The results are incomplete");

}  // namespace kparse::analysis
