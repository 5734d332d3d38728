// SPDX-License-Identifier: MIT
#include "analysis/render/page.h"

#include <algorithm>

namespace kparse::analysis {
namespace {

Spans spans_of(std::string_view text) {
  Spans spans;
  for (Style style = Style::plain; !text.empty();) {
    const std::size_t mark = std::min(text.find('\x1b'), text.size());
    if (mark > 0) spans.push_back({printable(text.substr(0, mark)), style});
    text.remove_prefix(mark);
    if (text.empty() || take_style(text, style)) continue;
    spans.push_back({printable(text.substr(0, 1)), style});
    text.remove_prefix(1);
  }
  return spans;
}

std::vector<Spans> spans_of_each(const std::vector<std::string>& texts) {
  std::vector<Spans> all;
  all.reserve(texts.size());
  for (const std::string& text : texts) all.push_back(spans_of(text));
  return all;
}

}  // namespace

void Page::add(const Block& block) {
  if (!next_section_.empty()) visitor_.section(std::exchange(next_section_, {}));
  visitor_.block(block);
}

void Page::blank() { add(Blank{}); }

void Page::title(std::string_view text, std::size_t indent) {
  blank();
  heading(styled(Style::bold, text), indent);
}

void Page::heading(std::string_view text, std::size_t indent) { add(Heading{spans_of(text), indent}); }

void Page::line(std::size_t indent, Style style, std::string_view text) {
  add(Line{spans_of(styled(style, text)), indent});
}

void Page::paragraph(std::string_view text, std::size_t indent, std::string_view lead) {
  Paragraph block{spans_of(lead), {}, indent};
  block.text = spans_of(text);
  add(std::move(block));
}

void Page::items(std::size_t indent, std::string_view label, const std::vector<std::string>& items,
                 std::size_t overhang) {
  ItemList block{spans_of(label), {}, indent, overhang};
  block.items = spans_of_each(items);
  add(std::move(block));
}

void Page::table(const Table& table, std::size_t indent) {
  TableBlock block{table.columns(), {}, indent};
  block.rows.reserve(table.size());
  for (const std::vector<std::string>& cells : table.rows()) block.rows.push_back(spans_of_each(cells));
  add(std::move(block));
}

}  // namespace kparse::analysis
