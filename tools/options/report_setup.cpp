// SPDX-License-Identifier: MIT
#include "options/report_setup.h"

#include "analysis/render/human.h"
#include "base/support/format.h"
#include "options/check_status.h"
#include "options/option_kinds.h"
#include "options/parse.h"
#include "options/suggested_options.h"
#include "process/time_text.h"

namespace kparse::cli {
namespace {

PipelineOptions report_reading(const Context& context) {
  PipelineOptions options = context.options;
  options.warns_of_not_seen = false;  // the report has it
  return options;
}

}  // namespace

void add_max_lag(OptionTable& table, std::int64_t& max_lag_ns) {
  add_value(
      table,
      {"--max-lag", "TIME", "A reader that stays behind for this time, without gaining, is an incident (default: 1m)",
       "Output", "a number and a unit, such as 30s or 5m"},
      [&max_lag_ns](const std::string& text) { return (max_lag_ns = parse_duration(text).value_or(0)) > 0; });
}

void ReportSetup::add_options(OptionTable& table) {
  table_ = &table;
  add_flag(table, "--brief", brief_,
           "Print only the counts, without incidents, findings or the timeline (several times faster)", "Output");
  add_flag(table, "--details", detailed_,
           "Add sections on groups, transactions, produce-to-fetch delay, leaders, throttling, stuck fetches and "
           "network problems",
           "Output");
  add_flag(table, "--all", all_, "Show every table, row and header name, and the traffic between brokers", "Output")
      .not_repeated();
  add_flag(table, "--lint,!--no-lint", lint_, "Include lint findings (default: on, except with --brief)", "Output");
  add_value(table,
            {"--max-events", "SIZE",
             "With --save, the size limit for the individual events that are saved for --shard and --details (default: "
             "64M). A value above the default also saves more samples of offsets, which makes lag more exact",
             option_group::split, "a size such as 64M or 1G"},
            [this](const std::string& text) {
              const auto size = parse_size(text);
              max_event_bytes_ = size.value_or(0);
              return size.has_value();
            });
  add_max_lag(table, max_lag_ns_);
  rules_.add(table);
  config_.add(table);
}

int ReportSetup::load(Context& context) {
  if (const int wrong = headers_.load(context)) return wrong;
  analyzers_ = {.incidents = !brief_,
                .timeline = !brief_,
                .details = detailed_,
                .records = context.options.record_options(headers_.decoder()),
                .headers = &headers_.names,
                .max_lag_ns = max_lag_ns_};
  if (!table_->was_given("--lint")) lint_ = rules_.given() || !brief_;
  if (!lint_) return status_done;
  findings::Config config;
  if (!config_.load(context, config)) return status_usage;
  return rules_.load(context, "report", config, analyzers_.lint.emplace());
}

std::vector<std::string> ReportSetup::typed(std::initializer_list<const char*> options) const {
  std::vector<std::string> words;
  for (const char* name : options)
    for (const std::string& value : table_->given(name)) words.insert(words.end(), {name, value});
  return words;
}

std::vector<std::string> ReportSetup::selection() const {
  return typed(
      {"--filter", "--port", "--host", "--conversation", "--from", "--to", "--api", "--topic", "--group", "--client"});
}

RenderOptions ReportSetup::view() const {
  RenderOptions how{.all = all_, .without_findings = brief_ ? brief_report_note : "", .selection = selection()};
  for (std::string& word : typed({"--shard", "--captured-on", "--captured-hosts"}))
    how.selection.push_back(std::move(word));
  how.lint_words = options_to_repeat(*table_, *make_lint_command());
  how.frames_words = options_to_repeat(*table_, *make_frames_command());
  how.capture_words = captures_to_repeat(*table_);
  return how;
}

int ReportSetup::analyze(Context& context, const std::vector<std::string>& captures, Summary& summary) const {
  const int status = exit_status(Pipeline(report_reading(context), analyzers_).run(captures, summary));
  note_ending(context, summary.run);
  return status;
}

int ReportSetup::analyze(Context& context, Part& part) const {
  const int status =
      exit_status(analyze_part(context.options.captures, report_reading(context), analyzers_, part, max_event_bytes_));
  note_ending(context, part.summary.run);
  part.selection = selection();
  // A merge is about the connections of all parts.
  OptionTable of_all_parts = *table_;
  std::erase_if(of_all_parts.rows,
                [](const Option& row) { return row.group == std::string_view(option_group::split); });
  part.lint_words = options_to_repeat(of_all_parts, *make_lint_command());
  part.frames_words = options_to_repeat(of_all_parts, *make_frames_command());
  if (status != status_usage && !part.events_complete) {
    context.diagnostics.warning(
        "", format_text("the events take more than {} and are not all saved, so a merge will be less exact (raise "
                        "--max-events, or use more shards)",
                        human_bytes(max_event_bytes_)));
  }
  return status;
}

}  // namespace kparse::cli
