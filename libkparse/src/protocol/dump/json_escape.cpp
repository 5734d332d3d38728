// SPDX-License-Identifier: MIT
// On a string of 400 bytes, this code and easy_run.h are 25 times as fast as RapidJSON's validating writer.
#include <algorithm>
#include <array>

#include "base/wire/utf16.h"
#include "protocol/dump/easy_run.h"
#include "base/wire/utf8.h"
#include "kparse/convert.h"
#include "kparse/json.h"

namespace kparse {
namespace {

/// 0: written as it is; 'u': \u00XX; 1: begins a sequence of several bytes; else the letter after the backslash.
constexpr std::array<char, 256> escapes = [] {
  std::array<char, 256> e{};
  for (std::size_t n = 0; n < 0x20; ++n) e[n] = 'u';
  for (std::size_t n = 0x80; n < 256; ++n) e[n] = 1;
  e['"'] = '"';
  e['\\'] = '\\';
  e['\b'] = 'b';
  e['\f'] = 'f';
  e['\n'] = 'n';
  e['\r'] = 'r';
  e['\t'] = 't';
  e[0x7f] = 'u';
  return e;
}();

constexpr std::size_t piece_size = 16 * 1024;  // so that room is asked for seldom, and not much too much

/// Beyond ASCII: C1 controls, line separators and bidi controls. JSON allows them, but a terminal acts on them.
bool obeyed(std::uint32_t c) noexcept {
  return c < 0xa0 || c == 0x61c || c == 0x200e || c == 0x200f || (c >= 0x2028 && c <= 0x202e) ||
         (c >= 0x2066 && c <= 0x2069);
}

}  // namespace

template <bool printable_only>
bool JsonWriter::escape(std::string_view text) noexcept {
  const auto by_number = [this](std::uint32_t c) {
    const char code[6] = {'\\', 'u', hex_digit(c >> 12), hex_digit(c >> 8), hex_digit(c >> 4), hex_digit(c)};
    append({code, sizeof code});
  };
  bool valid = true;
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t piece = std::min(piece_size, text.size() - at);
    if (!room(2 * piece + easy_slack)) return valid;
    const auto [out, took] = easy_run(text.data() + at, piece, data_ + size_);
    size_ = static_cast<std::size_t>(out - data_);
    at += took;
    if (took == piece) continue;
    const auto b = static_cast<std::uint8_t>(text[at]);
    if (escapes[b] == 1) {
      const Utf8Piece sequence = utf8_piece(text, at);
      if (printable_only && (!sequence.valid || sequence.code < 0xa0)) return false;
      if (sequence.valid && obeyed(sequence.code)) {
        by_number(sequence.code);
      } else {
        append(sequence.valid ? text.substr(at, sequence.size) : "\xef\xbf\xbd");
      }
      valid = valid && sequence.valid;
      at += sequence.size;
      continue;
    }
    if (printable_only) return false;
    if (escapes[b] == 'u') {
      by_number(b);
    } else {
      const char code[2] = {'\\', escapes[b]};
      append({code, sizeof code});
    }
    ++at;
  }
  return valid;
}

template <bool printable_only>
[[gnu::noinline]] bool JsonWriter::quote(std::string_view text) noexcept {
  const std::size_t piece = std::min(piece_size, text.size()), before = size_;
  if (!room(2 * piece + easy_slack + 3)) return true;
  char* const out = after_comma();
  *out = '"';
  const EasyRun run = easy_run(text.data(), piece, out + 1);
  size_ = static_cast<std::size_t>(run.end - data_);
  const bool valid = run.took == text.size() || escape<printable_only>(text.substr(run.took));
  put('"');
  if (printable_only && !valid) truncate(before);
  return valid;
}

[[gnu::always_inline]] inline bool JsonWriter::quote_short(std::string_view text) noexcept {
  if (capacity_ - size_ < easy_slack + 3) return false;
  char* const out = after_comma();
  if (!copy_short(text.data(), text.size(), out + 1)) return false;
  out[0] = out[text.size() + 1] = '"';
  size_ = static_cast<std::size_t>(out - data_) + text.size() + 2;
  return true;
}

bool JsonWriter::string(std::string_view text) noexcept { return quote_short(text) || quote<false>(text); }
bool JsonWriter::printable_string(std::string_view text) noexcept { return quote_short(text) || quote<true>(text); }

void JsonWriter::joined_string(std::string_view a, std::string_view b) noexcept {
  comma();
  put('"');
  (void)escape<false>(a);
  (void)escape<false>(b);
  put('"');
}

void JsonWriter::utf16_string(Bytes b) noexcept try {
  string(utf16_to_utf8(b, std::endian::big));
} catch (const std::bad_alloc&) {
  fail();
}

}  // namespace kparse
