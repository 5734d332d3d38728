// SPDX-License-Identifier: MIT
// The JSON in which a registry sends and receives schemas.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "serde/schema.h"

namespace kparse::serde {

/// Each member is empty unless the JSON has it.
struct RegisteredSchema {
  SchemaText schema = {};
  SchemaId id = {}, guid = {};
  std::string subject = {};
  std::int64_t version = -1;
  bool bare = false;  ///< The text was the schema itself.
};

/// Escapes make a response longer than its schema.
inline constexpr std::size_t most_response_bytes = 4 * limits::schema_bytes;

/// Reads one response or request, or a list of them. Any other JSON is taken for a bare Avro or JSON schema if
/// `may_be_bare` is set. Throws a Failure.
[[nodiscard]] std::vector<RegisteredSchema> parse_responses(std::string_view json, bool may_be_bare = false);

/// Reads the list that Apicurio's own interface has under a schema's path and "/references". Throws a Failure.
[[nodiscard]] std::vector<Reference> parse_apicurio_references(std::string_view json);

/// "AVRO", "PROTOBUF" or "JSON", for a schema that comes without its type.
[[nodiscard]] std::string guess_schema_type(std::string_view text);

}  // namespace kparse::serde
