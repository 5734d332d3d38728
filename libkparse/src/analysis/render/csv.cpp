// SPDX-License-Identifier: MIT
#include "analysis/render/csv.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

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

}  // namespace

Csv::Csv(Output& out) : out_(out), terminal_(out.is_terminal()) {}

Csv& Csv::raw(std::string_view cell) {
  if (!first_) out_.write(',');
  first_ = false;
  if (terminal_) {  // CSV has no escapes of its own
    out_.write(printable(cell));
  } else {
    out_.write(cell);
  }
  return *this;
}

Csv& Csv::text(std::string_view text) {
  // A spreadsheet that splits only at semicolons joins the first cell to the next ones, which could extend a number.
  const std::string_view always_marked = first_ ? "+-\t\r" : "\t\r";
  const bool formula = text.substr(0, 1).find_first_of(always_marked) == 0 || is_formula(text, " ");
  if (!formula && text.find_first_of("\",;\t\r\n") == std::string_view::npos) return raw(text);
  cell_ = '"';
  if (formula) cell_ += '\'';
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (c == '"') cell_ += '"';
    cell_ += c;
    // A spreadsheet that splits only at semicolons ignores quotes after a comma, so it starts a new cell here.
    if (c != ';' && c != '\n' && c != '\r') continue;
    const std::string_view rest = text.substr(i + 1);
    if (is_formula(rest.substr(0, rest.find_first_of(";\n\r")), "\"\t")) cell_ += '\'';
  }
  cell_ += '"';
  return raw(cell_);
}

Csv& Csv::number(double value) {
  if (!std::isfinite(value)) return empty();
  const std::string shortest = fmt::format("{}", value);
  return raw(shortest.find('e') == std::string::npos ? shortest : fmt::format("{:f}", value));
}

void Csv::end_row() {
  out_.write("\r\n");
  first_ = true;
}

}  // namespace kparse::analysis
