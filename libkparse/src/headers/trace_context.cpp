// SPDX-License-Identifier: MIT
#include "headers/trace_context.h"

#include <charconv>
#include <cstddef>
#include <cstring>

#include "headers/amqp_value.h"
#include "headers/marks.h"
#include "kparse/carriers.h"
#include "kparse/convert.h"

namespace kparse {

namespace {

// Sixteen at a time, without a branch: compilers make vector code of it.
bool all_hex(const std::uint8_t* at) noexcept {
  std::uint8_t wrong = 0;
  for (std::size_t i = 0; i < 16; ++i) {
    const std::uint8_t digit = static_cast<std::uint8_t>(at[i] - '0') > 9;
    const std::uint8_t letter = static_cast<std::uint8_t>(at[i] - 'a') > 5;
    wrong = static_cast<std::uint8_t>(wrong | (digit & letter));
  }
  return wrong == 0;
}

bool zeros(const std::uint8_t* at, std::size_t pieces) noexcept {
  std::uint64_t any = 0;
  for (std::size_t i = 0; i < pieces; ++i) {
    std::uint64_t piece = 0;
    std::memcpy(&piece, at + i * 8, 8);
    any |= piece ^ 0x3030303030303030u;
  }
  return any == 0;
}

bool lower_hex(std::uint8_t c) noexcept { return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f'); }

bool is_hex(std::string_view s, std::size_t shortest, std::size_t longest) noexcept {
  if (s.size() < shortest || s.size() > longest) return false;
  for (const char c : s) {
    const auto b = static_cast<std::uint8_t>(c);
    if (!lower_hex(b) && !(b >= 'A' && b <= 'F')) return false;
  }
  return true;
}

/// Up to the next separator, which is taken away.
std::string_view part(std::string_view& rest, std::string_view separator) noexcept {
  const auto at = rest.find(separator);
  const std::string_view out = rest.substr(0, at);
  rest.remove_prefix(at == std::string_view::npos ? rest.size() : at + separator.size());
  return out;
}

}  // namespace

bool valid_traceparent(Bytes value) noexcept {
  if (value.size() < traceparent_size) return false;
  const std::uint8_t* v = value.data();
  if (v[2] != '-' || v[35] != '-' || v[52] != '-') return false;
  if (!all_hex(v + 3) || !all_hex(v + 19) || !all_hex(v + 36)) return false;
  if (!lower_hex(v[0]) || !lower_hex(v[1]) || !lower_hex(v[53]) || !lower_hex(v[54])) return false;
  if (v[0] == 'f' && v[1] == 'f') return false;
  if (zeros(v + 3, 4) || zeros(v + 36, 2)) return false;
  const bool version_00 = v[0] == '0' && v[1] == '0';
  return value.size() == traceparent_size || (!version_00 && v[traceparent_size] == '-');
}

bool is_b3_trace_id(std::string_view s) noexcept { return is_hex(s, 16, 16) || is_hex(s, 32, 32); }

bool read_b3(std::string_view s, TraceParts& out) noexcept {
  out = {};
  if (s == "0" || s == "1" || s == "d") {
    out.flags = s;
    return true;
  }
  const bool open = s.ends_with('-');
  out.trace = part(s, "-");
  out.span = part(s, "-");
  out.flags = part(s, "-");
  out.parent = part(s, "-");
  if (open || !s.empty() || !is_b3_trace_id(out.trace) || !is_hex(out.span, 16, 16)) return false;
  if (!out.flags.empty() && out.flags != "0" && out.flags != "1" && out.flags != "d") return false;
  return out.parent.empty() || is_hex(out.parent, 16, 16);
}

bool read_uber(std::string_view s, TraceParts& out) noexcept {
  const std::string_view colon =
      s.find(':') == std::string_view::npos ? (s.find("%3A") == std::string_view::npos ? "%3a" : "%3A") : ":";
  out = {};
  out.trace = part(s, colon);
  out.span = part(s, colon);
  out.parent = part(s, colon);
  out.flags = s;
  return is_hex(out.trace, 1, 32) && is_hex(out.span, 1, 16) && is_hex(out.parent, 1, 16) && is_hex(out.flags, 1, 2);
}

bool read_sw8(std::string_view s, std::array<std::string_view, 8>& out) noexcept {
  for (auto& p : out) p = part(s, "-");
  return s.empty() && (out[0] == "0" || out[0] == "1") && !out[1].empty() && !out[2].empty() && is_decimal(out[3]) &&
         !out[4].empty() && !out[7].empty();
}

bool is_elastic(Bytes b) noexcept { return b.size() == 29 && b[0] == 0 && b[1] == 0 && b[18] == 1 && b[27] == 2; }

bool is_decimal(std::string_view s) noexcept {
  if (s.empty() || s.size() > 20) return false;
  return s.find_first_not_of("0123456789") == std::string_view::npos;
}

std::optional<TraceId> TraceId::from_hex(std::string_view digits) noexcept {
  if (!is_hex(digits, 1, 32)) return std::nullopt;
  TraceId id;
  for (const char digit : digits)
    id = {id.high << 4 | id.low >> 60, id.low << 4 | static_cast<std::uint64_t>(hex_digit_value(digit))};
  return id;
}

std::optional<TraceId> TraceId::from_decimal(std::string_view digits) noexcept {
  TraceId id;
  if (!is_decimal(digits) || std::from_chars(digits.data(), digits.data() + digits.size(), id.low).ec != std::errc{})
    return std::nullopt;
  return id;
}

std::array<char, 32> TraceId::hex() const noexcept {
  std::array<char, 32> digits{};
  for (std::size_t i = 0; i < digits.size(); ++i)
    digits[i] = hex_digit(static_cast<std::uint32_t>((i < 16 ? high : low) >> (60 - i % 16 * 4)));
  return digits;
}

std::optional<TraceId> datadog_trace_id(const Record& record) noexcept {
  std::string_view low, tags;
  HeaderReader reader(record);
  for (RecordHeader h; reader.next(h);) {
    if (fits_pattern(h.name, "x-datadog-trace-id")) low = text(without_amqp_prefix(h.value));
    if (fits_pattern(h.name, "x-datadog-tags")) tags = text(without_amqp_prefix(h.value));
  }
  std::optional<TraceId> id = TraceId::from_decimal(low);
  if (!id || id->low == 0) return std::nullopt;
  while (!tags.empty()) {
    std::string_view tag = part(tags, ",");
    if (part(tag, "=") == "_dd.p.tid" && tag.size() == 16) id->high = TraceId::from_hex(tag).value_or(TraceId{}).low;
  }
  return id;
}

}  // namespace kparse
