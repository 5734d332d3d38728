// SPDX-License-Identifier: MIT
// AnalyzerOptions::expires_after_ns, on a long stream of ever new clients, topics and groups.
#include <filesystem>
#include <fstream>
#include <set>

#include <gtest/gtest.h>

#include "base/support/format.h"
#include "kparse/analysis.h"
#include "support.h"

namespace kparse::analysis {
namespace {

constexpr int visitors = 300;
constexpr std::int64_t minute_ns = 60'000'000'000;

/// One client a minute, each with a batch whose CRC is wrong.
std::string visitors_script() {
  std::string script = "connections:";
  for (int n = 0; n < visitors; ++n) {
    script += kparse::format_text(R"(
- clientId: c{0}
  begin: {1}s
  steps:
  - {{request: ApiVersions, version: 3, body: {{clientSoftwareName: s, clientSoftwareVersion: v}}, answer: {{}}}}
  - request: Metadata
    version: 12
    body: {{topics: [{{name: t{0}}}]}}
    answer: {{topics: [{{name: t{0}, topicId: AAAAAAAAAAAAAAAAA{0:04}A, partitions: [{{}}]}}]}}
  - request: Produce
    version: 9
    body:
      acks: -1
      topicData:
      - name: t{0}
        partitionData: [{{records: [{{crcValid: false, producerId: {0}, baseSequence: 0, records: [{{key: k}}]}}]}}]
    answer: {{throttleTimeMs: 5, responses: [{{name: t{0}, partitionResponses: [{{}}]}}]}}
  - request: Fetch
    version: 11
    body: {{replicaId: -1, sessionEpoch: 0, topics: [{{topic: t{0}, partitions: [{{}}]}}]}}
    answer: {{sessionId: 1{0}, responses: [{{topic: t{0}, partitions: [{{highWatermark: 1}}]}}]}}
  - request: JoinGroup
    version: 5
    body: {{groupId: g{0}, memberId: m, protocolType: own, sessionTimeoutMs: 45000}}
    answer: {{generationId: 1, memberId: m}}
  - request: OffsetCommit
    version: 7
    body: {{groupId: g{0}, memberId: m, topics: [{{name: t{0}, partitions: [{{}}]}}]}}
    answer: {{topics: [{{name: t{0}, partitions: [{{}}]}}]}})",
                                  n, 60 * n);
  }
  return script;
}

struct EndlessRun final : FindingListener, DiagnosticHandler {
  explicit EndlessRun(std::int64_t expires_after_ns) {
    const std::string file = kparse::format_text("{}kparse-expiry-{}", testing::TempDir(), getpid());
    std::ofstream(file, std::ios::binary) << test::crafted(visitors_script());
    LintOptions rules;
    rules.max_findings = 300'000;  // A client has several.
    Pipeline pipeline({.diagnostics = this, .memory_budget = 1 << 20}, {.report = false,
                                                                        .incidents = true,
                                                                        .lint = rules,
                                                                        .finding_listener = this,
                                                                        .expires_after_ns = expires_after_ns});
    CaptureFiles packets({file});
    for (Packet packet; packets.next(packet);)
      EXPECT_TRUE(pipeline.advance(packet.stamp.time_ns).ok() && pipeline.feed(packet).ok());
    EXPECT_TRUE(pipeline.finish(summary).ok());
    std::filesystem::remove(file);
  }
  void on_finding(const Finding& finding, const Stamp& /*at*/) noexcept override {
    if (finding.rule->id == "KP-CRC") found.insert(finding.client_id);
  }
  void warning(std::string_view /*file*/, std::string_view message) override {
    warnings += message.starts_with("a table is filling up") ? 1 : 0;
  }

  Summary summary;
  std::set<std::string> found;
  int warnings = 0;
};

TEST(Expiry, KeepsRoomForNewClients) {
  const EndlessRun run(10 * minute_ns);
  EXPECT_EQ(run.found.size(), visitors);
  EXPECT_EQ(run.warnings, 1);
  for (const TableLimit& limit : run.summary.shards.at(0).findings.value().limits) ADD_FAILURE() << limit.name;
  Incidents incidents;
  ASSERT_TRUE(find_incidents(run.summary, incidents).ok());
  for (const TableLimit& limit : incidents.limits) ADD_FAILURE() << limit.name;
}

TEST(Expiry, TheTablesFillWithoutIt) {
  const EndlessRun run(0);
  EXPECT_LT(run.found.size(), visitors);
  EXPECT_EQ(run.warnings, 0);
}

TEST(Expiry, IsRefusedForAReport) {
  EXPECT_EQ(Pipeline({}, {.expires_after_ns = minute_ns}).advance(0).failure, Failure::bad_argument);
}

}  // namespace
}  // namespace kparse::analysis
