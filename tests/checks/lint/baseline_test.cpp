// SPDX-License-Identifier: MIT
// Which findings a baseline hides, in both versions of the format.
#include "options/lint/baseline.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>

namespace kparse::findings {
namespace {

class BaselineFile : public testing::Test {
 protected:
  void SetUp() override { close(mkstemp(name_.data())); }
  void TearDown() override { std::filesystem::remove(name_); }

  static Finding refusal(std::int16_t error_code = 29) {
    Finding f;
    f.rule = find_rule("KP-ERR-REFUSED");
    f.message = "Some words.";
    f.client = "10.0.0.1:5000";
    f.client_id = "billing";
    f.api = "Produce";
    f.topic = "orders";
    f.error_code = error_code;
    return f;
  }
  std::string read(const std::string& text) {
    std::ofstream(name_, std::ios::binary | std::ios::trunc) << text;
    known_ = {};
    return known_.read(name_);
  }
  std::string read_version_1(const std::string& message) {
    return read(R"({"schemaVersion":1,"kparse":"0.1.0","findings":[{"rule":"KP-ERR-REFUSED","client":"billing",)"
                R"("api":"Produce","topic":"orders","message":")" +
                message + "\"}]}");
  }
  void expect_other_subjects_are_new() const {
    for (std::string Finding::* member : {&Finding::client_id, &Finding::api, &Finding::topic, &Finding::group}) {
      Finding other = refusal();
      other.*member = "other";
      EXPECT_FALSE(known_.has(other));
    }
    Finding other = refusal();
    other.rule = find_rule("KP-ERR-RETRY");
    EXPECT_FALSE(known_.has(other));
  }

  std::string name_ = (std::filesystem::temp_directory_path() / "kparse-baseline-XXXXXX").string();
  Baseline known_;
};

TEST_F(BaselineFile, IgnoresTheMessageAndTheAddress) {
  ASSERT_EQ(read(baseline_text(std::vector{refusal()})), "");
  Finding same = refusal();
  same.message = "Other words.";
  same.client = "10.0.0.77:1";
  EXPECT_TRUE(known_.has(same));
}

TEST_F(BaselineFile, DoesNotHideAnotherProblem) {
  ASSERT_EQ(read(baseline_text(std::vector{refusal()})), "");
  expect_other_subjects_are_new();
  EXPECT_FALSE(known_.has(refusal(30)));
  EXPECT_FALSE(known_.has(refusal(0)));
  Finding other = refusal();
  other.cause = "v2";
  EXPECT_FALSE(known_.has(other));
}

TEST_F(BaselineFile, UsesTheHostWithoutAClientId) {
  Finding f = refusal();
  f.client_id.clear();
  ASSERT_EQ(read(baseline_text(std::vector{f})), "");
  f.client = "10.0.0.1:6000";
  EXPECT_TRUE(known_.has(f));
  f.client = "10.0.0.2:5000";
  EXPECT_FALSE(known_.has(f));
}

TEST_F(BaselineFile, ReadsBackAnyBytes) {
  Finding odd = refusal(-1);
  odd.topic = "t\n\"";
  odd.client_id = "caf\xe9";
  odd.cause = std::string("\\\0\xff", 3);
  ASSERT_EQ(read(baseline_text(std::vector{refusal(), odd})), "");
  EXPECT_EQ(known_.size(), 2U);
  EXPECT_TRUE(known_.has(odd));
}

TEST_F(BaselineFile, IsSortedAndVersioned) {
  const std::string text = baseline_text(std::vector{refusal(29), refusal(30)});
  EXPECT_EQ(text, baseline_text(std::vector{refusal(30), refusal(29)}));
  EXPECT_TRUE(text.starts_with("{\"schemaVersion\":2,")) << text;
}

TEST_F(BaselineFile, Version1MatchesOnTheErrorThatItsMessageNames) {
  const std::pair<const char*, std::int16_t> messages[] = {
      {"Produce to 10.0.0.2:9092 answered TOPIC_AUTHORIZATION_FAILED (29) for orders-0: Give the principal", 29},
      {"Produce to 10.0.0.2:9092 answered UNKNOWN_SERVER_ERROR (-1) for orders-0: The broker failed", -1},
      {"Produce to 10.0.0.2:9092 answered unknown error (999) for orders-0: No Kafka up to 4.4 has this code", 999},
      {"g: no coordinator after 5 tries (FindCoordinator answers COORDINATOR_NOT_AVAILABLE (15)).", 15},
      {"batch of 83 bytes (2 records, largest 4) for orders is too large: MESSAGE_TOO_LARGE (10), and", 10},
      {"10.0.0.1:50000: fetch session 7 is gone (FETCH_SESSION_ID_NOT_FOUND).", 70}};
  for (const auto& [message, code] : messages) {
    SCOPED_TRACE(message);
    ASSERT_EQ(read_version_1(message), "");
    EXPECT_TRUE(known_.has(refusal(code)));
    EXPECT_FALSE(known_.has(refusal(2)));
    EXPECT_FALSE(known_.has(refusal(0)));
    expect_other_subjects_are_new();
  }
}

TEST_F(BaselineFile, Version1WithoutAnErrorMatchesAnyCause) {
  for (const char* message : {"", "Header h in orders has null values (1).", "last reason: got UNKNOWN_MEMBER_ID ("}) {
    SCOPED_TRACE(message);
    ASSERT_EQ(read_version_1(message), "");
    Finding f = refusal(0);
    f.cause = "h";
    EXPECT_TRUE(known_.has(f));
    expect_other_subjects_are_new();
  }
}

TEST_F(BaselineFile, RefusesWhatItCannotRead) {
  for (const char* wrong :
       {"", "[]", R"({"findings":3})", R"({"findings":[{}]})", R"({"findings":[3]})", R"({"findings":[)",
        R"({"schemaVersion":"2","findings":[]})", R"({"schemaVersion":0,"findings":[]})",
        R"({"schemaVersion":2,"findings":[{"rule":"KP-CRC","errorCode":"2"}]})"})
    EXPECT_NE(read(wrong), "") << wrong;
  EXPECT_NE(read(std::string(1'000'000, '[')), "");
  EXPECT_NE(read(R"({"schemaVersion":3,"findings":[]})").find("version 3"), std::string::npos);
  EXPECT_NE(known_.read(name_ + ".missing"), "");
}

}  // namespace
}  // namespace kparse::findings
