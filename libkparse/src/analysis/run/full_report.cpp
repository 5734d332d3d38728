// SPDX-License-Identifier: MIT
#include "analysis/run/full_report.h"

#include "analysis/common/concern.h"
#include "analysis/common/inferred_names.h"
#include "analysis/common/merge_limits.h"
#include "analysis/details/everything.h"
#include "analysis/incidents/context/identities.h"
#include "analysis/incidents/facts.h"
#include "analysis/incidents/incidents_out.h"
#include "analysis/incidents/signals.h"
#include "analysis/render/reflow.h"
#include "analysis/render/shell.h"
#include "analysis/report/tls_estimates.h"

namespace kparse::analysis {

FullReport::FullReport(const Summary& of) : summary(of), report(of, incidents::identities::clues(of)) {
  report.consumer_racks = incidents::identities::consumer_racks(summary);
  if (!summary.unselected.empty() && !report.consumer_racks.empty()) {
    const Concern concern(summary);
    std::erase_if(report.consumer_racks, [&concern](const report::ConsumerRack& row) {
      return !concern.has({.client_ids = {std::string(row.client_id)}, .hosts_of_ids = {std::string(row.host)}});
    });
  }
  if (summary.observations) {
    incidents = incidents::list_events(summary);
    report.edges = {.requests = incidents::coverage_count(summary, "requests at the end"),
                    .responses = incidents::coverage_count(summary, "responses at the start"),
                    .truncated = incidents::coverage_count(summary, "messages cut by the end"),
                    .unreached = {}};
    for (const char* const name : {"unacknowledged", "stuck-behind-gap"})
      if (const auto* const signal = incidents::signal_of(summary, name))
        for (const auto& [subject, track] : signal->tracks) report.edges->unreached.insert(subject.server);
    // Both parts report the tables that they share.
    for (const TableLimit& limit : incidents->limits)
      if (std::ranges::count(report.full, limit.name, &TableLimit::name) == 0) report.full.push_back(limit);
  }
  if (!summary.timeline) return;
  timeline.emplace(summary, report);
  merge_limits(report.full, {{"estimates", TlsEstimates::max_rows, summary.tls_estimates.left_out}});
  if (summary.network)
    merge_limits(report.full, {{"client hosts", details::Network::max_rows, summary.network->clients_left_out}});
}

bool FullReport::has_tables_first() const {
  return !report.shows_all() && incidents && incidents->list.empty() && !incidents::has_lint_errors(summary);
}

void describe(Fields& f, const FullReport& all) {
  if (all.incidents) incidents::describe(f, *all.incidents);
  if (all.incidents) f.text_or_null("notJudged", incidents::shortcomings_text(*all.incidents, all.summary));
  describe(f, all.report);
  if (all.summary.network) details::describe_client_hosts(f, *all.summary.network);
  if (all.timeline) describe(f, *all.timeline);
  if (all.timeline) report::describe(f, all.summary.tls_estimates);
  const incidents::Verdict* const found = all.incidents ? &*all.incidents : nullptr;
  describe(f, incidents::check_of(all.summary, found, !all.report.full.empty()), all.summary.run);
}

/// The rows that a Line takes on a terminal, which itself breaks a word that is too long.
static std::size_t terminal_rows(std::string_view text, std::size_t width) {
  if (width == 0) return 1;
  std::size_t rows = 0;
  for (const std::string& line : reflow(text, width, width - std::min<std::size_t>(width, 2)))
    rows += (width_of(line) + width - 1) / width;
  return rows;
}

void compose_verdict(Page& page, const FullReport& all, const std::vector<std::string>& selection, std::size_t width) {
  const RunStats& run = all.summary.run;
  // If there was nothing to judge, the totals say so.
  const bool has_verdict =
      all.incidents && (!all.incidents->list.empty() || !run.analysed_nothing() || !run.connections.encrypted.empty());
  // The verdict must begin by the third row, so inputs that need more room follow it.
  const std::string inputs = report::inputs_line(all.report);
  const std::size_t rows = terminal_rows(inputs, width);
  const bool inputs_first = !has_verdict || rows <= 2;
  page.section("inputs");
  if (inputs_first) page.line(0, Style::plain, inputs);
  if (has_verdict && rows == 1) page.blank();
  if (has_verdict) incidents::compose(page, *all.incidents, all.summary, all.report);
  page.section("seen");
  if (has_verdict && all.incidents->unselected > 0) page.paragraph(incidents::unselected_text(*all.incidents), 0);
  if (const std::string text = all.incidents ? incidents::shortcomings_text(*all.incidents, all.summary) : "";
      !text.empty())
    page.paragraph(text, 0);
  page.section("inputs");
  if (!inputs_first) page.line(0, Style::plain, inputs);
  report::text_totals(page, all.report);
  if (all.incidents && !has_verdict && !run.unmatched.empty())
    page.line(0, Style::yellow, "Nothing was measured, so the result is inconclusive.");
  if (!selection.empty()) page.line(0, "Only the traffic selected by{}", printable(shell_words(selection)));
  page.section("seen");
  report::text_seen(page, all.report);
  if (!all.has_tables_first()) compose(page, InferredNames(all.summary.inferred_names));
}

void compose_tables(Page& page, const FullReport& all) {
  if (all.timeline) compose_readers(page, all, *all.timeline);
  if (all.timeline) compose(page, *all.timeline);
  report::compose(page, all.summary.tls_estimates, all.report.rows_shown(12));
  if (all.summary.network) details::compose_client_hosts(page, *all.summary.network, all.report.rows_shown(6));
  report::compose_tables(page, all.report);
}

void compose_footer(Page& page, const FullReport& all) {
  if (all.has_tables_first() && all.incidents) {
    page.section("seen");
    if (!all.summary.inferred_names.empty()) page.blank();
    compose(page, InferredNames(all.summary.inferred_names));
  }
  if (all.report.shows_all() || (all.summary.run.analysed_nothing() && all.report.data.tls.by_key.empty())) return;
  page.blank();
  page.line(0, Style::dim,
            all.report.shows_brokers_traffic()
                ? "--all adds the clients, the slowest requests, and every row, column and table."
                : "--all adds the clients, the traffic between brokers, and every row, column and table.");
}

}  // namespace kparse::analysis
