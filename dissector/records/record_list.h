// SPDX-License-Identifier: GPL-2.0-or-later
// The list of records at the top of a message: one row for each record, which opens to its place, fate, links, key,
// headers and value. Its fields are its own, so that the fields of the body keep their places and their number. It is
// filled while the body's records are added. A tree that is not displayed gets only the fields that a filter or a
// column names.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "record_items.h"

namespace kparse::dissector {

void register_record_list(int proto);

/// How many of the list's fields are asked for: those that a record has once, and those of each header.
[[nodiscard]] int list_record_fields_asked_for();
[[nodiscard]] int list_header_fields_asked_for();
/// How many of its fields for links are, which a record may have several times.
[[nodiscard]] int list_link_fields_asked_for();
/// The place is, which needs the offset that the broker assigned.
[[nodiscard]] bool list_place_asked_for();
[[nodiscard]] bool list_fate_asked_for();
/// A key or value is, which needs its schema.
[[nodiscard]] bool list_content_asked_for();

/// Call these around the body of each message.
void begin_record_list(proto_tree* message, tvbuff_t* tvb);
/// `is_whole` is false if decoding stopped before the end of the message.
void end_record_list(bool is_whole);

/// For each record set that is not empty, and each of its batches.
void list_record_set();
void list_batch(const OpenedBatch& batch);
void list_incomplete_batch() noexcept;

/// For each record, in this order. Positions are in the tvb of the record.
void list_record(const RecordItems& items, int at, int size, std::optional<std::int64_t> offset,
                 const RecordFate& fate);
void list_key(const RecordItems& items, int at);
/// `header` has its readable_value(), and `label` is its name for people. The row covers `size` bytes from `at`.
void list_header(const ItemWriter& out, const RecordHeader& header, std::string_view label, int at, int size);
void list_value(const RecordItems& items, int at);

/// For a malformed record, and then for the parts of it that can be read. Its headers go to list_header().
void list_broken_record(const RecordPlace& place, int at, int size);
void list_broken_part(const ItemWriter& out, RecordPart part, int at, Bytes bytes);

}  // namespace kparse::dissector
