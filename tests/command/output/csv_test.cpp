// SPDX-License-Identifier: MIT
#include "analysis/render/csv.h"

#include <gtest/gtest.h>

#include <functional>
#include <limits>
#include <string>

#include "process/diagnostics.h"
#include "process/file_output.h"

namespace kparse::cli {
namespace {

std::string written(const std::function<void(Csv&)>& write) {
  Diagnostics diagnostics;
  FileOutput out(diagnostics);
  testing::internal::CaptureStdout();
  if (out.open("")) {
    Csv csv(out);
    write(csv);
    EXPECT_TRUE(out.commit());
  }
  return testing::internal::GetCapturedStdout();
}

TEST(CsvTest, QuotesAsRfc4180Says) {
  EXPECT_EQ(written([](Csv& csv) {
              csv.text("plain").text("a,b").text("say \"hi\"").text("two\nlines").text("").end_row();
              csv.number(-5).number(2.5).empty().number(std::numeric_limits<double>::quiet_NaN()).end_row();
            }),
            "plain,\"a,b\",\"say \"\"hi\"\"\",\"two\nlines\",\r\n-5,2.5,,\r\n");
}

/// Without its line end.
std::string one_row(const std::function<void(Csv&)>& write) {
  const std::string line = written([&write](Csv& csv) {
    write(csv);
    csv.end_row();
  });
  EXPECT_TRUE(line.ends_with("\r\n")) << line;
  return line.substr(0, line.size() - 2);
}

std::string second_cell(std::string_view text) {
  return one_row([text](Csv& csv) { csv.empty().text(text); }).substr(1);
}

TEST(CsvTest, TextIsNeverAFormula) {
  for (const std::string text : {"=1+1", "=1", "@x", "\tx", "\t-1", " =1", "-1+2", "-inf", "-", "+", "--1", "-1e", "-.",
                                 "-e5", "-A1", "-1 ", "-1.2.3"})
    EXPECT_EQ(second_cell(text), "\"'" + text + '"');
  EXPECT_EQ(second_cell("a=b"), "a=b");
}

TEST(CsvTest, ANumberIsNoFormula) {
  for (const char* text : {"-12.5", "+1", "-0", "-1e5", "-1.5E-3", "-.5", "-5.", " -1"})
    EXPECT_EQ(second_cell(text), text);
  // With a decimal comma and no semicolon, the unmarked line would be the formula -1,1+1.
  EXPECT_EQ(one_row([](Csv& csv) { csv.text("-1").text("1+1"); }), "\"'-1\",1+1");
}

// A spreadsheet that splits at semicolons takes the quote after a comma for text.
TEST(CsvTest, NoFormulaFollowsASemicolonOrALineBreak) {
  const auto cell = [](const char* text) { return one_row([text](Csv& csv) { csv.text(text); }); };
  EXPECT_EQ(cell("a;b"), "\"a;b\"");
  EXPECT_EQ(cell("a;=1+1;"), "\"a;'=1+1;\"");
  EXPECT_EQ(cell(";+A1;-1+2;@x"), "\";'+A1;'-1+2;'@x\"");
  EXPECT_EQ(cell("a;-1\n+2.5"), "\"a;-1\n+2.5\"");
  EXPECT_EQ(cell("a;\"=1\""), "\"a;'\"\"=1\"\"\"");
  EXPECT_EQ(cell("a\r\n=1\r=2"), "\"a\r\n'=1\r'=2\"");
  EXPECT_EQ(cell("a\t=1"), "\"a\t=1\"");
}

}  // namespace
}  // namespace kparse::cli
