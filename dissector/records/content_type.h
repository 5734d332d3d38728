// SPDX-License-Identifier: GPL-2.0-or-later
// The format of a record's value, as a content-type header declares it. This code calls nothing of Wireshark's.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

#include "kparse/bytes.h"

namespace kparse::dissector {

enum class ValueFormat : std::uint8_t { bytes, json, xml, protobuf };

struct ContentType {
  std::array<char, 128> media_type{};  ///< Lower case, without parameters, ending in a zero. Empty if it is too long.
  ValueFormat format = ValueFormat::bytes;
  std::string_view message_type;  ///< The parameter `messageType` or `proto`: a view into the header.
};

/// Accepts the quotes that Spring Cloud Stream puts around the value.
[[nodiscard]] ContentType parse_content_type(std::string_view header) noexcept;

/// What follows a schema registry's prefix, or `value` if it has none. Neither JSON, XML nor Protobuf starts like one.
[[nodiscard]] Bytes without_schema_prefix(Bytes value, ValueFormat) noexcept;

}  // namespace kparse::dissector
