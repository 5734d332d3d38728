// SPDX-License-Identifier: GPL-2.0-or-later
// The list at the top of a message, which holds its records. A record that the list has no room for stays below its
// batch, with the same items. A tree that is not displayed has no list.
#pragma once

#include "item_writer.h"
#include "record_set.h"

namespace kparse::dissector {

/// Call these around the body of each message.
void begin_record_list(proto_tree* message, tvbuff_t* tvb);
/// `is_whole` is false if decoding stopped before the end of the message.
void end_record_list(bool is_whole);

/// For each record set that is not empty, and each of its batches.
void list_record_set();
void list_batch(const OpenedBatch& batch);
void list_incomplete_batch() noexcept;
/// For a malformed record, which its batch does not count.
void list_broken_record() noexcept;

/// Adds the row of a record of `batch`, and returns the tree for its items.
[[nodiscard]] proto_tree* add_record_row(const ItemWriter& batch, int at, int size, const char* label);

}  // namespace kparse::dissector
