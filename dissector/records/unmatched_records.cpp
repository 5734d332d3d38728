// SPDX-License-Identifier: GPL-2.0-or-later
#include "unmatched_records.h"

#include <vector>

#include "experts.h"
#include "fields.h"
#include "items.h"
#include "open_capture.h"
#include "protocol/decode/unmatched_response.h"
#include "protocol/schema/secrets.h"
#include "record_list.h"
#include "record_tree.h"

namespace kparse::dissector {
namespace {

bool has_other_records(const packet_info* pinfo) {
  const std::vector<bool>& packets = capture()->packets_with_records;
  return pinfo->num < packets.size() && packets[pinfo->num];
}

}  // namespace

std::span<const RecordSet> unmatched_sets(const Pdu& message, Bytes bytes, const packet_info* pinfo) {
  static auto& sets = *new std::vector<RecordSet>;
  sets.clear();
  if (!message.has_unmatched_batches || has_other_records(pinfo) || bytes.size() < message.body_at) return sets;
  aborted_batches().begin_message(nullptr, 0, {});
  const UnmatchedBatches found =
      find_unmatched_batches(bytes.subspan(message.body_at), message.size + 4 - message.body_at);
  for (const Bytes set : found.sets)
    sets.push_back({.name = found.is_metadata_log ? metadata_log_name : "",
                    .bytes = set,
                    .message = &message,
                    .size = set.size()});
  return sets;
}

void add_unmatched_records(const Pdu& message, tvbuff_t* tvb, Bytes bytes, packet_info* pinfo, proto_tree* tree) {
  if (has_other_records(pinfo)) {
    expert_add_info_format(pinfo, tree, &experts.limit,
                           "The batches of this response are not shown, because the packet has other records");
    return;
  }
  if (!visible(tree) && !asked_for(fields.unmatched_records) && !records_asked_for()) return;
  begin_record_list(tree, tvb);
  proto_tree* const inside = generated(add_branch(tree, fields.unmatched_records, subtrees.array, tvb, 0, 0,
                                                  "Records without their request: topic and partition are unknown"));
  for (const RecordSet& set : unmatched_sets(message, bytes, pinfo))
    add_records(tvb, static_cast<int>(set.bytes.data() - bytes.data()), set, pinfo, inside);
  end_record_list(message.whole());
}

}  // namespace kparse::dissector
