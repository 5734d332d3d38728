// SPDX-License-Identifier: MIT
#include "process/time_text.h"
#include "options/parse.h"
#include "analysis/pipeline/selection_values.h"

#include <gtest/gtest.h>

#include <cstdint>

namespace kparse::cli {
namespace {

TEST(ParseSize, UnitsAndLimits) {
  EXPECT_EQ(parse_size("0"), 0u);
  EXPECT_EQ(parse_size("4096"), 4096u);
  EXPECT_EQ(parse_size("64k"), 65536u);
  EXPECT_EQ(parse_size("256M"), 268435456u);
  EXPECT_EQ(parse_size("256MiB"), 268435456u);
  EXPECT_EQ(parse_size("2GB"), 2'000'000'000u);
  EXPECT_EQ(parse_size("18446744073709551615"), UINT64_MAX);
  for (const char* same : {"256m", "256 MiB", "256Mi", "0.25G"}) EXPECT_EQ(parse_size(same), 268435456u) << same;
  for (const char* wrong : {"", "M", "-1", "1.5", "1X", "1.M", "1,5M", "18446744073709551616", "18446744073709551615K"})
    EXPECT_FALSE(parse_size(wrong)) << wrong;
}

/// The forms that need no capture.
std::optional<std::int64_t> parse_time(std::string_view text) {
  const auto time = parse_typed_time(text);
  const bool whole = time && (time->kind == TypedTime::Kind::absolute || time->kind == TypedTime::Kind::small_number);
  return whole ? std::optional(time->ns) : std::nullopt;
}

TEST(ParseTime, WaysToWriteOne) {
  constexpr std::int64_t noon = 1'714'564'800'000'000'000;  // date -u -d 2024-05-01T12:00:00Z +%s
  EXPECT_EQ(parse_time("2024-05-01T12:00:00Z"), noon);
  EXPECT_EQ(parse_time("2024-05-01 12:00"), noon);
  EXPECT_EQ(parse_time("2024-05-01T12:00:00.25"), noon + 250'000'000);
  EXPECT_EQ(parse_time("2024-05-01T12:00:00.1234567891Z"), noon + 123'456'789);
  EXPECT_EQ(parse_time("2024-05-01T14:00:00+02:00"), noon);
  EXPECT_EQ(parse_time("2024-05-01T06:30:00-0530"), noon);
  EXPECT_EQ(parse_time("2024-05-01"), noon - 43'200'000'000'000);
  EXPECT_EQ(parse_time("1714564800"), noon);
  EXPECT_EQ(parse_time("1714564800.5"), noon + 500'000'000);
  for (const char* same : {"[2024-05-01 12:00:00,000]", "2024/05/01 12:00:00", "2024-05-01 12:00:00 UTC", "20240501T120000Z",
                           "2024-05-01 14:00:00 +0200 CEST", "2024-05-01 13:00+01", "May  1, 2024 12:00:00.000000000 UTC",
                           "Wed May 01 12:00:00 UTC 2024", "Wed, 01 May 2024 12:00:00 GMT", "1714564800000",
                           "Wed  1 May 12:00:00 UTC 2024", "1 may 2024 12:00", "202405011200", "2024-5-1T1200",
                           "Weds, 1 May, 2024 12:00", "May 1, 12:00:00 2024", "2024-05-01T11:59:60Z",
                           "CreateTime:1714564800000", "1714564800000000", "1714564800000000000"})
    EXPECT_EQ(parse_time(same), noon) << same;
  EXPECT_EQ(parse_duration("3 min 20 s"), 200'000'000'000);
  EXPECT_EQ(parse_duration("1.5ms"), 1'500'000);
  for (const char* wrong : {"", "5", "1,500 ms", "s", "999999d"}) EXPECT_FALSE(parse_duration(wrong)) << wrong;
  for (const char* wrong : {"2024-05-01 12:00:00 CST", "01/05/2024", "", "now", "2024-13-01", "2024-02-30", "2024-05-01T25:00Z", "2024-05-01T12:00:00X",
                            "2024-05-01T12:00:00+2", "1714564800.", "-5", "99999999999999", "9999-01-01", "2024-05-01T130", "2024-05-01 12:60",
                            "2024-05-01 12:00.5", "2024-05-01 12:00+130", "2024111T1200", "May 01 12:00:00",
                            "2024-05-01 12:00:2", "2024-05-01 12:3+01:00", "2024-05-011200"})
    EXPECT_FALSE(parse_time(wrong)) << wrong;
}

TEST(ParsePorts, ListsAndRanges) {
  PortSet ports;
  EXPECT_TRUE(parse_ports("9092", ports));
  EXPECT_TRUE(parse_ports("19092-19094", ports));
  for (const int port : {9092, 19092, 19094}) EXPECT_TRUE(ports.has(static_cast<std::uint16_t>(port))) << port;
  for (const int port : {9091, 9093, 19091, 19095}) EXPECT_FALSE(ports.has(static_cast<std::uint16_t>(port))) << port;
  for (const char* wrong : {"", "x", "70000", "5-4", "1-", "-1", "1-2-3"})
    EXPECT_FALSE(parse_ports(wrong, ports)) << wrong;
}

TEST(ParseTopicId, BothSpellings) {
  // Kafka's Uuid.METADATA_TOPIC_ID and its toString().
  const auto id = topic_id_of("AAAAAAAAAAAAAAAAAAAAAQ");
  ASSERT_TRUE(id);
  EXPECT_EQ((*id)[15], 1);
  EXPECT_EQ((*id)[14], 0);
  EXPECT_EQ(topic_id_of("00000000-0000-0000-0000-000000000001"), id);
  EXPECT_EQ(topic_id_of("-_-_-_-_-_-_-_-_-_-_-w"), topic_id_of("fbffbffbffbffbffbffbffbffbffbffb"));
  for (const char* wrong : {"", "AAAAAAAAAAAAAAAAAAAAA", 
                            "000000000000000000000000000000001", "xyz"})
    EXPECT_FALSE(topic_id_of(wrong)) << wrong;
}

}  // namespace
}  // namespace kparse::cli
