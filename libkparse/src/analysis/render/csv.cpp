// SPDX-License-Identifier: MIT
#include "analysis/render/csv.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstring>

#include "base/support/format.h"
#include "kparse/analysis/output.h"
#include "analysis/render/text.h"

namespace kparse::analysis {
namespace {

/// Whether all of `text` is a decimal number, such as -12.5 or +1e5.
bool is_decimal_number(std::string_view text) {
  const auto skip = [&text](std::string_view any_of, std::size_t most) {
    const std::size_t count = std::min({text.find_first_not_of(any_of), text.size(), most});
    text.remove_prefix(count);
    return count;
  };
  const auto skip_digits = [&] { return skip("0123456789", text.size()); };
  skip("+-", 1);
  std::size_t digits = skip_digits();
  if (skip(".", 1) > 0) digits += skip_digits();
  if (digits > 0 && skip("eE", 1) > 0) {
    skip("+-", 1);
    digits = skip_digits();
  }
  return digits > 0 && text.empty();
}

/// Whether a cell with `text` could be a formula, once a spreadsheet has dropped any of `dropped` before it.
bool is_formula(std::string_view text, std::string_view dropped) {
  text.remove_prefix(std::min(text.find_first_not_of(dropped), text.size()));
  return !text.empty() && std::string_view("=+-@").find(text[0]) != std::string_view::npos && !is_decimal_number(text);
}

enum CsvRole : std::uint8_t {
  is_quote = 1,
  needs_quoting = 2,
  /// A spreadsheet that splits only at semicolons ignores quotes after a comma, so it starts a new cell here.
  splits_cell = 4,
  may_start_formula = 8,
};

constexpr auto csv_roles = [] {
  std::array<std::uint8_t, 256> roles{};
  const auto give = [&roles](std::string_view characters, CsvRole role) {
    for (const char c : characters) roles[static_cast<std::uint8_t>(c)] |= role;
  };
  give("\"", is_quote);
  give("\",;\t\r\n", needs_quoting);
  give(";\r\n", splits_cell);
  give(" =+-@\t\r", may_start_formula);
  return roles;
}();

unsigned csv_role(char c) noexcept { return csv_roles[static_cast<std::uint8_t>(c)]; }

/// Each character, and a quote after it.
constexpr auto with_quote = [] {
  std::array<std::array<char, 2>, 256> pairs{};
  for (std::size_t c = 0; c < pairs.size(); ++c) pairs[c] = {static_cast<char>(c), '"'};
  return pairs;
}();

/// Whether the text needs no quotes.
bool is_plain_cell(std::string_view text) noexcept {
  unsigned roles = 0;
  std::size_t at = 0;
  for (; at + 4 <= text.size() && (roles & needs_quoting) == 0; at += 4)
    roles = csv_role(text[at]) | csv_role(text[at + 1]) | csv_role(text[at + 2]) | csv_role(text[at + 3]);
  for (; at < text.size() && (roles & needs_quoting) == 0; ++at) roles = csv_role(text[at]);
  return (roles & needs_quoting) == 0;
}

/// Writes at most 2 * text.size() + 3 bytes, and returns their end.
char* write_quoted_cell(char* to, std::string_view text, bool formula) {
  *to++ = '"';
  if (formula) *to++ = '\'';
#pragma GCC unroll 4
  for (const char& c : text) {
    const unsigned role = csv_role(c);
    // Quotes are too common for a branch.
    std::memcpy(to, &with_quote[static_cast<std::uint8_t>(c)], 2);
    to += 1 + (role & is_quote);
    if ((role & splits_cell) == 0) [[likely]]
      continue;
    const char* const end = std::find_if(&c + 1, text.data() + text.size(),
                                         [](char next) { return (csv_role(next) & splits_cell) != 0; });
    if (is_formula({&c + 1, end}, "\"\t")) *to++ = '\'';
  }
  *to++ = '"';
  return to;
}

}  // namespace

Csv::Csv(Output& out) : out_(out), terminal_(out.is_terminal()) {}

Csv& Csv::text(std::string_view text) {
  // A spreadsheet that splits only at semicolons joins the first cell to the next ones, which could extend a number.
  const std::string_view always_marked = first_ ? "+-\t\r" : "\t\r";
  const bool formula = !text.empty() && (csv_role(text[0]) & may_start_formula) != 0 &&
                       (always_marked.find(text[0]) != std::string_view::npos || is_formula(text, " "));
  char* const cell = begin_cell(2 * text.size() + 3);
  row_.commit(!formula && is_plain_cell(text) ? std::ranges::copy(text, cell).out
                                              : write_quoted_cell(cell, text, formula));
  return *this;
}

Csv& Csv::number(double value) {
  if (!std::isfinite(value)) return empty();
  std::string digits = decimal_text(value);
  if (digits.find('e') != std::string::npos) digits = format_text("{:f}", value);
  row_.commit(std::ranges::copy(digits, begin_cell(digits.size())).out);
  return *this;
}

void Csv::end_row() {
  if (terminal_) {  // CSV has no escapes of its own
    out_.write(printable(row_.view()));
  } else {
    out_.write(row_.view());
  }
  out_.write("\r\n");
  row_.clear();
  first_ = true;
}

}  // namespace kparse::analysis
