// SPDX-License-Identifier: GPL-2.0-or-later
// The names of the fields that stand for one record header each. This code calls nothing of Wireshark's.
#pragma once

#include <array>
#include <string>
#include <string_view>
#include <vector>

namespace kparse::dissector {

inline constexpr std::string_view listed_header_prefix = "kparse.list.header.", chosen_header_prefix = "kparse.header.";

/// Their list fields always exist. The Lua dissector has the same ones.
inline constexpr auto common_headers = std::to_array<std::string_view>(
    {"traceparent", "tracestate", "baggage", "b3", "X-B3-TraceId", "uber-trace-id", "x-datadog-trace-id", "ce_id",
     "ce_type", "ce_source", "content-type", "contentType", "__TypeId__", "kafka_correlationId", "correlationId"});

/// A header may have any name, but Wireshark aborts on an invalid field name.
[[nodiscard]] std::string field_suffix(std::string_view header);

/// Whether the header's name can end a field's name as it is, so that no two headers compete for one field.
[[nodiscard]] bool fits_field_name(std::string_view header) noexcept;

/// The headers whose fields are mentioned in a text, such as a filter or a file of preferences.
[[nodiscard]] std::vector<std::string_view> listed_headers_in(std::string_view text,
                                                              std::string_view prefix = listed_header_prefix);

}  // namespace kparse::dissector
