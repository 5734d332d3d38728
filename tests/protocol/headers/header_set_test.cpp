// SPDX-License-Identifier: MIT
// Source of the bytes: Kafka's documentation, "Record" and "Record Header".
#include "kparse/header_set.h"

#include <gtest/gtest.h>

#include "kparse/headers.h"
#include "support.h"

namespace kparse::test {
namespace {

void expect_both_ways(const HeaderSet& headers, const Blob& bytes) {
  const auto encoded = encode_header_set(headers);
  EXPECT_FALSE(encoded.error) << encoded.error;
  EXPECT_EQ(to_hex(view(encoded.data)), to_hex(bytes));
  for (const auto& decoded : {decode_header_set(bytes), decode_header_set(string(bytes))}) {
    EXPECT_FALSE(decoded.error) << decoded.error;
    EXPECT_EQ(decoded.data, headers);
  }
}

TEST(HeaderSet, KeepsOrderAndEmptyApartFromNull) {
  const Blob record = vector("rec0");
  expect_both_ways({{"a", "1"}, {"a", std::nullopt}, {"b", ""}}, Blob(record.begin() + 10, record.end()));
  expect_both_ways({{"h", "x"}}, from_hex("02 0268 0278"));
  expect_both_ways({{"h", nullptr}}, from_hex("02 0268 01"));
  expect_both_ways({{"", std::string("\0", 1)}}, from_hex("02 00 0200"));
  expect_both_ways({}, from_hex("00"));
}

TEST(HeaderSet, LengthsCountBytesAndGrowAt64) {
  expect_both_ways({{"\xc3\xa9", std::string(63, 'f')}}, from_hex("02 04c3a9 7e" + std::string(126, '6')));
  expect_both_ways({{"h", std::string(64, 'f')}}, from_hex("02 0268 8001" + std::string(128, '6')));
  expect_both_ways(HeaderSet(64, {"", ""}), from_hex("8001" + std::string(256, '0')));
}

TEST(HeaderSet, ConvertsToAndFromHeaders) {
  const HeaderSet original = {{"a", ""}, {"b", std::nullopt}};
  HeaderSet copy;
  {
    Headers headers;
    for (const OwnedHeader& header : original) ASSERT_EQ(headers.add(header.view()), HeadersStatus::ok);
    copy = HeaderSet(headers.begin(), headers.end());
  }
  EXPECT_EQ(copy, original);
  copy[0].value.reset();
  EXPECT_NE(copy, original);
}

TEST(HeaderSet, AnErrorKeepsTheHeadersBeforeIt) {
  const struct {
    const char* hex;
    Code code;
    std::uint64_t offset;
    HeaderSet kept;
  } cases[] = {{"", Code::truncated, 0, {}},
               {"ffffffffff01", Code::badVarint, 0, {}},
               {"01 0268 0278", Code::badCount, 1, {}},
               {"04 0268 0278 0269 0478", Code::badLength, 5, {{"h", "x"}}},
               {"02 01 0278", Code::badLength, 1, {}},
               {"02 0268 0278 0269 00", Code::surplus, 5, {{"h", "x"}}}};
  for (const auto& expected : cases) {
    const auto [headers, error] = decode_header_set(from_hex(expected.hex));
    EXPECT_EQ(error.code, expected.code) << expected.hex;
    EXPECT_EQ(error.offset, expected.offset) << expected.hex;
    EXPECT_EQ(headers, expected.kept) << expected.hex;
  }
}

}  // namespace
}  // namespace kparse::test
