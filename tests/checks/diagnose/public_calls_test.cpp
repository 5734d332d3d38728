// SPDX-License-Identifier: MIT
// The calls of kparse/diagnosis.h. Source of the right bytes: Kafka's documentation, "Record Header",
// and snappy-java's SnappyOutputStream.
#include <gtest/gtest.h>

#include <string>

#include "kparse/convert.h"
#include "kparse/diagnosis.h"
#include "kparse/header_set.h"

namespace kparse::test {
namespace {

std::string unspaced_hex(std::string hex) {
  std::erase(hex, ' ');
  std::string bytes(hex.size() / 2, '\0');
  EXPECT_TRUE(read_hex(hex, reinterpret_cast<std::uint8_t*>(bytes.data())));
  return bytes;
}

TEST(DiagnoseHeaderSet, RightBytesHaveNoMistake) {
  for (const char* hex : {"00", "06 0261 0231 0261 01 0262 00", "8200 0268 0278"}) {
    const auto [mistakes, error] = diagnose_header_set(unspaced_hex(hex));
    EXPECT_TRUE(mistakes.empty() && !error) << hex;
  }
}

TEST(DiagnoseHeaderSet, NamesTheMistakeInTermsOfTheSet) {
  const struct {
    const char *hex, *kind, *field;
    std::uint64_t offset, length;
    const char* expected;
  } cases[] = {{"01 046964 0a68656c6c6f", "not-zigzag", "headers", 0, 1, "02"},
               {"00000001 046964 0a68656c6c6f", "width", "headers", 0, 4, "02"},
               {"02 00026964 0a68656c6c6f", "width", "headers[0].key", 1, 2, "04"},
               {"04 046964 0b68656c6c6f20776f726c64 0261 0162", "not-zigzag", "headers[0].value", 4, 1, "16"},
               {"06 046964 0a68656c6c6f 046964 0a68656c6c6f", "wrong-count", "headers", 0, 1, "04"},
               {"01 046964 00", "not-zigzag", "headers", 0, 1, "02"},
               {"0001 046964 00", "width", "headers", 0, 2, "02"},
               {"02 026964 0568656c6c6f", "not-zigzag", "headers[0].key", 1, 1, "04"},
               // Padded varints, which are no mistake.
               {"00000001 84006964 8a0068656c6c6f", "width", "headers", 0, 4, "02"},
               {"02 84808080006964 858080800068656c6c6f", "not-zigzag", "headers[0].value", 8, 5, "0a"},
               {"8a00 84006964 8a0068656c6c6f 84006964 8000 84006964 8000", "wrong-count", "headers", 0, 2, "06"},
               {"", "missing-field", "headers", 0, 0, "00"}};
  for (const auto& planted : cases) {
    SCOPED_TRACE(planted.hex);
    const std::string bytes = unspaced_hex(planted.hex);
    const auto [mistakes, error] = diagnose_header_set(bytes);
    EXPECT_EQ(error.code, decode_header_set(bytes).error.code);
    ASSERT_FALSE(mistakes.empty());
    const Mistake& mistake = mistakes[0];
    EXPECT_EQ(mistake.kind, planted.kind) << mistake.message;
    EXPECT_EQ(mistake.field, planted.field);
    EXPECT_EQ(mistake.offset, planted.offset);
    EXPECT_EQ(mistake.length, planted.length);
    EXPECT_EQ(mistake.expected, planted.expected);
    EXPECT_EQ(mistake.excerpt_offset, 0U);
    EXPECT_EQ(unspaced_hex(mistake.excerpt), bytes.substr(0, mistake.excerpt.size() / 2));
  }
}

TEST(DiagnoseHeaderSet, NeverBlamesAFieldOutsideTheSet) {
  const std::string right = unspaced_hex("06 046964 0a68656c6c6f 0261 01 0262 00");
  for (std::size_t at = 0; at < right.size(); ++at)
    for (const char byte : {'\x00', '\x01', '\x02', '\x05', '\x80', '\xff'})
      for (const std::string& bytes : {right.substr(0, at) + byte + right.substr(at + 1), right.substr(0, at) + byte}) {
        const auto [mistakes, error] = diagnose_header_set(bytes);
        EXPECT_EQ(mistakes.empty(), !error);
        for (const Mistake& mistake : mistakes) {
          EXPECT_TRUE(mistake.field.starts_with("headers")) << mistake.field;
          EXPECT_EQ(mistake.message.find("records["), std::string::npos) << mistake.message;
          EXPECT_LE(mistake.offset + mistake.length, bytes.size());
          EXPECT_EQ(unspaced_hex(mistake.excerpt), bytes.substr(mistake.excerpt_offset, mistake.excerpt.size() / 2));
        }
      }
}

TEST(DiagnoseXerial, NamesTheMistake) {
  const std::string header = "82534e4150505900 00000001 00000001", block = "051068656c6c6f";
  const auto [mistakes, error] = diagnose_xerial(unspaced_hex(header + "07000000" + block));
  EXPECT_EQ(error.code, Code::truncated);
  ASSERT_EQ(mistakes.size(), 1U);
  EXPECT_EQ(mistakes[0].kind, "block-length");
  EXPECT_EQ(mistakes[0].offset, 16U);
  EXPECT_EQ(mistakes[0].expected, "00000007");

  const std::string right = unspaced_hex(header + "00000007" + block);
  EXPECT_TRUE(diagnose_xerial(right).data.empty() && !diagnose_xerial(right).error);
  const auto limited = diagnose_xerial(right, {.max_out = 4});
  EXPECT_EQ(limited.error.code, Code::tooLarge);
  EXPECT_TRUE(limited.data.empty());
  EXPECT_EQ(diagnose_xerial("").data.at(0).kind, "unexplained");
}

}  // namespace
}  // namespace kparse::test
