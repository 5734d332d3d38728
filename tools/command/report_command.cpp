// SPDX-License-Identifier: MIT
// kparse report: what happened in these captures.

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "options/check_status.h"
#include "options/command.h"
#include "command/has_result.h"
#include "command/incident_gate.h"
#include "command/table_option.h"
#include "options/option_kinds.h"
#include "options/report_setup.h"
#include "options/separate_analyses.h"
#include "analysis/render/json_renderer.h"
#include "platform/descriptors.h"

namespace kparse::cli {
namespace {

class ReportCommand final : public Command {
 public:
  CommandInfo info() const override {
    return {.summary = "Summarise a capture: events, lag, rates, latency and errors",
            .examples = "  kparse report capture.pcapng\n"
                        "  kparse report --format html -o report.html capture.pcapng\n"
                        "  kparse report --format json *.pcap | jq '.apis[] | [.api, .latencyMs.p99]'\n"
                        "  kparse report --table clients --topic orders -o clients.csv capture.pcap.gz\n"
                        "  kparse report --separate --fail-on-incident captures/\n"
                        "  kparse report --separate --format html -o nightly.html captures/\n"
                        "  kparse report --from 08:02:00 --to 08:05:00 --all capture.pcap\n"
                        "To divide a large capture among several runs, use --shard and --save, and then kparse merge.\n",
            .formats = {Format::text, Format::json, Format::html, Format::csv},
            .takes = report_takes,
            .short_help =
                "--output --format --from --to --topic --client --api --all --details --keylog --separate --table "
                "--fail-on-incident"};
  }

  void declare(OptionTable& table) override {
    table_ = &table;
    add_value(table,
              {"--save", "FILE", "Also save the summary, for kparse merge. With -, it is written in place of the report",
               option_group::split, "a file name"},
              [this](const std::string& text) { return !(save_ = text).empty(); })
        .output(Content::summary);
    setup_.add_options(table);
    csv_.declare(table, View::report);
    gate_.declare(table);
  }

  std::string check_arguments(CommonOptions& options) override {
    if (std::string wrong = csv_.check(options); !wrong.empty()) return wrong;
    if (std::string wrong = gate_.check(options.captures); !wrong.empty()) return wrong;
    if (save_.empty()) return table_->was_given("--max-events") ? "--max-events needs --save" : "";
    if (options.separate) return "--save and --separate cannot be used together";
    if (save_ == "-" && !options.output_file.empty()) return "--save - writes no report for -o";
    if (save_ == "-" && platform::is_terminal(platform::standard_output)) return "--save - writes binary data: redirect it to a file";
    return "";
  }

  ResultTraits result_traits() const noexcept override { return {.cover_any_traffic = true}; }

  int run(Context& context) override {
    gate_.explain_missing_files(context, context.options.captures);
    if (const int wrong = setup_.load(context)) return wrong;
    if (context.options.separate) return run_separately(context);
    if (!save_.empty()) return run_and_save(context);
    Summary summary;
    const int of_input = setup_.analyze(context, context.options.captures, summary);
    const int status = judge(context, summary, of_input);
    if (status != status_usage && has_result(context, summary)) csv_.show(context, summary, view());
    return status;
  }

 private:
  ReportSetup setup_;
  IncidentGate gate_;
  TableOption csv_;
  std::string save_;
  const OptionTable* table_ = nullptr;

  [[nodiscard]] RenderOptions view() const { return setup_.view(); }

  int judge(Context& context, const Summary& summary, int of_input) const {
    warn_of_unmatched(context, summary);
    return gate_.status_for(context, summary, of_input);
  }

  int run_and_save(Context& context) {
    FileOutput* const file = context.files->open(save_);
    if (file == nullptr) return status_input;
    Part part;
    const int of_input = setup_.analyze(context, part);
    const int status = gate_.status_for(context, part.summary, of_input);
    if (status == status_usage) return status;
    if (!read_nothing(part.summary.run)) (void)exit_status(save_part(part, *file));
    if (save_ == "-") return status;
    warn_of_unmatched(context, part.summary);
    if (has_result(context, part.summary)) csv_.show(context, part.summary, view());
    return status;
  }

  int run_separately(Context& context) {
    const Format format = context.options.format;
    const bool wants_whole_reports = view().all || table_->was_given("--details");
    if (format == Format::html || (format == Format::text && !wants_whole_reports))
      return write_overview(context, setup_, format, [&](const Summary& summary, int of_input) {
        return judge(context, summary, of_input);
      });
    int status = status_done;
    // JSON (report): With `--separate`, the document has a list of `reports`.
    JsonRenderer json(context.out);
    const bool as_json = format == Format::json;
    if (as_json) {
      json.begin_document();
      json.begin("reports", Nesting::list);
    }
    bool first = true;
    SeparateAnalyses analyses(context, setup_);
    for (std::size_t left = context.options.captures.size(); left > 0; --left) {
      if (!context.out.wanted() && !gate_.given()) break;
      Summary summary;
      const int of_input = analyses.take_next(summary);
      const int of_capture = judge(context, summary, of_input);
      if (of_capture == status_usage) return status_usage;
      status = overall_status({status, of_capture});
      if (as_json) {
        json.begin({}, Nesting::object);
        (void)exit_status(describe(summary, view(), json));
        json.end(Nesting::object);
      } else if (has_result(context, summary)) {
        if (!first && format == Format::text) context.out.write("\n────────\n\n");
        csv_.show(context, summary, view());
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
