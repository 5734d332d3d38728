// SPDX-License-Identifier: MIT
// The mistakes that the diagnosis tries, and the places at which they can occur.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "checks/diagnose/record_integers.h"
#include "kparse/schema.h"

namespace kparse::diagnose {

/// How a number is written.
struct Encoding {
  enum class Format : std::uint8_t { fixed, unsigned_varint, zigzag_varint };
  Format format = Format::fixed;
  std::uint8_t width = 4;  ///< In bytes. For a varint, that of its type.
  std::int8_t bias = 0;    ///< It is added to the value before it is written.
  bool little_endian = false;
};

[[nodiscard]] std::string encoded(std::int64_t value, const Encoding& encoding);
/// In bytes.
[[nodiscard]] std::size_t longest_varint(const Encoding& encoding) noexcept;
/// Whether `written` is `right`, which is in this encoding, or a padded form of it. Kafka accepts padded varints.
[[nodiscard]] bool is_written_as(Bytes written, std::string_view right, const Encoding& encoding) noexcept;

enum class Role : std::uint8_t {
  value,    ///< A number, a boolean or a UUID.
  element,  ///< The same in an array.
  string_length,
  bytes_length,
  count,        ///< Of the elements of an array.
  size,         ///< A length that its content confirms: of a message, a batch, a record or a known tagged field.
  null_marker,  ///< Of a nullable struct.
  structure,    ///< The start of a struct that is no array element.
  tag_count,
  tag_number,
  end,     ///< The end of a struct without a tag buffer.
  absent,  ///< A field that this version does not have here.
};

/// Sets of sites that one function of an encoder usually writes.
using Groups = std::uint16_t;
namespace group {
inline constexpr Groups size = 1U << 0, header = 1U << 1, header_tags = 1U << 2, values = 1U << 3, strings = 1U << 4,
                        bytes = 1U << 5, counts = 1U << 6, top_tags = 1U << 7, nested_tags = 1U << 8,
                        tag_parts = 1U << 9, all = (1U << 10) - 1;
}  // namespace group

/// A number in a layout, or a place where bytes may be missing or added.
struct Site {
  std::uint32_t id = 0;  ///< With `role`, it is the same for every occurrence of one field.
  Role role = Role::value;
  Groups group = 0;
  Encoding encoding = {};
  Mark mark = Mark::none;
  bool nullable = false;
  bool integer = true;             ///< False for booleans, floating-point numbers and UUIDs.
  bool in_other_version = true;    ///< The assumed version has the field.
  std::int64_t default_value = 0;  ///< It stands for a field that is missing.
  std::int8_t null_value = -1;
  bool counts_records = false;   ///< The number in a batch's header, which is a value in all other respects.
  bool null_is_foreign = false;  ///< Only the assumed version allows null here.
  bool holds_batches = false;    ///< The length of a message's records.
  RecordInteger record_integer = RecordInteger::none;
};

/// If several forms fit equally well, the earlier one is the likelier.
enum class Form : std::uint8_t {
  none,
  missing_tags,
  extra_tags,
  other_version,      ///< parameter: the version.
  other_flexibility,  ///< Lengths and tag buffers are those of a flexible version and it is none, or the reverse.
  characters,         ///< parameter: 1 for UTF-16 code units, 0 for code points.
  counts_itself,      ///< parameter: the bytes before the field that it counts too.
  no_plus_one,
  plus_one,
  zigzag,           ///< parameter: the bias.
  unsigned_varint,  ///< parameter: the bias.
  classic,
  compact,  ///< parameter: the bias.
  little_endian,
  utf16,     ///< A header's key is UTF-16, and its length counts code units.
  integers,  ///< Assumption::integers says how each integer of a record is written.
  extra_field,
  null_marker,      ///< parameter: a WrongNull.
  negative_length,  ///< Of a header's key, whether or not its bytes follow.
  swapped,          ///< A field follows its successor. Assumption::where is its id.
  /// parameter: at one occurrence, the true count or `open_count`. In a field, the amount that is added to each count,
  /// or `open_count` for as many headers as fill each record.
  wrong_count,
  missing,
  width,        ///< parameter: the width.
  extra_bytes,  ///< parameter: their number, or 0 for a string.
  any_size,     ///< parameter: 1 for the length of a message's records, which its batches confirm.
};

/// What an encoder writes for null.
enum WrongNull : std::uint8_t {
  null_as_zero,
  null_as_int8,
  null_as_int16,
  null_as_int32,
  null_as_varint,
  null_as_varlong,
  null_before_struct,  ///< The right marker for null, although the struct follows.
};

/// Elements are read until one fails, which finds how many there can be.
inline constexpr std::int32_t open_count = INT32_MAX;

struct Assumption {
  enum class Scope : std::uint8_t { groups, field, occurrence };

  Form form = Form::none;
  std::int32_t parameter = 0;
  Scope scope = Scope::groups;
  std::uint32_t where = group::all;  ///< The groups, the field_key() or the number of the occurrence.
  bool other_header = false;         ///< With other_version: the header is that version's too.
  IntegerEncodings integers = {};
};

[[nodiscard]] constexpr std::uint32_t field_key(const Site& site) noexcept {
  return site.id << 4 | static_cast<std::uint32_t>(site.role);
}

[[nodiscard]] constexpr bool is_length(Role role) noexcept {
  return role == Role::string_length || role == Role::bytes_length || role == Role::count;
}

// Only records have zigzag varints, and their only array and only string are these.
[[nodiscard]] constexpr bool is_header_count(const Site& site) noexcept {
  return site.role == Role::count && site.encoding.format == Encoding::Format::zigzag_varint;
}
[[nodiscard]] constexpr bool is_header_key(const Site& site) noexcept {
  return site.role == Role::string_length && site.encoding.format == Encoding::Format::zigzag_varint;
}

/// Whether an encoder can make this mistake here.
[[nodiscard]] bool can_occur(Form form, int parameter, const Site& site) noexcept;

}  // namespace kparse::diagnose
