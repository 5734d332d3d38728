// SPDX-License-Identifier: MIT
#include <cstdio>
#include <memory>
#include <optional>
#include <string>

#include <rapidjson/error/en.h>

#include "analysis/common/check_result.h"
#include "analysis/diff/diff_out.h"
#include "analysis/diff/figures.h"
#include "analysis/diff/member_types.h"
#include "analysis/pipeline/message_matcher.h"
#include "analysis/pipeline/not_seen.h"
#include "analysis/pipeline/reading.h"
#include "analysis/pipeline/selected_traffic.h"
#include "analysis/render/guard.h"
#include "analysis/render/json_renderer.h"
#include "analysis/render/text_renderer.h"
#include "base/support/format.h"
#include "kparse/analysis/diff.h"
#include "kparse/analysis/pipeline.h"
#include "kparse/convert.h"
#include "platform/descriptors.h"

namespace kparse::analysis::diff {
namespace {

/// The whole file where it is JSON ("" otherwise): captures begin with no brace.
std::string json_of(const std::string& name) {
  const platform::InputStream file = platform::open_stream(name);
  std::string text;
  if (!file) return text;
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

/// A part of a capture would differ from the whole of the same capture.
Status unless_stopped(const Summary& summary, Status status) {
  if (!status.ok() || !summary.run.stopped) return status;
  return {Failure::unreadable_input, "nothing was compared, because reading was stopped before the end"};
}

/// Gives the report of a capture, and its profile. `nothing_analysed` is set if it has no Kafka traffic.
Status analyze_capture(const std::string& name, PipelineOptions pipeline, const Options& options, Side& side,
                       std::string_view& nothing_analysed) {
  Summary summary;
  const AnalyzerOptions analyzers{.incidents = true, .timeline = true, .records = options.records};
  if (Status status = Pipeline(pipeline, analyzers).run({name}, summary); !status.ok() || summary.run.stopped)
    return unless_stopped(summary, std::move(status));
  side.unfinished = !unfinished_file(summary.run).empty();
  if (summary.run.analysed_nothing()) nothing_analysed = nothing_analysed_line(summary.run);
  {
    StringOutput report;
    if (Status status = render(summary, {.format = Format::json}, report); !status.ok()) return status;
    side.report.Parse<rapidjson::kParseIterativeFlag>(report.text().data(), report.text().size());
  }
  if (selects_messages(pipeline.filter))
    side.period = Period{static_cast<double>(pipeline.from_ns.value_or(0)) / 1e9,
                         static_cast<double>(pipeline.to_ns.value_or(INT64_MAX)) / 1e9};

  // A second reading, because the profile needs every request and the report has fast paths that skip them.
  pipeline.diagnostics = nullptr;
  pipeline.names_first = false;
  ProfileObserver profile;
  Status status = Pipeline(pipeline, {.report = false, .observers = {&profile}}).run({name}, summary);
  side.profile = profile.finish();
  return unless_stopped(summary, std::move(status));
}

/// Leaves `report` null if the file is a capture.
Status read_stored(const std::string& name, const PipelineOptions& pipeline, JsonDocument& report) {
  if (name == "-") return {Failure::bad_argument, "standard input can't be compared: it would have to be read twice"};
  const std::string json = json_of(name);
  if (json.empty()) return {};
  report.Parse<rapidjson::kParseIterativeFlag>(json.data(), json.size());
  std::string why = "neither a capture nor a report (report --format json)";
  if (report.HasParseError()) {
    why = format_text("not JSON at byte {}: {}", report.GetErrorOffset(),
                      rapidjson::GetParseError_En(report.GetParseError()));
  } else if (report.IsObject() && report.HasMember("apis")) {
    why = wrong_member(report);
  }
  if (why.empty()) return {};
  diagnostics_of(pipeline).error(name, why);
  return {Failure::unreadable_input, name + ": " + why};
}

/// The options that selected a report's traffic, each after a space. Nothing if the report is too old to say.
std::optional<std::string> selection_of(const JsonValue& report) {
  const JsonValue* const verdict = member_of(report, "verdict");
  if (verdict == nullptr) return std::nullopt;
  const JsonValue* const words = member_of(*verdict, "selection");
  return words != nullptr && words->IsString() ? ' ' + std::string(string_of(words)) : "";
}

/// Times do not count, because each capture has its own, and rates take them into account.
std::string without_times(const std::string& words) {
  return words.substr(0, std::min(words.find(" --from "), words.find(" --to ")));
}

bool was_made_with(const JsonValue& report, const SelectedTraffic& wanted) {
  const std::optional<std::string> stored = selection_of(report);
  return stored && without_times(*stored) == without_times(as_typed(wanted));
}

/// Whether the options select traffic, other than by topic or time, that this stored report was not narrowed to.
bool lacks_selection(const JsonValue& report, const PipelineOptions& pipeline) {
  SelectedTraffic wanted = selected_traffic(pipeline);
  if (!selection_of(report) || was_made_with(report, wanted)) return false;
  wanted.filter.topics.clear();
  const bool narrows = wanted.filter.any() || !wanted.ports.empty() || !wanted.packet_filter.empty();
  return narrows && !was_made_with(report, wanted);
}

bool selections_differ(const JsonValue& before, const JsonValue& after) {
  const std::optional<std::string> one = selection_of(before), other = selection_of(after);
  return one && other && without_times(*one) != without_times(*other);
}

struct DiffInput {
  std::string name;
  PipelineOptions pipeline;
  Side side = {};
};

Status compare_inputs(DiffInput before, DiffInput after, const Options& options, Comparison& comparison,
                      std::string_view& nothing_analysed) {
  // If a stored report has other traffic too, both sides are read whole and then narrowed in the same way.
  std::vector<std::string> topics;
  for (DiffInput* input : {&before, &after}) {
    if (Status status = read_stored(input->name, input->pipeline, input->side.report); !status.ok()) return status;
    const JsonValue& report = input->side.report;
    if (report.IsNull()) continue;
    if (lacks_selection(report, input->pipeline)) {
      const std::string why = "only --topic can narrow a stored report; make it with the same filters";
      diagnostics_of(input->pipeline).error(input->name, why);
      return {Failure::bad_filter, input->name + ": " + why};
    }
    const std::vector<std::string>& wanted = input->pipeline.filter.topics;
    if (has_other_topics(report, wanted) || !was_made_with(report, selected_traffic(input->pipeline))) topics = wanted;
  }
  bool unfiltered = false;
  for (DiffInput* input : {&before, &after}) {
    PipelineOptions& pipeline = input->pipeline;
    if (!topics.empty()) pipeline.filter.topics.clear();
    if (input->side.report.IsNull()) {
      if (Status status = analyze_capture(input->name, pipeline, options, input->side, nothing_analysed); !status.ok())
        return status;
    } else if (const std::string wanted = as_typed(selected_traffic(pipeline));
               !wanted.empty() && selection_of(input->side.report) != wanted) {
      diagnostics_of(pipeline).warning(
          input->name, "filters do not apply to the requests in a stored report; make it with the same filters");
      unfiltered = true;
    }
  }
  if (!topics.empty() && !has_any_topic(before.side.report, topics) && !has_any_topic(after.side.report, topics)) {
    nothing_analysed = "Nothing was compared.";
    diagnostics_of(before.pipeline).warning("", "neither input has a topic that matches --topic");
  }
  comparison = compare(before.side, after.side, topics);
  if (comparison.doubt.empty() && !nothing_analysed.empty()) comparison.doubt = "nothing was compared";
  if (selections_differ(before.side.report, after.side.report))
    comparison.not_compared.push_back(
        {"selection", "The two reports were made with different filters, which may explain the differences."});
  else if (unfiltered)
    comparison.not_compared.push_back({"selection",
                                       "A stored report has the requests that were selected when it was made. If that "
                                       "selection was another, it may explain the differences."});
  return {};
}

}  // namespace

Status compare_files(const std::string& before, const std::string& after, const PipelineOptions& pipeline,
                     const Options& options, Output& out, std::size_t& differences) noexcept {
  return guarded([&]() -> Status {
    if (options.format != Format::text && options.format != Format::json)
      return {Failure::bad_argument, "a diff is written as text or JSON"};
    std::string_view nothing_analysed;
    Comparison comparison;
    Status status = compare_inputs({before, pipeline}, {after, options.after != nullptr ? *options.after : pipeline},
                                   options, comparison, nothing_analysed);
    if (!status.ok()) return status;
    std::vector<Difference>& all = comparison.differences;
    std::erase_if(all, [&](const Difference& d) { return d.significance < options.least; });
    differences = comparison.failures();
    if (options.doubt != nullptr) *options.doubt = comparison.doubt;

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
