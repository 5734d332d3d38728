// SPDX-License-Identifier: MIT
// summary_seeds FOLDER CAPTURE...: writes inputs for the fuzz target `summary`, one for each capture and analyzer.
#include <rapidjson/document.h>
#include <rapidjson/stringbuffer.h>
#include <rapidjson/writer.h>

#include <filesystem>
#include <fstream>
#include <iostream>
#include <string>
#include <vector>

#include "kparse/analysis/pipeline.h"
#include "summaries.h"
#include "targets.h"

namespace kparse::fuzz {
namespace {

/// Makes a stored summary small enough for a corpus, and keeps it valid.
class Shrinker {
 public:
  explicit Shrinker(const analysis::Summary& summary) {
    json_.Parse(stored(summary).c_str());
    for (std::vector<rapidjson::Value*> open{&json_["summary"]}; !open.empty();) {
      rapidjson::Value& value = *open.back();
      open.pop_back();
      if (value.IsArray()) {
        shorten(value);
        for (rapidjson::Value& item : value.GetArray()) open.push_back(&item);
      } else if (value.IsObject()) {
        drop_defaults(value);
        for (rapidjson::SizeType i = 0; i < value.MemberCount(); ++i) open.push_back(&value.MemberBegin()[i].value);
      }
    }
  }

  [[nodiscard]] std::string written() const {
    rapidjson::StringBuffer buffer;
    rapidjson::Writer writer(buffer);
    json_.Accept(writer);
    return buffer.GetString();
  }

 private:
  /// Empty if the document is rejected.
  [[nodiscard]] std::string content() const {
    analysis::Summary summary;
    return summary.deserialize(written()).ok() ? stored(summary) : std::string();
  }

  void shorten(rapidjson::Value& list) {
    if (list.Size() <= 2 || list[0].IsNumber()) return;
    rapidjson::Value whole(list, json_.GetAllocator());
    list.Erase(list.Begin() + 2, list.End());
    if (content().empty()) list.Swap(whole);
  }

  void drop_defaults(rapidjson::Value& object) {
    const std::string before = content();
    for (int i = static_cast<int>(object.MemberCount()) - 1; i >= 0; --i) {
      rapidjson::Value whole(object, json_.GetAllocator());
      object.EraseMember(object.MemberBegin() + i);
      if (content() != before) object.Swap(whole);
    }
  }

  rapidjson::Document json_;
};

void hide_path(analysis::Summary& summary) {
  for (auto& input : summary.run.inputs) input.name = "a.pcap";
  for (analysis::Shard& shard : summary.shards)
    for (std::string& capture : shard.captures) capture = "a.pcap";
}

void write_seeds(const std::filesystem::path& folder, const std::filesystem::path& capture) {
  const std::vector<std::pair<std::string, analysis::AnalyzerOptions>> choices = {
      {"report", {}},
      {"incidents", {.incidents = true, .timeline = true}},
      {"groups", {.report = false, .groups = true}},
      {"transactions", {.report = false, .transactions = true}},
      {"details", {.details = true}},
      {"audit", {.report = false, .audit = true}},
      {"trace", {.report = false, .trace = analysis::trace::Options()}},
      {"keys", {.report = false, .trace = analysis::trace::Options{.by = analysis::trace::Options::By::key}}},
      {"lint", {.report = false, .lint = LintOptions()}},
      {"selection", {.incidents = true, .lint = LintOptions()}}};
  for (const auto& [name, options] : choices) {
    analysis::PipelineOptions reading;
    if (name == "selection") reading.filter.clients = {"a*"};
    analysis::Summary summary;
    KPARSE_HOLDS(analysis::Pipeline(reading, options).run({capture.string()}, summary).ok());
    hide_path(summary);
    for (analysis::Summary& all_traffic : summary.unselected) hide_path(all_traffic);
    if (summary.timeline) {
      // These are in other seeds, and would make this one too large.
      summary.traffic.emplace();
      summary.network.reset();
      summary.timeline->apis_by_role.clear();
      summary.timeline->apis.clear();
      summary.timeline->roles.clear();
    }
    if (options.details) {
      summary.traffic.emplace();  // The seed "report" has it.
      summary.metrics["metric"]["key"].add(1000);
    }
    std::ofstream(folder / (name + '-' + capture.stem().string())) << Shrinker(summary).written();
  }
}

}  // namespace
}  // namespace kparse::fuzz

int main(int count, char** values) {
  const std::vector<std::string> words(values + 1, values + count);
  if (words.size() < 2) {
    std::cerr << "usage: summary_seeds FOLDER CAPTURE...\n";
    return 2;
  }
  std::filesystem::create_directories(words[0]);
  for (std::size_t i = 1; i < words.size(); ++i) kparse::fuzz::write_seeds(words[0], words[i]);
  return 0;
}
