// SPDX-License-Identifier: MIT
// kparse report: what happened in these captures.
#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <CLI/App.hpp>

#include "commands/command.h"
#include "commands/has_result.h"
#include "commands/header_setup.h"
#include "commands/lint_setup.h"
#include "kparse/analysis/pipeline.h"
#include "render/json_renderer.h"

namespace kparse::cli {
namespace {

class ReportCommand final : public Command {
 public:
  CommandInfo info() const override {
    return {.summary = "Summarise a capture: incidents, findings, latency, errors, topics, clients",
            .examples = "  kparse report capture.pcapng\n"
                        "  kparse report --format html -o report.html capture.pcapng\n"
                        "  kparse report --format json rotated-*.pcap | jq '.apis[] | [.api, .latencyMs.p99]'\n"
                        "  kparse report --topic orders --client checkout capture.pcap.gz\n"
                        "  kparse report --separate broker1.pcap broker2.pcap\n",
            .formats = {Format::text, Format::json, Format::html},
            .takes = Takes::captures | Takes::limits | Takes::separate | Takes::headers | Takes::schemas};
  }

  void add_options(CLI::App& app) override {
    app_ = &app;
    app.add_flag("--brief", brief_, "Print only the counts, without incidents, findings or the timeline (several times faster)")
        ->group("Output");
    app.add_flag("--details", detailed_,
                 "Add sections on groups, transactions, produce-to-fetch delay, leaders, throttling, stuck fetches and "
                 "network problems")
        ->group("Output");
    app.add_flag("--all", all_, "List every table row and header name, not only the first few")->group("Output");
    asked_lint_ = app.add_flag("--lint,!--no-lint", lint_,
                               "Include lint findings (default: on, except with --brief)")
                      ->group("Output");
    rules_.add(app);
    config_.add(app);
  }

  int run(Context& context) override {
    HeaderSetup headers;
    if (const int wrong = headers.load(context)) return wrong;
    LintOptions rules;
    if (context.options.separate && context.options.format == Format::html) {
      context.diagnostics.error("", "--format html writes one page: leave out --separate, or run kparse once for each capture");
      return status_usage;
    }
    if (asked_lint_->count() == 0) lint_ = rules_.given() || !brief_;
    if (lint_) {
      findings::Config config;
      if (!config_.load(context, config)) return status_usage;
      if (const int wrong = rules_.load(context, "report", config, rules)) return wrong;
    }
    AnalyzerOptions analyzers{.incidents = !brief_,
                              .timeline = !brief_,
                              .details = detailed_,
                              .records = context.options.record_options(headers.decoder()),
                              .headers = &headers.names};
    if (lint_) analyzers.lint = rules;
    if (context.options.separate) return run_separately(context, analyzers);
    Summary summary;
    const int status = analyze(context, analyzers, context.options.captures, summary);
    if (status != status_usage && has_result(context, summary)) context.show(summary, view());
    return status;
  }

 private:
  bool detailed_ = false, lint_ = false, brief_ = false, all_ = false;
  CLI::Option* asked_lint_ = nullptr;
  const CLI::App* app_ = nullptr;
  RuleOptions rules_;
  ConfigOptions config_;

  [[nodiscard]] RenderOptions view() const {
    RenderOptions how{.all = all_, .without_findings = brief_ ? "With --brief, incidents and findings are skipped, and all counts include replication traffic." : ""};
    for (const char* name : {"--filter", "--port", "--host", "--conversation", "--from", "--to", "--api", "--topic", "--group", "--client"}) {
      const CLI::Option* const option = app_->get_option_no_throw(name);
      if (option == nullptr) continue;
      for (const std::string& value : option->results()) how.selection.insert(how.selection.end(), {name, value});
    }
    return how;
  }

  static int analyze(Context& context, const AnalyzerOptions& analyzers, const std::vector<std::string>& captures,
                     Summary& summary) {
    PipelineOptions options = context.options;
    options.warns_of_not_seen = false;  // the report has it
    const int status = exit_status(Pipeline(options, analyzers).run(captures, summary));
    if (context.options.format != Format::text)
      for (const std::string& sentence : summary.run.unmatched) context.diagnostics.warning("", sentence);
    return status;
  }

  int run_separately(Context& context, const AnalyzerOptions& analyzers) {
    int status = status_done;
    JsonRenderer json(context.out);
    const bool as_json = context.options.format == Format::json;
    if (as_json) {
      json.begin_document();
      json.begin("reports", Nesting::list);
    }
    bool first = true;
    for (const std::string& capture : context.options.captures) {
      if (!context.out.wanted()) break;
      Summary summary;
      const int of_capture = analyze(context, analyzers, {capture}, summary);
      if (of_capture == status_usage) return status_usage;
      status = std::max(status, of_capture);
      if (as_json) {
        json.begin({}, Nesting::object);
        (void)exit_status(describe(summary, view(), json));
        json.end(Nesting::object);
      } else if (has_result(context, summary)) {
        if (!first) context.out.write("\n────────\n\n");
        context.show(summary, view());
        first = false;
      }
      if (summary.run.stopped) break;
    }
    if (as_json) {
      json.end(Nesting::list);
      json.end(Nesting::object);
    }
    return status;
  }
};

}  // namespace

std::unique_ptr<Command> make_report_command() { return std::make_unique<ReportCommand>(); }

}  // namespace kparse::cli
