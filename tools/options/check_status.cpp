// SPDX-License-Identifier: MIT
#include "options/check_status.h"

#include <algorithm>

#include "analysis/pipeline/not_seen.h"
#include "base/support/format.h"
#include "live/feed.h"
#include "platform/process/interrupt.h"
#include "process/memory_file.h"

namespace kparse::cli {

void note_ending(const Context& context, RunStats& run) {
  const CommonOptions& options = context.options;
  if (run.merged.parts > 0) {
    if (options.stop == nullptr || !*options.stop) return;
    run.stopped = true;
    run.stop_was_expected = false;
  } else {
    // A directory or archive that could not be listed is not among the inputs, but the verdict must know of it.
    run.unreadable = run.unreadable || (!options.separate && !options.refused_inputs.empty());
    // Ctrl-C is the usual end of `tcpdump -w - | kparse lint -`.
    run.stop_was_expected = run.stopped && platform::stopped_by_keyboard() && !options.captures.empty() &&
                            std::ranges::all_of(options.captures, is_pipe);
    if (context.feed == nullptr) return;
    run.drops = context.feed->drops();
  }
  explain(run);
}

int overall_status(std::initializer_list<int> statuses) noexcept {
  const auto weight = [](int status) {
    if (status == status_done) return 0;
    if (status == status_input) return 1;
    return status == status_findings ? 2 : 3;
  };
  return *std::ranges::max_element(statuses, {}, weight);
}

int check_status(Context& context, const Check& check, int status) {
  context.failed_check = context.failed_check || check.failed;
  const int overall = overall_status(
      {status, check.failed ? status_findings : status_done, check.doubt.empty() ? status_done : status_input});
  if (overall == status_input && status == status_done)
    context.diagnostics.error(check.file, format_text("{}: the result is inconclusive: {}", check.option, check.doubt));
  return overall;
}

int status_of_readings(const Diagnostics& diagnostics) noexcept {
  return diagnostics.readings().any_unfinished ? status_input : status_done;
}

}  // namespace kparse::cli
