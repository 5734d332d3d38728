// SPDX-License-Identifier: MIT
// Results as named, typed fields. Each row type lists its fields once, and each data format is a visitor of that list.
#pragma once

#include <cstdint>
#include <string_view>
#include <variant>

namespace kparse::analysis {

/// The type of a field, with its unit. Each is followed by the alternative that ResultField::value has unless it is
/// null.
enum class FieldType : std::uint8_t {
  boolean,       ///< bool
  integer,       ///< std::int64_t
  count,         ///< std::uint64_t
  bytes,         ///< std::uint64_t, a size
  number,        ///< double
  milliseconds,  ///< double, a duration
  time,          ///< std::int64_t, nanoseconds since 1970
  text,          ///< std::string_view. It may come from a capture, and need not be valid UTF-8.
  binary,        ///< std::string_view of arbitrary bytes
  json,          ///< std::string_view of one JSON value
};

struct ResultField {
  using Value = std::variant<std::monostate, bool, std::int64_t, std::uint64_t, double, std::string_view>;
  std::string_view name;  ///< Empty in a list.
  FieldType type = FieldType::text;
  Value value;  ///< std::monostate is null.
};

enum class Nesting : std::uint8_t {
  object,  ///< Fields with fixed names.
  map,     ///< Fields whose names are data, and may come from a capture.
  list,
  stream,  ///< A list that may be too long to hold in memory.
};

/// Views are valid until the call returns. The functions may throw std::bad_alloc, and nothing else.
class FieldVisitor {
 public:
  virtual ~FieldVisitor() = default;
  virtual void field(const ResultField& field) = 0;
  /// What follows, up to the matching end(), is inside. `name` is empty in a list.
  virtual void begin(std::string_view name, Nesting nesting) = 0;
  virtual void end(Nesting nesting) = 0;
};

}  // namespace kparse::analysis
