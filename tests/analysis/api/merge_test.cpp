// SPDX-License-Identifier: MIT
// The summaries of a capture's connections add up to the summary of the capture.
#include <algorithm>
#include <sstream>

#include "support.h"

namespace api_test {
namespace {

Summary analyse_with_metric(std::span<const Packet> packets) {
  RequestSizes sizes;
  return analyse_packets(packets, all_analyzers({&sizes}), with_keys());
}

std::vector<std::string> saved_shards(const Recording& capture, std::size_t parts) {
  std::vector<std::string> shards;
  for (const std::vector<Packet>& packets : split_by_connection(capture.packets, parts))
    shards.push_back(saved(analyse_with_metric(packets)));
  return shards;
}

Summary merge_all(const std::vector<std::string>& shards) {
  Summary merged;
  for (const std::string& shard : shards) EXPECT_OK(merged.merge(restored(shard)));
  return merged;
}

/// The report, with its network section and metrics, and the audit.
void expect_same_totals(Summary merged, const Summary& whole) {
  const std::set<std::string_view> ignored = {"inputs", "capture", "responseCapture", "firstCapture", "conversation"};
  merged.shards = whole.shards;
  // The audit says what time its inputs cover, and there are pauses between the shards.
  merged.run.inputs = whole.run.inputs;
  // These follow groups and partitions across connections.
  merged.observations = whole.observations;
  timeline::Timeline& timeline = merged.timeline.value();
  ASSERT_EQ(timeline.step_ns(), whole.timeline.value().step_ns());
  timeline.groups = whole.timeline.value().groups;
  timeline.lags = whole.timeline.value().lags;
  timeline.rebalances = whole.timeline.value().rebalances;
  timeline.leader_changes = whole.timeline.value().leader_changes;
  for (const View view : {View::report, View::audit})
    EXPECT_TRUE(same_text(field_lines(merged, view, ignored), field_lines(whole, view, ignored)));
}

void expect_exact_merges(const std::string& file) {
  SCOPED_TRACE(file);
  const Recording capture(file);
  const Summary whole = analyse_with_metric(capture.packets);
  ASSERT_GT(whole.run.connections.all, 3);
  for (const std::size_t parts : {2, 4}) {
    std::vector<std::string> shards = saved_shards(capture, parts);
    expect_same_totals(merge_all(shards), whole);
    std::ranges::reverse(shards);
    expect_same_totals(merge_all(shards), whole);
    if (parts < 4) continue;
    Summary tree = restored(saved(merge_all({shards[2], shards[0]})));
    ASSERT_OK(tree.merge(restored(saved(merge_all({shards[1], shards[3]})))));
    expect_same_totals(tree, whole);
  }
}

TEST(Merge, ShardsOfSamplesGiveTheWholeReport) {
  for (const std::string& file : all_samples()) expect_exact_merges(file);
}

TEST(Merge, ShardsOfRealCapturesGiveTheWholeReport) {
  if (real_captures().empty()) GTEST_SKIP() << "there are no captures in " << kparse::test::data_folder();
  for (const std::string& file : real_captures()) expect_exact_merges(file);
}

TEST(Merge, ShardsKeepAnIncident) {
  const Recording capture(sample("incidents/broker-stall.pcap.zst"));
  const AnalyzerOptions analyzers{.incidents = true, .timeline = true};
  Summary merged;
  for (const std::vector<Packet>& packets : split_by_connection(capture.packets, 3))
    ASSERT_OK(merged.merge(restored(saved(analyse_packets(packets, analyzers)))));
  Incidents found;
  ASSERT_OK(find_incidents(merged, found));
  ASSERT_FALSE(found.list.empty());
  EXPECT_EQ(found.list[0].cause, "no-response");
  EXPECT_EQ(found.list[0].subject.broker, 2);
  EXPECT_TRUE(failed(find_incidents(analyse({java_sample()}, {}, {}), found), Failure::bad_argument, "incidents"));
}

TEST(Merge, AnotherShardNamesATopicId) {
  const std::vector<std::string> shards = saved_shards(Recording(java_sample()), 5);
  const auto nameless = [](const std::string& text) {
    const Summary shard = restored(text);
    const auto topics = report::named_topics(shard.traffic->topics, shard.topic_names);
    return topics.size() == 1 && topics[0].label.name.empty() && topics[0].row.records() == 120;
  };
  ASSERT_TRUE(std::ranges::any_of(shards, nameless));
  const Summary merged = merge_all(shards);
  const auto topics = report::named_topics(merged.traffic.value().topics, merged.topic_names);
  ASSERT_EQ(topics.size(), 1);
  EXPECT_EQ(topics[0].label.name, "orders.lz4");
  EXPECT_EQ(topics[0].row.produced.records, 120);
  EXPECT_EQ(topics[0].row.fetched.records, 120);
}

TEST(Merge, StampsReferToTheirOwnFiles) {
  const std::string errors = sample("captures/errors-unknown-topic.pcap");
  Summary merged = analyse({sample("captures/kafka-0.8-message-sets.pcap")});
  const std::uint64_t first_connections = merged.run.tcp.conversations;
  ASSERT_OK(merged.merge(analyse({errors})));
  EXPECT_NE(field_lines(merged, View::report).find("errors//firstCapture = " + errors), std::string::npos);
  for (const report::SlowExchange& slow : merged.traffic.value().slowest)
    EXPECT_EQ(slow.request.file == 1, slow.conversation >= first_connections);
}

TEST(Merge, CorrelatedResultsStaySideBySide) {
  const Summary a = analyse({sample("captures/group-rebalance.pcap.gz")});
  const Summary b = analyse({java_sample()});
  Summary merged = a;
  ASSERT_OK(merged.merge(Summary(b)));
  ASSERT_EQ(merged.shards.size(), 2);
  for (const View view : {View::groups, View::transactions, View::trace, View::findings}) {
    std::string expected;
    for (const Summary* part : {&a, &b}) {
      expected += "shards//captures/ = " + part->run.inputs[0].name + "\n";
      std::istringstream lines(field_lines(*part, view));
      for (std::string line; std::getline(lines, line);)
        if (!line.starts_with("verdict/")) expected += "shards//" + line + "\n";
      EXPECT_NE(rendered(merged, {.view = view}).find(rendered(*part, {.view = view})), std::string::npos);
    }
    const std::string fields = field_lines(merged, view);  // One verdict covers all shards.
    EXPECT_TRUE(same_text(fields.substr(0, fields.find("verdict/result")), expected));
    EXPECT_NE(rendered(merged, {.view = view}).find("Shard 2 of 2: " + java_sample()), std::string::npos);
  }
  const RenderOptions ndjson{.view = View::findings, .format = Format::ndjson};
  EXPECT_EQ(rendered(merged, ndjson), rendered(a, ndjson) + rendered(b, ndjson));
  EXPECT_TRUE(same_text(rendered_in_all_ways(restored(saved(merged))), rendered_in_all_ways(merged)));
}

TEST(Merge, AnEmptySummaryChangesNothing) {
  const Summary whole = analyse({java_sample()});
  Summary merged;
  ASSERT_OK(merged.merge(Summary(whole)));
  ASSERT_OK(merged.merge(Summary()));
  EXPECT_TRUE(same_text(saved(merged), saved(whole)));
}

TEST(Merge, DifferentAnalyzersAreRefused) {
  Summary summary = analyse({java_sample()}, {}, {});
  const std::string before = saved(summary);
  const std::vector<AnalyzerOptions> others = {{.report = false},
                                               {.groups = true},
                                               {.transactions = true},
                                               {.details = true},
                                               {.audit = true},
                                               {.trace = trace::Options()},
                                               {.lint = kparse::LintOptions()}};
  for (const AnalyzerOptions& other : others)
    EXPECT_TRUE(
        failed(summary.merge(analyse({java_sample()}, {}, other)), Failure::bad_argument, "different analyzers"));
  Summary& same = summary;
  EXPECT_TRUE(failed(summary.merge(std::move(same)), Failure::bad_argument, "itself"));
  EXPECT_TRUE(same_text(saved(summary), before));
}

}  // namespace
}  // namespace api_test
