// SPDX-License-Identifier: MIT
#include "common/commands/check_status.h"

#include <algorithm>

#include <fmt/format.h>

#include "analysis/incidents/incidents_out.h"
#include "common/live/feed.h"
#include "common/process/interrupt.h"
#include "common/process/memory_file.h"

namespace kparse::cli {
namespace {

/// Ctrl-C is the usual end of `tcpdump -w - | kparse lint -`.
bool ended_live_pipe(const CommonOptions& options) {
  return stopped_by_keyboard() && !options.captures.empty() && std::ranges::all_of(options.captures, is_pipe);
}

std::string why_incomplete(const Context& context, const RunStats& run) {
  const CommonOptions& options = context.options;
  const bool merge_stopped = run.merged.parts > 0 && options.stop != nullptr && *options.stop;
  if (merge_stopped || (run.stopped && !ended_live_pipe(options))) return "reading was stopped before the end";
  const Drops drops = context.feed != nullptr ? context.feed->drops() : run.drops;
  if (drops.by_kernel + drops.by_analysis > 0) return "packets were dropped, so not all traffic was checked";
  return incidents::unfinished_file(run);
}

}  // namespace

int check_status(Context& context, const Check& check, int status) {
  if (!check.failure.empty()) context.failed_check = fmt::format("{}: there is {}", check.option, check.failure);
  if (status != status_done) return status;
  if (!check.failure.empty()) return status_findings;
  if (check.doubt.empty()) return status_done;
  context.diagnostics.error("", fmt::format("{}: the result is inconclusive: {}", check.option, check.doubt));
  return status_input;
}

int check_status(Context& context, Check check, const RunStats& run, int status) {
  if (std::string why = why_incomplete(context, run); !why.empty()) check.doubt = std::move(why);
  if (check.doubt.empty() && run.analysed_nothing()) check.doubt = "there is no Kafka traffic to check";
  if (check.doubt.empty() && run.connections.with_requests == 0) check.doubt = "there is no Kafka request to check";
  return check_status(context, check, status);
}

void mention_hidden_failure(const Context& context, int status) {
  if (status == status_input && !context.failed_check.empty())
    context.diagnostics.error("", context.failed_check + ", but the error above makes the exit status 3 instead of 1");
}

}  // namespace kparse::cli
