// SPDX-License-Identifier: MIT
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/parts/recorder.h"
#include "render/guard.h"
#include "render/human.h"

namespace kparse::analysis {
namespace {

/// Only those that were given.
std::map<std::string, std::string> settings_of(const PipelineOptions& options, const AnalyzerOptions& analyzers) {
  std::map<std::string, std::string> settings;
  const auto flag = [&](const char* name, bool given) {
    if (given) settings[name];
  };
  const auto list = [&](const char* name, auto values) {
    std::ranges::sort(values);
    if (!values.empty()) settings[name] = fmt::format("{}", fmt::join(values, ","));
  };
  flag("--brief", !analyzers.incidents && !analyzers.timeline);
  flag("--details", analyzers.details);
  flag("--no-lint", !analyzers.lint && (analyzers.incidents || analyzers.timeline));
  flag("--lint", analyzers.lint && !analyzers.incidents && !analyzers.timeline);
  flag("--port-only", options.port_only);
  flag("--decode-values", analyzers.records.values != nullptr);
  list("--api", options.filter.apis);
  list("--topic", options.filter.topics);
  list("--group", options.filter.groups);
  list("--client", options.filter.clients);
  list("--host", options.filter.hosts);
  list("--conversation", options.filter.conversations);
  std::vector<std::string> ports, thresholds;
  for (const auto& [first, last] : options.ports.ranges())
    ports.push_back(first == last ? std::to_string(first) : fmt::format("{}-{}", first, last));
  list("--port", ports);
  if (options.from_ns) settings["--from"] = rfc3339(*options.from_ns);
  if (options.to_ns) settings["--to"] = rfc3339(*options.to_ns);
  if (!options.packet_filter.empty()) settings["--filter"] = options.packet_filter;
  if (const auto size = analyzers.records.max_batch; size != RecordOptions().max_batch)
    settings["--max-batch"] = std::to_string(size);
  if (const auto ratio = analyzers.records.max_ratio; ratio != RecordOptions().max_ratio)
    settings["--max-ratio"] = std::to_string(ratio);
  if (analyzers.records.draft != nullptr) settings["--draft-headers"] = analyzers.records.draft->profile_name();
  if (!analyzers.lint) return settings;
  list("--select", analyzers.lint->select);
  list("--ignore", analyzers.lint->ignore);
  list("--compacted", analyzers.lint->compacted);
  for (const auto& [name, value] : analyzers.lint->set) thresholds.push_back(fmt::format("{}={}", name, value));
  list("--set", thresholds);
  return settings;
}

}  // namespace

Status analyze_part(const std::vector<std::string>& files, const PipelineOptions& options,
                    const AnalyzerOptions& analyzers, Part& part, std::uint64_t max_event_bytes) noexcept {
  return guarded([&]() -> Status {
    if (analyzers.groups || analyzers.transactions || analyzers.trace)
      return {Failure::bad_argument, "a part cannot have `groups`, `transactions` or `trace`; use `details`"};
    parts::Recorder recorder(analyzers, options.split, max_event_bytes);
    AnalyzerOptions all = analyzers;
    if (analyzers.incidents || analyzers.timeline || analyzers.details) all.observers.push_back(&recorder);
    Part made;
    Status status = Pipeline(options, all).run(files, made.summary);
    if (!status.ok() && status.failure != Failure::unreadable_input) return status;
    made.split = options.split;
    made.settings = settings_of(options, analyzers);
    recorder.finish(made);
    part = std::move(made);
    return status;
  });
}

}  // namespace kparse::analysis
