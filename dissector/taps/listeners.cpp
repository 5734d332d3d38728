// SPDX-License-Identifier: GPL-2.0-or-later
#include "listeners.h"

#include "draft_items.h"
#include "kparse/text.h"
#include "preferences.h"
#include "topics.h"

namespace kparse::dissector {

Body decoded(const FrameTap& tap) {
  const Body& b = tap.body;
  return b.message ? decode_body(*b.message, b.version, b.bytes, *tap.pdu, 0) : b;
}

bool unknown_layout(const Pdu& p) noexcept { return !p.api() || !p.known; }

const char* api_label(const Pdu& p, packet_info* pinfo) {
  if (const Api* api = p.api()) return wmem_strndup(pinfo->pool, api->name.data(), api->name.size());
  return wmem_strdup_printf(pinfo->pool, "API key %d", p.api_key);
}

const char* error_label(int code, packet_info* pinfo) {
  const std::string_view name = error_name(code);
  if (name.empty()) return wmem_strdup_printf(pinfo->pool, "error code %d", code);
  return wmem_strdup_printf(pinfo->pool, "%.*s (%d)", static_cast<int>(name.size()), name.data(), code);
}

unsigned stream_of(packet_info* pinfo) {
  const tcp_analysis* const tcp = get_tcp_conversation_data(nullptr, pinfo);
  return tcp ? tcp->stream : 0;
}

RecordOptions record_options() {
  RecordOptions options;
  options.max_batch = std::uint64_t{preferences.max_uncompressed} << 20;
  options.verify_crc = preferences.verify_crc;
  options.draft = draft_reader();
  return options;
}

void visit_record_sets(const Body& b, void* with, void (*visit)(void*, const RecordSet&)) {
  using What = TreeNode::What;
  if (!b.tree) return;
  char id[uuid_text_size];
  RecordSet set{"unknown", -1, {}};
  for (const TreeNode& n : b.tree->nodes()) {
    if (n.node == no_node) continue;
    const Mark mark = field(n.node).mark;
    set.bytes = b.bytes.subspan(n.value_offset, n.value_length);
    if (n.what == What::string && mark == Mark::topic) set.topic = text(set.bytes);
    if (n.what == What::uuid && mark == Mark::topic_id) {
      uuid_text(set.bytes.data(), id);
      const std::string_view name = cluster().topic_name(set.bytes.data());
      set.topic = name.empty() ? std::string_view(id, sizeof id) : name;
    }
    if (n.what == What::integer && mark == Mark::partition) set.partition = static_cast<std::int32_t>(n.integer);
    if (n.what == What::records && !set.bytes.empty()) visit(with, set);
  }
}

Scratch& listener_scratch() {
  static Scratch* const scratch = new Scratch;
  return *scratch;
}

}  // namespace kparse::dissector
