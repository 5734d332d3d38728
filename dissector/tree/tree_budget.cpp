// SPDX-License-Identifier: GPL-2.0-or-later
#include "tree_budget.h"

#include <algorithm>
#include <cinttypes>
#include <cstdio>
#include <utility>

#include "experts.h"
#include "open_capture.h"
#include "record_filter.h"

namespace kparse::dissector {

TreeBudget budget;

void TreeBudget::begin_packet() noexcept {
  *this = {};
  // Wireshark abandons the packet at its limit. The margin is for expert items and other protocols.
  const std::int64_t max_items = prefs.gui_max_tree_items;
  ceiling_ = limit_ = max_items - std::max<std::int64_t>(max_items / 20, 200);
  record_share_ = limit_ / 10 * 9;
}

void TreeBudget::plan(const proto_tree* tree, const TreePlan& plan) noexcept {
  // Inside TLS, more messages may follow in the same packet.
  const std::int64_t available = room(tree) / 20 * 19;
  outline_ = plan.bodies > std::max(available / 4, available - plan.records.content);
  record_share_ = available - (outline_ ? plan.outline : plan.bodies);
  pending_ = plan.records;
}

void TreeBudget::begin_records(const proto_tree* tree) noexcept {
  ceiling_ = std::min(limit_, used(tree) + record_share_);
  reserved_ = fixed_reserve_;
  body_detail_ = detail;
}

void TreeBudget::end_records(const proto_tree* tree) noexcept {
  record_share_ = room(tree);
  ceiling_ = limit_;
  reserved_ = 0;
  detail = body_detail_;
}

void TreeBudget::choose_detail(const proto_tree* tree, const ItemCost& cost, std::int64_t full_cost) noexcept {
  pending_.label = std::max<std::int64_t>(0, pending_.label - cost.label);
  pending_.content = std::max<std::int64_t>(0, pending_.content - cost.content);
  reserved_ = pending_.content + full_cost;
  detail = Detail::full;
  if (has_spare_room(tree, cost.content)) return;
  reserved_ = pending_.label + cost.label;
  detail = has_spare_room(tree, cost.content) ? Detail::content : Detail::label;
}

void TreeBudget::report(packet_info* pinfo, proto_item* message) {
  const Omissions lost = std::exchange(omitted, {});
  unsigned kind = 1;
  const auto say = [&](std::uint64_t count, const char* what, const char* preference = "gui.max_tree_items") {
    kind <<= 1;
    if (count == 0) return;
    const char* const text = wmem_strdup_printf(pinfo->pool,
                                                "%s: %" PRIu64
                                                ". Raise the preference %s, or select records with kparse.only_topic, "
                                                "kparse.only_key or kparse.only_header",
                                                what, count, preference);
    expert_add_info_format(pinfo, message, &experts.limit, "%s", text);
    // Scripts seldom print expert items, and a filter that misses a record prints nothing at all.
    unsigned& warned = capture()->warned_of_omissions;
    if ((std::exchange(warned, warned | kind) & kind) == 0)
      std::fprintf(stderr, "kparse: packet %u, and perhaps later ones: %s.\n", pinfo->num, text);
  };
  say(lost.missing_records, "Records left out");
  say(lost.surplus_records, "Records left out", "kparse.max_records");
  say(lost.oversized_records, "Records left out", "kparse.max_uncompressed");
  say(lost.abridged_records, "Records shown without their details");
  say(lost.abridged_batches, "Batches shown without their details");
  say(lost.undissected_values, "Values not passed to other dissectors");
  say(lost.fields ? 1 : 0, "Messages shown without some of their fields");
  if (lost.filtered_records == 0) return;
  const char* const filter = record_filter_text();
  expert_add_info_format(pinfo, message, &experts.filtered, "Records hidden by %s: %" PRIu64, filter,
                         lost.filtered_records);
  if (!std::exchange(capture()->warned_of_filter, true))
    std::fprintf(stderr, "kparse: only the records that match %s are shown.\n", filter);
  if (lost.nameless_records == 0) return;
  const char* const hint = "Some hidden records have a topic id without a name. Name it in the table kparse_topic_ids";
  expert_add_info_format(pinfo, message, &experts.filtered, "%s", hint);
  if (!std::exchange(capture()->warned_of_ids, true)) std::fprintf(stderr, "kparse: %s, or try tshark -2.\n", hint);
}

}  // namespace kparse::dissector
