// SPDX-License-Identifier: GPL-2.0-or-later
// Keys and values, decoded with the schemas in the folder that the preference kparse.schemas names.
#pragma once

#include <string_view>

#include "item_writer.h"
#include "kparse/value_decoder.h"

namespace kparse::dissector {

void register_decoded_fields(int proto);
/// Reads the folder, and reports what is wrong with it. "" turns decoding off.
/// It is called again whenever a kparse preference changes.
void load_schemas(const char* folder);
/// Null without a folder.
[[nodiscard]] ValueDecoder* value_decoder() noexcept;
/// Whether there is a folder, and a filter, a column or the expert information needs what it decodes.
[[nodiscard]] bool decoded_values_asked_for();

/// Adds the items below `item`, which is that of the `size` bytes at `at`.
void add_decoded_items(const ItemWriter& out, proto_item* item, RecordPart part, const DecodedValue& value, int at,
                       int size);
/// Adds one row below `item` for each member of a value that is plain JSON, and that stands at `at`.
void add_member_items(const ItemWriter& out, proto_item* item, Bytes json, int at);

}  // namespace kparse::dissector
