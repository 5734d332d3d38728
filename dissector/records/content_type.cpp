// SPDX-License-Identifier: GPL-2.0-or-later
#include "content_type.h"

#include <algorithm>

#include "base/support/ascii.h"
#include "kparse/wrappers.h"

namespace kparse::dissector {
namespace {

std::string_view unquoted(std::string_view text) noexcept {
  constexpr std::string_view padding = " \t\r\n\"\\";
  text.remove_prefix(std::min(text.find_first_not_of(padding), text.size()));
  return text.substr(0, text.find_last_not_of(padding) + 1);
}

/// Removes the text up to `separator`, and returns it without blanks and quotes.
std::string_view take_until(std::string_view& text, char separator) noexcept {
  const std::string_view part = text.substr(0, text.find(separator));
  text.remove_prefix(std::min(part.size() + 1, text.size()));
  return unquoted(part);
}

ValueFormat format_of(std::string_view type) noexcept {
  if (type.ends_with("/json") || type.ends_with("+json") || type.ends_with("/x-ndjson")) return ValueFormat::json;
  if (type.ends_with("/xml") || type.ends_with("+xml")) return ValueFormat::xml;
  return type.ends_with("protobuf") || type.ends_with("+proto") ? ValueFormat::protobuf : ValueFormat::bytes;
}

}  // namespace

ContentType parse_content_type(std::string_view header) noexcept {
  ContentType result;
  const std::string_view type = take_until(header, ';');
  if (type.size() >= result.media_type.size() || type.find('\0') != std::string_view::npos) return result;
  std::transform(type.begin(), type.end(), result.media_type.begin(), to_lower);
  result.format = format_of(result.media_type.data());
  while (!header.empty()) {
    std::string_view parameter = take_until(header, ';');
    const std::string_view name = take_until(parameter, '=');
    if (equal_ignoring_case(name, "messagetype") || equal_ignoring_case(name, "proto"))
      result.message_type = unquoted(parameter);
  }
  return result;
}

Bytes without_schema_prefix(Bytes value, ValueFormat format) noexcept {
  using Form = SchemaPrefix::Form;
  SchemaPrefix prefix;
  if (read_schema_prefix(value, Form::glue, prefix)) return prefix.compression == 0 ? prefix.payload : value;
  if (!read_schema_prefix(value, Form::confluent, prefix) && !read_schema_prefix(value, Form::confluent_guid, prefix))
    return value;
  if (format != ValueFormat::protobuf) return prefix.payload;
  MessageIndexes indexes;
  return read_message_indexes(prefix.payload, indexes) ? indexes.message : value;
}

}  // namespace kparse::dissector
