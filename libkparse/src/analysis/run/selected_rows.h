// SPDX-License-Identifier: MIT
// Reduces the results that were made from all the traffic to those that concern the selection.
#pragma once

#include "kparse/analysis/summary.h"

namespace kparse::analysis {

/// For the findings, groups, transactions, delays and details of each shard. Does nothing without Summary::unselected.
void select_rows(Summary& summary);

}  // namespace kparse::analysis
