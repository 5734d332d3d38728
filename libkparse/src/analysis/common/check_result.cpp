// SPDX-License-Identifier: MIT
#include "analysis/common/check_result.h"

#include <algorithm>
#include <utility>

#include "analysis/pipeline/message_matcher.h"
#include "analysis/pipeline/selected_traffic.h"
#include "analysis/render/human.h"
#include "analysis/render/text.h"
#include "capture/file/damage.h"

namespace kparse::analysis {
namespace {

struct HowMuch {
  std::string_view coverage;
  std::string doubt = {};
};

// JSON (Coverage): The `coverage` of a verdict or of a CSV row says how much was seen.
// - `"full"`: Everything was read.
// - `"partial"`: Something [was not seen](#not-seen).
// - `"selected"`: Filters selected a part of the traffic. If something was also not seen, and the only filters are
//   `--host`, `--conversation`, `--from` or `--to`, the coverage is `"partial"`.
// - `"insufficient"`: Too much is missing for a check to pass. `doubt` says what.
// - `"unreadable"`: No packet could be read.
// - `"empty"`: The capture has no packets.
// - `"encrypted"`: No Kafka traffic was found, but some TLS connections were not decrypted.
// - `"noKafka"`: The capture has no Kafka traffic.
// - `"unmatched"`: The filters match nothing.
HowMuch how_much_was_seen(const RunStats& run, CheckOutcome outcome) {
  if (run.stopped && !run.stop_was_expected) return {"insufficient", "reading was stopped before the end"};
  std::string doubt = unfinished_file(run);
  if (run.packets == 0 && !doubt.empty()) return {"unreadable", "no packet could be read"};
  if (run.packets == 0) return {"empty", "there are no packets"};
  if (doubt.empty()) doubt = std::move(outcome.doubt);
  // A finding may be about a request that was too malformed to be counted as one.
  const bool found_without_selection = !outcome.found.empty() && as_typed(run.selected).empty();
  if (doubt.empty() && run.analysed_nothing() && !found_without_selection) doubt = "there is no Kafka traffic to check";
  if (doubt.empty() && run.judged_requests.value_or(run.connections.with_requests) == 0)
    doubt = found_without_selection ? "no Kafka request could be decoded" : "there is no Kafka request to check";
  if (run.connections.kafka == 0 && !run.connections.encrypted.empty()) return {"encrypted", doubt};
  if (!run.unmatched.empty()) return {"unmatched", run.unmatched.front()};
  if (run.connections.kafka == 0) return {"noKafka", doubt};
  if (!doubt.empty()) return {"insufficient", doubt};
  if (run.drops.by_kernel + run.drops.by_analysis > 0) return {"insufficient", "packets were dropped"};
  if (!run.skipped_records.empty()) {
    if (outcome.selection_doubt.empty() && !run.saw_selected_records)
      outcome.selection_doubt =
          "--topic selects no record, and skips some that may be its own (--topic-ids FILE names their topics)";
    return {"partial", std::move(outcome.selection_doubt)};
  }
  const SelectedTraffic& selected = run.selected;
  if (selects_messages(selected.filter) || !outcome.selection_doubt.empty())
    return {"selected", std::move(outcome.selection_doubt)};
  if (outcome.limited || !run.not_seen.empty()) return {"partial"};
  return {selected.filter.any() || selected.from_ns || selected.to_ns ? "selected" : "full"};
}

/// The times of the first and the last packet, narrowed by --from and --to. Nothing if no time remains.
std::optional<std::pair<std::int64_t, std::int64_t>> judged_period(const RunStats& run) {
  std::int64_t start = INT64_MAX, end = INT64_MIN;
  for (const capture::FileInfo& file : run.inputs) {
    start = std::min(start, file.first_time.value_or(start));
    end = std::max(end, file.last_time.value_or(end));
  }
  start = std::max(start, run.selected.from_ns.value_or(start));
  end = std::min(end, run.selected.to_ns.value_or(end));
  return start <= end ? std::optional(std::pair(start, end)) : std::nullopt;
}

}  // namespace

std::string unfinished_file(const RunStats& run) {
  for (const capture::FileInfo& file : run.inputs)
    if (capture::is_unfinished(file))
      return (file.name == "-" ? "standard input" : printable(file.name)) + " was not read to its end";
  return run.unreadable ? "an input was not read to its end" : "";
}

CheckResult check_result(const RunStats& run, CheckOutcome outcome) {
  const std::string_view found = outcome.found, nothing = outcome.nothing;
  auto [coverage, doubt] = how_much_was_seen(run, std::move(outcome));
  const std::string_view otherwise = doubt.empty() ? nothing : CheckResult::inconclusive;
  return {found.empty() ? otherwise : found, coverage, std::move(doubt), run.judged_requests};
}

std::string selection_sentence(const CheckResult& check, const RunStats& run) {
  const std::string selection = as_typed(run.selected);
  if (selection.empty()) return "";
  const std::string amount = check.records    ? plural(*check.records, "record")
                             : check.requests ? plural(*check.requests, "request")
                                              : "";
  return "Only the traffic selected by" + printable(selection) + (amount.empty() ? "" : ": " + amount + " judged");
}

// JSON (verdict object): The exit status follows from the `verdict`, which also has a [`coverage`](#coverage).
// - `result` is `"incident"` or `"noIncident"` in `kparse report`. In `kparse lint`, it is the highest severity among
//   the findings, or `"noFinding"`. In `kparse audit`, it is `"refused"`, `"unknown"` or `"ok"`. In `kparse headers`,
//   it is `"missing"` or `"present"`, or null without `--require`.
// - `result` is `"inconclusive"` if the command found no problem but has a `doubt`, and in `report --brief`, which does
//   not look for incidents.
// - `doubt` says why the traffic that was seen cannot rule out a problem, or is null.
// - `selection` has the filter options as you would type them, or is null.
// - `start` and `end` are the times of the first and the last packet, narrowed by `--from` and `--to`.
// - `requests` and `records` say how many selected requests and records were judged. They are null if the command does
//   not count them.
// - `leftOut` counts the incidents, or for `kparse lint` the findings, that were left out because they do not
//   [concern the selection](../output-formats.md#checks-under-a-filter).
void describe(Fields& f, const CheckResult& check, const RunStats& run) {
  const std::string selection = as_typed(run.selected);
  const auto period = judged_period(run);
  f.object("verdict", [&] {
    f.text_or_null("result", check.result);
    f.text("coverage", check.coverage);
    f.text_or_null("doubt", check.doubt);
    f.text_or_null("selection", std::string_view(selection).substr(selection.empty() ? 0 : 1));
    f.time("start", period ? period->first : 0, period.has_value());
    f.time("end", period ? period->second : 0, period.has_value());
    f.count("requests", check.requests.value_or(0), check.requests.has_value());
    f.count("records", check.records.value_or(0), check.records.has_value());
    f.count("leftOut", check.unselected);
  });
}

}  // namespace kparse::analysis
