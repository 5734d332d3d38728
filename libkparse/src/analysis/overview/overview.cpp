// SPDX-License-Identifier: MIT
#include "analysis/overview/overview.h"

#include <algorithm>
#include <array>
#include <map>
#include <tuple>
#include <utility>

#include "analysis/common/inferred_names.h"
#include "analysis/incidents/incidents_out.h"
#include "analysis/render/human.h"
#include "analysis/report/text_parts.h"
#include "analysis/timeline/buckets.h"
#include "base/support/format.h"
#include "base/support/saturate.h"
#include "base/support/sort_rows.h"

namespace kparse::analysis::overview {
namespace {

struct RankName {
  std::string_view result, counted;
};
constexpr std::array<RankName, 7> rank_names = {{{"failure", "with a failure"},
                                                 {"unreadable", "unreadable"},
                                                 {"inconclusive", "inconclusive"},
                                                 {"lint errors", "with lint errors"},
                                                 {"partly seen", "partly seen"},
                                                 {"not checked", "not checked"},
                                                 {"no failure", "with no failure measured"}}};

void add_failures(Capture& capture, const std::vector<Incident>& failures, const RunStats& run) {
  std::map<std::string_view, std::size_t> counts;
  for (const Incident& failure : failures) {
    ++counts[failure.cause];
    capture.longest_failure_ns =
        std::max(capture.longest_failure_ns, saturated_difference(failure.end_ns, failure.start_ns));
    if (capture.failures.size() < Capture::max_failures)
      capture.failures.push_back({incidents::period_text(failure, run), failure.cause, failure.summary});
  }
  std::vector<std::string> kinds;
  kinds.reserve(counts.size());
  for (const auto& [kind, count] : counts)
    kinds.push_back(count > 1 ? format_text("{} ×{}", kind, count) : std::string(kind));
  capture.failure_count = failures.size();
  capture.remark = join_text(kinds, ", ");
}

/// The percentiles of the summary's row lack the requests that got no response, and so a stall that has not ended.
void add_longest_wait(sheets::FieldTree& row, const Summary& summary) {
  if (!summary.timeline) return;
  std::int64_t longest_ns = 0;
  for (const auto& [address, broker] : summary.timeline->brokers)
    longest_ns =
        std::max({longest_ns, timeline::sum_of(broker.buckets).latency_max, timeline::sum_of(broker.waiting).max});
  if (longest_ns > 0) row.add("longestWaitMs", FieldType::milliseconds, static_cast<double>(longest_ns) / 1e6);
}

/// The folder that all names begin with, including its last separator.
std::string common_folder(const std::vector<Capture>& captures) {
  std::string common = captures.empty() ? "" : captures.front().row["capture"].text();
  for (const Capture& capture : captures) {
    const std::string name = capture.row["capture"].text();
    // The name of a folder may end in a separator, and something must remain of it.
    common.erase(std::ranges::mismatch(common, name.substr(0, name.size() - 1)).in1, common.end());
  }
  return common.substr(0, common.find_last_of("/\\") + 1);
}

std::string not_seen_in(const sheets::FieldTree& row) {
  std::string text = row["notSeen"].text();
  if (const std::string prefix = row["capture"].text() + ": "; text.starts_with(prefix)) text.erase(0, prefix.size());
  return text;
}

/// Gives a capture that was read its rank, its remark and its caveats.
void classify(Capture& capture, const Summary& summary) {
  const sheets::FieldTree& row = capture.row;
  const std::string doubt = row["doubt"].text(), not_seen = not_seen_in(row);
  const incidents::Verdict found = summary.observations ? incidents::list_events(summary) : incidents::Verdict();
  if (found.unselected > 0) capture.caveats.push_back(incidents::unselected_text(found));
  if (!doubt.empty()) capture.caveats.push_back("Inconclusive: " + doubt + '.');
  if (!not_seen.empty()) capture.caveats.push_back("Not seen: " + not_seen + '.');

  if (!found.list.empty()) {
    capture.rank = Rank::failure;
    add_failures(capture, found.list, summary.run);
    if (!summary.inferred_names.empty()) capture.caveats.push_back(InferredNames(summary.inferred_names).note() + '.');
  } else if (!doubt.empty()) {
    capture.rank = Rank::inconclusive;
    capture.remark = doubt;
  } else if (const auto errors = row["errorFindings"].as<std::uint64_t>(); errors > 0) {
    capture.rank = Rank::lint_errors;
    capture.remark = "kparse lint finds " + plural(errors, "error");
  } else if (!summary.observations) {
    capture.rank = Rank::unchecked;
    capture.remark = not_seen;
  } else if (!not_seen.empty()) {
    capture.rank = Rank::partial;
    capture.remark = "not seen: " + not_seen;
  } else {
    capture.rank = Rank::no_failure;
    if (!found.events.empty()) capture.remark = plural(found.events.size(), "event") + " that may be intended";
    if (found.unselected > 0) capture.remark = plural(found.unselected, "failure") + " outside the selection";
  }
}

}  // namespace

std::string_view name_of(Rank rank) { return rank_names.at(static_cast<std::size_t>(rank)).result; }

std::string Capture::start_text() const {
  return row["judgedStart"].is_null() ? std::string(report::none) : human_time(start_ns()).substr(0, 19);
}

std::string Capture::figure(std::string_view column) const {
  const sheets::FieldTree& cell = row[column];
  if (cell.is_null()) return std::string(report::none);
  if (cell.type != FieldType::milliseconds) return human_count(cell.as<std::uint64_t>());
  return human_interval(static_cast<std::int64_t>(std::min(cell.as<double>() * 1e6, 9e18)));
}

Overview::Overview(RenderOptions options)
    : options_(std::move(options)), table_(*sheets::find_table(View::report, "summary"), *this, true) {}

void Overview::field(const ResultField& field) {
  std::visit(
      [&]<class T>(const T& value) {
        using Held = std::conditional_t<std::is_same_v<T, std::string_view>, std::string, T>;
        row_.add(field.name, field.type, Held(value));
      },
      field.value);
}

Status Overview::add(const Summary& summary) {
  std::vector<std::string> warnings;  // The row has them too.
  if (Status status = table_.add(summary, warnings); !status.ok()) return status;
  Capture& capture = captures_.emplace_back();
  capture.row = std::move(row_);
  add_longest_wait(capture.row, summary);
  if (capture.row["coverage"].text() == "unreadable")
    capture.remark = not_seen_in(capture.row);
  else
    classify(capture, summary);
  return {};
}

void Overview::add_unreadable(const std::string& name, const std::string& why) {
  table_.add_unreadable(name, why);
  captures_.push_back({.row = std::move(row_), .remark = why});
}

std::vector<Listed> Overview::worst_first() const {
  const std::size_t folder_size = common_folder(captures_).size();
  std::vector<Listed> listed;
  listed.reserve(captures_.size());
  for (const Capture& capture : captures_)
    listed.push_back({&capture, capture.row["capture"].text().substr(folder_size), 0});
  sort_rows(listed, {}, [](const Listed& item) {
    const Capture& capture = *item.capture;
    return std::tuple(capture.rank, -static_cast<std::int64_t>(capture.failure_count), -capture.longest_failure_ns,
                      capture.start_ns());
  });
  for (std::size_t i = 0; i < listed.size(); ++i) listed[i].number = i + 1;
  return listed;
}

std::string Overview::title() const {
  const std::string folder = common_folder(captures_);
  return plural(captures_.size(), "capture") + (folder.empty() ? "" : " in " + folder);
}

std::string Overview::tally() const {
  std::vector<std::string> parts;
  for (std::size_t i = 0; i < rank_names.size(); ++i)
    if (const auto count = std::ranges::count(captures_, static_cast<Rank>(i), &Capture::rank); count > 0)
      parts.push_back(format_text("{} {}", human_count(static_cast<std::uint64_t>(count)), rank_names[i].counted));
  return join_text(parts, ", ");
}

}  // namespace kparse::analysis::overview
