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

[[nodiscard]] int typed_header_fields_asked_for();
/// `row` is the header's item, and may be null. The value is at `at`.
void add_typed_header_items(const ItemWriter& out, proto_item* row, const RecordHeader& header,
                            const TypedHeader& typed, int at);

}  // namespace kparse::dissector
