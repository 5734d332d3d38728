// SPDX-License-Identifier: GPL-2.0-or-later
#include "link_items.h"

#include <cstdio>
#include <utility>

#include "base/support/saturate.h"
#include "base/wire/text.h"
#include "experts.h"
#include "fields.h"
#include "open_capture.h"

namespace kparse::dissector {

const LinkedBatch* linked_batch(const RecordSet& set, const std::uint8_t* batch) {
  if (set.position == 0) return nullptr;
  return capture()->links.find(*set.message, set.position + static_cast<std::uint32_t>(batch - set.bytes.data()));
}

std::optional<std::int64_t> log_offset(const RecordSet& set, const LinkedBatch* batch, const Record& record) noexcept {
  if (!set.produced()) return record.offset;
  if (!batch || batch->state != LinkedBatch::State::accepted) return std::nullopt;
  return saturated_sum(batch->first, std::int64_t{record.index});
}

void add_link_items(const ItemWriter& out, const LinkedBatch& batch, const Record& record) {
  const int packet_field = batch.produced() ? fields.record.fetched_in : fields.record.produced_in;
  const int packet_twin = batch.produced() ? fields.list.fetched_in : fields.list.produced_in;
  if (!out.wants(packet_field) && !asked_for(packet_twin) && !out.wants(fields.record.delay) &&
      !asked_for(fields.list.delay))
    return;
  const RecordLinks links = capture()->links.links_of(batch, record);
  for (const LinkedBatch* other : std::span(links.batches).first(links.count)) {
    const Pdu& message = *other->message;
    const std::uint32_t packet = shown_in(message, out.pinfo);
    if (out.wants(packet_field)) {
      proto_item* const item = generated(proto_tree_add_uint(out.tree, packet_field, out.tvb, 0, 0, packet));
      const std::string_view client = (message.exchange ? message.exchange->request : &message)->words->client_id;
      if (out.all && !client.empty() && printable_utf8(client))
        proto_item_append_text(item, " (%s)", text_to_copy(client, out.pinfo));
    }
    if (asked_for(packet_twin)) hidden(proto_tree_add_uint(out.tree, packet_twin, out.tvb, 0, 0, packet));
    const nstime_t delay =
        time_of_ns(batch.produced() ? other->time_ns - batch.time_ns : batch.time_ns - other->time_ns);
    if (out.wants(fields.record.delay))
      generated(proto_tree_add_time(out.tree, fields.record.delay, out.tvb, 0, 0, &delay));
    if (asked_for(fields.list.delay)) hidden(proto_tree_add_time(out.tree, fields.list.delay, out.tvb, 0, 0, &delay));
  }
  if (!links.complete && out.all)
    expert_add_info_format(out.pinfo, out.tree, &experts.limit, "Only the first %zu links of this record are shown",
                           links.count);
}

void report_link_limit(const RecordSet& set, packet_info* pinfo, proto_item* item) {
  const std::uint32_t since = capture()->links.full_since();
  if (since == 0 || (!set.produced() && set.message->packet < since)) return;
  const char* const text =
      wmem_strdup_printf(pinfo->pool,
                         "Records from packet %u on have no links or assigned offsets, and their fates may be unknown. "
                         "Raise the preference kparse.max_linked_batches",
                         since);
  if (budget.has_spare_room(item, 5)) expert_add_info_format(pinfo, item, &experts.limit, "%s", text);
  if (!std::exchange(capture()->warned_of_links, true)) std::fprintf(stderr, "kparse: %s.\n", text);
}

}  // namespace kparse::dissector
