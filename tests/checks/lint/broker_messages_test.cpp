// SPDX-License-Identifier: MIT
// Findings quote the broker's message for their own error, escaped and without secrets.
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "support.h"

namespace kparse::test {
namespace {

/// The messages of the findings about error codes in one exchange, a line each.
std::string error_findings(const std::string& step) {
  std::string lines;
  for (const Finding& finding : lint("steps:\n  - " + step + "\n", {}))
    if (finding.error_code != 0 || finding.rule->id == "KP-SASL-FAIL") lines += finding.message + '\n';
  return lines;
}

/// The finding for a rejected config. `message` is YAML.
std::string rejected_config(const std::string& name, const std::string& value, const std::string& message) {
  return error_findings(
      "{request: IncrementalAlterConfigs, version: 1, body: {resources: [{resourceType: 4, resourceName: '1', "
      "configs: [{name: " +
      name + ", value: '" + value + "'}]}]}, answer: {responses: [{errorCode: 40, errorMessage: " + message + "}]}}");
}

testing::AssertionResult has_part(const std::string& text, const std::string& part) {
  return testing::AssertionResult(text.find(part) != std::string::npos) << "\"" << part << "\" in: " << text;
}

TEST(BrokerMessages, EachTopicGetsItsOwn) {
  const std::string found = error_findings(
      "{request: CreateTopics, version: 7, body: {topics: [{name: a}, {name: b}, {name: c}]}, answer: {topics: ["
      "{name: a, errorCode: 40, errorMessage: first}, {name: b, errorCode: 40, errorMessage: null}, "
      "{name: c, errorCode: 40, errorMessage: third}]}}");
  EXPECT_TRUE(has_part(found, "for a. The broker says \"first\". Correct the configuration.\n"));
  EXPECT_TRUE(has_part(found, "for b: Correct the configuration. A name may be unknown"));
  EXPECT_TRUE(has_part(found, "for c. The broker says \"third\"."));
}

TEST(BrokerMessages, OtherTextBesideAnErrorIsNotQuoted) {
  for (const char* const step :
       {"{request: DescribeConfigs, version: 4, answer: {results: [{errorCode: 29, errorMessage: refused, "
        "configs: [{name: a, value: other, documentation: other}]}]}}",
        "{request: StreamsGroupHeartbeat, version: 0, answer: {errorCode: 30, errorMessage: refused, "
        "status: [{statusDetail: other}]}}"}) {
    const std::string found = error_findings(step);
    EXPECT_TRUE(has_part(found, "The broker says \"refused\"."));
    EXPECT_FALSE(has_part(found, "\"other\""));
  }
}

TEST(BrokerMessages, RecordErrorsOfAPartition) {
  const std::string found = error_findings(
      "{request: Produce, version: 9, body: {acks: 1}, answer: {responses: [{name: a, partitionResponses: ["
      "{index: 0, errorMessage: unrelated}, {index: 1, errorCode: 87, errorMessage: rejected, "
      "recordErrors: [{batchIndex: 3, batchIndexErrorMessage: no key}]}]}]}}");
  EXPECT_TRUE(has_part(found, "a-1. The broker says \"rejected\". Of record 3 the broker says \"no key\"."));
}

TEST(BrokerMessages, TwoCodesOfAPartitionWithATopicId) {
  const std::string found = error_findings(
      "{request: ShareFetch, version: 1, body: {groupId: g}, answer: {responses: [{topicId: QK0VpgQ5RyGbxMXwWqPxbA, "
      "partitions: [{partitionIndex: 2, errorCode: 29, errorMessage: denied, acknowledgeErrorCode: 121, "
      "acknowledgeErrorMessage: late}]}]}}");
  EXPECT_TRUE(has_part(found, "says \"denied\". Grant"));
  EXPECT_TRUE(has_part(found, "says \"late\". The record"));
}

TEST(BrokerMessages, GroupsAndCoordinatorKeys) {
  EXPECT_TRUE(has_part(error_findings("{request: ConsumerGroupHeartbeat, version: 0, body: {groupId: g}, "
                                      "answer: {errorCode: 42, errorMessage: no member id}}"),
                       "group g. The broker says \"no member id\"."));
  EXPECT_TRUE(has_part(error_findings("{request: FindCoordinator, version: 4, body: {coordinatorKeys: [g, h]}, answer: "
                                      "{coordinators: [{key: g, errorCode: 30, errorMessage: one}, "
                                      "{key: h, errorCode: 30, errorMessage: two}]}}"),
                       "group h. The broker says \"two\"."));
}

TEST(BrokerMessages, AreEscapedAndCut) {
  EXPECT_TRUE(has_part(rejected_config("a", "b", R"("x\e[2J\n\"y")"), R"(says "x\x1b[2J\x0a\"y".)"));
  EXPECT_TRUE(has_part(rejected_config("a", "b", std::string(5000, 'x')), '"' + std::string(400, 'x') + "...\" "));
}

TEST(BrokerMessages, HideTheSecretsOfTheRequest) {
  EXPECT_TRUE(has_part(rejected_config("ssl.key.password", "hunter2", "ssl.key.password hunter2 is short"),
                       "\"ssl.key.password (redacted) is short\""));
  EXPECT_TRUE(has_part(rejected_config("sasl.jaas.config", "M required password=pw x9;", "No value for key x9 in JAAS"),
                       "\"No value for key (redacted) in JAAS\""));
  EXPECT_TRUE(
      has_part(rejected_config("ssl.key.password", "hunter2", std::string(397, 'x') + "hunter2"), "x(redacted)...\""));
  EXPECT_TRUE(has_part(rejected_config("retention.ms", "soon", "Invalid value soon for configuration retention.ms"),
                       "Invalid value soon for"));
}

TEST(BrokerMessages, HideSecretsThatOnlyTheMessageHas) {
  EXPECT_TRUE(has_part(rejected_config("a", "b", "Invalid value p w for configuration ssl.key.password"),
                       "\"Invalid value (redacted) for configuration ssl.key.password\""));
  EXPECT_TRUE(has_part(rejected_config("a", "b", "'M required password=\"p w\";'"), "password=(redacted)\"."));
  EXPECT_TRUE(has_part(rejected_config("a", "b", "'sasl.jaas.config: hunter22'"), "config:(redacted)\"."));
  EXPECT_TRUE(has_part(rejected_config("a", "b", "'Map(ssl.key.password -> pw)'"), "password ->(redacted)\"."));
}

TEST(BrokerMessages, AreWithheldIfTheSecretsOfTheRequestAreUnknown) {
  const std::string script =
      "snaplen: 200\nsteps:\n  - {request: AlterConfigs, version: 0, body: {resources: [{configs: [{name: a, value: " +
      std::string(300, 'x') +
      "}, {name: ssl.key.password, value: hunter2}]}]}, "
      "answer: {responses: [{errorCode: 40, errorMessage: hunter2 is short}]}}\n";
  const std::string found = text_of(lint(script, {}));
  EXPECT_TRUE(has_part(found, "message is withheld"));
  EXPECT_FALSE(has_part(found, "hunter2"));
}

TEST(BrokerMessages, HideALoginPassword) {
  const std::string found =
      error_findings(R"({request: SaslAuthenticate, version: 1, body: {authBytes: {text: "\0alice\0hunter2"}}, )"
                     "answer: {errorCode: 58, errorMessage: wrong password hunter2 for alice}}");
  EXPECT_TRUE(has_part(found, "\"wrong password (redacted) for alice\""));
}

}  // namespace
}  // namespace kparse::test
