// SPDX-License-Identifier: MIT
// Rules about how often something comes: too many steps for a fixture.
#include <gtest/gtest.h>

#include "support.h"

namespace kparse::test {
namespace {

const std::string metadata = "request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {}";

/// So many steps, from a time on; both in ms.
std::string every(int ms, int times, const std::string& step, int from = 10) {
  std::string all;
  for (int n = 0; n < times; ++n)
    all.append("{at: ").append(std::to_string(from + n * ms)).append("ms, ") += step + "}, ";
  return all;
}
std::string to_broker(int n, const std::string& steps) {
  return std::string("{server: '10.0.1.").append(std::to_string(n)) + ":9092', steps: [" + steps + "]}, ";
}
/// Count and message of what the rule says, from this word on.
std::string said(const std::string& rule, std::string_view word, const std::string& connections) {
  LintOptions options;
  options.select = {rule};
  options.set["KP-COMMIT-RATE.commit-same-share"] = 100;
  std::string all;
  for (const Finding& f : lint("{connections: [" + connections + "]}", options))
    all += std::to_string(f.count) + ": " + f.message.substr(f.message.find(word));
  return all;
}
std::string storm(const std::string& connections) { return said("KP-META-STORM", "sends", connections); }

TEST(Rates, AStormBeginsJustAboveItsThresholds) {
  EXPECT_EQ(storm(to_broker(1, every(200, 60, metadata))), "");
  EXPECT_EQ(storm(to_broker(1, every(190, 60, metadata))), "60: sends 5.3 Metadata requests per second (topic o).");
  EXPECT_EQ(storm(to_broker(1, every(100, 50, metadata))), "");
  EXPECT_EQ(storm(to_broker(1, every(100, 53, metadata))), "53: sends 10 Metadata requests per second (topic o).");
  EXPECT_EQ(storm(to_broker(1, every(50, 85, metadata) + every(1, 1, metadata, 5900))), "");
}

TEST(Rates, StormsInBurstsAndOneAfterTheOther) {
  std::string bursts;
  for (int n = 0; n < 5; ++n) bursts += every(5, 30, metadata, 10 + 2000 * n);
  EXPECT_TRUE(storm(to_broker(1, bursts)).starts_with("150: "));
  EXPECT_TRUE(storm(to_broker(1, every(100, 60, metadata) + every(100, 60, metadata, 30'000))).starts_with("120: "));
}

TEST(Rates, OneClientOfThreeBrokersIsNotThreeClientsOfOne) {
  std::string one, three;
  for (int n = 1; n <= 3; ++n) {
    one += to_broker(n, every(300, 27, metadata, 100 * n));
    three += to_broker(1, every(300, 27, metadata, 100 * n));
  }
  EXPECT_EQ(storm(one), "81: sends 10 Metadata requests per second (topic o).");
  EXPECT_EQ(storm(three), "");
}

TEST(Rates, CommitsAreToldAtTheirPeak) {
  const std::string commit =
      "request: OffsetCommit, version: 7, body: {groupId: g, topics: [{name: o, partitions: [{}]}]}, answer: {}";
  const std::string told = said("KP-COMMIT-RATE", "commits", to_broker(1, every(20, 500, commit)));
  EXPECT_TRUE(told.starts_with("400: commits 50 times per second")) << told;
}

TEST(Rates, OneEarlyBatchHidesNoTinyOnes) {
  const std::string produce =
      "request: Produce, version: 9, body: {acks: 0, topicData: [{name: o, partitionData: [{records: [{records: "
      "[{value: v}]}]}]}]}";
  EXPECT_EQ(said("KP-TINY-BATCH", "sends", to_broker(1, every(1, 1, produce) + every(14, 500, produce, 2500))),
            "358: sends 71 batches per second to o (average records per batch: 1).");
}

}  // namespace
}  // namespace kparse::test
