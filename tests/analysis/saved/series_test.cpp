// SPDX-License-Identifier: MIT
// Real incidents, saved by broker with their series sampled from the first point on.
#include <algorithm>
#include <filesystem>
#include <memory>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "analysis/run/analyzers.h"
#include "analysis/saved/change_recorder.h"
#include "kparse/analysis.h"

namespace kparse::analysis {
namespace {

constexpr const char* hosts[] = {"10.20.0.5", "10.20.0.11", "10.20.0.12", "10.20.0.13"};

AnalyzerOptions analyzers() { return {.incidents = true, .timeline = true}; }

struct Sampling final : Analyzer {
  Sampling(Model& model, Part& into) : recorder(model, UINT64_MAX, 0), part(into) {}
  void snapshot(Summary& /*summary*/) const override {}
  void finish(Summary& /*summary*/) override { part.events_complete = recorder.move_to(part.events); }

  parts::ChangeRecorder recorder;
  Part& part;
};

Summary merged(const std::string& capture) {
  std::vector<Part> all;
  for (const char* host : hosts) {
    Part& part = all.emplace_back();
    part.split = {.captured_on = {host}, .captured_hosts = {std::begin(hosts), std::end(hosts)}};
    const Extension sampling = [&part](Model& model) { return std::make_unique<Sampling>(model, part); };
    EXPECT_TRUE(run_extended({capture}, {.split = part.split}, analyzers(), sampling, part.summary).ok());
  }
  Summary summary;
  EXPECT_TRUE(merge_parts(std::move(all), summary).ok());
  return summary;
}

std::vector<std::string> causes_of(const Summary& summary) {
  Incidents found;
  EXPECT_TRUE(find_incidents(summary, found).ok());
  std::vector<std::string> causes;
  causes.reserve(found.list.size());
  for (const Incident& incident : found.list)
    causes.push_back(std::string(incident.cause) + ' ' + incident.subject.client_id + ' ' + incident.subject.topic);
  return causes;
}

TEST(SampledSeries, KeepTheIncidentsAndNeverRaiseTheLag) {
  int with_incidents = 0;
  for (const auto& file : std::filesystem::directory_iterator(KPARSE_SOURCE_DIR "/tests/data/captures/incidents")) {
    if (file.path().extension() != ".zst") continue;
    SCOPED_TRACE(file.path().string());
    Summary single;
    ASSERT_TRUE(Pipeline({}, analyzers()).run({file.path().string()}, single).ok());
    Summary sampled = merged(file.path().string());
    EXPECT_EQ(causes_of(sampled), causes_of(single));
    with_incidents += causes_of(single).empty() ? 0 : 1;
    for (const auto& [name, group] : single.timeline.value().groups) {
      const auto peak = sampled.timeline.value().groups[name].peak;
      EXPECT_LE(peak, group.peak) << name;
      // No topic of these captures gets 200 records in a second.
      EXPECT_GE(peak + 200, group.peak) << name;
    }
    EXPECT_TRUE(std::ranges::any_of(sampled.run.merged.caveats, [](const std::string& text) {
      return text.starts_with("Offsets were saved as samples");
    }));
  }
  EXPECT_GE(with_incidents, 2);
}

}  // namespace
}  // namespace kparse::analysis
