// SPDX-License-Identifier: MIT
// Matches JSON members to fields. Kafka spells a field KeyType in its message definitions, key_type in the protocol
// guide, and keyType in the JSON that it prints.
#pragma once

#include <string>
#include <string_view>

#include <rapidjson/document.h>

#include "command/shared/json_source.h"
#include "kparse/schema.h"

namespace kparse::cli {

/// Whether the names differ only in case and underscores.
[[nodiscard]] bool is_same_field_name(std::string_view a, std::string_view b) noexcept;

/// Makes `source` give the members of `json` their fields' own names. Returns "", or which member is ambiguous or
/// repeats a field.
[[nodiscard]] std::string respell_fields(const Message& message, int version, const rapidjson::Value& json,
                                         JsonSource& source);

}  // namespace kparse::cli
