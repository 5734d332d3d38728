// SPDX-License-Identifier: GPL-2.0-or-later
#include "error_place.h"

#include <algorithm>

#include "items.h"
#include "topics.h"

namespace kparse::dissector {
namespace {

/// Whether the schema gives this struct a partition's number in this version.
bool is_partition_struct(NodeId structure, int version) noexcept {
  const int last = structure + field(structure).below;
  for (int n = structure + 1; n <= last; n += 1 + field(static_cast<NodeId>(n)).below) {
    const Field& f = field(static_cast<NodeId>(n));
    if (f.mark == Mark::partition && !f.array && f.versions.has(version)) return true;
  }
  return false;
}

/// Reads all of the struct's own fields, because an error code may precede the partition or the topic's name.
void read_place(const Body& body, std::uint32_t structure, ErrorPlace& place) noexcept {
  const auto rows = body.tree->nodes();
  for (std::uint32_t i = structure + 1; i < rows[structure].end; i = rows[i].end) {
    const TreeNode& row = rows[i];
    if (row.node == no_node) continue;
    const Mark mark = field(row.node).mark;
    const Bytes value = body.bytes.subspan(row.value_offset, row.value_length);
    if (row.what == TreeNode::What::integer && mark == Mark::partition)
      place.partition = static_cast<std::int32_t>(row.integer);
    if (row.what == TreeNode::What::string && mark == Mark::topic) place.topic = text(value);
    const bool is_id = row.what == TreeNode::What::uuid && mark == Mark::topic_id;
    if (is_id && std::ranges::any_of(value, [](std::uint8_t byte) { return byte != 0; })) place.topic_id = value.data();
  }
}

}  // namespace

std::optional<ErrorPlace> place_of_error(const Body& body, const TreeNode& code) noexcept {
  const auto rows = body.tree->nodes();
  ErrorPlace place;
  for (std::uint32_t around = code.parent; around != TreeNode::none; around = rows[around].parent) {
    if (rows[around].what != TreeNode::What::structure) continue;
    read_place(body, around, place);
    if (!place.partition && is_partition_struct(rows[around].node, body.version)) return std::nullopt;
    if (place.topic.empty() && place.topic_id) place.topic = cluster().topic_name(place.topic_id);
    if (!place.topic.empty() || place.topic_id) return place;
  }
  return std::nullopt;
}

const char* text_of_place(const ErrorPlace& place, packet_info* pinfo) {
  const char* const topic =
      place.topic.empty() ? uuid_for_item(place.topic_id, pinfo) : text_for_item(place.topic, pinfo);
  return place.partition ? wmem_strdup_printf(pinfo->pool, "%s-%d", topic, *place.partition) : topic;
}

const char* text_of_error_code(int code, packet_info* pinfo) {
  const std::string_view name = error_name(code);
  return name.empty() ? wmem_strdup_printf(pinfo->pool, "error %d", code) : text_for_item(name, pinfo);
}

}  // namespace kparse::dissector
