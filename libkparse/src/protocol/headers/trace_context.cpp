// SPDX-License-Identifier: MIT
#include "protocol/headers/trace_context.h"

#include <algorithm>
#include <bit>
#include <charconv>
#include <cstddef>
#include <cstring>

#include "protocol/headers/amqp_value.h"
#include "protocol/headers/marks.h"
#include "kparse/carriers.h"
#include "kparse/convert.h"
#include "kparse/same.h"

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
  return std::ranges::all_of(s, [](char c) { return (c >= '0' && c <= '9') || ((c | 0x20) >= 'a' && (c | 0x20) <= 'f'); });
}

/// Up to the next separator, which is taken away.
std::string_view part(std::string_view& rest, std::string_view separator) noexcept {
  const auto at = rest.find(separator);
  const std::string_view out = rest.substr(0, at);
  rest.remove_prefix(at == std::string_view::npos ? rest.size() : at + separator.size());
  return out;
}

/// In the order of preference.
constexpr std::array tracing_systems{Carrier::traceparent, Carrier::elastic, Carrier::b3, Carrier::jaeger,
                                     Carrier::datadog, Carrier::xray, Carrier::skywalking};
constexpr std::uint64_t tracing_marks = [] {
  std::uint64_t marks = 0;
  for (const Carrier system : tracing_systems) marks |= bit_of(system);
  return marks;
}();

constexpr std::size_t xray_size = 35;  // 1-TIME-RANDOM
std::optional<TraceId> xray_id(std::string_view root) {
  if (root.size() != xray_size || !root.starts_with("1-") || root[10] != '-') return std::nullopt;
  return TraceId::from_hex(std::string(root.substr(2, 8)).append(root.substr(11)));
}

/// "" if the value has no valid id.
std::string trace_id_in(const HeaderConvention& header, Bytes value, const Record& record) {
  std::string_view v = text(value);
  std::optional<TraceId> id;
  TraceParts parts;
  if (header.carrier == Carrier::skywalking) {
    std::array<std::string_view, 8> sw8;
    return std::string(read_sw8(v, sw8) ? sw8[1] : "");
  } else if (header.carrier == Carrier::datadog) {
    id = datadog_trace_id(record);
  } else if (header.carrier == Carrier::xray) {
    (void)part(v, "Root=");
    id = xray_id(v.substr(0, xray_size));
  } else if (header.carrier == Carrier::jaeger) {
    if (read_uber(v, parts)) id = TraceId::from_hex(parts.trace);
  } else if (header.carrier == Carrier::b3) {
    if (header.pattern == "b3" ? read_b3(v, parts) : is_b3_trace_id(parts.trace = v)) id = TraceId::from_hex(parts.trace);
    if (parts.span == "0000000000000000") id.reset();
  } else if (valid_traceparent(value)) {
    return std::string(v.substr(3, 32));
  } else if (header.carrier == Carrier::elastic && is_elastic(value)) {
    return to_hex(value.subspan(2, 16));
  }
  return id && (id->high | id->low) != 0 ? std::string(id->hex().data(), 32) : std::string();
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

int trace_header(std::string_view name) noexcept {
  const auto all = header_conventions();
  if (same_text(name, all[0].pattern)) return 0;
  static const std::uint64_t tracing = [&] {
    std::uint64_t patterns = 0;
    for (std::size_t i = 0; i < all.size(); ++i)
      if ((bit_of(all[i].carrier) & tracing_marks) != 0) patterns |= std::uint64_t{1} << i;
    return patterns;
  }();
  for (std::uint64_t left = conventions_by_first_letter(name) & tracing; left != 0; left ^= std::bit_floor(left))
    if (const int i = 63 - std::countl_zero(left); fits_pattern(name, all[i].pattern)) return i;
  return -1;
}

TraceContext trace_context_of(const Record& record) {
  TraceContext context;
  const auto all = header_conventions();
  std::array<Bytes, 64> last{};
  HeaderReader headers(record);
  for (RecordHeader h; headers.next(h);) {
    const HeaderConvention* const convention = find_header_convention(h.name);
    if (convention == nullptr || (convention->marks & tracing_marks) == 0) continue;
    context.any = true;
    last[convention - all.data()] = h.value;
  }
  for (const Carrier system : tracing_systems) {
    for (std::size_t i = 0; i < all.size() && context.any && !context.valid; ++i) {
      if (all[i].carrier != system || last[i].empty() || last[i].size() > 512) continue;
      context.id = trace_id_in(all[i], without_amqp_prefix(last[i]), record);
      context.valid = !context.id.empty();
    }
  }
  return context;
}

bool is_trace(std::string_view typed, std::string_view id) {
  if (typed == id) return true;
  const std::optional<TraceId> seen = TraceId::from_hex(id);
  if (!seen) return false;
  const auto is_seen = [&](const std::optional<TraceId>& wanted) {
    return wanted && wanted->low == seen->low && (wanted->high == seen->high || wanted->high == 0 || seen->high == 0);
  };
  if (typed.size() == traceparent_size) return is_seen(TraceId::from_hex(typed.substr(3, 32)));
  return is_seen(xray_id(typed)) || is_seen(TraceId::from_hex(typed)) || is_seen(TraceId::from_decimal(typed));
}

}  // namespace kparse
