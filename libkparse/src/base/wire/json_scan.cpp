// SPDX-License-Identifier: MIT
#include "base/wire/json_scan.h"

#include <algorithm>
#include <charconv>
#include <cstring>

#include <utf8/unchecked.h>

namespace kparse {

namespace {

using Pointer = const std::uint8_t*;

bool digit(std::uint8_t c) noexcept { return c >= '0' && c <= '9'; }
bool hex(std::uint8_t c) noexcept { return digit(c) || ((c | 32) >= 'a' && (c | 32) <= 'f'); }

/// From the opening quote on.
Pointer skip_string(Pointer at, Pointer end) noexcept {
  if (at == end || *at != '"') return nullptr;
  for (++at; at < end; ++at) {
    if (*at == '"') return at + 1;
    if (*at < 0x20) return nullptr;
    if (*at != '\\') continue;
    if (++at == end) return nullptr;
    if (*at == 'u') {
      if (end - at < 5 || !hex(at[1]) || !hex(at[2]) || !hex(at[3]) || !hex(at[4])) return nullptr;
      at += 4;
    } else if (*at == 0 || !std::strchr("\"\\/bfnrt", *at)) {
      return nullptr;
    }
  }
  return nullptr;
}

Pointer skip_digits(Pointer at, Pointer end) noexcept {
  if (at == end || !digit(*at)) return nullptr;
  while (at < end && digit(*at)) ++at;
  return at;
}

Pointer skip_number(Pointer at, Pointer end) noexcept {
  if (at < end && *at == '-') ++at;
  if (at < end && *at == '0') {
    ++at;
  } else if (!(at = skip_digits(at, end))) {
    return nullptr;
  }
  if (at < end && *at == '.' && !(at = skip_digits(at + 1, end))) return nullptr;
  if (at < end && (*at | 32) == 'e') {
    ++at;
    if (at < end && (*at == '+' || *at == '-')) ++at;
    return skip_digits(at, end);
  }
  return at;
}

Pointer skip_word(Pointer at, Pointer end, std::string_view word) noexcept {
  if (static_cast<std::size_t>(end - at) < word.size() || std::memcmp(at, word.data(), word.size()) != 0)
    return nullptr;
  return at + word.size();
}

/// Array or object, from its bracket on.
Pointer skip_nested(Pointer at, Pointer end, JsonLimits left) noexcept {
  if (left.levels <= 0 || left.name_bytes < 0) return nullptr;
  const bool object = *at == '{';
  const std::uint8_t close = object ? '}' : ']';
  at = skip_json_blanks(at + 1, end);
  if (at < end && *at == close) return at + 1;
  while (true) {
    const Pointer name = at = skip_json_blanks(at, end);
    if (object) {
      at = skip_string(at, end);
      if (!at) return nullptr;
      at = skip_json_blanks(at, end);
      if (at == end || *at++ != ':') return nullptr;
    }
    if (!(at = skip_json(at, end, {left.levels - 1, left.name_bytes - (at - name)}))) return nullptr;
    at = skip_json_blanks(at, end);
    if (at == end) return nullptr;
    if (*at == close) return at + 1;
    if (*at++ != ',') return nullptr;
  }
}

void write_character(std::uint32_t c, Writer& out) noexcept {
  char bytes[4];
  out.text({bytes, utf8::unchecked::append(c, +bytes)});
}

/// Four digits; the text was checked.
std::uint32_t unit(std::string_view digits) noexcept {
  std::uint32_t v = 0;
  std::from_chars(digits.data(), digits.data() + std::min<std::size_t>(digits.size(), 4), v, 16);
  return v;
}

/// `u` and what follows it; returns how much of that it took.
std::size_t json_unicode(std::string_view rest, Writer& out) noexcept {
  std::uint32_t c = unit(rest);
  if (c >= 0xd800 && c < 0xdc00 && rest.size() >= 10 && rest[4] == '\\' && rest[5] == 'u') {
    const std::uint32_t low = unit(rest.substr(6));
    if (low >= 0xdc00 && low < 0xe000) {
      write_character(0x10000 + ((c - 0xd800) << 10) + (low - 0xdc00), out);
      return 10;
    }
  }
  if (c >= 0xd800 && c < 0xe000) c = 0xfffd;
  write_character(c, out);
  return 4;
}

}  // namespace

void unescape_json(std::string_view s, Writer& out) noexcept {
  static constexpr std::string_view letters = "bfnrt", controls = "\b\f\n\r\t";
  for (std::size_t i = 0; i < s.size(); ++i) {
    if (s[i] != '\\' || i + 1 == s.size()) {
      out.be(static_cast<std::uint8_t>(s[i]));
    } else if (const char escaped = s[++i]; escaped == 'u') {
      i += json_unicode(s.substr(i + 1), out);
    } else {
      const std::size_t at = letters.find(escaped);
      out.be(static_cast<std::uint8_t>(at == std::string_view::npos ? escaped : controls[at]));
    }
  }
}

const std::uint8_t* skip_json_blanks(const std::uint8_t* at, const std::uint8_t* end) noexcept {
  while (at < end && (*at == ' ' || *at == '\t' || *at == '\n' || *at == '\r')) ++at;
  return at;
}

const std::uint8_t* skip_json(const std::uint8_t* at, const std::uint8_t* end, JsonLimits limits) noexcept {
  at = skip_json_blanks(at, end);
  if (at == end) return nullptr;
  switch (*at) {
    case '"':
      return skip_string(at, end);
    case '{':
    case '[':
      return skip_nested(at, end, limits);
    case 't':
      return skip_word(at, end, "true");
    case 'f':
      return skip_word(at, end, "false");
    case 'n':
      return skip_word(at, end, "null");
    default:
      return skip_number(at, end);
  }
}

bool is_json(Bytes b, JsonLimits limits) noexcept {
  if (b.empty()) return false;
  const std::uint8_t* const end = b.data() + b.size();
  const std::uint8_t* const at = skip_json(b.data(), end, limits);
  return at && skip_json_blanks(at, end) == end;
}

JsonMembers::JsonMembers(Bytes b) noexcept : at_(b.data()), end_(b.data() + b.size()) {
  at_ = skip_json_blanks(at_, end_);
  if (at_ == end_ || *at_ != '{') {
    at_ = end_ = nullptr;
    return;
  }
  ++at_;
}

JsonMembers JsonMembers::resumed(Bytes rest) noexcept {
  JsonMembers m;
  m.at_ = rest.data();
  m.end_ = rest.data() + rest.size();
  m.first_ = false;
  return m;
}

bool JsonMembers::next(JsonMember& out) noexcept {
  if (!at_) return false;
  const std::uint8_t* at = skip_json_blanks(at_, end_);
  at_ = nullptr;  // unless all is well
  if (at == end_) return false;
  if (*at == '}') {
    ok_ = skip_json_blanks(at + 1, end_) == end_;
    return false;
  }
  if (!first_) {
    if (*at != ',') return false;
    at = skip_json_blanks(at + 1, end_);
  }
  const std::uint8_t* const name = at;
  if (!(at = skip_string(at, end_))) return false;
  out.name = text({name + 1, static_cast<std::size_t>(at - name) - 2});
  at = skip_json_blanks(at, end_);
  if (at == end_ || *at != ':') return false;
  const std::uint8_t* const value = skip_json_blanks(at + 1, end_);
  if (!(at = skip_json(value, end_, {max_json_depth - 1}))) return false;
  out.value = text({value, static_cast<std::size_t>(at - value)});
  first_ = false;
  at_ = at;
  return true;
}

}  // namespace kparse
