// SPDX-License-Identifier: MIT
// Text in a terminal of a known width.
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "analysis/render/fitted_table.h"
#include "analysis/render/page.h"
#include "analysis/render/reflow.h"
#include "kparse/analysis/render.h"

namespace kparse::analysis {
namespace {

using TextLines = std::vector<std::string>;

std::string fitted(const Document& document, std::size_t width) {
  StringOutput out;
  EXPECT_TRUE(render_text(document, false, width, out).ok());
  return out.text();
}

std::string fitted(std::vector<Column> columns, const std::vector<TextLines>& rows, std::size_t width) {
  Table table(std::move(columns));
  for (const TextLines& row : rows) table.row(row);
  Document document;
  Page(document).table(table, 0);
  return fitted(document, width);
}

TEST(ReflowTest, ANumberKeepsItsUnit) {
  EXPECT_EQ(reflow("it took 1.25 ms, or 12 %", 13, 13), (TextLines{"it took", "1.25 ms, or", "12 %"}));
  EXPECT_EQ(reflow("uses Fetch v18", 12, 12), (TextLines{"uses", "Fetch v18"}));
}

TEST(ReflowTest, ACommandStaysOnOneLineIfItCan) {
  EXPECT_EQ(reflow("see it (kparse records --topic a), then stop", 30, 30),
            (TextLines{"see it", "(kparse records --topic a),", "then stop"}));
}

TEST(ReflowTest, ALongCommandIsContinuedAsInAShell) {
  EXPECT_EQ(reflow("run kafka-topics.sh --describe --under-min-isr-partitions", 30, 30),
            (TextLines{"run", "kafka-topics.sh --describe \\", "--under-min-isr-partitions"}));
}

TEST(ReflowTest, EachLineClosesItsColours) {
  EXPECT_EQ(reflow(styled(Style::red, "one two"), 4, 4),
            (TextLines{styled(Style::red, "one"), styled(Style::red, "two")}));
}

TEST(ReflowTest, WideCharactersTakeTwoColumns) { EXPECT_EQ(reflow("日本 語", 6, 6), (TextLines{"日本", "語"})); }

TEST(ReflowTest, ALongNameIsIndentedLessAndNeverCut) {
  EXPECT_EQ(hanging("Note: ", "a 123456789 b", 6, 10), "Note: a\n 123456789\n      b\n");
  EXPECT_EQ(hanging("Note: ", "123456789012", 6, 10), "Note:\n123456789012\n");
}

TEST(FitTest, EmptyColumnsAreDroppedBeforeTheLastOnes) {
  Table table({{"name"}, {"a"}, {"b"}, {"c"}, key_column("d")});
  table.row({"x", "–", "2", "3", "4"});
  const auto dropped = [&table](std::size_t width) {
    StringOutput out;
    print_fitted(table, out, Painter(false), 0, width, Overflow::drop);
    out.flush();
    return std::string(out.text());
  };
  EXPECT_EQ(dropped(13), "name  b  c  d\nx     2  3  4\n");
  EXPECT_EQ(dropped(12), "name  b  d\nx     2  4\n");
}

TEST(FitTest, ALongNameMakesWayForKeyColumns) {
  EXPECT_EQ(fitted({{"name"}, key_column("twelve chars")}, {{"x", "1"}, {"long-name", "2"}}, 20),
            "name  twelve chars\nx     1\nlong-name\n      2\n");
}

TEST(FitTest, LinesAndListsHaveHangingIndents) {
  Document document;
  Page page(document);
  page.line(2, "one two three four five");
  page.items(0, "Note: ", {"one", "two", "three four five six"});
  EXPECT_EQ(fitted(document, 20),
            "  one two three four\n    five\n"
            "Note: one · two\n      three four\n        five six\n");
}

TEST(FitTest, ColumnsContinueUnderTheSameKey) {
  const std::vector<Column> columns = {
      {"topic"}, {"records", Align::right}, {"p50", Align::right}, related_column("max")};
  const std::vector<TextLines> rows = {{"orders", "12", "1 ms", "20 ms"}};
  EXPECT_EQ(fitted(columns, rows, 28), "topic   records   p50    max\norders       12  1 ms  20 ms\n");
  EXPECT_EQ(fitted(columns, rows, 27),
            "topic   records\norders       12\n\ntopic    p50    max\norders  1 ms  20 ms\n");
}

TEST(FitTest, TextWrapsInItsColumnOrMovesBelowTheRow) {
  const std::vector<Column> columns = {{"member"}, text_column("event")};
  const std::vector<TextLines> rows = {{"a", "left because the consumer was closed"}};
  EXPECT_EQ(fitted(columns, rows, 36), "member  event\na       left because the consumer\n        was closed\n");
  EXPECT_EQ(fitted(columns, rows, 35), "member\na\n    event: left because the\n      consumer was closed\n");
}

TEST(FitTest, ALongNameGetsALineOfItsOwn) {
  EXPECT_EQ(
      fitted({{"topic", Align::left, 8}, {"n", Align::right}}, {{"a", "1"}, {"a.very.long.topic.name", "22"}}, 24),
      "topic   n\na       1\na.very.long.topic.name\n       22\n");
}

}  // namespace
}  // namespace kparse::analysis
