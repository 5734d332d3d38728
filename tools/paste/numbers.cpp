// SPDX-License-Identifier: MIT
// Bytes as lists of numbers, bare or in the arrays of C, Go, Java, JavaScript, Python and Rust.
#include <algorithm>
#include <charconv>

#include <fmt/format.h>

#include "kparse/convert.h"
#include "paste/comments.h"
#include "paste/paste.h"
#include "process/words.h"

namespace kparse::cli {
namespace {

bool is_hex(char c) noexcept { return hex_digit_value(c) >= 0; }

struct NumberToken {
  std::string_view digits;
  bool hex_prefix = false;
  bool negative = false;
};

/// Calls `visit` for each number until it returns false. Returns false then, or if the text has anything else.
template <class Visit>
bool each_number(std::string_view text, Visit visit) {
  constexpr std::string_view separators = " \t\n,:;-_.|";
  for (bool first = true;; first = false) {
    const std::string_view gap = take_while(text, [&](char c) { return separators.find(c) != std::string_view::npos; });
    if (contains(gap, "..")) return false;
    if (take_prefix(text, "(byte)")) continue;
    if (text.empty()) return true;
    NumberToken token;
    token.negative = gap.ends_with('-') && (gap.size() > 1 || first);
    token.hex_prefix =
        take_prefix(text, "0x") || take_prefix(text, "0X") || take_prefix(text, "%") || take_prefix(text, "x");
    token.digits = take_while(text, is_hex);
    if (token.digits.size() > 1 && token.digits.ends_with('0') && text.starts_with('x')) {  // "0x000x03"
      token.digits.remove_suffix(1);
      text = {text.data() - 1, text.size() + 1};
    }
    if (token.digits.empty() || !visit(token)) return false;
  }
}

void append_hex(std::string& bytes, std::string_view digits) {
  if (digits.size() == 1) bytes += static_cast<char>(hex_digit_value(digits[0]));
  for (std::size_t at = 0; at + 1 < digits.size(); at += 2)
    bytes += static_cast<char>(hex_digit_value(digits[at]) << 4 | hex_digit_value(digits[at + 1]));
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
  return fits ? std::optional(bytes) : std::nullopt;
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

}  // namespace

bool is_numbers(std::string_view text) { return shape_of(text).has_value(); }

std::optional<PasteResult> read_numbers(std::string_view text, bool decimal_first) {
  const auto shape = shape_of(text);
  if (!shape) return std::nullopt;
  PasteResult result;
  const auto add = [&result](std::string_view form, std::string bytes) {
    if (std::ranges::none_of(result.readings, [&](const Paste& other) { return other.chunks[0] == bytes; }))
      result.readings.push_back({form, {std::move(bytes)}});
  };
  const auto decimal = shape->count > 1 || decimal_first ? as_decimal(text) : std::nullopt;
  if (decimal && (decimal_first || shape->negative || !shape->all_even)) add("decimal numbers", *decimal);
  if (decimal && (shape->negative || shape->prefixed > 0) && !result.readings.empty()) return result;

  std::string bytes;
  std::string digits;
  (void)each_number(text, [&](const NumberToken& token) {
    append_hex(bytes, token.digits);
    digits += token.digits;
    return true;
  });
  // "0 3 0 d" has a byte in each number. "00 03 00 0" lacks half of one.
  const bool unpadded = shape->longest <= 2 && shape->count > 1 && each_number(text, [](const NumberToken& token) {
                          return token.digits.size() == 1 || token.digits[0] != '0' || token.hex_prefix;
                        });
  if (shape->all_even || unpadded) add("hex", bytes);
  if (digits.size() % 2 == 0 && !decimal_first && shape->prefixed <= 1) {  // Lines may break inside a byte.
    append_hex(bytes = "", digits);
    add("hex", bytes);
  }
  if (const auto last = decimal_first ? as_decimal(text, true) : decimal) add("decimal numbers", *last);
  if (!result.readings.empty()) return result;
  if (decimal_first) return paste_error("the array has a number that is not a byte (-128 to 255)");
  return paste_error(
      digits.size() % 2 == 0
          ? "a number has an odd number of hex digits, which leaves half a byte"
          : fmt::format("there is an odd number of hex digits ({}), which leaves half a byte", digits.size()));
}

std::optional<PasteResult> read_arrays(std::string_view pasted) {
  const std::string text = without_comments(pasted);
  std::vector<PasteResult> arrays;
  for (std::size_t open = text.find_first_of("[{<"), close = 0; open != std::string::npos;
       open = text.find_first_of("[{<", close)) {
    close = text.find_first_of("[{<]}>", open + 1);
    const bool closed = close != std::string::npos && contains("]}>", text.substr(close, 1));
    std::string_view inside = std::string_view(text).substr(open + 1, close - open - 1);
    const bool node_buffer = take_prefix(inside, "Buffer");
    if (const std::size_t dots = inside.find("..."); dots != inside.npos && shape_of(inside.substr(0, dots))) {
      // Node.js writes "... 5 more bytes". Bytes after the dots would take the place of the missing ones.
      const std::string_view after = trimmed(inside.substr(dots), ". ,\n");
      const bool last = text.find_first_of("[{<", open + 1) == std::string::npos;
      if (!arrays.empty() || !last || !(after.empty() || contains(after, " more ")))
        return paste_error(
            "the array is abbreviated with '...', so bytes are missing. In Node.js, print buffer.toString('hex')");
      PasteResult start = read_numbers(inside.substr(0, dots), !node_buffer).value();
      for (Paste& paste : start.readings)
        paste.warning =
            std::string(ends_abbreviated) + (node_buffer ? ". In Node.js, print buffer.toString('hex')" : "");
      return start;
    }
    // Not an array's length, nor the time at the start of a log line.
    const auto shape = shape_of(inside);
    if (!closed || !shape) {
      std::size_t numbers = 0;
      (void)each_number(inside, [&numbers](const NumberToken&) { return ++numbers > 0; });
      if (numbers < 4 || contains(inside.substr(0, 24), ":")) continue;
      return paste_error(closed ? "an array has an element that is not a number"
                                : "an array is not closed, so its end is missing");
    }
    if ((shape->count == 1 && shape->digits < 12) || contains(inside, ":")) continue;
    arrays.push_back(read_numbers(inside, !node_buffer && shape->count > 1).value());
    if (arrays.back().readings.empty()) return arrays.back();
  }
  if (arrays.size() <= 1) return arrays.empty() ? std::nullopt : std::optional(arrays[0]);
  Paste all{"byte arrays", {}};
  for (PasteResult& array : arrays) all.chunks.push_back(std::move(array.readings[0].chunks[0]));
  return PasteResult{{all}, ""};
}

}  // namespace kparse::cli
