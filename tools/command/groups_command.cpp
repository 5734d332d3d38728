// SPDX-License-Identifier: MIT
// kparse groups and kparse txns: the story of each group, and of each producer.
#include <memory>

#include "options/command.h"
#include "command/has_result.h"
#include "command/table_option.h"
#include "options/option_kinds.h"
#include "kparse/analysis/pipeline.h"

namespace kparse::cli {
namespace {

class ViewCommand final : public Command {
 public:
  ViewCommand(View view, const char* help_of_all, const CommandInfo& info) : view_(view), help_of_all_(help_of_all), info_(info) {}

  CommandInfo info() const override { return info_; }

  void declare(OptionTable& table) override {
    add_flag(table, "--all", all_, help_of_all_, "Output");
    csv_.declare(table, view_);
  }

  std::string check_arguments(CommonOptions& options) override { return csv_.check(options); }

  int run(Context& context) override {
    Summary summary;
    const Status status = Pipeline(context.options, {.report = false, .groups = view_ == View::groups, .transactions = view_ == View::transactions})
                              .run(context.options.captures, summary);
    if (exit_status(status) != status_usage && has_result(context, summary))
      csv_.show(context, summary, {.view = view_, .all = all_});
    return exit_status(status);
  }

 private:
  View view_;
  const char* help_of_all_;
  CommandInfo info_;
  TableOption csv_;
  bool all_ = false;
};

}  // namespace

std::unique_ptr<Command> make_groups_command() {
  return std::make_unique<ViewCommand>(View::groups, "List every group, event, member and partition, not only the most important", CommandInfo
      {.summary = "Show consumer groups: members, rebalances, commits and lag",
       .examples =
           "  kparse groups capture.pcap\n"
           "  kparse groups --group orders --all node*.pcap\n"
           "  kparse groups --table offsets -o lag.csv capture.pcap\n"
           "  kparse groups --format json *.pcap | jq '.groups[] | [.group, .standstillMs]'\n",
       .formats = {Format::text, Format::json, Format::csv},
       .takes = Takes::captures,
       .short_help = "--group --topic --all --from --to --format --table --output --keylog"});
}

std::unique_ptr<Command> make_txns_command() {
  return std::make_unique<ViewCommand>(View::transactions, "List every producer and transaction, not only the most important", CommandInfo
      {.summary = "Show producers, their transactions and the blocked partitions",
       .examples =
           "  kparse txns capture.pcap\n"
           "  kparse txns --all node*.pcap\n"
           "  kparse txns --table transactions -o transactions.csv capture.pcap\n"
           "  kparse txns --format json *.pcap | jq '.txns[].transactions[] | select(.outcome == \"open\")'\n",
       .formats = {Format::text, Format::json, Format::csv},
       .takes = Takes::captures,
       .short_help = "--all --client --topic --from --to --format --table --output --keylog"});
}

}  // namespace kparse::cli
