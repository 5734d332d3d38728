// SPDX-License-Identifier: MIT
#include "base/support/format.h"

#include <gtest/gtest.h>

#include <limits>
#include <set>
#include <string>
#include <vector>

namespace kparse {
namespace {

TEST(FormatText, TakesEveryKindOfString) {
  const char* const pointer = "b";
  EXPECT_EQ(format_text("{}{}{:>3}{}", "a", pointer, std::string("c"), std::string_view("d\0e", 3)),
            std::string("ab  cd\0e", 8));
}

TEST(FormatText, DoesNotInterpretItsArguments) {
  EXPECT_EQ(format_text("{}", "{} {0}"), "{} {0}");
  EXPECT_EQ(join_text(std::vector<std::string>{"{", "", "}"}, "{}"), "{{}{}}");
}

TEST(FormatText, JoinsRangesOfAnyLength) {
  EXPECT_EQ(join_text(std::set<int>{}, ", "), "");
  EXPECT_EQ(join_text(std::set{7}, ", "), "7");
  EXPECT_EQ(join_text(std::set{2, -1}, ", "), "-1, 2");
}

// Saved shards have their thresholds in this notation, and merge only if these are equal. The expected values are those
// of Python's repr(), without its ".0".
TEST(FormatText, UsesAnExponentOnlyForExtremeNumbers) {
  EXPECT_EQ(decimal_text(0), "0");
  EXPECT_EQ(decimal_text(100'000), "100000");
  EXPECT_EQ(decimal_text(-0.0001), "-0.0001");
  EXPECT_EQ(decimal_text(0.00012345678901234567), "0.00012345678901234567");
  EXPECT_EQ(decimal_text(0.00001), "1e-05");
  EXPECT_EQ(decimal_text(9'999'999'999'999'998.0), "9999999999999998");
  EXPECT_EQ(decimal_text(1e16), "1e+16");
  EXPECT_EQ(decimal_text(std::numeric_limits<double>::lowest()), "-1.7976931348623157e+308");
  EXPECT_EQ(decimal_text(std::numeric_limits<double>::infinity()), "inf");
}

}  // namespace
}  // namespace kparse
