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

TEST(CsvTest, TextIsNeverAFormula) {
  EXPECT_EQ(
      written([](Csv& csv) { csv.text("=1+1").text("+1").text("-1").text("@x").text("\tx").text("a=b").end_row(); }),
      "\"'=1+1\",\"'+1\",\"'-1\",\"'@x\",\"'\tx\",a=b\r\n");
}

// A spreadsheet that splits at semicolons takes the quote after a comma for text.
TEST(CsvTest, NoFormulaFollowsASemicolonOrALineBreak) {
  const auto cell = [](const char* text) { return written([text](Csv& csv) { csv.text(text); }); };
  EXPECT_EQ(cell("a;b"), "\"a;b\"");
  EXPECT_EQ(cell("a;=1+1;"), "\"a;'=1+1;\"");
  EXPECT_EQ(cell(";+1;-1;@x"), "\";'+1;'-1;'@x\"");
  EXPECT_EQ(cell("a;\"=1\""), "\"a;'\"\"=1\"\"\"");
  EXPECT_EQ(cell("a\r\n=1\r=2"), "\"a\r\n'=1\r'=2\"");
  EXPECT_EQ(cell("a\t=1"), "\"a\t=1\"");
}

}  // namespace
}  // namespace kparse::cli
