// SPDX-License-Identifier: GPL-2.0-or-later
// A malformed record as items.
#pragma once

#include "broken_record.h"
#include "record_items.h"

namespace kparse::dissector {

/// Null unless the batch's error lies in a record. Valid until the next call.
[[nodiscard]] const BrokenRecord* find_broken_record(const OpenedBatch& opened, Bytes entry);

/// The record's positions count from the start of `bytes`, which stand at `place`.
void add_broken_record(ItemWriter out, const BrokenRecord& record, Bytes bytes, const RecordPlace& place);

}  // namespace kparse::dissector
