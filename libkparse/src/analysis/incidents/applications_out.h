// SPDX-License-Identifier: MIT
// The table of applications, and what the verdict says of it. All lists have the worst served application first.
//
// The text lists only the applications that had a failure or a long wait. With --all or a filter, and in HTML and JSON,
// the other rows appear too.
#pragma once

#include "analysis/common/describe.h"
#include "analysis/incidents/application.h"
#include "analysis/render/page.h"

namespace kparse::analysis::incidents {

void describe(Fields& f, const Application& application);

inline constexpr std::array<std::string_view, 4> application_columns = {"Application", "completed", "failed",
                                                                        "backlog"};
/// These two are safe for a terminal. The details say what failed and what waited, and may be empty.
[[nodiscard]] std::array<std::string, application_columns.size()> cells_of(const Application& application);
[[nodiscard]] std::string details_of(const Application& application);

struct ApplicationRows {
  std::size_t most;
  bool unremarkable;  ///< Also the rows without failures and long waits.
  bool internal;      ///< Also such rows of the brokers themselves.
  bool legend;
};
/// The section "applications", unless it would have no row.
void compose_applications(Page& page, const std::vector<Application>& all, const ApplicationRows& wanted);

/// Printable sentences that name the applications with failures or long waits. Empty if there are none.
[[nodiscard]] std::string troubled_text(const std::vector<Application>& all);
/// Phrases for a list of what could not be judged, such as "the outcome of most writes of a, b".
[[nodiscard]] std::vector<std::string> unjudged_work(const std::vector<Application>& all, bool with_groups);

}  // namespace kparse::analysis::incidents
