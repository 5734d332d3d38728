// SPDX-License-Identifier: GPL-2.0-or-later
// The fields kparse.list.header.NAME, which need no setting. Each is registered when its header is first displayed, or
// at the start if the command line or a saved column or filter names it.
#pragma once

#include <string_view>

namespace kparse::dissector {

void register_mentioned_header_fields();

/// -1 if the header has no field.
[[nodiscard]] int find_listed_header_field(std::string_view header) noexcept;
/// Registers the field if it is new. -1 if the name does not fit a field, or there are too many.
[[nodiscard]] int make_listed_header_field(std::string_view header);

/// How many of them a filter, a column or `-e` names.
[[nodiscard]] int listed_header_fields_asked_for();

}  // namespace kparse::dissector
