// SPDX-License-Identifier: MIT
#include "protocol/dump/record_match.h"

#include <algorithm>
#include <charconv>
#include <cstring>
#include <utility>

#include <utf8/unchecked.h>

#include "base/wire/utf8.h"
#include "kparse/convert.h"
#include "platform/search.h"
#include "platform/wildcards.h"
#include "protocol/dump/typed_headers.h"

namespace kparse {
namespace {

/// Undoes \t, \n, \r, \xNN and \u{N}. Listings do not escape a backslash, so any other one stands for itself.
std::string without_escapes(std::string_view text) {
  std::string out;
  while (!text.empty()) {
    const bool is_byte = text.starts_with("\\x") && text.size() >= 4, is_code = text.starts_with("\\u{");
    const std::string_view digits = is_byte ? text.substr(2, 2) : is_code ? text.substr(3, 7) : text.substr(0, 0);
    std::uint32_t code = 0;
    const auto count = static_cast<std::size_t>(
        std::from_chars(digits.data(), digits.data() + digits.size(), code, 16).ptr - digits.data());
    std::size_t used = 2;
    if (text.starts_with("\\t") || text.starts_with("\\n") || text.starts_with("\\r")) {
      out += text[1] == 't' ? '\t' : text[1] == 'n' ? '\n' : '\r';
    } else if (is_byte && count == 2) {
      out += static_cast<char>(code);
      used = 4;
    } else if (is_code && count > 0 && digits.substr(count).starts_with('}')) {
      utf8::unchecked::append(code, std::back_inserter(out));
      used = count + 4;
    } else {
      out += text[0];
      used = 1;
    }
    text.remove_prefix(used);
  }
  return out;
}

}  // namespace

std::optional<std::array<std::uint8_t, 16>> topic_id_of(std::string_view text) noexcept {
  if (text.size() == uuid_text_size + 2 && text.ends_with("==")) text.remove_suffix(2);
  std::array<char, 32> digits{};
  if (text.size() == uuid_text_size) {
    std::transform(text.begin(), text.end(), digits.begin(), [](char c) {
      return c == '+' ? '-' : c == '/' ? '_' : c;
    });
    return uuid_from_text({digits.data(), uuid_text_size});
  }
  if (text.size() - static_cast<std::size_t>(std::count(text.begin(), text.end(), '-')) != digits.size())
    return std::nullopt;
  std::remove_copy(text.begin(), text.end(), digits.begin(), '-');
  std::array<std::uint8_t, 16> id{};
  return read_hex({digits.data(), digits.size()}, id.data()) ? std::optional(id) : std::nullopt;
}

std::string_view take_item(std::string_view& list) noexcept {
  std::string_view item = list.substr(0, list.find(','));
  list.remove_prefix(std::min(item.size() + 1, list.size()));
  while (item.starts_with(' ')) item.remove_prefix(1);
  while (item.ends_with(' ')) item.remove_suffix(1);
  return item;
}

namespace {

bool matches_value(std::string_view value, std::string_view name) noexcept {
  if (platform::matches_wildcards(value, name)) return true;
  if (value.find(',') == value.npos) return false;
  while (!value.empty())
    if (const std::string_view item = take_item(value); !item.empty() && platform::matches_wildcards(item, name))
      return true;
  return false;
}

}  // namespace

bool matches_name(std::span<const std::string> values, std::string_view name) noexcept {
  return values.empty() ||
         std::ranges::any_of(values, [name](const std::string& value) { return matches_value(value, name); });
}

TopicMatcher::TopicMatcher(std::vector<std::string> values) : values_(std::move(values)) {
  for (const std::string& value : values_)
    if (const auto id = topic_id_of(value)) ids_.push_back(*id);
}

bool TopicMatcher::matches(std::string_view name, const std::uint8_t* id) const noexcept {
  const auto is_id = [id](const auto& wanted) { return std::equal(wanted.begin(), wanted.end(), id); };
  return matches_name(values_, name) || (id != nullptr && std::ranges::any_of(ids_, is_id));
}

bool TopicMatcher::matches_label(std::string_view name, std::string_view id) const noexcept {
  const auto bytes = ids_.empty() ? std::nullopt : topic_id_of(id);
  return matches(name, bytes ? bytes->data() : nullptr);
}

RecordMatcher::Wanted::Wanted(std::string_view typed) : text(typed) {
  if (typed.find('\\') != typed.npos) unescaped = without_escapes(typed);
  if (typed.size() <= 2 || !typed.starts_with("0x")) return;
  std::string bytes(typed.size() / 2 - 1, '\0');
  if (read_hex(typed.substr(2), reinterpret_cast<std::uint8_t*>(bytes.data()))) binary = std::move(bytes);
}

bool RecordMatcher::Wanted::is_whole(Bytes bytes) const noexcept {
  if (bytes.data() == nullptr) return text == "null";
  return platform::matches_wildcards(text, kparse::text(bytes)) || binary == kparse::text(bytes) ||
         (unescaped && platform::matches_wildcards(*unescaped, kparse::text(bytes)));
}

bool RecordMatcher::Wanted::is_part(Bytes bytes) const noexcept {
  if (bytes.data() == nullptr) return text == "null";
  const auto has = [bytes](std::string_view part) { return platform::contains(kparse::text(bytes), part); };
  return has(text) || (binary && has(*binary));
}

bool RecordMatcher::Wanted::is_value(const HeaderValue& value) const noexcept {
  return is_whole(value.bytes()) || (value.has_integer() && is_whole(HeaderValue::of_integer(value.integer()).bytes()));
}

RecordMatcher::RecordMatcher(std::span<const std::string> keys, std::span<const std::string> values,
                             std::span<const std::string> headers, const HeaderTypes* types)
    : keys_(keys.begin(), keys.end()), values_(values.begin(), values.end()), types_(types) {
  for (const std::string_view header : headers) {
    const std::size_t equals = header.find('=');
    headers_.push_back({header.substr(0, equals), std::nullopt});
    if (equals != std::string_view::npos) headers_.back().value.emplace(header.substr(equals + 1));
    // Wireshark's tree writes "name: value", and bytes without "0x". A name may contain ": ", so both readings match.
    const std::size_t colon = header.find(": ");
    if (colon >= equals) continue;
    Wanted value(header.substr(colon + 2));
    std::string bytes(value.text.size() / 2, '\0');
    if (read_hex(value.text, reinterpret_cast<std::uint8_t*>(bytes.data())) && !printable_lines(bytes))
      value.binary = std::move(bytes);
    headers_.push_back({header.substr(0, colon), std::move(value)});
  }
}

bool RecordMatcher::in_bytes(const std::vector<Wanted>& wanted, Test test, Bytes bytes) {
  return wanted.empty() || std::ranges::any_of(wanted, [&](const Wanted& one) { return (one.*test)(bytes); });
}

bool RecordMatcher::in_decoded(const std::vector<Wanted>& wanted, Test test, const DecodedValue& decoded) {
  const std::string_view words = decoded.readable_text();
  const Bytes readable(reinterpret_cast<const std::uint8_t*>(words.data()), words.size());
  // "null" is for tombstones, and would be in nearly every decoded value.
  return decoded.decoded() && std::ranges::any_of(wanted, [&](const Wanted& one) {
           return one.text != "null" &&
                  ((one.*test)(decoded.bytes()) || (!decoded.readable.empty() && (one.*test)(readable)));
         });
}

bool RecordMatcher::matches_key(Bytes key, const DecodedValue& decoded) const {
  return in_bytes(keys_, &Wanted::is_whole, key) || in_decoded(keys_, &Wanted::is_whole, decoded);
}

bool RecordMatcher::matches(ValueDecoder* decoder, std::string_view topic, const Batch& batch, const Record& record,
                            std::array<std::string_view, 2> internal) const {
  const auto part_matches = [&](const std::vector<Wanted>& wanted, RecordPart part, Bytes raw, Test test) {
    if (in_bytes(wanted, test, raw)) return true;
    const std::string_view own = internal[part == RecordPart::key ? 0 : 1];
    return in_decoded(wanted, test,
                      own.empty() ? decode_part(decoder, topic, batch, record, part) : DecodedValue{.json = own});
  };
  if (!part_matches(keys_, RecordPart::key, record.key, &Wanted::is_whole) ||
      !part_matches(values_, RecordPart::value, record.value, &Wanted::is_part))
    return false;
  HeaderReader reader(record);
  TypedHeaders typed(record, types_);
  for (RecordHeader header; !headers_.empty() && reader.next(header);) {
    for (const auto& [name, value] : headers_) {
      if (!platform::matches_wildcards(name, header.name)) continue;
      if (!value || value->is_whole(header.value)) return true;
      if (const TypedHeader read = typed.read(header); read.value && value->is_value(*read.value)) return true;
    }
  }
  return headers_.empty();
}

}  // namespace kparse
