// SPDX-License-Identifier: MIT
// The table of applications, and what the verdict says of it. All lists have the worst served application first.
#pragma once

#include "analysis/common/describe.h"
#include "analysis/incidents/application.h"
#include "analysis/render/page.h"

namespace kparse::analysis::incidents {

void describe(Fields& f, const Application& application);

inline constexpr std::array<std::string_view, 6> application_columns = {
    "Application", "completed", "failed", "backlog", "mean backlog age", "held up by"};
/// These two are safe for a terminal. The details are empty if the application does not stand out.
[[nodiscard]] std::array<std::string, application_columns.size()> cells_of(const Application& application);
[[nodiscard]] std::string details_of(const Application& application);

/// The section "applications". Without `internal`, it leaves out the brokers' own rows unless they stand out.
void compose_applications(Page& page, const std::vector<Application>& all, std::size_t most_rows, bool internal);

/// A sentence about the worst served application. Empty unless it is in trouble.
[[nodiscard]] std::string worst_served_text(const std::vector<Application>& all);
/// Phrases for a list of what could not be judged, such as "the backlog of groups a and b".
[[nodiscard]] std::vector<std::string> unjudged_work(const std::vector<Application>& all);

}  // namespace kparse::analysis::incidents
