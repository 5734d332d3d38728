// SPDX-License-Identifier: MIT
#include "kparse/convert.h"

#include <gtest/gtest.h>

#include <utility>

namespace kparse {
namespace {

Bytes bytes_in(std::string_view s) { return {reinterpret_cast<const std::uint8_t*>(s.data()), s.size()}; }

TEST(Convert, Base64MatchesRfc4648) {
  const std::pair<std::string, std::string> vectors[] = {{"", ""},
                                                         {"f", "Zg=="},
                                                         {"fo", "Zm8="},
                                                         {"foo", "Zm9v"},
                                                         {"foob", "Zm9vYg=="},
                                                         {"fooba", "Zm9vYmE="},
                                                         {"foobar", "Zm9vYmFy"}};
  for (const auto& [plain, padded] : vectors) {
    const std::string unpadded = padded.substr(0, padded.find('='));
    EXPECT_EQ(base64_text(bytes_in(plain)), padded);
    EXPECT_EQ(base64_text(bytes_in(plain), Base64::url), unpadded);
    EXPECT_EQ(from_base64(padded), plain);
    EXPECT_EQ(from_base64(padded, Base64::url), plain);
    EXPECT_EQ(from_base64(unpadded, Base64::url), plain);
  }
  EXPECT_EQ(base64_text(bytes_in("\xfb\xff")), "+/8=");
  EXPECT_EQ(base64_text(bytes_in("\xfb\xff"), Base64::url), "-_8");
}

TEST(Convert, RejectsMalformedBase64) {
  for (const char* text : {"Z", "Zg", "Zg=", "Z===", "====", "Zg=a", "-_8=", "Zm 9", "Zm\xc3\xa4"})
    EXPECT_EQ(from_base64(text), std::nullopt) << text;
  for (const char* text : {"Z", "Zg=", "+/8", "Zm9v=="})
    EXPECT_EQ(from_base64(text, Base64::url), std::nullopt) << text;
}

TEST(Convert, Hex) {
  EXPECT_EQ(to_hex(bytes_in("\x01\xab\xf0")), "01abf0");
  std::uint8_t out[2] = {};
  ASSERT_TRUE(read_hex("aB09", out));
  EXPECT_EQ(text(out), "\xab\x09");
  for (const char* text : {"abc", "0g", "G0", "/0", ":0", "@0", "`0"}) EXPECT_FALSE(read_hex(text, out)) << text;
}

TEST(Convert, Uuid) {
  const std::array<std::uint8_t, 16> metadata_topic{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1};
  EXPECT_EQ(uuid_text(metadata_topic.data()), "AAAAAAAAAAAAAAAAAAAAAQ");  // Kafka's Uuid.METADATA_TOPIC_ID
  EXPECT_EQ(uuid_from_text("AAAAAAAAAAAAAAAAAAAAAQ"), metadata_topic);
  EXPECT_EQ(uuid_from_text("AAAAAAAAAAAAAAAAAAAAAQ=="), metadata_topic);
  for (const char* text :
       {"", "AAAAAAAAAAAAAAAAAAAAAQA", "AAAAAAAAAAAAAAAAAAAAAQAA", "AAAAAAAAAAAAAAAAAAAA+Q", "AAAAAAAAAAAAAAAAAAAA=="})
    EXPECT_EQ(uuid_from_text(text), std::nullopt) << text;
  std::string dashed(dashed_uuid_size, ' ');
  write_dashed_uuid(metadata_topic.data(), dashed.data());
  EXPECT_EQ(dashed, "00000000-0000-0000-0000-000000000001");
}

TEST(Convert, Endpoints) {
  EXPECT_EQ(host_of("10.0.0.1:9092"), "10.0.0.1");
  EXPECT_EQ(host_of("[::1]:9092"), "::1");
  EXPECT_EQ(host_of("[::1]"), "::1");
  EXPECT_EQ(host_of("broker"), "broker");
  EXPECT_EQ(host_of(""), "");
  EXPECT_EQ(without_port("[::1]:9092"), "[::1]");
}

}  // namespace
}  // namespace kparse
