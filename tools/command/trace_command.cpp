// SPDX-License-Identifier: MIT
// kparse trace: the way of records.
#include <algorithm>
#include <memory>

#include "analysis/records/record_selection.h"
#include "analysis/run/record_reading.h"
#include "base/support/format.h"
#include "options/command.h"
#include "command/has_result.h"
#include "options/option_kinds.h"
#include "options/record_options.h"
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
            .takes = Takes::captures | Takes::limits | Takes::schemas,
            .short_help =
                "--topic --key --trace-id --partition --offset --by --list --group --from --to --format --output "
                "--keylog"};
  }

  void declare(OptionTable& table) override {
    constexpr const char* group = "What to look at";
    add_record_options(table, filter_, group, true);
    add_text(table, {"--trace-id", "ID",
                     "Only records with this trace id in a traceparent, B3, Jaeger, Elastic APM, Datadog, X-Ray or SkyWalking header", group}, trace_id_);
    add_text(table, {"--by", "offset|key|trace",
                     "Group records by offset, key or trace id (default: offset)", "Output"}, by_);
    add_flag(table, "--list", list_, "List every table row and each record", "Output");
    add_integer(table, {"--limit", "N", "List at most N records (default: 100000)", "Output"}, limit_);
  }

  bool reads_twice() const noexcept override { return filter_.without_aborted; }

  int run(Context& context) override {
    const CommonOptions& options = context.options;
    trace::Options what;
    if (!filter_.keys.empty() && !trace_id_.empty())
      return usage_error(context, "trace", "--key and --trace-id cannot be combined");
    if (by_ == "key" || !filter_.keys.empty()) {
      what.by = trace::Options::By::key;
    } else if (by_ == "trace" || !trace_id_.empty()) {
      what.by = trace::Options::By::trace_id;
    } else if (by_ != "offset") {
      return usage_error(context, "trace", format_text("--by: invalid value '{}' (expected offset, key or trace)", by_));
    }
    if ((by_ == "key" && !trace_id_.empty()) || (by_ == "trace" && !filter_.keys.empty()))
      return usage_error(context, "trace", "--by conflicts with --key or --trace-id");
    what.only = trace_id_;
    what.keys = filter_.keys;
    what.partitions = filter_.partitions;
    what.offsets = filter_.offsets;
    what.tombstones = filter_.tombstones;
    if (what.tombstones && what.keys.empty() && what.only.empty()) {
      if (by_ == "trace") return usage_error(context, "trace", "--tombstones with --by trace needs --trace-id");
      what.by = trace::Options::By::key;
      what.keys = {"*", "null"};
    }
    if (filter_.without_aborted) leave_out_aborted(options, what);

    Summary summary;
    const Status status = Pipeline(options, {.report = false, .trace = what, .records = options.record_options()})
                              .run(options.captures, summary);
    if (exit_status(status) != status_usage && has_result(context, summary))
      context.show(summary, {.view = View::trace, .all = list_, .trace = {.most = limit_, .partitions = filter_.partitions, .offsets = filter_.offsets}});
    if (reading_) reading_->finish();
    if (without_outcome_ > 0)
      context.diagnostics.warning("", "before other filters, " + kept_without_outcome(without_outcome_));
    return exit_status(status);
  }

 private:
  void leave_out_aborted(const CommonOptions& options, trace::Options& what) {
    what.is_aborted = [this, outcome_of = reading_.emplace(options.captures, options, options.record_options()).lookup()](
                          const ConversationInfo& on, const Stamp& at, const RecordsSeen& field, const Batch& batch) {
      const RecordsPlace place{on, at, {}, true, field.via, field.topic.name, field.topic.id, field.partition};
      const TransactionOutcome outcome =
          outcome_of(place, batch, field.via == Via::produce ? std::nullopt : std::optional(batch.base_offset));
      if (outcome == TransactionOutcome::unknown) without_outcome_ += static_cast<std::uint64_t>(std::max(batch.count, 0));
      return outcome == TransactionOutcome::aborted;
    };
  }

  RecordFilter filter_;
  std::optional<RecordReading> reading_;
  std::uint64_t without_outcome_ = 0;
  std::string trace_id_, by_ = "offset";
  bool list_ = false;
  std::uint64_t limit_ = 100'000;
};

}  // namespace

std::unique_ptr<Command> make_trace_command() { return std::make_unique<TraceCommand>(); }

}  // namespace kparse::cli
