// SPDX-License-Identifier: MIT
#include "analysis/render/json_text.h"

#include <gtest/gtest.h>

#include <string>
#include <utility>

namespace kparse::analysis {
namespace {

std::string json_as_text(const std::string& json) {
  StringOutput out;
  write_json_as_text(out, json, 0, Painter(false));
  return out.text();
}

TEST(JsonAsText, ListsHaveTheirSizeAndScalarsShareALine) {
  EXPECT_EQ(json_as_text(R"({"a":[1,"x,]",null],"b":[{"c":1,"d":[]},["e",2.5]], "f":{"errorCode":3}})"),
            "a  [1, x,], null]\n"
            "b  2\n"
            "  - c  1\n"
            "    d  []\n"
            "  -   [e, 2.5]\n"
            "f\n"
            "  errorCode  3 (UNKNOWN_TOPIC_OR_PARTITION)\n");
}

// Strings are scanned in blocks of 16 bytes.
TEST(JsonAsText, EscapesAtEveryPosition) {
  for (const auto& [escaped, shown] : {std::pair(R"(\")", R"(")"),
                                       {R"(\\)", R"(\)"},
                                       {R"(\\\")", R"(\")"},
                                       {R"(\"\\\\)", R"("\\)"},
                                       {R"(\u001b)", R"(\x1b)"},
                                       {"é", "é"},
                                       {"\x7f", R"(\x7f)"},
                                       {"\xef\xbb\xbf", "\\u{feff}"}}) {
    for (std::size_t size = 0; size < 40 * 40; ++size) {
      const std::string before(size % 40, 'a'), after(size / 40, 'z');
      const auto around = [&](std::string start, std::string_view middle, const char* end) {
        return start.append(before).append(middle).append(after).append(end);
      };
      ASSERT_EQ(json_as_text(around(R"({"k":")", escaped, R"(","next member":[{"n":1}]})")),
                around("k  ", shown, "\nnext member  1\n  - n  1\n"));
    }
  }
}

TEST(JsonAsText, LongTextIsWhole) {
  std::string escaped, plain;
  for (int i = 0; i < 10'000; ++i) {
    escaped += R"(ab\")";
    plain += R"(ab")";
  }
  EXPECT_EQ(json_as_text(R"({"k":")" + escaped + R"("})"), "k  " + plain + "\n");
}

TEST(JsonAsText, WhatIsNoObjectStays) {
  for (const std::string json : {"", "[1]", "{", R"({"a":"b\)", R"({"a":[})", "{}}"})
    EXPECT_EQ(json_as_text(json), json + "\n");
}

}  // namespace
}  // namespace kparse::analysis
