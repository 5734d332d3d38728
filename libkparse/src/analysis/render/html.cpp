// SPDX-License-Identifier: MIT
#include "analysis/render/html.h"

#include <array>
#include <variant>

#include "analysis/render/text.h"

namespace kparse::analysis {

std::string html_text(std::string_view text) {
  std::string escaped;
  for (const char c : printable(text)) {
    switch (c) {
      case '&':
        escaped += "&amp;";
        break;
      case '<':
        escaped += "&lt;";
        break;
      case '>':
        escaped += "&gt;";
        break;
      case '"':
        escaped += "&quot;";
        break;
      case '\'':
        escaped += "&#39;";
        break;
      default:
        escaped += c;
    }
  }
  return escaped;
}

void HtmlRenderer::block(const Block& block) {
  std::visit([this](const auto& content) { write(content); }, block);
}

void HtmlRenderer::write(const Spans& spans) {
  static constexpr std::array<std::string_view, 8> classes = {"",      "bold",   "dim",  "red",
                                                              "green", "yellow", "blue", "cyan"};
  for (const Span& span : spans) {
    if (span.style == Style::plain) {
      out_ += html_text(span.text);
      continue;
    }
    out_.append("<span class=\"").append(classes.at(static_cast<std::size_t>(span.style))).append("\">");
    out_ += html_text(span.text) + "</span>";
  }
}

void HtmlRenderer::write(const Heading& heading) {
  out_ += "<h3>";
  write(heading.text);
  out_ += "</h3>\n";
}

void HtmlRenderer::write(const Line& line) {
  out_ += "<p>";
  write(line.text);
  out_ += "</p>\n";
}

void HtmlRenderer::write(const Paragraph& paragraph) {
  out_ += "<p>";
  write(paragraph.lead);
  write(paragraph.text);
  out_ += "</p>\n";
}

void HtmlRenderer::write(const ItemList& list) {
  out_ += "<p><span class=\"bold\">";
  write(list.label);
  out_ += "</span>";
  for (const Spans& item : list.items) {
    if (&item != &list.items.front()) out_ += " · ";
    write(item);
  }
  out_ += "</p>\n";
}

void HtmlRenderer::write(const TableBlock& table) {
  constexpr std::size_t max_unwrapped_cell = 22;  // Bytes. Longer cells may wrap, so that the table fits the window.
  const auto end_of_tag = [&table](std::size_t i, bool wraps) {
    if (i < table.columns.size() && table.columns[i].align == Align::right)
      return wraps ? " class=\"n long\">" : " class=\"n\">";
    return wraps ? " class=\"long\">" : ">";
  };
  out_ += "<div class=\"scroll\"><table><thead><tr>";
  for (std::size_t i = 0; i < table.columns.size(); ++i)
    out_.append("<th").append(end_of_tag(i, false)).append(html_text(table.columns[i].title)).append("</th>");
  out_ += "</tr></thead><tbody>\n";
  for (const std::vector<Spans>& row : table.rows) {
    out_ += "<tr>";
    for (std::size_t i = 0; i < row.size(); ++i) {
      std::size_t size = 0;
      for (const Span& span : row[i]) size += span.text.size();
      out_.append("<td").append(end_of_tag(i, size > max_unwrapped_cell));
      write(row[i]);
      out_ += "</td>";
    }
    out_ += "</tr>\n";
  }
  out_ += "</tbody></table></div>\n";
}

}  // namespace kparse::analysis
