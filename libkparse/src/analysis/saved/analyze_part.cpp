// SPDX-License-Identifier: MIT
#include <algorithm>
#include <memory>
#include <optional>
#include <type_traits>
#include <utility>

#include "analysis/pipeline/selected_traffic.h"
#include "analysis/render/guard.h"
#include "analysis/render/human.h"
#include "analysis/run/analyzers.h"
#include "analysis/saved/change_recorder.h"
#include "analysis/saved/recorder.h"
#include "base/support/format.h"
#include "base/support/sort_rows.h"
#include "base/support/url.h"

namespace kparse::analysis {
namespace {

/// Only those that were given.
std::map<std::string, std::string> settings_of(const PipelineOptions& options, const AnalyzerOptions& analyzers) {
  std::map<std::string, std::string> settings;
  const auto flag = [&](const char* name, bool given) {
    if (given) settings[name];
  };
  const auto list = [&](const char* name, auto values) {
    if constexpr (std::is_same_v<decltype(values), std::vector<std::string>>)
      for (std::string& value : values) value = url::without_credentials(value);
    sort_rows(values);
    if (!values.empty()) settings[name] = join_text(values, ",");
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
  list("--port", selected_traffic(options).ports);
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
  std::vector<std::string> thresholds;
  for (const auto& [name, value] : analyzers.lint->set)
    thresholds.push_back(format_text("{}={}", name, decimal_text(value)));
  list("--set", thresholds);
  return settings;
}

/// Sets `events` and `complete` at the end.
class PartRecorder final : public Analyzer {
 public:
  PartRecorder(Model& model, const AnalyzerOptions& analyzers, const Split& split, std::uint64_t max_bytes,
               std::vector<std::string>& events, bool& complete)
      : changes_(model, std::max(max_bytes, Part::default_max_event_bytes),
                 max_bytes > Part::default_max_event_bytes ? max_bytes / bytes_of_point : usual_exact_points),
        saved_(events),
        complete_(complete) {
    events.clear();  // The files may be read a second time.
    if (parts::Recorder::is_needed(analyzers, split))
      model.events().add(events_.emplace(analyzers, split, max_bytes), model::Stage::caller);
    if (events_) model.listen<&parts::Recorder::on_clue, &parts::Recorder::on_described>(&*events_);
  }

  void snapshot(Summary& /*summary*/) const override {}
  void finish(Summary& /*summary*/) override {
    if (events_ && events_->move_to(saved_)) return;
    complete_ = changes_.move_to(saved_) && !events_;
  }

 private:
  /// Beyond this many points, changes of offsets, commits and transactions are sampled at a growing interval, so that a
  /// summary's size follows the size of the cluster. Keeping every event takes 3 to 10 % of the size of a capture of
  /// small messages.
  static constexpr std::uint64_t usual_exact_points = 50'000, bytes_of_point = 12;

  parts::ChangeRecorder changes_;
  std::optional<parts::Recorder> events_;
  std::vector<std::string>& saved_;
  bool& complete_;
};

}  // namespace

Status analyze_part(const std::vector<std::string>& files, const PipelineOptions& options,
                    const AnalyzerOptions& analyzers, Part& part, std::uint64_t max_event_bytes) noexcept {
  return guarded([&]() -> Status {
    if (analyzers.groups || analyzers.transactions || analyzers.trace)
      return {Failure::bad_argument, "a part cannot have `groups`, `transactions` or `trace`; use `details`"};
    Part made;
    made.events_complete = made.unselected_events_complete = true;
    Extension recorder;
    if (analyzers.incidents || analyzers.timeline || analyzers.details) {
      recorder = [&](Model& model) {
        return std::make_unique<PartRecorder>(model, analyzers, options.split, max_event_bytes, made.events,
                                              made.events_complete);
      };
    }
    AnalyzerOptions without_expiry = analyzers;
    without_expiry.expires_after_ns = 0;
    Status status = run_extended(files, options, without_expiry, recorder, made.summary);
    if (!status.ok() && status.failure != Failure::unreadable_input) return status;
    made.split = options.split;
    made.settings = settings_of(options, analyzers);
    part = std::move(made);
    return status;
  });
}

}  // namespace kparse::analysis
