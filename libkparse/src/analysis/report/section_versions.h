// SPDX-License-Identifier: MIT
// The table that sets the API versions of clients beside the ranges that their brokers advertised.
#pragma once

#include <span>

#include "analysis/report/report.h"

namespace kparse::analysis::report {

/// Leaves out the clients for which no broker's ranges were captured.
void text_versions(Page& page, const Report& report, std::span<const ClientRow> clients);

}  // namespace kparse::analysis::report
