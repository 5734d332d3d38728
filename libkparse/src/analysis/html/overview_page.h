// SPDX-License-Identifier: MIT
// The page of `report --separate --format html`: a row for each capture, and charts across them.
#pragma once

#include "analysis/overview/overview.h"
#include "kparse/analysis/output.h"

namespace kparse::analysis::html {

void write_overview(const overview::Overview& all, Output& out);

}  // namespace kparse::analysis::html
