// SPDX-License-Identifier: MIT
// The colour sequences are those of ECMA-48, section 8.3.117: 1 is bold, 31 is red, and 0 ends both.
#include "analysis/render/page.h"

#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

#include "kparse/analysis/render.h"

namespace kparse::analysis {
namespace {

using Pieces = std::vector<std::pair<std::string, Style>>;

Pieces pieces_of(const Spans& spans) {
  Pieces pieces;
  for (const Span& span : spans) pieces.emplace_back(span.text, span.style);
  return pieces;
}

template <class T>
const T& block_at(const Document& document, std::size_t index) {
  return std::get<T>(document.sections.at(0).blocks.at(index));
}

std::string rendered(const Document& document, bool color) {
  StringOutput out;
  EXPECT_TRUE(render_text(document, color, out).ok());
  return out.text();
}

TEST(PageTest, EveryStyleBecomesASpan) {
  for (const Style style :
       {Style::bold, Style::dim, Style::red, Style::green, Style::yellow, Style::blue, Style::cyan}) {
    Document document;
    Page(document).line(2, "a {} c", styled(style, "b"));
    EXPECT_EQ(pieces_of(block_at<Line>(document, 0).text),
              (Pieces{{"a ", Style::plain}, {"b", style}, {" c", Style::plain}}));
    EXPECT_EQ(block_at<Line>(document, 0).indent, 2U);
  }
}

TEST(PageTest, EveryKindOfBlockHasSpans) {
  const std::string marked = styled(Style::red, "x");
  Document document;
  Page page(document);
  page.heading(marked);
  page.paragraph(marked, 0, marked);
  page.items(0, marked, {marked});
  Table table({{"title"}});
  table.row({marked});
  page.table(table);
  for (const Spans& spans :
       {block_at<Heading>(document, 0).text, block_at<Paragraph>(document, 1).lead,
        block_at<Paragraph>(document, 1).text, block_at<ItemList>(document, 2).label,
        block_at<ItemList>(document, 2).items.at(0), block_at<TableBlock>(document, 3).rows.at(0).at(0)})
    EXPECT_EQ(pieces_of(spans), (Pieces{{"x", Style::red}}));
}

TEST(PageTest, ASectionWithoutBlocksIsLeftOut) {
  Document document;
  Page page(document);
  page.section("empty");
  page.section("filled");
  page.blank();
  page.blank();
  page.section("last");
  ASSERT_EQ(document.sections.size(), 1U);
  EXPECT_EQ(document.sections[0].id, "filled");
  EXPECT_EQ(document.sections[0].blocks.size(), 2U);
}

TEST(PageTest, SequencesThatAreNoMarksStayText) {
  Document document;
  Page page(document);
  page.line(0, Style::plain, "\x1b[2J\x1b]0;title\x07\r\x1b[31");
  page.line(0, Style::plain, printable("\x1b[31mred\x1b[0m"));
  EXPECT_EQ(rendered(document, true), "\\x1b[2J\\x1b]0;title\\x07\\x0d\\x1b[31\n\\x1b[31mred\\x1b[0m\n");
}

TEST(TextRendererTest, SpansHaveColoursOnlyOnRequest) {
  Document document;
  document.block(Line{{{"a ", Style::plain}, {"b", Style::red}, {"c", Style::bold}}, 2});
  EXPECT_EQ(rendered(document, false), "  a bc\n");
  EXPECT_EQ(rendered(document, true), "  a \x1b[31mb\x1b[0m\x1b[1mc\x1b[0m\n");
}

TEST(TextRendererTest, SequencesInADocumentThatAProgramBuiltStayText) {
  const Spans red{{"\x1b[31m"}};
  Document document;
  document.block(Heading{red});
  document.block(Line{red});
  document.block(Paragraph{red, red});
  document.block(ItemList{red, {red, red}});
  document.block(TableBlock{{{"\x1b[31m"}}, {{red}}});
  EXPECT_EQ(rendered(document, false), R"(\x1b[31m
\x1b[31m
\x1b[31m\x1b[31m
\x1b[31m\x1b[31m · \x1b[31m
\x1b[31m
\x1b[31m
)");
  EXPECT_EQ(rendered(document, true).find("\x1b[31m"), std::string::npos);
}

}  // namespace
}  // namespace kparse::analysis
