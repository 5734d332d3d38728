// SPDX-License-Identifier: MIT
#include "protocol/dump/typed_headers.h"

#include <algorithm>

#include "base/wire/text.h"
#include "kparse/carriers.h"
#include "platform/wildcards.h"
#include "protocol/dump/record_match.h"
#include "protocol/headers/amqp_value.h"

namespace kparse {
namespace {

const HeaderType* assigned_type(std::string_view assignment) noexcept {
  const std::size_t equals = assignment.rfind('=');
  return equals == 0 || equals == std::string_view::npos ? nullptr : find_header_type(assignment.substr(equals + 1));
}

/// The fields of an AMQP message's properties section. They may be plain text beside encoded application properties.
bool is_amqp_message_property(std::string_view name) noexcept {
  constexpr std::string_view names[] = {"message-id",    "user-id",          "to",
                                        "subject",       "reply-to",         "correlation-id",
                                        "content-type",  "content-encoding", "absolute-expiry-time",
                                        "group-id",      "creation-time",    "reply-to-group-id",
                                        "group-sequence"};
  return std::ranges::find(names, name) != std::end(names);
}

/// Whether this binary header is most unlikely to be an AMQP value by chance.
bool proves_amqp(const RecordHeader& header, const HeaderValue& value) noexcept {
  constexpr std::int64_t year_2000 = 946'684'800'000, year_2100 = 4'102'444'800'000;
  if (header.name.starts_with("x-opt-") || header.name.starts_with("iothub-")) return true;
  if (value.kind() == HeaderValue::Kind::time) return value.integer() >= year_2000 && value.integer() < year_2100;
  const Bytes inner = without_amqp_prefix(header.value);
  return inner.size() < header.value.size() && printable_utf8(text(inner));
}

}  // namespace

HeaderTypes::HeaderTypes(std::span<const std::string> assignments) {
  for (const std::string& assignment : assignments)
    if (const HeaderType* const type = assigned_type(assignment))
      rows_.push_back({assignment.substr(0, assignment.rfind('=')), type});
}

std::string HeaderTypes::check(std::string_view assignment) {
  if (const std::size_t comma = assignment.find(',');
      comma != std::string_view::npos && assigned_type(assignment.substr(0, comma)) != nullptr)
    return "'" + std::string(assignment) + "' has several header types; give each one separately";
  if (assigned_type(assignment) != nullptr) return "";
  return "invalid header type '" + std::string(assignment) + "' (expected NAME=TYPE, with one of " +
         header_type_names() + ")";
}

const HeaderType* HeaderTypes::find(std::string_view header) const noexcept {
  const auto row =
      std::ranges::find_if(rows_, [header](const Row& r) { return platform::matches_wildcards(r.pattern, header); });
  return row == rows_.end() ? nullptr : row->type;
}

TypedHeaders::Amqp TypedHeaders::find_amqp() const noexcept {
  bool proven = false, mixed = false;
  HeaderReader reader(record_);
  for (RecordHeader header; reader.next(header);) {
    if (const std::optional<HeaderValue> value = read_amqp_value(header.value))
      proven = proven || (!printable_utf8(text(header.value)) && proves_amqp(header, *value));
    else
      mixed = mixed || (header.value.data() != nullptr && !is_amqp_message_property(header.name));
  }
  return !proven ? Amqp::none : mixed ? Amqp::some : Amqp::all;
}

TypedHeader TypedHeaders::read(const RecordHeader& header) noexcept {
  using Source = TypedHeader::Source;
  if (header.value.data() == nullptr) return {};
  if (const HeaderType* const type = types_ != nullptr ? types_->find(header.name) : nullptr)
    return {Source::user, type->read(header.value), type};
  if (const std::optional<HeaderValue> value = framework_value(header)) return {Source::framework, value};

  const std::optional<HeaderValue> value = read_amqp_value(header.value);
  if (!value) return {};
  if (amqp_ == Amqp::unknown) amqp_ = find_amqp();
  const bool decodes_text = amqp_ == Amqp::all && !is_amqp_message_property(header.name);
  if (amqp_ == Amqp::none || (!decodes_text && printable_utf8(text(header.value)))) return {};
  return {Source::amqp, value};
}

std::string_view detail::type_of_header(const Record& record, const RecordHeader& header) noexcept {
  const TypedHeader typed = TypedHeaders(record, nullptr).read(header);
  if (typed.source == TypedHeader::Source::amqp) return "amqp";
  if (typed.value && typed.value->has_integer()) return "integer";
  return printable_utf8(text(header.value)) ? "text" : "binary";
}

}  // namespace kparse
