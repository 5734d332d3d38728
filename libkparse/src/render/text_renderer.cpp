// SPDX-License-Identifier: MIT
#include "render/text_renderer.h"

#include <utility>
#include <variant>
#include <vector>

#include "render/table.h"
#include "render/wrap.h"

namespace kparse::analysis {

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
  out_.write(std::string(indent, ' ') + painted(spans) + '\n');
}

void TextRenderer::write(const Paragraph& paragraph) {
  out_.write(wrapped(painted(paragraph.text), paragraph.indent, painted(paragraph.lead)));
}

void TextRenderer::write(const ItemList& list) {
  constexpr std::string_view separator = " · ";
  std::string line = std::string(list.indent, ' ') + painted(list.label);
  const std::size_t start = width_of(line) + list.overhang;
  std::size_t column = start;
  bool first_of_line = true;
  for (const Spans& spans : list.items) {
    const std::string item = painted(spans);
    if (!first_of_line && column + width_of(separator) + width_of(item) > text_width) {
      out_.write(line + '\n');
      line.assign(start, ' ');
      column = start;
    } else if (!first_of_line) {
      line += separator;
      column += width_of(separator);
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
  table.print(out_, paint_, block.indent);
}

}  // namespace kparse::analysis
