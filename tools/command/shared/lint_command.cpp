// SPDX-License-Identifier: MIT
// kparse lint: what is wrong or risky.
#include <memory>

#include "options/command.h"
#include "options/header_setup.h"
#include "command/shared/lint_run.h"

namespace kparse::cli {
namespace {

class LintCommand final : public Command {
 public:
  CommandInfo info() const override {
    return {.summary = "Find protocol errors and risky behaviour, with advice",
            .examples =
                "  kparse lint capture.pcap\n"
                "  kparse lint -i any --port 9092\n"
                "  kparse lint --select 'KP-BATCH-*,KP-CRC' *.pcap\n"
                "  kparse lint --set KP-SLOW.slow-ms=200 capture.pcap\n"
                "  kparse lint --write-baseline known.json monday.pcap\n"
                "  kparse lint --baseline known.json --fail-on warning tuesday.pcap\n"
                "  kparse lint --format sarif --output lint.sarif capture.pcap\n"
                "  kparse lint --format ndjson *.pcap | jq -r .message\n"
                "  kparse rules KP-CRC    # explain a rule\n",
            .formats = {Format::text, Format::json, Format::ndjson, Format::sarif},
            .takes = Takes::captures | Takes::limits | Takes::drafts | Takes::schemas,
            .short_help =
                "--fail-on --select --ignore --all --client --format --output --set --baseline --write-baseline "
                "--keylog --interface --port"};
  }

  void declare(OptionTable& table) override { lint_.add_options(table); }

  int run(Context& context) override {
    if (const int wrong = lint_.load(context, "lint")) return wrong;
    HeaderSetup headers;
    if (const int wrong = headers.load(context)) return wrong;
    return lint_.run(context, context.options.record_options(headers.decoder()),
                     [&](const PipelineOptions& options, const AnalyzerOptions& analyzers, Summary& summary) {
                       return Pipeline(options, analyzers).run(context.options.captures, summary);
                     });
  }

 private:
  LintRun lint_;
};

}  // namespace

std::unique_ptr<Command> make_lint_command() { return std::make_unique<LintCommand>(); }

}  // namespace kparse::cli
