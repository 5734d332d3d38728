// SPDX-License-Identifier: MIT
// Estimates from the sizes of TLS records. The sizes are those of real clients and a Kafka 4 broker.
#include "model/network/record_pattern.h"

#include <gtest/gtest.h>

#include <sstream>
#include <string>

namespace kparse::model {
namespace {

/// ">85" is a record from the client, "<99" one from the server, "+20" a pause in milliseconds and "?" lost records.
RecordPattern pattern_of(const std::string& start, const std::string& repeated, int times) {
  std::string script = start;
  for (int n = 0; n < times; ++n) script += ' ' + repeated;
  std::istringstream words(script);
  RecordPattern pattern;
  Stamp now{1'000'000'000, 1, 0};
  bool after_gap = false;
  for (std::string word; words >> word;) {
    if (word == "?") {
      after_gap = true;
    } else if (word[0] == '+') {
      now.time_ns += std::stoll(word) * 1'000'000;
    } else {
      const auto size = static_cast<std::uint16_t>(std::stoi(word.substr(1)));
      pattern.add(word[0] == '>' ? Side::client : Side::server, {now, now, 0, size, 23, after_gap});
      after_gap = false;
    }
  }
  pattern.finish();
  return pattern;
}

Estimate estimate_of(const std::string& start, const std::string& repeated, int times, bool known_broker = false) {
  RecordPattern pattern = pattern_of(start, repeated, times);
  return pattern.take(pattern.role(known_broker));
}

std::vector<std::int64_t> repeated_ms(std::initializer_list<int> some, int times) {
  std::vector<std::int64_t> all;
  for (int n = 0; n < times; ++n)
    for (const int ms : some) all.push_back(ms * std::int64_t{1'000'000});
  return all;
}

TEST(RecordPattern, pipelined_java_requests_are_paired_in_order) {
  const Estimate e = estimate_of("", ">89 >300 >40 >200 >36 +1 >89 >250 >36 +4 <132 +2 <99 +300", 10);
  EXPECT_EQ(e.role, ClientRole::producer);
  EXPECT_EQ(e.requests, 20U);
  EXPECT_EQ(e.latencies_ns, repeated_ms({5, 6}, 10));
}

TEST(RecordPattern, responses_to_requests_from_before_the_capture_shift_nothing) {
  const Estimate e = estimate_of("<90 >200 +1 <90 +2 <90 +300", ">210 +3 <90 +300", 9);
  EXPECT_EQ(e.latencies_ns, repeated_ms({3}, 10));
}

TEST(RecordPattern, a_pipeline_that_never_empties_has_a_count_but_no_times) {
  const Estimate e = estimate_of("", ">89 >300 >36 +20 <99", 100);
  EXPECT_EQ(e.role, ClientRole::producer);
  EXPECT_EQ(e.requests, 100U);
  EXPECT_EQ(e.unpaired, 100U);
  EXPECT_TRUE(e.latencies_ns.empty());
}

TEST(RecordPattern, a_miscounted_or_lost_record_does_not_shift_later_pairs) {
  for (const char* const start : {">200 +3 <90 +300 >1203 >2389 +3 <90 +300", ">200 +3 <90 +300 >200 +300 ?"}) {
    const Estimate e = estimate_of(start, ">210 +3 <90 +300", 50);
    EXPECT_GE(e.latencies_ns.size(), 45U);
    EXPECT_EQ(e.latencies_ns, repeated_ms({3}, static_cast<int>(e.latencies_ns.size()))) << start;
  }
}

TEST(RecordPattern, a_fetch_lasts_until_the_last_part_of_its_response) {
  const Estimate e = estimate_of("", ">299 >305 +40 <107 <16400 +2 <900 <36 >80 +500 <54", 5);
  EXPECT_EQ(e.role, ClientRole::consumer);
  EXPECT_EQ(e.requests, 10U);
  EXPECT_EQ(e.latencies_ns, repeated_ms({42, 500}, 5));
}

TEST(RecordPattern, roles_of_kafka_clients) {
  EXPECT_EQ(estimate_of("", ">114 +2 <49 +3000", 5).role, ClientRole::group);
  EXPECT_EQ(estimate_of("", ">140 +2 <96 +5000", 6, true).role, ClientRole::group);
  EXPECT_EQ(estimate_of("", ">57 +2 <898 +3000", 3).role, ClientRole::idle);
  EXPECT_EQ(estimate_of("", ">112 +700 <109 <165 +30", 9, true).role, ClientRole::consumer);
  const Estimate without_acks = estimate_of("", ">89 >300 >36 +5", 50);
  EXPECT_EQ(without_acks.role, ClientRole::producer);
  EXPECT_EQ(without_acks.requests, 50U);
  EXPECT_EQ(without_acks.uncounted, 0U);
}

TEST(RecordPattern, other_protocols_are_not_taken_for_kafka) {
  for (const char* const exchange : {
           ">86 +5 <442 +900",                      // HTTP GET
           ">180 +5 <250 <16401 <9000 <22 +100",    // a chunked download
           ">200 +20000 <260 +1",                   // long polling
           ">210 >16401 >7000 +30 <190 +500",       // an upload
           ">60 >400 +2 <40 <120 <45 >34 <34 +50",  // gRPC with pings
           ">90 +1 <160 <20 +200",                  // a health check whose body is "ok\n"
           ">90 +1 <160 <36 +200",
           ">210 >21 +1 <190 +50",                               // a POST of four bytes
           ">120 +1 <49 +130 >120 +1 <49 +20 >120 +1 <49 +400",  // PostgreSQL's prepared inserts
           ">900 +100",                                          // a stream of log lines
       }) {
    const RecordPattern pattern = pattern_of("", exchange, 50);
    EXPECT_FALSE(pattern.is_kafka()) << exchange;
    EXPECT_EQ(pattern.role(false), ClientRole::unknown) << exchange;
  }
}

}  // namespace
}  // namespace kparse::model
