// SPDX-License-Identifier: MIT
// The stored form of a Summary.
#include <algorithm>

#include "support.h"

namespace api_test {
namespace {

/// The oldest format that a release wrote.
std::string version_8() { return read_file(KPARSE_SOURCE_DIR "/tests/analysis/api/summary-v8.json"); }

void expect_round_trip(const Summary& summary) {
  const std::string text = saved(summary);
  const Summary copy = restored(text);
  EXPECT_TRUE(same_text(rendered_in_all_ways(copy), rendered_in_all_ways(summary)));
  EXPECT_TRUE(same_text(saved(copy), text));
}

void expect_round_trips(const std::vector<std::string>& files) {
  for (const std::string& file : files) {
    SCOPED_TRACE(file);
    for (const auto by : {trace::Options::By::offset, trace::Options::By::key}) {
      RequestSizes sizes;
      AnalyzerOptions analyzers = all_analyzers({&sizes});
      analyzers.trace.value().by = by;
      Summary summary = analyse({file}, with_keys(), analyzers);
      // Keys are not stored.
      std::vector<std::string>& keys = summary.shards.at(0).trace.value().marks;
      const std::vector<std::string> stored = restored(saved(summary)).shards.at(0).trace.value().marks;
      for (std::size_t i = 0; i < keys.size(); ++i) keys[i] = '#' + std::to_string(i + 1);
      EXPECT_EQ(stored, keys);
      expect_round_trip(summary);
    }
  }
}

std::string with_first(std::string text, const std::string& from, const std::string& to) {
  return text.replace(text.find(from), from.size(), to);
}

TEST(Storage, SamplesRenderAlikeAfterARoundTrip) { expect_round_trips(all_samples()); }

TEST(Storage, RealCapturesRenderAlikeAfterARoundTrip) {
  if (real_captures().empty()) GTEST_SKIP() << "there are no captures in " << kparse::test::data_folder();
  expect_round_trips(real_captures());
}

TEST(Storage, NamesNeedNotBeUtf8) {
  Recording capture(java_sample());
  const std::string topic("or\xff\0\"\\\x1b\xc3z4", 10);
  ASSERT_GT(capture.replace("orders.lz4", topic), 0);
  ASSERT_GT(capture.replace("billing", "bi\xed\xa0\x80\n\x7f"), 0);
  Summary summary = analyse_packets(capture.packets);
  summary.metrics["\xfe"]["\xff"].add(-1);
  expect_round_trip(summary);
  const std::string text = saved(summary);
  EXPECT_TRUE(std::ranges::all_of(text, [](char c) { return c == '\n' || (c >= ' ' && c <= '~'); }));
  EXPECT_EQ(restored(text).topic_names.rbegin()->second, topic);
}

TEST(Storage, TruncatedTextIsRefused) {
  const std::string text = version_8();
  Summary summary = restored(text);
  for (std::size_t size = 0; size <= text.rfind('}'); size += size < 100 || size + 200 > text.size() ? 1 : 97)
    ASSERT_TRUE(failed(summary.deserialize(text.substr(0, size)), Failure::bad_summary, "truncated")) << size;
  EXPECT_TRUE(same_text(saved(summary), saved(restored(text))));
}

TEST(Storage, ErrorsSayWhatIsWrong) {
  const std::string text = version_8();
  const std::vector<std::pair<std::string, std::string>> cases = {
      {"[]", "not a saved summary"},
      {rendered(restored(text), {.format = Format::json}), "not a saved summary"},
      {text + text, "invalid JSON"},
      {text + std::string(1, '\0') + text, "invalid JSON"},
      {std::string(1 << 20, '['), "invalid JSON"},
      {R"({"kparseSummary":8})", "damaged at summary"},
      {with_first(text, R"("kparseSummary":8)", R"("kparseSummary":0)"), "not a saved summary"},
      {with_first(text, R"("kparseSummary":8)", R"("kparseSummary":1000)"), "format version 1000"},
      {with_first(text, R"("wire_bytes":)", R"("wire_bytes":-)"), "damaged at summary.run.inputs.wire_bytes"},
      {with_first(text, R"("wire_bytes":)", R"("colour":)"), "summary.run.inputs.colour"},
      {with_first(text, R"("wire_bytes":)", R"("bytes":)"), "damaged at summary.run.inputs"},
      {with_first(text, R"("rule":"KP-)", R"("rule":"NO-)"), "damaged at summary.shards.findings.findings.rule"},
  };
  for (const auto& [bad, message] : cases)
    EXPECT_TRUE(failed(Summary().deserialize(bad), Failure::bad_summary, message)) << "expected: " << message;
}

// Most changes to a number give another valid summary, which must then be safe to use.
void expect_changed_numbers_refused_or_harmless(const std::string& text) {
  std::set<std::string> members;
  int refused = 0, accepted = 0;
  for (std::size_t at = 0; (at = text.find("\":", at + 1)) != std::string::npos;) {
    const std::size_t name = text.rfind('"', at - 1), end = text.find_first_not_of("-0123456789", at + 2);
    if (end == at + 2 || !members.insert(text.substr(name, at - name)).second) continue;
    Summary summary;
    const Status status = summary.deserialize(text.substr(0, at + 2) + "30000" + text.substr(end));
    if (!status.ok()) {
      EXPECT_EQ(status.failure, Failure::bad_summary);
      ++refused;
      continue;
    }
    ++accepted;
    EXPECT_OK(summary.merge(Summary(summary)));
    for (const RenderOptions& options : all_renderings()) {
      if (options.view == View::audit && !summary.audit) continue;
      if (options.view == View::trace && !summary.shards.at(0).trace) continue;
      StringOutput out;
      EXPECT_OK(render(summary, options, out));
    }
  }
  EXPECT_GT(refused, 0);
  EXPECT_GT(accepted, 0);
}

TEST(Storage, ChangedNumbersAreRefusedOrHarmless) { expect_changed_numbers_refused_or_harmless(version_8()); }

// No stored file has the results of all analyzers.
TEST(Storage, ChangedNumbersOfAllAnalyzersAreRefusedOrHarmless) {
  RequestSizes sizes;
  const Summary summary = analyse({java_sample()}, {}, all_analyzers({&sizes}));
  expect_changed_numbers_refused_or_harmless(saved(summary));
}

/// Whether `text` is `original` with insertions only, so that later versions may add members.
bool extends(std::string_view text, std::string_view original) {
  for (const char c : text)
    if (original.starts_with(c)) original.remove_prefix(1);
  return original.empty();
}

// Every release must read these files. Never regenerate one: add another for a new format version.
//
// Version 8 is that of release 0.2.0. The file is the summary that `kparse report --details --schemas values/schemas
// --save FILE values/orders.pcapng captures/librdkafka-share-group.pcap` wrote in the folder samples.
TEST(Storage, Version8OpensWhole) {
  const std::string text = version_8();
  ASSERT_TRUE(text.starts_with(R"({"kparseSummary":8,"kparse":"0.2.0",)"));
  const Summary summary = restored(text);
  // The signals are converted into those of today's kinds of events.
  const auto content = [](std::string json) {
    const std::size_t signals = json.find(R"("signals":)");
    json.erase(signals, json.rfind(R"("last":)", json.find(R"("filtered":)", signals)) - signals);
    return json.substr(json.find(R"("summary":)"));
  };
  // The details of a mismatch may quote the record.
  const std::string details = ": the data ends in customer.name at byte 3";
  EXPECT_TRUE(extends(content(saved(summary)), with_first(content(text), details, "")));
  EXPECT_EQ(saved(summary).find(details), std::string::npos);
  EXPECT_EQ(summary.traffic.value().seen.records_produced, 44);
  EXPECT_EQ(summary.traffic.value().seen.records_fetched, 40);
  EXPECT_NE(rendered(summary, {}).find("does not match Avro schema 1"), std::string::npos);
}

// The file is the summary of `kparse report --memory-budget 2G --save FILE captures/errors-unknown-topic.pcap`.
TEST(Storage, Version9HasTheMemoryBudget) {
  const Summary summary = restored(read_file(KPARSE_SOURCE_DIR "/tests/analysis/api/summary-v9.json"));
  EXPECT_EQ(summary.run.memory_budget, std::uint64_t{2} << 30);
}

TEST(Storage, Version10HasInferredNamesAndTheLagThreshold) {
  const Summary summary = restored(read_file(KPARSE_SOURCE_DIR "/tests/analysis/api/summary-v10.json"));
  ASSERT_EQ(summary.inferred_names.size(), 1U);
  EXPECT_EQ(summary.inferred_names.begin()->second, "clicks");
  EXPECT_EQ(summary.observations.value().max_lag_ns, 300'000'000'000);
}

// The file is the summary of `kparse report --details --save FILE captures/group-rebalance.pcap.gz`.
TEST(Storage, Version11HasClusterIds) {
  const Summary summary = restored(read_file(KPARSE_SOURCE_DIR "/tests/analysis/api/summary-v11.json"));
  EXPECT_EQ(summary.shards.at(0).groups.value().groups.at(0).cluster_id, "kparseCorpusB0000000AA");
}

// The file is the summary of `kparse report --group ledger --save FILE` on the capture of a stuck consumer.
TEST(Storage, Version12HasTheUnselectedTraffic) {
  const Summary summary = restored(read_file(KPARSE_SOURCE_DIR "/tests/analysis/api/summary-v12.json"));
  EXPECT_EQ(summary.run.selected.filter.groups, std::vector<std::string>{"ledger"});
  ASSERT_EQ(summary.unselected.size(), 1U);
  EXPECT_TRUE(summary.unselected.front().observations.has_value());
}

// The file is the summary of `kparse report --save FILE` on the packets of b-txn-tv1.pcap that have data.
TEST(Storage, Version13HasTheFilteredPackets) {
  const Summary summary = restored(read_file(KPARSE_SOURCE_DIR "/tests/analysis/api/summary-v13.json"));
  EXPECT_EQ(summary.run.tcp.filtered, (kparse::FilteredPackets{.acks = true, .syns = true, .fins = true}));
}

// The file is the summary of `kparse report --save FILE captures/errors-unknown-topic.pcap`.
TEST(Storage, Version14IsMarkedAsFreeOfRecordBytes) {
  const std::string text = read_file(KPARSE_SOURCE_DIR "/tests/analysis/api/summary-v14.json");
  EXPECT_NE(text.find(R"("withoutRecordBytes":true)"), std::string::npos);
  EXPECT_GT(restored(text).run.connections.kafka, 0U);
}

TEST(Storage, UnselectedSummariesDoNotNest) {
  Summary summary;
  EXPECT_TRUE(summary.deserialize(R"({"kparseSummary":12,"summary":{"unselected":[{}]}})").ok());
  for (const char* nested : {R"([{"unselected":[{}]}])", "[{},{}]"})
    EXPECT_EQ(
        summary.deserialize(R"({"kparseSummary":12,"summary":{"unselected":)" + std::string(nested) + "}}").failure,
        Failure::bad_summary);
}

TEST(Storage, TheCurrentVersionHasAFixture) {
  const std::string version = std::to_string(Summary::format_version);
  const std::string text = read_file(KPARSE_SOURCE_DIR "/tests/analysis/api/summary-v" + version + ".json");
  EXPECT_TRUE(text.starts_with(R"({"kparseSummary":)" + version + ","));
}

}  // namespace
}  // namespace api_test
