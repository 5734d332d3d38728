// SPDX-License-Identifier: MIT
// kparse txns: the story of each producer.
#include <memory>

#include "options/command.h"
#include "command/has_result.h"
#include "command/table_option.h"
#include "options/option_kinds.h"
#include "kparse/analysis/pipeline.h"

namespace kparse::cli {
namespace {

class TxnsCommand final : public Command {
 public:
  CommandInfo info() const override {
    return {.summary = "Show producers, their transactions and the blocked partitions",
            .examples =
                "  kparse txns capture.pcap\n"
                "  kparse txns --all node*.pcap\n"
                "  kparse txns --table transactions -o transactions.csv capture.pcap\n"
                "  kparse txns --format json *.pcap | jq '.txns[].transactions[] | select(.outcome == \"open\")'\n",
            .formats = {Format::text, Format::json, Format::csv},
            .takes = Takes::captures};
  }

  void declare(OptionTable& table) override {
    add_flag(table, "--all", all_, "List every producer and transaction, not only the most important", "Output");
    csv_.declare(table, View::transactions);
  }

  std::string check_arguments(CommonOptions& options) override { return csv_.check(options); }

  int run(Context& context) override {
    Summary summary;
    const Status status =
        Pipeline(context.options, {.report = false, .transactions = true}).run(context.options.captures, summary);
    if (exit_status(status) != status_usage && has_result(context, summary))
      csv_.show(context, summary, {.view = View::transactions, .all = all_});
    return exit_status(status);
  }

 private:
  TableOption csv_;
  bool all_ = false;
};

}  // namespace

std::unique_ptr<Command> make_txns_command() { return std::make_unique<TxnsCommand>(); }

}  // namespace kparse::cli
