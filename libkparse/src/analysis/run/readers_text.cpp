// SPDX-License-Identifier: MIT
// The report's table of groups and other readers.

#include "analysis/render/human.h"
#include "analysis/render/table.h"
#include "analysis/report/text_parts.h"
#include "analysis/run/full_report.h"
#include "base/support/format.h"

namespace kparse::analysis {
namespace {

using incidents::ReaderState;

struct ReaderRow {
  std::string name;
  ReaderState state;
  const timeline::GroupRow* history = nullptr;
};

/// The furthest behind first, and then the groups whose lag is not known.
std::vector<ReaderRow> reader_rows(const FullReport& all, const timeline::View& timeline) {
  std::vector<ReaderRow> rows;
  std::map<std::string_view, std::size_t> places;
  const auto group = [&](std::string_view name) -> ReaderRow& {
    const auto [place, added] = places.try_emplace(name, rows.size());
    if (added) rows.push_back({name.empty() ? "\"\"" : report::shown(name), {}});
    return rows[place->second];
  };
  if (all.incidents && all.incidents->readers) {
    for (const ReaderState& state : *all.incidents->readers) {
      const EventSubject& who = state.who;
      if (!who.group.empty())
        group(who.group).state = state;
      else if (who.broker)
        rows.push_back({format_text("broker {} (follower)", *who.broker), state});
      else
        rows.push_back({report::shown(incidents::client_name(who.client_id, who.address)), state});
    }
  }
  for (const timeline::GroupRow& history : timeline.groups) group(history.name).history = &history;
  for (const report::GroupRow* requests : report::rows_of(all.report.data.groups))
    if (requests->calls.total() > 0) group(requests->group);
  return rows;
}

std::string lag_text(const ReaderState& state) {
  if (!state.lag) return std::string(report::none);
  return (state.partial ? "≥ " : "") + human_count(static_cast<std::uint64_t>(*state.lag));
}

std::string partitions_text(const ReaderState& state) {
  if (state.partitions == 0 || state.lag_by_fetches) return std::string(report::none);
  const bool may_be_more = state.partial && state.measured == state.partitions;
  return format_text("{} of {}{}", state.measured, may_be_more ? "≥ " : "", state.partitions);
}

}  // namespace

void compose_readers(Page& page, const FullReport& all, const timeline::View& timeline) {
  const std::vector<ReaderRow> rows = reader_rows(all, timeline);
  if (rows.empty()) return;
  const std::size_t most = all.report.rows_shown(20);
  const std::string none(report::none);
  Table table = table_with_sparklines(timeline,
                                      {{"Group or reader"},
                                       key_column("lag", Align::right),
                                       {"partitions", Align::right},
                                       {"behind", Align::right},
                                       {"trend"},
                                       {"peak seen", Align::right}},
                                      {"lag over time"});
  for (std::size_t i = 0; i < std::min(most, rows.size()); ++i) {
    const auto& [name, state, history] = rows[i];
    // The peak is that of committed offsets, which may be known for fewer partitions than the lag.
    const bool has_peak = history != nullptr && history->lag->peak >= state.lag.value_or(0);
    table.row({name, lag_text(state), partitions_text(state),
               !state.behind_ns        ? none
               : *state.behind_ns == 0 ? "keeps up"
                                       : (state.behind_at_least ? "≥ " : "") +
                                             incidents::duration_text(incidents::seconds(*state.behind_ns)),
               state.trend.empty() ? none : std::string(state.trend),
               has_peak ? human_count(static_cast<std::uint64_t>(history->lag->peak)) : none,
               history != nullptr ? timeline::spark(timeline.lag(*history->lag)) : ""});
  }
  page.section("lag");
  page.blank();
  page.table(table, 0);
  report::and_more(page, most, rows.size(), rows.size() == most + 1 ? "group or reader" : "groups and readers",
                   all.report.data.groups.left_out > 0);

  std::vector<const ReaderRow*> repeating;
  for (const ReaderRow& row : rows)
    if (row.state.sent_again > 0) repeating.push_back(&row);
  sort_rows(repeating, std::greater(), [](const ReaderRow* row) { return row->state.sent_again; });
  const std::size_t most_repeating = std::min(repeating.size(), all.report.rows_shown(3));
  for (std::size_t i = 0; i < most_repeating; ++i)
    page.line(2, "{}: a client fetched a record again that it had already got, {}.", repeating[i]->name,
              plural(repeating[i]->state.sent_again, "time"));
  report::and_more(page, most_repeating, repeating.size(), "readers that did so");
}

}  // namespace kparse::analysis
