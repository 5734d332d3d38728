// SPDX-License-Identifier: MIT
// JSON documents, read with RapidJSON.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/support/json_dom.h"

namespace kparse::serde {

using analysis::JsonDocument;
using Json = analysis::JsonValue;

/// Accepts comments and NaN, as Java's Avro parser does. Returns what is wrong, or "". Any depth is safe.
[[nodiscard]] std::string parse_json(std::string_view text, JsonDocument& document);

/// Empty if it is null or not a string.
[[nodiscard]] inline std::string_view string_of(const Json* value) noexcept {
  if (value == nullptr || !value->IsString()) return {};
  return {value->GetString(), value->GetStringLength()};
}

/// Null if `object` has no such member or is not an object.
[[nodiscard]] inline const Json* member_of(const Json& object, std::string_view name) noexcept {
  if (!object.IsObject()) return nullptr;
  for (const Json::Member *member = object.MemberBegin().operator->(), *end = member + object.MemberCount();
       member != end; ++member)
    if (string_of(&member->name) == name) return &member->value;
  return nullptr;
}

[[nodiscard]] inline std::string_view string_member(const Json& object, std::string_view name) noexcept {
  return string_of(member_of(object, name));
}

/// `otherwise` if there is no such integer.
[[nodiscard]] inline std::int64_t integer_member(const Json& object, std::string_view name, std::int64_t otherwise) {
  const Json* const value = member_of(object, name);
  return value != nullptr && value->IsInt64() ? value->GetInt64() : otherwise;
}

}  // namespace kparse::serde
