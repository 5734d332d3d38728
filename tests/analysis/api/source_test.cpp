// SPDX-License-Identifier: MIT
// Packets from a PacketSource give the same results as files do.
#include "support.h"

namespace api_test {
namespace {

/// Returns the status of both ways.
Failure expect_same_through_capture_files(const std::vector<std::string>& files, const PipelineOptions& options,
                                          const std::vector<kparse::Observer*>& observers = {}) {
  SCOPED_TRACE(files.front());
  AnalyzerOptions analyzers = all_analyzers_for(options);
  analyzers.observers = observers;
  Summary expected, summary;
  const Status expected_status = Pipeline(options, analyzers).run(files, expected);
  CaptureFiles source(files);
  const Status status = Pipeline(options, analyzers).run(source, summary);
  EXPECT_TRUE(failed(status, expected_status.failure, expected_status.message()));
  EXPECT_TRUE(same_text(saved(summary), saved(expected)));
  return status.failure;
}

TEST(Source, CaptureFilesReadsEachSample) {
  for (const std::string& file : all_samples())
    EXPECT_EQ(expect_same_through_capture_files({file}, with_keys()), Failure::none);
}

TEST(Source, AnObserverGetsEachBatchAfterItsRecordsField) {
  struct Order final : kparse::Observer {
    [[nodiscard]] kparse::Wants wants() const noexcept override { return kparse::Wants::batches; }
    void on_records(const kparse::RecordsSeen& records) override { field = records.records.size(); }
    void on_batch(const kparse::BatchSeen& /*batch*/) override {
      ++batches;
      EXPECT_GT(field, 0);
    }
    void end_request(const kparse::ConversationInfo& /*connection*/, const kparse::Request& /*request*/,
                     const kparse::Error& /*error*/) override {
      field = 0;
    }
    std::size_t field = 0, batches = 0;
  } order;
  const Summary summary = analyse({java_sample()}, {}, {.observers = {&order}});
  EXPECT_EQ(order.batches, summary.traffic.value().seen.batches);
}

TEST(Source, CaptureFilesMergesFiles) {
  // The samples have several clusters. With an observer, files are read only once, as a source is.
  struct Nobody final : kparse::Observer {
  } nobody;
  EXPECT_EQ(expect_same_through_capture_files(all_samples(), with_keys(), {&nobody}), Failure::none);
  EXPECT_EQ(expect_same_through_capture_files({java_sample(), java_sample()}, {}), Failure::none);
}

TEST(Source, CaptureFilesPassesOnEmbeddedSecrets) {
  CaptureFiles source({sample("tls/tls12-embedded-secrets.pcapng")});
  Summary summary;
  ASSERT_OK(Pipeline().run(source, summary));
  EXPECT_EQ(summary.traffic.value().seen.tls_opened, 4);
  EXPECT_EQ(summary.traffic.value().seen.records, 48);
}

TEST(Source, UnreadableFilesAreSkipped) {
  const std::string missing = sample("missing.pcap"), text = sample("README.md");
  const std::vector<std::vector<std::string>> cases = {{missing}, {missing, java_sample()}, {java_sample(), text}};
  for (const auto& files : cases) EXPECT_EQ(expect_same_through_capture_files(files, {}), Failure::unreadable_input);
  Summary summary;
  EXPECT_TRUE(failed(Pipeline().run({missing, java_sample()}, summary), Failure::unreadable_input, missing));
  EXPECT_EQ(summary.traffic.value().seen.requests, 23);
  EXPECT_EQ(expect_same_through_capture_files({java_sample()}, {.key_logs = {missing}}), Failure::unreadable_input);
}

TEST(Source, ATruncatedFileIsReadUpToTheDamage) {
  const TemporaryFile file(read_file(java_sample()).substr(0, 20'000));
  EXPECT_EQ(expect_same_through_capture_files({file.path}, {}), Failure::none);
  EXPECT_TRUE(analyse({file.path}).run.inputs.at(0).damage);
}

TEST(Source, FiltersApplyToEverySource) {
  const Recording capture(java_sample());
  const std::vector<PipelineOptions> cases = {{},
                                              {.packet_filter = "tcp port 50270"},
                                              {.packet_filter = "udp"},
                                              {.filter = {.apis = {"Produce"}}},
                                              {.filter = {.topics = {"orders.lz4"}}},
                                              {.from_ns = capture.packets[50].stamp.time_ns}};
  for (const PipelineOptions& options : cases) {
    EXPECT_EQ(expect_same_through_capture_files({java_sample()}, options), Failure::none);
    const Summary expected = analyse({java_sample()}, options, all_analyzers_for(options));
    EXPECT_EQ(expected.traffic.value().seen.requests == 23, &options == &cases.front());
    Summary summary = analyse_packets(capture.packets, all_analyzers_for(options), options);
    name_inputs_like(summary, expected);
    EXPECT_TRUE(same_text(saved(summary), saved(expected)));
  }
}

TEST(Source, ABadPacketFilterIsAnError) {
  const PipelineOptions options{.packet_filter = "port and"};
  EXPECT_EQ(expect_same_through_capture_files({java_sample()}, options), Failure::bad_filter);
  const Recording capture(java_sample());
  EXPECT_EQ(Pipeline(options).feed(capture.packets[0]).failure, Failure::bad_filter);
  EXPECT_EQ(Pipeline(options).advance(second_ns).failure, Failure::bad_filter);
}

TEST(Source, AFailureOfTheSourceIsReturned) {
  struct Broken final : PacketSource {
    bool next(Packet& /*packet*/) override { return false; }
    Status status() const override { return {Failure::unreadable_input, "the interface went down"}; }
  } source;
  Summary summary;
  EXPECT_TRUE(failed(Pipeline().run(source, summary), Failure::unreadable_input, "went down"));
  EXPECT_TRUE(summary.run.unreadable);
}

}  // namespace
}  // namespace api_test
