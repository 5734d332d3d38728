// SPDX-License-Identifier: MIT
// kparse diff: what changed between two captures or reports.
#include <memory>
#include <string>

#include "base/support/format.h"
#include "options/check_status.h"
#include "options/command.h"
#include "options/inputs.h"
#include "options/option_kinds.h"
#include "kparse/analysis/diff.h"

namespace kparse::cli {
namespace {

class DiffCommand final : public Command {
 public:
  CommandInfo info() const override {
    return {.summary = "Compare two captures, or two JSON reports",
            .examples =
                "  kparse diff before.pcap after.pcap\n"
                "  kparse diff java-client.pcap my-client.pcap --significance medium\n"
                "  kparse diff monday.json tuesday.json --format json | jq '.diff[] | select(.what == \"error\")'\n"
                "The exit status is 1 if they differ, and otherwise 3 if too little was seen.\n",
            .formats = {Format::text, Format::json},
            .takes = Takes::captures | Takes::limits,
            .arguments = "OLD NEW",
            .short_help = "--significance --topic --client --api --format --output --keylog",
            .capture_help =
                "One capture, or one file from kparse report --format json. The first is OLD, and the second is NEW"};
  }

  void declare(OptionTable& table) override {
    add_text(table, {"--significance", "low|medium|high",
                     "Hide differences below this significance (default: low)", "Output"}, least_);
  }

  bool reads_twice() const noexcept override { return true; }
  std::size_t captures_beside_interface() const noexcept override { return 1; }

  int run(Context& context) override {
    diff::Significance least = diff::Significance::low;
    if (least_ == "medium") {
      least = diff::Significance::medium;
    } else if (least_ == "high") {
      least = diff::Significance::high;
    } else if (least_ != "low") {
      return usage_error(context, "diff", format_text("--significance: invalid value '{}' (expected low, medium or high)", least_));
    }
    const auto& names = context.options.captures;
    if (names.size() != 2) return usage_error(context, "diff", "expected two captures or reports: OLD NEW");

    const CommonOptions before = for_one_capture(context.options, names[0]);
    const CommonOptions after = for_one_capture(context.options, names[1]);
    Check check{.option = "diff"};
    const diff::Options how{least,  before.format, context.color(), before.record_options(), context.width(),
                            &after, &check.doubt};
    std::size_t differences = 0;
    const Status status = diff::compare_files(names[0], names[1], before, how, context.out, differences);
    if (!status.ok() && before.stop != nullptr && *before.stop) context.diagnostics.error("", status.message());
    if (!status.ok()) return exit_status(status);
    check.failed = differences > 0;
    return check_status(context, check, status_done);
  }

 private:
  std::string least_ = "low";
};

}  // namespace

std::unique_ptr<Command> make_diff_command() { return std::make_unique<DiffCommand>(); }

}  // namespace kparse::cli
