// SPDX-License-Identifier: MIT
// Memory is bounded: which bounds a capture reached, and what that cost.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "kparse/cluster.h"
#include "analysis/common/bounded_table.h"

namespace kparse::report {

struct Report;

/// Of a report that has all but `full`.
[[nodiscard]] std::vector<FullTable> limits_reached(const Report&, const Cluster&);
/// What FullTable::limit counts.
[[nodiscard]] std::string_view unit_of(const FullTable&) noexcept;
/// To stand after "Not seen:".
[[nodiscard]] std::string not_seen(const FullTable&);

}  // namespace kparse::report
