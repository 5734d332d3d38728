// SPDX-License-Identifier: MIT
// kparse/check.h. The bytes are written by hand from the protocol guide.
#include "kparse/check.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "checks/diagnose/diagnoser.h"

namespace kparse {
namespace {

std::vector<std::uint8_t> bytes_of(std::string hex) {
  std::erase(hex, ' ');
  std::vector<std::uint8_t> bytes;
  for (std::size_t at = 0; at < hex.size(); at += 2)
    bytes.push_back(static_cast<std::uint8_t>(std::stoi(hex.substr(at, 2), nullptr, 16)));
  return bytes;
}

/// The rule of each finding, with the kind and offset of its first mistake.
std::string summary(const std::vector<Finding>& findings) {
  std::string text;
  for (const Finding& finding : findings) {
    (text += text.empty() ? "" : "; ") += finding.rule->id;
    if (!finding.mistakes.empty())
      text += ' ' + finding.mistakes[0].kind + '@' + std::to_string(finding.mistakes[0].offset);
  }
  return text;
}

constexpr int heartbeat = 12, api_versions = 18;

TEST(Check, Requests) {
  EXPECT_EQ(summary(check_request(bytes_of("0000000b 0012 0000 00000007 0001 63"))), "");
  EXPECT_EQ(summary(check_request(bytes_of("0012 0000 00000007 0001 63"))), "KP-ENCODING missing-size@0");
  EXPECT_EQ(summary(check_request(bytes_of("0000000f 0012 0000 00000007 0001 63"))), "KP-ENCODING counts-itself@0");
  EXPECT_EQ(summary(check_request(bytes_of("00000002 0012 0000 00000007 0001 63"))), "KP-ENCODING wrong-size@0");
}

TEST(Check, Exchanges) {
  // Produce v0 with acks=1 or 0, without records, for partition 3 of the topic "t".
  const auto request = [](const std::string& acks) {
    return bytes_of("00000024 0000 0000 00000007 0001 63" + acks +
                    "000003e8 00000001 0001 74 00000001 00000003 00000000");
  };
  const auto response = [](const std::string& id, const std::string& partition_and_error) {
    return bytes_of("0000001d" + id + "00000001 0001 74 00000001" + partition_and_error + "0000000000000005");
  };
  LintOptions options;
  for (const Finding& finding : check_request(request("0001"))) options.ignore.emplace_back(finding.rule->id);
  const auto rules = [&](const std::string& acks, Bytes bytes) {
    return summary(check_exchange(request(acks), bytes, options));
  };
  EXPECT_EQ(rules("0001", response("00000007", "00000003 0000")), "");
  EXPECT_EQ(rules("0001", response("00000007", "00000003 001d")), "");
  EXPECT_EQ(rules("0001", response("00000007", "00000004 0000")), "KP-RESPONSE-IMPOSSIBLE; KP-RESPONSE-INCOMPLETE");
  EXPECT_EQ(rules("0001", response("00000008", "00000004 0000")), "KP-CORR");
  EXPECT_EQ(rules("0000", response("00000007", "00000003 0000")), "KP-ACKS0-REPLY");
  EXPECT_NE(rules("0001", {}), "");
  EXPECT_EQ(rules("0000", {}), "");
  const auto too_new = bytes_of("0000000c 0012 0063 00000007 0001 63 00");
  EXPECT_EQ(summary(check_exchange(too_new, bytes_of("00000010 00000007 0023 00000001 0012 0000 0002"))), "");
  EXPECT_EQ(summary(check_exchange(too_new, bytes_of("00000010 00000008 0023 00000001 0012 0000 0002"))), "KP-CORR");
  EXPECT_EQ(check_exchange(request("0001"), response("00000008", "00000003 0000"), options).at(0).places.at(0).packet,
            2U);
  options.ignore.emplace_back("KP-CORR");
  EXPECT_EQ(rules("0001", response("00000008", "00000003 0000")), "");
  options.ignore = {"KP-*"};
  EXPECT_EQ(check_exchange({}, response("00000007", "00000003 0000"), options).size(), 1U);
}

TEST(Check, WhatCannotBeCheckedIsAnError) {
  for (const char* hex : {"", "00", "00000000", "0000000b 0012 0063 00000007 0001 63",
                          "0000000b 0fff 0000 00000007 0001 63", "00000fff 0012 0000 0000"}) {
    const std::vector<Finding> findings = check_request(bytes_of(hex));
    ASSERT_EQ(findings.size(), 1U) << hex;
    EXPECT_EQ(findings[0].severity(), Severity::error) << hex;
  }
  EXPECT_EQ(check_response(bytes_of("00000006 00000007 0000"), heartbeat, 99).size(), 1U);
  EXPECT_EQ(check_response({}, heartbeat, 0).size(), 1U);
}

TEST(Check, Responses) {
  EXPECT_EQ(summary(check_response(bytes_of("00000006 00000007 001b"), heartbeat, 0)), "");
  EXPECT_EQ(summary(check_response(bytes_of("00000006 00000007 001b"), heartbeat, 1)),
            "KP-RESPONSE-VERSION other-version@8");
  // KIP-511: a broker refuses a version that it does not know in version 0.
  EXPECT_EQ(summary(check_response(bytes_of("00000010 00000007 0023 00000001 0012 0000 0002"), api_versions, 4)), "");
  EXPECT_EQ(
      summary(check_response(bytes_of("00000014 00000007 00 0000 02 0012 0000 0004 00 00000000 00"), api_versions, 3)),
      "KP-APIV-HDR extra-tag-buffer@8");
}

TEST(Check, ASurplusZeroIsOnlyAWarning) {
  // librdkafka's mock cluster ends its Metadata v12 responses so, and clients accept them.
  const auto response = bytes_of("00000013 00000007 00 00000000 01 0263 00000001 01 00 00");
  const std::vector<Finding> findings = check_response(response, 3, 12);
  ASSERT_EQ(findings.size(), 1U);
  EXPECT_EQ(findings[0].rule->id, "KP-FRAME-TRAIL");
}

TEST(Check, RulesThatNeedNoMistake) {
  // Produce v3 with acks 2 and no topics.
  const auto request = bytes_of("00000017 0000 0003 00000007 0001 63 ffff 0002 000003e8 00000000");
  LintOptions options;
  options.select = {"KP-ACKS-INVALID"};
  EXPECT_EQ(summary(check_request(request, options)), "KP-ACKS-INVALID");
  options.ignore = options.select;
  EXPECT_EQ(summary(check_request(request, options)), "");
}

TEST(Check, RulesThatReportWhenTheConnectionEnds) {
  // ApiVersions v3 with the software name "a b". Brokers refuse a space there (KIP-511).
  EXPECT_EQ(summary(check_request(bytes_of("00000013 0012 0003 00000007 0001 63 00 04612062 0231 00"))),
            "KP-SW-INVALID");
}

TEST(Check, CorrectBytesPassWhateverTheySay) {
  // A throttle time of 500 ms and GROUP_AUTHORIZATION_FAILED.
  EXPECT_EQ(summary(check_response(bytes_of("0000000a 00000007 000001f4 001e"), heartbeat, 1)), "");
  // Produce v2, which Kafka 4 no longer supports.
  EXPECT_EQ(summary(check_request(bytes_of("00000015 0000 0002 00000007 0001 63 0001 000003e8 00000000"))), "");
  // Metadata v0 with a broker at localhost:9092. Only the addresses of a connection could make that wrong.
  const auto metadata = bytes_of("0000001f 00000007 00000001 00000001 0009 6c6f63616c686f7374 00002384 00000000");
  EXPECT_EQ(summary(check_response(metadata, 3, 0)), "");
}

TEST(Check, ASubscriptionThatEndsEarly) {
  // JoinGroup v2. The subscription says version 1, which has ownedPartitions after its user data.
  const std::string start =
      "000b 0002 00000007 0001 63 0001 67 0000afc8 0000ea60 0000 0008 636f6e73756d6572 00000001 0001 72";
  const std::string subscription = "0001 00000001 0001 74 ffffffff";
  EXPECT_EQ(summary(check_request(bytes_of("0000003a" + start + "0000000d" + subscription))), "KP-GROUP-PAYLOAD");
  EXPECT_EQ(summary(check_request(bytes_of("0000003e" + start + "00000011" + subscription + "00000000"))), "");
}

TEST(Check, AnAssignmentWithoutItsGroup) {
  // SyncGroup v0. The assignment lacks its version.
  const auto response =
      bytes_of("00000022 00000007 0000 00000018 00000001 0006 6f7264657273 00000001 00000000 ffffffff");
  const std::vector<Finding> findings = check_response(response, 14, 0);
  ASSERT_EQ(summary(findings), "KP-GROUP-PAYLOAD");
  EXPECT_TRUE(findings[0].message.starts_with("The assignment that ")) << findings[0].message;
}

TEST(Check, RecordsWithAWrongChecksum) {
  const auto batch = bytes_of(
      "0000000000000000 00000039 ffffffff 02 00000000 0000 00000000 0000018bcfe56800 0000018bcfe56800"
      "ffffffffffffffff ffff ffffffff 00000001 0e 00 00 00 01 02 78 00");
  const std::vector<Finding> findings = check_records(batch);
  ASSERT_EQ(summary(findings), "KP-CRC crc@17");
  const std::string crc = "27293eff";  // From a bitwise CRC-32C after RFC 3720.
  EXPECT_EQ(findings[0].mistakes[0].expected, crc);
  auto fixed = batch;
  std::ranges::copy(bytes_of(crc), fixed.begin() + 17);
  EXPECT_EQ(summary(check_records(fixed)), "");
  fixed.pop_back();
  EXPECT_FALSE(check_records(fixed).empty());
}

TEST(Diagnoser, TheSearchOfARunIsBounded) {
  // A Metadata v9 request for 2,000 topics, which ends in bytes that no mistake explains.
  std::string hex = "0003 0009 00000007 0001 63 00 d10f";
  for (int topic = 0; topic < 2000; ++topic) hex += "02 74 00";
  const auto request = bytes_of(hex + "ffffffff 7f7f7f 01 ff");
  const diagnose::MessageBytes input{.bytes = request, .start = diagnose::Start::header};
  diagnose::Diagnoser diagnoser;
  const auto slip = bytes_of("0000000f 0012 0000 00000007 0001 63");
  std::uint64_t messages = 0;
  for (; messages < 10'000; ++messages) {
    diagnoser.begin_message();
    if (!diagnoser.message({.bytes = slip}).is_explained()) break;
    diagnoser.begin_message();
    ASSERT_FALSE(diagnoser.message(input).mistakes.empty());
  }
  EXPECT_GE(messages, diagnose::Diagnoser::steps_of_run / diagnose::Diagnoser::steps_of_message - 1);
  EXPECT_LT(messages, 10'000U);
  EXPECT_NE(diagnoser.message(input).text().find("reached its limit"), std::string::npos);
}

/// The kinds of all mistakes that are offered.
std::string kinds(const std::vector<Finding>& findings) {
  std::string text;
  for (const Finding& finding : findings)
    for (const auto& mistake : finding.mistakes) (text += text.empty() ? "" : " ") += mistake.kind;
  return text;
}

/// With its size field, for a message of under 256 bytes.
std::vector<std::uint8_t> frame_of(const std::string& hex) {
  auto bytes = bytes_of("00000000" + hex);
  bytes.at(3) = static_cast<std::uint8_t>(bytes.size() - 4);
  return bytes;
}

constexpr const char* batch_of_69_bytes =
    "0000000000000000 00000039 ffffffff 02 27293eff 0000 00000000 0000018bcfe56800 0000018bcfe56800"
    "ffffffffffffffff ffff ffffffff 00000001 0e 00 00 00 01 02 78 00";

// A batch without headers ends in a zero, like the tag buffers after it. Only its length tells them apart.
TEST(Check, BatchLengthsShowWhereRecordsEnd) {
  const std::string batch = batch_of_69_bytes;
  const auto produce = [](const std::string& rest) {
    return kinds(check_request(frame_of("0000 0009 00000007 0001 63 00 00 ffff 00000bb8 02 0274 02 00000000" + rest)));
  };
  EXPECT_EQ(produce("46" + batch + "00 00 00"), "");
  EXPECT_EQ(produce("46" + batch + "00 00"), "missing-tag-buffer");
  EXPECT_EQ(produce("47" + batch + "00 00 00"), "counts-itself");
  EXPECT_EQ(produce("45" + batch + "00 00 00"), "off-by-one");
  EXPECT_EQ(produce(batch + "00 00 00"), "missing-size");
  for (const char* length : {"01", "3a", "44", "48", "52", "ff01"})
    EXPECT_EQ(produce(length + batch + "00 00 00"), "wrong-size") << length;

  for (const char* length : {"00000039", "00000044", "00000046"}) {
    const std::string start = "0000 0007 00000007 0001 63 ffff ffff 00000bb8 00000001 0001 74 00000001 00000000";
    const std::vector<Finding> findings = check_request(frame_of((start + length).append(batch)));
    ASSERT_EQ(kinds(findings), "wrong-size") << length;
    EXPECT_EQ(findings.back().mistakes.at(0).expected, "00000045");
  }

  const auto fetch = [](const std::string& rest) {
    const std::string start =
        "00000007 00 00000000 0000 00000000 02 0274 02"
        "00000000 0000 0000000000000002 0000000000000002 0000000000000000 00 ffffffff";
    return kinds(check_response(frame_of(start + rest), 1, 12));
  };
  const std::string second = "0000000000000001" + batch.substr(16);
  EXPECT_EQ(fetch("8b01" + batch + second + "00 00 00"), "");
  EXPECT_EQ(fetch("8b01" + batch + second + "00 00"), "missing-tag-buffer");
  EXPECT_EQ(fetch("8d01" + batch + second + "00 00 00"), "counts-itself");
  EXPECT_EQ(fetch("8c01" + batch + second + "00 00 00"), "wrong-size");
  // A broker may cut the last batch anywhere.
  EXPECT_EQ(fetch("47" + batch + "00 00 00 00"), "");
  EXPECT_EQ(fetch("52" + batch + "0000000000000001 00000039 00 00"), "missing-tag-buffer");
}

TEST(Check, MessageSizesShowWhereAMessageSetEnds) {
  const auto check = [](const std::string& version, const std::string& message, const char* right_length,
                        const std::vector<std::string>& wrong_lengths) {
    const auto produce = [&](const std::string& length) {
      return check_request(frame_of("0000" + version + "00000007 0001 63 ffff 00000bb8 00000001 0001 74" +
                                    "00000001 00000000" + length + "0000000000000000" + message + "0000000000000001" +
                                    message));
    };
    SCOPED_TRACE(version);
    EXPECT_EQ(kinds(produce(right_length)), "");
    for (const std::string& length : wrong_lengths) {
      SCOPED_TRACE(length);
      const std::vector<Finding> findings = produce(length);
      const auto found = std::ranges::find_if(findings, [](const Finding& f) { return !f.mistakes.empty(); });
      ASSERT_NE(found, findings.end());
      EXPECT_EQ(found->mistakes[0].field, "topicData[0].partitionData[0].records");
      EXPECT_EQ(found->mistakes[0].expected, right_length);
    }
  };
  // Two messages of format 0, then two of format 1, each with a null key and the value "abc".
  check("0000", "00000011 43dc3faf 00 00 ffffffff 00000003 616263", "0000003a",
        {"", "0000002e", "00000039", "0000003b", "0000003c"});
  check("0002", "00000019 1cff7dfc 01 00 0000018bcfe56800 ffffffff 00000003 616263", "0000004a",
        {"", "0000003e", "00000049", "0000004b", "0000004c"});
}

// A high watermark stands where a batch has its length, and the zeros after it where a batch has its magic.
TEST(Check, TheNextPartitionIsNotABatch) {
  for (const char* watermark : {"0000000000000002", "00000000000f4240", "00000000004c4b40"}) {
    for (const char* length : {"", "00000039", "00000046", "00000047"}) {
      SCOPED_TRACE(std::string(watermark) + " " + length);
      std::string hex = "00000007 00000000 0000 00000000 00000001 0001 74 00000002";
      const auto add_partition = [&](const char* index, const char* records_length) {
        for (const char* part : {index, "0000", watermark, watermark, "0000000000000000 00000000 ffffffff",
                                 records_length, batch_of_69_bytes})
          hex += part;
      };
      add_partition("00000000", length);
      add_partition("00000001", "00000045");
      const std::vector<Finding> findings = check_response(frame_of(hex), 1, 11);
      const auto found = std::ranges::find_if(findings, [](const Finding& f) { return !f.mistakes.empty(); });
      ASSERT_NE(found, findings.end());
      EXPECT_EQ(found->severity(), Severity::error);
      EXPECT_EQ(found->mistakes[0].field, "responses[0].partitions[0].records");
      EXPECT_EQ(found->mistakes[0].expected, "00000045");
    }
  }
}

}  // namespace
}  // namespace kparse
