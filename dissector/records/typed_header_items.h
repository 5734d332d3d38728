// SPDX-License-Identifier: GPL-2.0-or-later
// Header values as numbers and text: kparse.record.header.decoded and its relatives.
#pragma once

#include "item_writer.h"
#include "protocol/dump/typed_headers.h"

namespace kparse::dissector {

void register_typed_header_fields(module_t* module, int proto);
/// Reads the preference kparse.header_types, and reports what is wrong with it.
void load_header_types();
[[nodiscard]] const HeaderTypes& header_types();

/// For a header of a malformed record or of a draft. Without a whole record, nothing proves an AMQP encoding.
[[nodiscard]] TypedHeader type_of_lone_header(const RecordHeader& header);
/// What every view shows of a header: its decoded value if it has a type. It points into one of the arguments.
[[nodiscard]] inline Bytes readable_value(const RecordHeader& header, const TypedHeader& typed) noexcept {
  return typed.value ? typed.value->bytes() : header.value;
}

/// Adds the row "Header NAME: VALUE", and returns it or null. It is the header's own field if there is one. `label` is
/// the name for people.
proto_item* add_header_row(const ItemWriter& out, const RecordHeader& header, std::string_view label, Bytes readable,
                           int at, int size);

[[nodiscard]] int typed_header_fields_asked_for();
/// The value is at `at`.
void add_typed_header_items(const ItemWriter& out, const RecordHeader& header, const TypedHeader& typed, int at);

}  // namespace kparse::dissector
