// SPDX-License-Identifier: MIT
#include <cstdio>
#include <memory>
#include <string>

#include <fmt/format.h>
#include <rapidjson/error/en.h>

#include "analysis/diff/diff_out.h"
#include "kparse/analysis/diff.h"
#include "kparse/analysis/pipeline.h"
#include "kparse/convert.h"
#include "pipeline/not_seen.h"
#include "pipeline/reading.h"
#include "render/guard.h"
#include "render/json_renderer.h"
#include "render/text_renderer.h"

namespace kparse::analysis::diff {
namespace {

/// The whole file where it is JSON ("" otherwise): captures begin with no brace.
std::string json_of(const std::string& name) {
  std::unique_ptr<std::FILE, int (*)(std::FILE*)> file(std::fopen(name.c_str(), "rb"), std::fclose);
  std::string text;
  if (!file) return text;
  (void)std::fseek(file.get(), 0, SEEK_SET);  // Outside Linux, all who open /dev/fd/N share one position.
  char buffer[65536];
  for (std::size_t n; (n = std::fread(buffer, 1, sizeof buffer, file.get())) > 0;) {
    if (text.empty()) {
      const std::string start = text_file_to_utf8({buffer, std::min<std::size_t>(n, 4096)});
      const auto first = start.find_first_not_of(" \t\r\n");
      if (first == std::string::npos || start[first] != '{') return {};
    }
    text.append(buffer, n);
  }
  return text_file_to_utf8(std::move(text));
}

/// Gives the JSON report of a capture, and its profile. `nothing_analysed` is set if it has no Kafka traffic.
Status analyze_capture(const std::string& name, PipelineOptions pipeline, const Options& options, std::string& json,
                       Side& side, std::string_view& nothing_analysed) {
  Summary summary;
  const AnalyzerOptions analyzers{.incidents = true, .timeline = true, .records = options.records};
  if (Status status = Pipeline(pipeline, analyzers).run({name}, summary); !status.ok()) return status;
  if (summary.run.analysed_nothing()) nothing_analysed = nothing_analysed_line(summary.run);
  StringOutput report;
  if (Status status = render(summary, {.format = Format::json}, report); !status.ok()) return status;
  json = report.text();

  // A second reading, because the profile needs every request and the report has fast paths that skip them.
  pipeline.diagnostics = nullptr;
  pipeline.names_first = false;
  ProfileObserver profile;
  Status status = Pipeline(pipeline, {.report = false, .observers = {&profile}}).run({name}, summary);
  side.profile = profile.finish();
  return status;
}

Status read_side(const std::string& name, const PipelineOptions& pipeline, const Options& options, Side& side,
                 std::string_view& nothing_analysed) {
  if (name == "-") return {Failure::bad_argument, "standard input can't be compared: it would have to be read twice"};
  std::string json = json_of(name);
  if (json.empty()) {
    if (Status status = analyze_capture(name, pipeline, options, json, side, nothing_analysed); !status.ok())
      return status;
  } else if (pipeline.filter.any() || pipeline.from_ns || pipeline.to_ns || !pipeline.packet_filter.empty() ||
             !pipeline.ports.empty()) {
    diagnostics_of(pipeline).warning(name, "filters do not apply to a stored report; all of it is compared");
  }
  JsonDocument& report = side.report;
  report.Parse<rapidjson::kParseIterativeFlag>(json.data(), json.size());
  if (!report.HasParseError() && report.IsObject() && report.HasMember("apis")) return {};
  const std::string why = report.HasParseError() ? fmt::format("not JSON at byte {}: {}", report.GetErrorOffset(),
                                                               rapidjson::GetParseError_En(report.GetParseError()))
                                                 : "neither a capture nor a report (report --format json)";
  diagnostics_of(pipeline).error(name, why);
  return {Failure::unreadable_input, name + ": " + why};
}

}  // namespace

Status compare_files(const std::string& before, const std::string& after, const PipelineOptions& pipeline,
                     const Options& options, Output& out, std::size_t& differences) noexcept {
  return guarded([&]() -> Status {
    if (options.format != Format::text && options.format != Format::json)
      return {Failure::bad_argument, "a diff is written as text or JSON"};
    Side old_side;
    Side new_side;
    std::string_view nothing_analysed;
    if (Status status = read_side(before, pipeline, options, old_side, nothing_analysed); !status.ok()) return status;
    if (Status status = read_side(after, pipeline, options, new_side, nothing_analysed); !status.ok()) return status;
    Comparison comparison = compare(old_side, new_side);
    std::vector<Difference>& all = comparison.differences;
    std::erase_if(all, [&](const Difference& d) { return d.significance < options.least; });
    differences = all.size();

    TextRenderer text(out, options.color, options.width);
    Page page(text);
    if (options.format == Format::json) {
      const std::vector<std::string> no_captures;
      JsonRenderer json(out);
      Fields fields(json, no_captures);
      json.begin_document();
      describe(fields, comparison);
      json.end(Nesting::object);
    } else if (all.empty() && !nothing_analysed.empty()) {
      page.line(0, Style::plain, nothing_analysed);
    } else {
      compose(page, comparison);
    }
    out.flush();
    return {};
  });
}

}  // namespace kparse::analysis::diff
