// SPDX-License-Identifier: GPL-2.0-or-later
// A record's assigned offset, and its links between Produce and Fetch, as items.
#pragma once

#include "batch_links.h"
#include "item_writer.h"
#include "record_text.h"

namespace kparse::dissector {

/// What the first pass kept of the batch that begins at `batch`, inside `set`. May be null.
[[nodiscard]] const LinkedBatch* linked_batch(const RecordSet& set, const std::uint8_t* batch);
/// The record's offset in its partition. A produced record has none until the broker's response was read.
[[nodiscard]] std::optional<std::int64_t> log_offset(const RecordSet& set, const LinkedBatch* batch,
                                                     const Record& record) noexcept;

/// Both names of each link, and its delay.
void add_link_items(const ItemWriter& out, const LinkedBatch& batch, const Record& record);
/// Says so if the limit on linked batches affects this set.
void report_link_limit(const RecordSet& set, packet_info* pinfo, proto_item* item);

}  // namespace kparse::dissector
