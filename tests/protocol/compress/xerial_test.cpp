// SPDX-License-Identifier: MIT
// Source of the bytes: snappy-java's SnappyOutputStream, and snappy's format_description.txt.
#include "kparse/xerial.h"

#include <gtest/gtest.h>

#include "support.h"

namespace kparse::test {
namespace {

std::string after_xerial_header(const std::string& hex) {
  return std::string(text(from_hex("82534e4150505900 00000001 00000001" + hex)));
}

TEST(XerialCalls, WriteWhatSnappyJavaWrites) {
  EXPECT_EQ(encode_xerial("hello").data, after_xerial_header("00000007 051068656c6c6f"));
  EXPECT_EQ(encode_xerial(view("hello"), 3).data, after_xerial_header("00000005 030868656c 00000004 02046c6f"));
  EXPECT_EQ(encode_xerial("").data, after_xerial_header(""));
  EXPECT_FALSE(encode_xerial(Bytes()).error);
  EXPECT_EQ(encode_xerial("hello", 0).error.code, Code::badValue);
  // The first block declares 32 KiB.
  EXPECT_EQ(encode_xerial(sample(100'000)).data.substr(20, 3), "\x80\x80\x02");
}

TEST(XerialCalls, ReadFramedAndRawSnappy) {
  EXPECT_EQ(decode_xerial(after_xerial_header("00000005 030868656c 00000004 02046c6f")).data, "hello");
  EXPECT_EQ(decode_xerial(from_hex("051068656c6c6f")).data, "hello");
  const auto [nothing, error] = decode_xerial(after_xerial_header(""));
  EXPECT_EQ(nothing, "");
  EXPECT_FALSE(error);
  const std::string large = sample(100'000);
  EXPECT_EQ(decode_xerial(encode_xerial(large).data).data, large);
}

TEST(XerialCalls, AnErrorKeepsTheBlocksBeforeIt) {
  const auto [start, error] = decode_xerial(after_xerial_header("00000005 030868656c 00000004 02046c"));
  EXPECT_EQ(start, "hel");
  EXPECT_EQ(error.code, Code::truncated);
  EXPECT_EQ(error.offset, 29U);
  EXPECT_EQ(decode_xerial("").error.code, Code::truncated);
  EXPECT_EQ(decode_xerial(encode_xerial("hello").data, {.max_out = 4}).error.code, Code::tooLarge);
}

}  // namespace
}  // namespace kparse::test
