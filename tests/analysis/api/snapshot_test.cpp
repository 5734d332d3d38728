// SPDX-License-Identifier: MIT
// Snapshots show the results so far, and leave the final ones alone.
#include <filesystem>
#include <functional>
#include <iterator>

#include "../../linux_only.h"
#include "support.h"

namespace api_test {
namespace {

void expect_snapshots_change_nothing(const std::string& file, std::size_t interval) {
  SCOPED_TRACE(file);
  RequestSizes sizes_of_run, sizes;
  const Summary expected = analyse({file}, with_keys(), all_analyzers({&sizes_of_run}));
  Pipeline pipeline(with_keys(), all_analyzers({&sizes}));
  const Recording capture(file);
  Summary summary;
  std::size_t fed = 0;
  for (const Packet& packet : capture.packets) {
    // The Pipeline must copy what it keeps, and can number the packets itself.
    std::vector<std::uint8_t> bytes(packet.data.begin(), packet.data.end());
    ASSERT_OK(pipeline.feed({.data = bytes,
                             .wire_length = packet.wire_length,
                             .link_type = packet.link_type,
                             .stamp = {.time_ns = packet.stamp.time_ns}}));
    bytes.assign(bytes.size(), 0xee);
    if (++fed % interval != 0) continue;
    const std::uint64_t requests_before = summary.traffic ? summary.traffic->seen.requests : 0;
    ASSERT_OK(pipeline.snapshot(summary));
    ASSERT_EQ(summary.run.packets, fed);
    ASSERT_GE(summary.traffic.value().seen.requests, requests_before);
    ASSERT_TRUE(same_text(rendered_in_all_ways(restored(saved(summary))), rendered_in_all_ways(summary)));
  }
  ASSERT_OK(pipeline.finish(summary));
  name_inputs_like(summary, expected);
  EXPECT_TRUE(same_text(saved(summary), saved(expected)));
}

TEST(Snapshot, Every100PacketsOfTheSamples) {
  // Secrets that are embedded in a file do not travel with its packets.
  for (const std::string& file : all_samples())
    if (file.find("embedded-secrets") == std::string::npos) expect_snapshots_change_nothing(file, 100);
}

TEST(Snapshot, AfterEveryPacket) {
  for (const char* name : {"captures/java-4.3-headers-lz4.pcap", "captures/lost-packets.pcap", "tls/tls13.pcap"})
    expect_snapshots_change_nothing(sample(name), 1);
}

TEST(Snapshot, OfRealCaptures) {
  if (real_captures().empty()) GTEST_SKIP() << "there are no captures in " << kparse::test::data_folder();
  for (const std::string& file : real_captures())
    expect_snapshots_change_nothing(file, Recording(file).packets.size() / 5);
}

TEST(Snapshot, BeforeTheFirstPacketIsEmpty) {
  Pipeline pipeline({}, all_analyzers());
  Summary summary;
  ASSERT_OK(pipeline.snapshot(summary));
  EXPECT_EQ(summary.traffic.value().seen.requests, 0);
  EXPECT_FALSE(rendered_in_all_ways(summary).empty());
  ASSERT_OK(pipeline.run({java_sample()}, summary));
  EXPECT_EQ(summary.traffic.value().seen.requests, 23);
}

// Ending the capture closes the open connections, so a snapshot at the same packet must already have their rows.
TEST(Snapshot, IncludesOpenConnections) {
  for (const std::string& file : {java_sample(), sample("tls/tls13.pcap")}) {
    const Recording capture(file);
    int compared = 0;
    for (std::size_t size = 20; size < capture.packets.size(); size += 3) {
      SCOPED_TRACE(file + " up to packet " + std::to_string(size));
      Pipeline pipeline(with_keys(), {.details = true, .audit = true});
      for (const Packet& packet : std::span(capture.packets).first(size)) ASSERT_OK(pipeline.feed(packet));
      ASSERT_OK(pipeline.advance(capture.packets.back().stamp.time_ns + 20 * second_ns));  // Ends all waits.
      Summary open, closed;
      ASSERT_OK(pipeline.snapshot(open));
      ASSERT_OK(pipeline.finish(closed));
      EXPECT_EQ(open.traffic->seen.conversations, closed.traffic->seen.conversations);
      // A message or a TCP or TLS handshake that the end cuts short is counted only then.
      if (closed.traffic->seen.incomplete > 0 || open.run.connections.kafka < open.run.connections.all) continue;
      ++compared;
      EXPECT_FALSE(open.traffic->clients.by_key.empty());
      EXPECT_FALSE(open.traffic->servers.by_key.empty());
      EXPECT_FALSE(open.audit->clients.empty());
      EXPECT_FALSE(open.network->servers.empty());
      EXPECT_EQ(open.traffic->tls.by_key.empty(), file == java_sample());
      open.shards = closed.shards;
      EXPECT_TRUE(same_text(saved(open), saved(closed)));
    }
    EXPECT_GT(compared, 3);
  }
}

/// The Java sample, repeated one copy after the other with other IP addresses. Each has its own TCP sequence
/// numbers, or it would be taken for the same connections behind NAT.
std::string repeated_capture(int copies) {
  const Recording original(java_sample());
  Recording all;
  for (int copy = 0; copy < copies; ++copy) {
    for (Packet packet : original.packets) {
      std::string bytes(kparse::text(packet.data));
      for (const std::size_t address : {26, 30}) {
        bytes[address + 1] = static_cast<char>(copy >> 8);
        bytes[address + 2] = static_cast<char>(copy);
      }
      for (const std::size_t number : {38, 42}) {
        const auto high =
            (static_cast<std::uint8_t>(bytes[number]) << 8 | static_cast<std::uint8_t>(bytes[number + 1])) + 97 * copy;
        bytes[number] = static_cast<char>(high >> 8);
        bytes[number + 1] = static_cast<char>(high);
      }
      packet.stamp.time_ns += 2 * second_ns * copy;
      all.add(packet, std::move(bytes));
    }
  }
  return all.as_pcap();
}

struct Progress final : DiagnosticHandler {
  void on_progress(std::uint64_t /*bytes*/, std::uint64_t /*packets*/) override { action(); }
  std::function<void()> action;
};

std::ptrdiff_t running_threads() {
  return std::distance(std::filesystem::directory_iterator("/proc/self/task"), std::filesystem::directory_iterator());
}

TEST(Snapshot, FromProgressWithThreads) {
  KPARSE_NEEDS_LINUX("/proc");
  constexpr int copies = 400;
  const TemporaryFile file(repeated_capture(copies));
  for (const AnalyzerOptions& analyzers : {AnalyzerOptions(), AnalyzerOptions{.details = true, .audit = true}}) {
    const Summary expected = analyse({file.path}, {}, analyzers);
    ASSERT_EQ(expected.traffic.value().seen.records, 240 * copies);
    Progress progress;
    Pipeline pipeline({.threads = 4, .diagnostics = &progress}, analyzers);
    const std::ptrdiff_t threads_before = running_threads();
    int with_threads = 0;
    progress.action = [&] {
      with_threads += running_threads() > threads_before ? 1 : 0;
      Summary now;
      ASSERT_OK(pipeline.snapshot(now));
      // Messages that other threads are analysing must be in it whole.
      const std::uint64_t whole_copies = now.traffic->seen.requests / 23;
      EXPECT_GE(now.traffic->seen.records, 240 * whole_copies);
      EXPECT_LE(now.traffic->seen.records, 240 * (whole_copies + 1));
    };
    Summary summary;
    ASSERT_OK(pipeline.run({file.path}, summary));
    EXPECT_GT(with_threads, 0);
    EXPECT_TRUE(same_text(saved(summary), saved(expected)));
  }
}

}  // namespace
}  // namespace api_test
