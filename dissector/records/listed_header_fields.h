// SPDX-License-Identifier: GPL-2.0-or-later
// The fields kparse.list.header.NAME, which need no setting. Each is registered at the start if its header is a common
// one, or if the command line or a saved column or filter names it, and otherwise when the header is first seen.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "kparse/bytes.h"

namespace kparse::dissector {

/// The command line, and the saved columns and filters of all profiles. Read once.
[[nodiscard]] const std::string& saved_filters();

void register_mentioned_header_fields();
/// Registers the fields of a record set's headers. To keep loading fast, it reads only as many decompressed bytes as
/// `allowance` has, to which each set adds a small share of its size.
void sample_header_fields(Bytes set, std::int64_t& allowance);

/// -1 if the header has no field.
[[nodiscard]] int find_listed_header_field(std::string_view header) noexcept;
/// Registers the field if it is new. -1 if the name does not fit a field, or there are too many.
[[nodiscard]] int make_listed_header_field(std::string_view header);

/// How many of them a filter, a column or `-e` names.
[[nodiscard]] int listed_header_fields_asked_for();

}  // namespace kparse::dissector
