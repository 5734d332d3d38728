// SPDX-License-Identifier: MIT
// kparse lint: what is wrong or risky.
#include <algorithm>
#include <memory>
#include <optional>

#include <CLI/App.hpp>
#include <fmt/format.h>

#include "analysis/findings/findings_out.h"
#include "commands/command.h"
#include "commands/header_setup.h"
#include "commands/lint_setup.h"
#include "commands/own_input.h"
#include "kparse/analysis/pipeline.h"
#include "lint/baseline.h"

namespace kparse::cli {
namespace {

class LintCommand final : public Command {
 public:
  CommandInfo info() const override {
    return {.summary = "Find protocol errors and risky behaviour, with advice",
            .examples =
                "  kparse lint capture.pcap\n"
                "  kparse lint --select 'KP-BATCH-*,KP-CRC' *.pcap\n"
                "  kparse lint --set KP-SLOW.slow-ms=200 capture.pcap\n"
                "  kparse lint --write-baseline known.json monday.pcap\n"
                "  kparse lint --baseline known.json --fail-on warning tuesday.pcap\n"
                "  kparse lint --format sarif --output lint.sarif capture.pcap\n"
                "  kparse lint --format ndjson *.pcap | jq -r .message\n"
                "  kparse rules KP-CRC    # explain a rule\n",
            .formats = {Format::text, Format::json, Format::ndjson, Format::sarif},
            .takes = Takes::captures | Takes::limits | Takes::drafts};
  }

  void add_options(CLI::App& app) override {
    rules_.add(app);
    config_.add(app);
    app.add_option("--baseline", baseline_, "Hide the findings listed in FILE; --fail-on ignores them too")
        ->type_name("FILE")
        ->group("Findings");
    app.add_option("--write-baseline", write_baseline_, "Save the findings to FILE, for use with --baseline")
        ->type_name("FILE")
        ->group("Findings");
    app.add_option("--fail-on", fail_on_, "Exit with status 1 on a finding of this severity or worse: error, warning, notice, info or never")
        ->type_name("SEVERITY")
        ->group("Findings");
    app.add_flag("--all", all_, "List every finding in text output (default: 5 per rule, and only a count of infos)")->group("Output");
  }

  int run(Context& context) override {
    findings::Config config;
    if (!config_.load(context, config)) return status_usage;
    LintOptions options;
    if (const int wrong = rules_.load(context, "lint", config, options)) return wrong;
    findings::FailOn fail_on = config.fail_on;
    if (fail_on_) {
      const auto parsed = findings::parse_fail_on(*fail_on_);
      if (!parsed)
        return usage_error(context, "lint", fmt::format("--fail-on: invalid severity '{}' (expected error, warning, notice, info or never)", *fail_on_));
      fail_on = *parsed;
    }
    findings::Baseline known;
    // A baseline that is being written is what there is, not what is new.
    const std::string& baseline = !baseline_.empty() || !write_baseline_.empty() ? baseline_ : config.baseline;
    if (!baseline.empty()) {
      if (const std::string wrong = known.read(baseline); !wrong.empty()) {
        context.diagnostics.error(baseline, wrong);
        return status_input;
      }
    }
    if (write_baseline_ == "-") {
      context.diagnostics.error("", "--write-baseline needs a file name, because the findings go to standard output");
      return status_usage;
    }
    if (is_own_input(write_baseline_, context.options.captures, context.diagnostics)) return status_usage;
    HeaderSetup headers;
    if (const int wrong = headers.load(context)) return wrong;

    Summary summary;
    const AnalyzerOptions analyzers{.report = false, .lint = options, .records = context.options.record_options(headers.decoder())};
    const int status = exit_status(Pipeline(context.options, analyzers).run(context.options.captures, summary));
    if (status == status_usage) return status;
    Findings& found = *summary.shards.front().findings;
    const auto old = std::stable_partition(found.findings.begin(), found.findings.end(),
                                           [&](const Finding& f) { return !known.has(f); });
    found.known = static_cast<std::uint64_t>(found.findings.end() - old);
    found.findings.erase(old, found.findings.end());

    if (read_nothing(summary.run)) return status;  // "nothing found" would be said of nothing
    if (context.options.format == Format::ndjson)
      for (const std::string& what : unsaid(found)) context.diagnostics.warning("", what);
    const bool list_infos = !options.select.empty() || fail_on.at_least == Severity::info;
    context.show(summary, {.view = View::findings, .all = all_, .list_infos = list_infos});
    if (!write_baseline_.empty()) {
      FileOutput file(context.diagnostics);
      if (!file.open(write_baseline_)) return status_input;
      file.write(findings::baseline_text(found.findings));
      if (!file.commit()) return status_input;
    }
    if (status != status_done) return status;
    const bool fails = fail_on.at_least && std::any_of(found.findings.begin(), found.findings.end(), [&](const Finding& f) {
      return f.severity() >= *fail_on.at_least;
    });
    return fail_on.at_least ? fail_on_status(context, summary.run, fails) : status_done;
  }

 private:
  RuleOptions rules_;
  ConfigOptions config_;
  std::string baseline_, write_baseline_;
  std::optional<std::string> fail_on_;
  bool all_ = false;
};

}  // namespace

std::unique_ptr<Command> make_lint_command() { return std::make_unique<LintCommand>(); }

}  // namespace kparse::cli
