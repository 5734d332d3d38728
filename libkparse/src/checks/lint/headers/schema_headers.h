// SPDX-License-Identifier: MIT
// Headers in which newer serializers of a schema registry name the schema, in place of the prefix.
#pragma once

#include <string_view>

#include "kparse/bytes.h"
#include "kparse/wrappers.h"

namespace kparse::lint {

[[nodiscard]] inline bool is_schema_header(std::string_view name) noexcept {
  return name == "__value_schema_id" || name == "__key_schema_id";
}

/// The id in a header's value: 0 and an int32, or 1 and a GUID. Only Protobuf's message indexes may follow it. Empty if
/// the value is something else.
[[nodiscard]] inline Bytes schema_id_of(Bytes v) noexcept {
  if (v.empty() || v[0] > 1) return {};
  const std::size_t size = v[0] == 0 ? 5 : 17;
  if (v.size() < size) return {};
  MessageIndexes indexes;
  const bool valid = v.size() == size || (read_message_indexes(v.subspan(size), indexes) && indexes.message.empty());
  return valid ? v.first(size) : Bytes{};
}

[[nodiscard]] inline bool is_schema_id(Bytes v) noexcept { return !schema_id_of(v).empty(); }

}  // namespace kparse::lint
