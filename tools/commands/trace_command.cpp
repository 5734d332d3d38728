// SPDX-License-Identifier: MIT
// kparse trace: the way of records.
#include <memory>

#include <fmt/format.h>
#include <CLI/App.hpp>

#include "commands/command.h"
#include "commands/has_result.h"
#include "commands/parse.h"
#include "kparse/analysis/pipeline.h"

namespace kparse::cli {
namespace {

class TraceCommand final : public Command {
 public:
  CommandInfo info() const override {
    return {.summary = "Follow records from producer to consumer, and measure the delay",
            .examples =
                "  kparse trace capture.pcap\n"
                "  kparse trace --topic orders --partition 2 --offset 1041 node*.pcap\n"
                "  kparse trace --key order-17 capture.pcap\n"
                "  kparse trace --by trace --format json capture.pcap | jq '.trace[] | [.mark, .topic]'\n",
            .formats = {Format::text, Format::json},
            .takes = Takes::captures | Takes::limits | Takes::schemas};
  }

  void add_options(CLI::App& app) override {
    constexpr const char* group = "What to look at";
    app.add_option("--partition", partition_, "Only this partition")->type_name("N")->group(group);
    app.add_option("--offset", offset_, "Only this offset")->type_name("N")->group(group);
    app.add_option("--key", key_, "Only records with this key, in any topic")->type_name("KEY")->group(group);
    app.add_option("--trace-id", trace_id_,
                   "Only records with this trace id in a traceparent, B3, Jaeger, Datadog, X-Ray or SkyWalking header")
        ->type_name("ID")
        ->group(group);
    app.add_option("--by", by_, "Group records by offset, key or trace id (default: offset)")
        ->type_name("offset|key|trace")
        ->group("Output");
    app.add_flag("--list", list_, "List every table row and each record")->group("Output");
    app.add_option("--limit", limit_, "List at most N records (default: 100000)")->type_name("N")->group("Output");
  }

  int run(Context& context) override {
    const CommonOptions& options = context.options;
    trace::Options what;
    if (!key_.empty() && !trace_id_.empty())
      return usage_error(context, "trace", "--key and --trace-id cannot be combined");
    if (by_ == "key" || !key_.empty()) {
      what.by = trace::Options::By::key;
    } else if (by_ == "trace" || !trace_id_.empty()) {
      what.by = trace::Options::By::trace_id;
    } else if (by_ != "offset") {
      return usage_error(context, "trace", fmt::format("--by: invalid value '{}' (expected offset, key or trace)", by_));
    }
    if ((by_ == "key" && !trace_id_.empty()) || (by_ == "trace" && !key_.empty()))
      return usage_error(context, "trace", "--by conflicts with --key or --trace-id");
    what.only = key_.empty() ? trace_id_ : key_;

    Summary summary;
    const Status status = Pipeline(options, {.report = false, .trace = what, .records = options.record_options()})
                              .run(options.captures, summary);
    if (exit_status(status) != status_usage && has_result(context, summary))
      context.show(summary, {.view = View::trace, .all = list_, .trace = {offset_, partition_, limit_}});
    return exit_status(status);
  }

 private:
  std::int32_t partition_ = -1;
  std::int64_t offset_ = -1;
  std::string key_, trace_id_, by_ = "offset";
  bool list_ = false;
  std::uint64_t limit_ = 100'000;
};

}  // namespace

std::unique_ptr<Command> make_trace_command() { return std::make_unique<TraceCommand>(); }

}  // namespace kparse::cli
