// SPDX-License-Identifier: GPL-2.0-or-later
// Estimates the items that a message will add to a visible tree.
#pragma once

#include "body.h"
#include "tree_budget.h"

namespace kparse::dissector {

[[nodiscard]] ItemCost record_cost(const Record& record);
/// Of the batch itself, without its records.
[[nodiscard]] ItemCost batch_cost(bool broken);

/// Decompresses the body's batches to count their records.
void add_to_plan(const Body& body, TreePlan& plan);
void add_to_plan(const RecordSet& set, TreePlan& plan);

}  // namespace kparse::dissector
