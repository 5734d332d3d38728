// SPDX-License-Identifier: MIT
// kparse groups: the story of each group.
#include <memory>

#include "options/command.h"
#include "command/has_result.h"
#include "command/table_option.h"
#include "options/option_kinds.h"
#include "kparse/analysis/pipeline.h"

namespace kparse::cli {
namespace {

class GroupsCommand final : public Command {
 public:
  CommandInfo info() const override {
    return {.summary = "Show consumer groups: members, rebalances, commits and lag",
            .examples =
                "  kparse groups capture.pcap\n"
                "  kparse groups --group orders --all node*.pcap\n"
                "  kparse groups --table offsets -o lag.csv capture.pcap\n"
                "  kparse groups --format json *.pcap | jq '.groups[] | [.group, .standstillMs]'\n",
            .formats = {Format::text, Format::json, Format::csv},
            .takes = Takes::captures};
  }

  void declare(OptionTable& table) override {
    add_flag(table, "--all", all_,
             "List every group, event, member and partition, not only the most important", "Output");
    csv_.declare(table, View::groups);
  }

  std::string check_arguments(CommonOptions& options) override { return csv_.check(options); }

  int run(Context& context) override {
    Summary summary;
    const Status status = Pipeline(context.options, {.report = false, .groups = true}).run(context.options.captures, summary);
    if (exit_status(status) != status_usage && has_result(context, summary))
      csv_.show(context, summary, {.view = View::groups, .all = all_});
    return exit_status(status);
  }

 private:
  TableOption csv_;
  bool all_ = false;
};

}  // namespace

std::unique_ptr<Command> make_groups_command() { return std::make_unique<GroupsCommand>(); }

}  // namespace kparse::cli
