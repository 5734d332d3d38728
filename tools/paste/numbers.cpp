// SPDX-License-Identifier: MIT
// Bytes as lists of numbers, bare or in the arrays of C, Go, Java, JavaScript, Python and Rust.
#include <algorithm>
#include <charconv>

#include "base/support/format.h"
#include "paste/characters.h"
#include "paste/comments.h"
#include "paste/paste.h"
#include "process/words.h"

namespace kparse::cli {
namespace {

struct NumberToken {
  std::string_view digits;
  bool hex_prefix = false;
  bool negative = false;
};

/// Calls `visit` for each number until it returns false. Returns false then, or if the text has anything else.
template <class Visit>
bool each_number(std::string_view text, Visit visit) {
  static constexpr CharacterSet separators(" \t\n,:;-_.|");
  for (bool first = true;; first = false) {
    const std::string_view gap = take_while(text, [](char c) { return separators(c); });
    if (gap.size() > 1 && std::search_n(gap.begin(), gap.end(), 2, '.') != gap.end()) return false;
    if (text.empty()) return true;
    if (text[0] == '(' && take_prefix(text, "(byte)")) continue;
    NumberToken token;
    token.negative = gap.ends_with('-') && (gap.size() > 1 || first);
    const bool zero_x = text[0] == '0' && text.size() > 1 && to_lower(text[1]) == 'x';
    token.hex_prefix = zero_x || text[0] == '%' || text[0] == 'x';
    text.remove_prefix(zero_x ? 2 : token.hex_prefix ? 1 : 0);
    token.digits = take_hex_digits(text);
    if (token.digits.size() > 1 && token.digits.ends_with('0') && text.starts_with('x')) {  // "0x000x03"
      token.digits.remove_suffix(1);
      text = {text.data() - 1, text.size() + 1};
    }
    if (token.digits.empty() || !visit(token)) return false;
  }
}

void append_hex(std::string& bytes, std::string_view digits) {
  if (digits.size() <= 2) return bytes.push_back(byte_of_digits(digits.size() == 2 ? digits[0] : '0', digits.back()));
  const std::size_t before = bytes.size();
  bytes.resize(before + digits.size() / 2);
  char* to = &bytes[before];
  for (std::size_t at = 0; at + 1 < digits.size(); at += 2) *to++ = byte_of_digits(digits[at], digits[at + 1]);
}

/// Java's bytes are signed.
std::optional<std::string> as_decimal(std::string_view text, bool padded = false) {
  std::string bytes;
  const bool fits = each_number(text, [&](const NumberToken& token) {
    int value = 0;
    const char* const end = token.digits.data() + token.digits.size();
    const auto [stop, error] = std::from_chars(token.digits.data(), end, value, token.hex_prefix ? 16 : 10);
    bytes += static_cast<char>(token.negative ? -value : value);
    return error == std::errc{} && stop == end && value <= (token.negative ? 128 : 255) &&
           (padded || token.hex_prefix || token.digits.size() == 1 || token.digits[0] != '0');
  });
  return fits ? std::optional(std::move(bytes)) : std::nullopt;
}

/// What the numbers in a text have in common.
struct NumberShape {
  std::size_t count = 0, digits = 0, longest = 0, prefixed = 0;
  bool all_even = true;
  bool negative = false;
};

std::optional<NumberShape> shape_of(std::string_view text) {
  NumberShape shape;
  const bool numbers = each_number(text, [&shape](const NumberToken& token) {
    ++shape.count;
    shape.digits += token.digits.size();
    shape.longest = std::max(shape.longest, token.digits.size());
    shape.prefixed += token.hex_prefix ? 1 : 0;
    shape.all_even = shape.all_even && token.digits.size() % 2 == 0;
    shape.negative = shape.negative || token.negative;
    return true;
  });
  return numbers && shape.count > 0 ? std::optional(shape) : std::nullopt;
}

/// A shorter array beside a longer one is seldom a message or a part of one.
constexpr std::size_t shortest_array = 4;

/// Whether what follows an array's dots is nothing, or a remark such as Node.js's "5 more bytes".
bool is_remark_on_missing_bytes(std::string_view text) {
  const auto has = [text](std::string_view word) { return contains(text, word); };
  return text.empty() || has("more") || has("bytes") || has("total") || has("truncated") || has("omitted");
}

}  // namespace

bool is_numbers(std::string_view text) { return shape_of(text).has_value(); }

std::optional<PasteResult> read_numbers(std::string_view text, bool decimal_first) {
  const auto shape = shape_of(text);
  if (!shape) return std::nullopt;
  PasteResult result;
  const auto add = [&result](std::string_view form, std::string bytes) {
    if (std::ranges::none_of(result.readings, [&](const Paste& other) { return other.chunks[0] == bytes; }))
      result.readings.push_back(paste_of(form, std::move(bytes)));
  };
  const auto decimal = shape->count > 1 || decimal_first ? as_decimal(text) : std::nullopt;
  if (decimal && (decimal_first || shape->negative || !shape->all_even)) add("decimal numbers", *decimal);
  if (decimal && (shape->negative || shape->prefixed > 0) && !result.readings.empty()) return result;

  // "0 3 0 d" has a byte in each number. "00 03 00 0" lacks half of one.
  const bool unpadded = shape->longest <= 2 && shape->count > 1 && each_number(text, [](const NumberToken& token) {
                          return token.digits.size() == 1 || token.digits[0] != '0' || token.hex_prefix;
                        });
  if (shape->all_even || unpadded) {
    std::string bytes;
    bytes.reserve(std::max(shape->count, shape->digits / 2));
    (void)each_number(text, [&bytes](const NumberToken& token) { return append_hex(bytes, token.digits), true; });
    add("hex", std::move(bytes));
  }
  // Lines may break inside a byte.
  if (!shape->all_even && shape->digits % 2 == 0 && !decimal_first && shape->prefixed <= 1) {
    std::string digits, bytes;
    (void)each_number(text, [&digits](const NumberToken& token) { return digits += token.digits, true; });
    append_hex(bytes, digits);
    add("hex", std::move(bytes));
  }
  // Padding makes a difference only if the numbers did not fit without it.
  if (const auto last = decimal_first && !decimal ? as_decimal(text, true) : decimal) add("decimal numbers", *last);
  if (!result.readings.empty()) return result;
  if (decimal_first) return paste_error("the array has a number that is not a byte (-128 to 255)");
  return paste_error(
      shape->digits % 2 == 0
          ? "a number has an odd number of hex digits, which leaves half a byte"
          : format_text("there is an odd number of hex digits ({}), which leaves half a byte", shape->digits));
}

std::optional<PasteResult> read_arrays(std::string_view pasted) {
  if (!has_any_of(pasted, "[{<")) return std::nullopt;
  static constexpr CharacterSet opening("[{<"), brackets("[{<]}>");
  std::string copy;
  const std::string_view text = without_comments(pasted, copy);
  std::vector<PasteResult> arrays;
  std::optional<PasteResult> other_numbers;  // The error of a short list that holds no bytes.
  std::string abbreviated;                   // The warning, once an array has ended in dots.
  for (std::size_t open = opening.find_in(text), close = 0; open != std::string::npos;
       open = opening.find_in(text, close)) {
    close = brackets.find_in(text, open + 1);
    const bool closed = close != std::string::npos && contains("]}>", text.substr(close, 1));
    std::string_view inside = text.substr(open + 1, close - open - 1);
    const bool node_buffer = take_prefix(inside, "Buffer");
    const std::size_t dots = inside.find("..");
    const bool has_dots = dots != inside.npos && (inside.substr(dots).starts_with("...") || contains(inside, ", ..")) &&
                          shape_of(inside.substr(0, dots));
    const std::string_view after_dots = has_dots ? trimmed(inside.substr(dots), ". ,\n") : "";
    if (has_dots) inside = inside.substr(0, dots);
    // Not an array's length, nor the time at the start of a log line.
    const auto shape = shape_of(inside);
    if (!shape || (!has_dots && !closed)) {
      std::size_t numbers = 0;
      (void)each_number(inside, [&numbers](const NumberToken&) { return ++numbers > 0; });
      if (numbers < shortest_array || contains(inside.substr(0, 24), ":")) continue;
      return paste_error(closed ? "an array has an element that is not a number"
                                : "an array is not closed, so its end is missing");
    }
    if (!has_dots && ((shape->count == 1 && shape->digits < 12) || contains(inside, ":"))) continue;
    PasteResult array = read_numbers(inside, !node_buffer && (has_dots || shape->count > 1)).value();
    // A log line has other lists too, such as of partitions or offsets.
    const bool is_short = shape->count > 1 && shape->count < shortest_array;
    if (is_short && array.readings.empty()) other_numbers = array;
    if (is_short && (array.readings.empty() || !abbreviated.empty())) continue;
    if (array.readings.empty()) return array;
    // Bytes after the dots would take the place of the missing ones.
    const std::string advice = node_buffer ? ". In Node.js, print buffer.toString('hex')" : "";
    if (!abbreviated.empty() || !is_remark_on_missing_bytes(after_dots))
      return paste_error("an array is abbreviated with '...' and more bytes follow, so some are missing between them" +
                         advice);
    if (has_dots) {
      abbreviated = std::string(ends_abbreviated) + advice;
      std::erase_if(arrays, [](const PasteResult& a) { return a.readings[0].chunks[0].size() < shortest_array; });
    }
    arrays.push_back(std::move(array));
  }
  if (arrays.empty()) return other_numbers;
  if (arrays.size() > 1) {
    Paste all{"byte arrays", {}};
    for (PasteResult& array : arrays) all.chunks.push_back(std::move(array.readings[0].chunks[0]));
    arrays[0] = only_reading(std::move(all));
  }
  for (Paste& paste : arrays[0].readings) paste.warning = abbreviated;
  // It may as well be a part of the bytes, with a typing error.
  if (other_numbers && abbreviated.empty())
    for (Paste& paste : arrays[0].readings) paste.warning = "a short array was ignored, because it has no bytes";
  return std::move(arrays[0]);
}

}  // namespace kparse::cli
