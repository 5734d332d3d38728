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

/// One link of a record, as the body and the list both show it. Each has fields of its own.
struct LinkItems {
  proto_item* packet = nullptr;  ///< Null if it is not wanted, like `delay`.
  proto_item* delay = nullptr;
};
struct LinkFields {
  int produced_in = -1, fetched_in = -1, delay = -1;

  [[nodiscard]] int packet_field(const LinkedBatch& batch) const noexcept {
    return batch.produced() ? fetched_in : produced_in;
  }
};
/// Empty unless `out` wants one of the fields.
[[nodiscard]] RecordLinks wanted_links(const ItemWriter& out, const LinkFields& ids, const LinkedBatch& batch,
                                       const Record& record);
LinkItems add_link(const ItemWriter& out, const LinkFields& ids, const LinkedBatch& batch, const LinkedBatch& other);

/// All links of a record in the body.
void add_link_items(const ItemWriter& out, const LinkedBatch& batch, const Record& record);
/// Says so if the limit on linked batches affects this set.
void report_link_limit(const RecordSet& set, packet_info* pinfo, proto_item* item);

}  // namespace kparse::dissector
