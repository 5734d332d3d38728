// SPDX-License-Identifier: MIT
#include "analysis/render/csv.h"

#include <cmath>

#include <fmt/format.h>

#include "kparse/analysis/output.h"
#include "analysis/render/text.h"

namespace kparse::analysis {
namespace {

/// Whether a cell that begins with `text` could be a formula. A spreadsheet may drop quotes and tabs before it.
bool begins_formula(std::string_view text) {
  const std::size_t first = text.find_first_not_of("\"\t");
  return first != std::string_view::npos && std::string_view("=+-@").find(text[first]) != std::string_view::npos;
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
  const bool formula = !text.empty() && std::string_view("=+-@\t\r").find(text[0]) != std::string_view::npos;
  if (!formula && text.find_first_of("\",;\t\r\n") == std::string_view::npos) return raw(text);
  cell_ = '"';
  if (formula) cell_ += '\'';
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (c == '"') cell_ += '"';
    cell_ += c;
    // A spreadsheet that splits only at semicolons ignores quotes after a comma, so it starts a new cell here.
    if ((c == ';' || c == '\n' || c == '\r') && begins_formula(text.substr(i + 1))) cell_ += '\'';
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
