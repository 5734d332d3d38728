// SPDX-License-Identifier: MIT
// Inputs for the tests of kparse::analysis, and ways to compare summaries.
#pragma once

#include <cstdint>
#include <deque>
#include <set>
#include <span>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "../../data_folder.h"
#include "kparse/analysis.h"

#define ASSERT_OK(call) ASSERT_TRUE(api_test::succeeded(call))
#define EXPECT_OK(call) EXPECT_TRUE(api_test::succeeded(call))

namespace api_test {

using namespace kparse::analysis;

inline constexpr std::int64_t second_ns = 1'000'000'000;

testing::AssertionResult succeeded(const Status& status);
testing::AssertionResult failed(const Status& status, Failure failure, std::string_view part_of_message);
/// Shows only the surroundings of the first difference.
testing::AssertionResult same_text(const std::string& a, const std::string& b);

/// `name` is relative to samples/.
std::string sample(const std::string& name);
std::string java_sample();
/// Those in samples/captures and samples/tls.
std::vector<std::string> all_samples();
/// A few larger captures from the optional data, or none if it is absent.
std::vector<std::string> real_captures();
std::string read_file(const std::string& path);

/// Packets that own their bytes.
struct Recording {
  Recording() = default;
  explicit Recording(const std::string& file);
  Recording(const Recording&) = delete;
  Recording& operator=(const Recording&) = delete;

  void add(Packet packet, std::string bytes);
  /// Replaces text with other text of the same length, and returns how often.
  int replace(const std::string& from, const std::string& to);
  /// The packets must be Ethernet frames.
  [[nodiscard]] std::string as_pcap() const;

  std::vector<Packet> packets;
  std::deque<std::string> storage;
};

/// Whole TCP connections, dealt out in the order of their first packets. The packets keep their numbers.
std::vector<std::vector<Packet>> split_by_connection(std::span<const Packet> packets, std::size_t parts);

/// A file that is removed with this object.
struct TemporaryFile {
  explicit TemporaryFile(const std::string& content);
  TemporaryFile(const TemporaryFile&) = delete;
  TemporaryFile& operator=(const TemporaryFile&) = delete;
  ~TemporaryFile();
  std::string path;
};

/// Counts the sizes of requests by API, into the metric "request bytes".
class RequestSizes : public Analyzer {
 public:
  void begin_request(const kparse::ConversationInfo& connection, const kparse::Request& request) override;
  void snapshot(Summary& summary) const override { summary.metrics["request bytes"] = sizes_; }

 private:
  Metric sizes_;
};

AnalyzerOptions all_analyzers(std::vector<Analyzer*> custom = {});
/// All that can share the filter of these options.
AnalyzerOptions all_analyzers_for(const PipelineOptions& options);
/// With the key log of the TLS sample.
PipelineOptions with_keys();
Summary analyse(const std::vector<std::string>& files, const PipelineOptions& options = {},
                const AnalyzerOptions& analyzers = all_analyzers());
Summary analyse_packets(std::span<const Packet> packets, const AnalyzerOptions& analyzers = all_analyzers(),
                        const PipelineOptions& options = {});

/// Each view in each format that it has.
std::vector<RenderOptions> all_renderings();
std::string rendered(const Summary& summary, const RenderOptions& options);
std::string rendered_in_all_ways(const Summary& summary);
std::string saved(const Summary& summary);
Summary restored(const std::string& text);
/// A line "path = value" for each field of the view's JSON, except in and below the members named in `ignored`.
std::string field_lines(const Summary& summary, View view, const std::set<std::string_view>& ignored = {});
/// Gives fed packets the file name and format that they would have had in `like`.
void name_inputs_like(Summary& summary, const Summary& like);

}  // namespace api_test
