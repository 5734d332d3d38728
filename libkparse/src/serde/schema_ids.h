// SPDX-License-Identifier: MIT
// Schema ids in records, and in the paths of a registry and of a folder.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "serde/schema.h"

namespace kparse::serde {

// Each gives Form::none for other text.
[[nodiscard]] SchemaId parse_guid(std::string_view text);
[[nodiscard]] SchemaId parse_number(std::string_view text);
/// `bytes` points to 16 bytes.
[[nodiscard]] SchemaId guid_at(const std::uint8_t* bytes) noexcept;

[[nodiscard]] std::string percent_encoded(std::string_view text);
[[nodiscard]] std::string percent_decoded(std::string_view text);

/// A key or value, without the id of its schema.
struct Framed {
  SchemaId id;
  Payload payload;
  /// False if other data often starts like this, so that the id counts only if its schema is known.
  bool likely = true;
};

/// By the record's header if it has one, or else by a prefix. Throws a Failure if the header holds no id.
[[nodiscard]] std::optional<Framed> find_schema_id(const Record& record, RecordPart part);

}  // namespace kparse::serde
