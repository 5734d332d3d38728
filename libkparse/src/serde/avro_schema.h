// SPDX-License-Identifier: MIT
// An Avro schema as a graph of types. Source: the Apache Avro 1.12 specification.
// kparse has its own Avro decoder, because Debian's Avro library lacks logical types and references.
#pragma once

#include <cstdint>
#include <deque>
#include <string>
#include <vector>

#include "serde/schema.h"

namespace kparse::serde {

struct AvroType {
  enum class Kind : std::uint8_t {
    null,
    boolean,
    int32,
    int64,
    float32,
    float64,
    bytes,
    string,
    record,
    enumeration,
    array,
    map,
    choice,  ///< A union.
    fixed
  };
  enum class Logical : std::uint8_t {
    none,
    decimal,
    uuid,
    date,
    time_millis,
    time_micros,
    timestamp_millis,
    timestamp_micros,
    local_timestamp_millis,
    local_timestamp_micros,
    // These are only for the readable form.
    time_nanos,
    timestamp_nanos,
    local_timestamp_nanos,
    big_decimal,
    duration,
    variable_decimal,  ///< Debezium's record of a scale and a value.
    named_branches     ///< A union whose values do not show their branch.
  };

  Kind kind = Kind::null;
  Logical logical = Logical::none;
  Logical readable = Logical::none;  ///< What DecodedValue::readable makes of it, if that differs.
  std::size_t size = 0;              ///< Of a fixed, in bytes.
  std::size_t scale = 0;             ///< Of a decimal.
  std::string name = {};             ///< The full name of a record, enum or fixed.
  /// A record's field names or an enum's symbols, as JSON strings.
  std::vector<std::string> labels = {};
  /// A record's fields, a union's branches, or the one type in an array or map.
  std::vector<const AvroType*> children = {};
};

/// Adds the types to `types`, and returns the outermost. Throws a Failure.
[[nodiscard]] const AvroType& parse_avro_schema(const SchemaText& schema, Imports& imports,
                                                std::deque<AvroType>& types);

/// The name by which Avro's JSON encoding calls a union's branch.
[[nodiscard]] std::string_view avro_branch_name(const AvroType& type) noexcept;
/// CRC-64-AVRO of the Parsing Canonical Form. None if that form is too large.
[[nodiscard]] std::optional<std::uint64_t> avro_fingerprint(const AvroType& root);

/// The full names of the outermost named types. None if the text is not an Avro schema.
[[nodiscard]] std::vector<std::string> avro_type_names(std::string_view text);

}  // namespace kparse::serde
