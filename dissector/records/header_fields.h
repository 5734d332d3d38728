// SPDX-License-Identifier: GPL-2.0-or-later
// The user table kparse_header_fields, which makes a field kparse.header.NAME for each of its headers.
// If that field exists already, as kparse.header.tag does, the new name ends in an underscore. For a KIP-82 draft, a
// row has the header's key number.
#pragma once

#include <string_view>

#include "item_writer.h"

namespace kparse::dissector {

void register_header_fields(module_t* module);
[[nodiscard]] bool header_fields_asked_for();

/// Adds the header's own field, if the table has its name.
void add_header_field(const ItemWriter& out, std::string_view name, Bytes value, int at, int size);

}  // namespace kparse::dissector
