// SPDX-License-Identifier: MIT
#include "analysis/render/text_renderer.h"

#include <algorithm>
#include <utility>
#include <variant>
#include <vector>

#include "analysis/render/fitted_table.h"
#include "analysis/render/reflow.h"
#include "analysis/render/table.h"

namespace kparse::analysis {
namespace {

constexpr std::string_view item_separator = " · ";

/// How much further than its first line the rest of a line is indented: past a short label that two spaces end.
std::size_t continuation_indent(std::string_view text, std::size_t width) {
  const std::size_t after_label = text.find_first_not_of(' ', text.find("  "));
  if (after_label == std::string_view::npos || text.substr(after_label).starts_with("·")) return 2;
  const std::size_t columns = width_of(text.substr(0, after_label));
  return columns <= width / 4 ? columns : 2;
}

}  // namespace

void TextRenderer::block(const Block& block) {
  std::visit([this](const auto& content) { write(content); }, block);
}

std::string TextRenderer::painted(const Spans& spans) const {
  std::string text;
  // A document that a program has built or edited may have control characters.
  for (const Span& span : spans) text += paint_(span.style, printable(span.text));
  return text;
}

void TextRenderer::write_line(std::size_t indent, const Spans& spans) {
  const std::string lead(indent, ' ');
  const std::string text = painted(spans);
  out_.write(width_ == 0 ? lead + text + '\n'
                         : hanging(lead, text, indent + continuation_indent(text, width_), width_));
}

void TextRenderer::write(const Paragraph& paragraph) {
  const std::string text = painted(paragraph.text);
  const std::string lead = painted(paragraph.lead);
  out_.write(hanging(lead.empty() ? std::string(paragraph.indent, ' ') : lead, text, paragraph.indent,
                     width_ == 0 ? text_width : std::min(width_, text_width)));
}

void TextRenderer::write_fitted(const ItemList& list) {
  const std::string margin(list.indent, ' ');
  const std::string label = painted(list.label);
  std::string lead = margin + label;
  std::size_t start = width_of(lead);
  if (start > width_ / 2 && start + text_width / 2 > width_) {
    out_.write(hanging(margin, label, list.indent + 2, width_));
    start = list.indent + 4;
    lead.assign(start, ' ');
  }
  std::string line;
  for (const Spans& spans : list.items) {
    const std::string item = painted(spans);
    if (!line.empty() && start + width_of(line) + width_of(item_separator) + width_of(item) > width_) {
      out_.write(hanging(lead, std::exchange(line, {}), start + 2, width_));
      lead.assign(start, ' ');
    }
    line.append(line.empty() ? "" : item_separator).append(item);
  }
  out_.write(hanging(lead, line, start + 2, width_));
}

void TextRenderer::write(const ItemList& list) {
  if (width_ > 0) return write_fitted(list);
  std::string line = std::string(list.indent, ' ') + painted(list.label);
  const std::size_t start = width_of(line) + list.overhang;
  std::size_t column = start;
  bool first_of_line = true;
  for (const Spans& spans : list.items) {
    const std::string item = painted(spans);
    if (!first_of_line && column + width_of(item_separator) + width_of(item) > text_width) {
      out_.write(line + '\n');
      line.assign(start, ' ');
      column = start;
    } else if (!first_of_line) {
      line += item_separator;
      column += width_of(item_separator);
    }
    line += item;
    column += width_of(item);
    first_of_line = false;
  }
  out_.write(line + '\n');
}

void TextRenderer::write(const TableBlock& block) {
  std::vector<Column> columns = block.columns;
  for (Column& column : columns) column.title = printable(column.title);
  Table table(std::move(columns));
  for (const std::vector<Spans>& row : block.rows) {
    std::vector<std::string> cells;
    cells.reserve(row.size());
    for (const Spans& cell : row) cells.push_back(painted(cell));
    table.row(std::move(cells));
  }
  if (width_ > 0) return print_fitted(table, out_, paint_, block.indent, width_, overflow_);
  table.print(out_, paint_, block.indent);
}

}  // namespace kparse::analysis
