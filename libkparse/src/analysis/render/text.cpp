// SPDX-License-Identifier: MIT
#include "analysis/render/text.h"

#include <cstring>
#include <iterator>

#include <utf8proc.h>

#include "base/support/format.h"
#include "kparse/convert.h"

namespace kparse::analysis {
namespace {

/// By Style.
constexpr std::string_view style_sequences[] = {"\x1b[0m",  "\x1b[1m",  "\x1b[2m",  "\x1b[31m",
                                                "\x1b[32m", "\x1b[33m", "\x1b[34m", "\x1b[36m"};

/// The length of the character at the start of `s`, and its code point. The length is 0 if it is not valid UTF-8.
std::size_t decode_utf8(std::string_view s, utf8proc_int32_t& code) noexcept {
  const auto length = utf8proc_iterate(reinterpret_cast<const utf8proc_uint8_t*>(s.data()), std::ssize(s), &code);
  return length > 0 ? static_cast<std::size_t>(length) : 0;
}

bool is_control(utf8proc_int32_t c) noexcept { return c < 0x20 || (c >= 0x7f && c < 0xa0); }

/// Line separators, and what changes the direction or order of the text around it (Unicode bidi controls).
bool is_deceptive(utf8proc_int32_t c) noexcept {
  return c == 0x61c || (c >= 0x200e && c <= 0x200f) || (c >= 0x2028 && c <= 0x202e) || (c >= 0x2066 && c <= 0x2069) ||
         c == 0xfeff;
}

}  // namespace

std::size_t printable_ascii_prefix(std::string_view text) noexcept {
  constexpr std::uint64_t ones = 0x0101'0101'0101'0101;
  std::size_t size = 0;
  for (std::uint64_t word = 0; size + sizeof word <= text.size(); size += sizeof word) {
    std::memcpy(&word, &text[size], sizeof word);
    // A byte's top bit is set if it is below 0x20, or above 0x7e.
    if (((word - 0x20 * ones) | (word + ones) | word) & 0x80 * ones) break;
  }
  while (size < text.size() && text[size] >= 0x20 && text[size] < 0x7f) ++size;
  return size;
}

void append_printable(std::string& to, std::string_view text) {
  while (!text.empty()) {
    const std::size_t plain = printable_ascii_prefix(text);
    to.append(text.substr(0, plain));
    text.remove_prefix(plain);
    if (text.empty()) return;
    utf8proc_int32_t code = 0;
    const std::size_t length = decode_utf8(text, code);
    if (length == 0 || is_control(code)) {
      const std::size_t shown = length == 0 ? 1 : length;
      for (const char byte : text.substr(0, shown)) to += {'\\', 'x', hex_digit(byte >> 4), hex_digit(byte)};
      text.remove_prefix(shown);
      continue;
    }
    if (is_deceptive(code)) {
      to += format_text("\\u{{{:x}}}", static_cast<std::uint32_t>(code));
    } else {
      to.append(text.substr(0, length));
    }
    text.remove_prefix(length);
  }
}

std::string printable(std::string_view text) {
  std::string to;
  to.reserve(text.size());
  append_printable(to, text);
  return to;
}

std::size_t width_of(std::string_view text) noexcept {
  std::size_t width = printable_ascii_prefix(text);
  text.remove_prefix(width);
  while (!text.empty()) {
    if (text.size() > 1 && text[0] == '\x1b' && text[1] == '[') {
      const auto end = text.find('m');
      if (end == std::string_view::npos) return width;
      text.remove_prefix(end + 1);
      continue;
    }
    utf8proc_int32_t code = 0;
    const std::size_t length = static_cast<unsigned char>(text[0]) < 0x80 ? 0 : decode_utf8(text, code);
    if (length == 0) {
      ++width;
      text.remove_prefix(1);
      continue;
    }
    // Terminals give a column to a spacing mark, such as a vowel sign of Hindi.
    width += utf8proc_category(code) == UTF8PROC_CATEGORY_MC ? 1 : static_cast<std::size_t>(utf8proc_charwidth(code));
    text.remove_prefix(length);
  }
  return width;
}

bool take_style(std::string_view& text, Style& style) noexcept {
  if (!text.starts_with('\x1b')) return false;
  for (std::size_t i = 0; i < std::size(style_sequences); ++i) {
    if (!text.starts_with(style_sequences[i])) continue;
    text.remove_prefix(style_sequences[i].size());
    style = static_cast<Style>(i);
    return true;
  }
  return false;
}

std::string Painter::operator()(Style style, std::string_view text) const {
  std::string painted(text);
  apply(style, painted);
  return painted;
}

void Painter::surround(Style style, std::string& text) {
  text.insert(0, style_sequences[static_cast<unsigned>(style)]).append(style_sequences[0]);
}

}  // namespace kparse::analysis
