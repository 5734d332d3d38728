// SPDX-License-Identifier: GPL-2.0-or-later
#include "tree_plan.h"

#include "decoded_values.h"
#include "kparse/record_walk.h"
#include "listeners.h"
#include "preferences.h"
#include "record_filter.h"
#include "record_items.h"
#include "wanted.h"

namespace kparse::dissector {
namespace {

// An expert item has five rows, and a field has up to two hidden twins.
constexpr std::int64_t message_header_cost = 50, error_code_cost = 10, broken_batch_cost = 16, field_cost = 3;

struct RecordPlanner : RecordSink {
  TreePlan& plan;
  const RecordSet& set;
  unsigned selected = 0;
  std::uint64_t partial_bytes = 0;

  void record(const Batch& batch, const Record& record) {
    if (!record_selected(set, batch, record)) return;
    if (++selected <= preferences.max_records || preferences.max_records == 0) plan.records += record_cost(record);
  }
  void end_batch(const Batch& batch, const Error& error) {
    const bool broken = error || model::has_wrong_crc(batch);
    if (std::exchange(selected, 0) == 0 && !broken && records_are_filtered()) return;
    plan.records += batch_cost(broken);
    if (batch.codec != Codec::none) plan.decompressed_bytes += batch.opened.size();
    if (broken) reserve(broken_batch_cost);  // It is shown even when the records' share is used up.
  }
  void partial(std::uint64_t bytes, std::uint64_t) noexcept {
    partial_bytes = bytes;
    reserve(error_code_cost);
  }
  void reserve(std::int64_t items) noexcept {
    plan.outline += items;
    plan.bodies += items;
  }
};

}  // namespace

ItemCost record_cost(const Record& record) {
  const RecordWants asked = RecordWants::of(nullptr);
  const std::int64_t label = 1 + asked.record_fields + std::int64_t{asked.header_fields} * record.header_count;
  // A dissected value seldom has more items than bytes.
  const auto value =
      static_cast<std::int64_t>(asked.subdissect || (asked.schemas && value_decoder()) ? record.value.size() : 0);
  constexpr int place_key_value = 3;
  return {label, label + place_key_value + record.header_count + value};
}

ItemCost batch_cost(bool broken) {
  const std::int64_t items = 1 + RecordWants::of(nullptr).batch_fields + (broken ? broken_batch_cost : 0);
  return {items, items};
}

void add_to_plan(const Body& body, TreePlan& plan) {
  plan.outline += message_header_cost;
  plan.bodies += message_header_cost;
  if (!body.tree || body.tree->nodes().empty()) return;
  const std::uint8_t* const asked = wanted_fields(body.tree->nodes().front().node, false);
  for (const TreeNode& row : body.tree->nodes()) {
    const bool is_field = row.node != no_node && row.what != TreeNode::What::framing;
    const bool error = row.what == TreeNode::What::integer && row.integer != 0 && field(row.node).mark == Mark::error;
    plan.bodies += error ? error_code_cost : is_field && row.leaf() ? field_cost : 1;
    // The members of a group's subscription, for example.
    if (row.what == TreeNode::What::bytes) plan.bodies += row.value_length / 4;
    if (error)
      plan.outline += error_code_cost;
    else if (is_field)
      plan.outline += ((outline_wants(row.node) & Want::item) != 0) + (row.leaf() && asked[row.node] != 0);
  }
  visit_record_sets(body, &plan,
                    [](void* with, const RecordSet& set) { add_to_plan(set, *static_cast<TreePlan*>(with)); });
}

void add_to_plan(const RecordSet& set, TreePlan& plan) {
  RecordPlanner planner{{}, plan, set};
  read_records(set.bytes, record_options(), listener_scratch(), planner);
  if (set.cut) CutBatch(set.bytes, planner.partial_bytes, set.size).read(record_options(), listener_scratch(), planner);
}

}  // namespace kparse::dissector
