// SPDX-License-Identifier: MIT
// JSON documents, read with RapidJSON.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/support/json_dom.h"

namespace kparse::serde {

using analysis::JsonDocument, analysis::member_of, analysis::string_of;
using Json = analysis::JsonValue;

/// Accepts comments and NaN, as Java's Avro parser does. Returns what is wrong, or "". Any depth is safe.
[[nodiscard]] std::string parse_json(std::string_view text, JsonDocument& document);

[[nodiscard]] inline std::string_view string_member(const Json& object, std::string_view name) noexcept {
  return string_of(member_of(object, name));
}

/// `otherwise` if there is no such integer.
[[nodiscard]] inline std::int64_t integer_member(const Json& object, std::string_view name, std::int64_t otherwise) {
  const Json* const value = member_of(object, name);
  return value != nullptr && value->IsInt64() ? value->GetInt64() : otherwise;
}

}  // namespace kparse::serde
