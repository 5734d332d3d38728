// SPDX-License-Identifier: GPL-2.0-or-later
// The names of the fields that stand for one record header each. This code calls nothing of Wireshark's.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace kparse::dissector {

inline constexpr std::string_view listed_header_prefix = "kparse.list.header.";

/// A header may have any name, but Wireshark aborts on an invalid field name.
[[nodiscard]] std::string field_suffix(std::string_view header);

/// Whether the header's name can end a field's name as it is, so that no two headers compete for one field.
[[nodiscard]] bool fits_field_name(std::string_view header) noexcept;

/// The headers whose list fields are mentioned in a text, such as a filter or a file of preferences.
[[nodiscard]] std::vector<std::string_view> listed_headers_in(std::string_view text);

}  // namespace kparse::dissector
