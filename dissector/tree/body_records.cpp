// SPDX-License-Identifier: GPL-2.0-or-later
#include "body_records.h"

#include <utility>

#include "body_values.h"
#include "items.h"
#include "kparse/api_key.h"
#include "protocol/decode/cut_records.h"
#include "topics.h"

namespace kparse::dissector {

const RecordSet* RecordSetFinder::next(const Body& body, const TreeNode& row) noexcept {
  const Bytes value = body.bytes.subspan(row.value_offset, row.value_length);
  if (row.what == TreeNode::What::records || row.what == TreeNode::What::rest) {
    set_.cut = row.what == TreeNode::What::rest;
    const CutRecords cut = set_.cut && ends_with_capture(body) ? cut_records(body.bytes, body.error) : CutRecords{};
    set_.bytes = set_.cut ? cut.bytes : value;
    set_.size = set_.cut ? cut.size : value.size();
    if (set_.bytes.empty() || inside_batch_) return nullptr;
    set_.first = !std::exchange(had_bytes_, true);
    set_.message = body.pdu;
    set_.position =
        body.depth > 0 ? 0 : body.pdu->body_at + static_cast<std::uint32_t>(set_.bytes.data() - body.bytes.data());
    return &set_;
  }
  if (row.node == no_node) return nullptr;
  const Field& f = field(row.node);
  if (row.what == TreeNode::What::string && f.mark == Mark::topic) {
    set_ = {.name = text(value)};
  } else if (row.what == TreeNode::What::uuid && f.mark == Mark::topic_id) {
    set_ = {.name = cluster().topic_name(value.data()), .id = value.data()};
  } else if (row.what == TreeNode::What::integer && f.mark == Mark::partition) {
    set_.partition = static_cast<std::int32_t>(row.integer);
  } else if (row.what == TreeNode::What::integer && body.message->api_key == api_key::fetch_snapshot &&
             f.name == "position") {
    inside_batch_ = row.integer != 0;  // A snapshot may be sliced anywhere.
  }
  return nullptr;
}

void visit_record_sets(const Body& body, void* with, void (*visit)(void*, const RecordSet&)) {
  if (!body.tree || body.withheld) return;
  RecordSetFinder finder;
  for (const TreeNode& row : body.tree->nodes())
    if (const RecordSet* const set = finder.next(body, row)) visit(with, *set);
}

const char* topic_label(const RecordSet& set, packet_info* pinfo) {
  return !set.name.empty() ? text_for_item(set.name, pinfo) : set.id ? uuid_for_item(set.id, pinfo) : "unknown";
}

}  // namespace kparse::dissector
