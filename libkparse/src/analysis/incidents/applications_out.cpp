// SPDX-License-Identifier: MIT
#include "analysis/incidents/applications_out.h"

#include <fmt/ranges.h>

#include "analysis/incidents/facts.h"
#include "analysis/render/human.h"
#include "analysis/report/text_parts.h"

namespace kparse::analysis::incidents {
namespace {

constexpr std::array<std::string_view, 5> application_kinds = {"group", "client", "host", "follower", "broker"};
constexpr std::size_t detailed_rows = 3;
/// The sentence for each Waiting.
constexpr std::array<std::string_view, waiting_names.size()> waiting_phrases = {
    "for a broker",        "for the network",     "for a connection",           "under a throttle",
    "for a rebalance",     "for a transaction",   "to be fetched or committed", "without a response",
    "after being refused", "after being aborted", "while it was repeated"};

/// For the table.
constexpr std::array<std::string_view, waiting_names.size()> waiting_labels = {
    "broker",         "network",           "connection", "throttle", "rebalance", "transaction",
    "own processing", "missing responses", "errors",     "aborts",   "repeats"};

bool fails_mostly(const Application& a, std::size_t activity) {
  const auto& work = a.work[activity];
  return activity != index_of(Activity::fetched) && work && work->failed() > work->completed;
}

/// The last step of an application's work says most about it, unless another one fails more or it is hardly known.
std::optional<std::size_t> main_activity(const Application& a) {
  std::optional<std::size_t> best;
  std::tuple<bool, bool> best_rank;
  for (const Activity activity : {Activity::accepted, Activity::committed, Activity::stored, Activity::fetched}) {
    const auto& work = a.work[index_of(activity)];
    // If nothing is owed, all that was fetched has been committed, also before the first offset that is known.
    if (!work ||
        (activity == Activity::committed && work->partial && a.owed == 0 && a.work[index_of(Activity::fetched)]))
      continue;
    const std::tuple rank(fails_mostly(a, index_of(activity)), work->unknown <= work->completed);
    if (!best || rank > best_rank) std::tie(best, best_rank) = std::pair(index_of(activity), rank);
  }
  return best;
}

std::string completed_text(const Application& a) {
  const std::optional<std::size_t> activity = main_activity(a);
  if (!activity) return std::string(a.incomplete ? "unknown" : report::none);
  const Application::Work work = a.work[*activity].value_or(Application::Work());
  if (work.completed == 0 && work.unknown > work.failed())
    return human_count(work.unknown) + (*activity == index_of(Activity::fetched) ? " sent to it" : " sent") +
           ", outcome unknown";
  if (work.completed == 0 && a.incomplete) return "unknown";
  const bool at_least = work.completed > 0 && (work.partial || work.unknown > 0);
  return fmt::format("{}{} {}", at_least ? "≥ " : "", human_count(work.completed), activity_names[*activity]);
}

std::string failed_text(const Application& a) {
  const auto* most = std::ranges::max_element(a.failed);
  // If the work as a whole fails, repeated records are only the consequence.
  if (const auto activity = main_activity(a); activity && fails_mostly(a, *activity))
    if (const auto* const cause = std::max_element(a.failed.begin(), &a.failed[index_of(Failing::repeated)]);
        *cause > 0)
      most = cause;
  if (*most == 0) return std::string(report::none);
  const auto how = static_cast<std::size_t>(most - a.failed.begin());
  const auto& writes = a.work[index_of(Activity::stored)];
  const bool at_least = how == index_of(Failing::aborted) && writes && (writes->unknown > 0 || writes->partial);
  return how == index_of(Failing::errors)
             ? plural(*most, "error")
             : fmt::format("{}{} {}", at_least ? "≥ " : "", human_count(*most), failing_names[how]);
}

std::string delay_text(const Application& a) {
  if (!a.delay_ns) return "unknown";
  return *a.delay_ns < millisecond ? "<1ms" : (a.delay_partial ? "≥ " : "") + report::brief_duration(*a.delay_ns);
}

}  // namespace

void describe(Fields& f, const Application& a) {
  f.text("name", a.name);
  f.text("kind", application_kinds[index_of(a.kind)]);
  f.texts("clientIds", a.client_ids);
  f.texts("hosts", a.hosts);
  f.nest("work", Nesting::map, [&] {
    for (std::size_t i = 0; i < a.work.size(); ++i) {
      if (!a.work[i]) continue;
      f.object(activity_names[i], [&, work = a.work[i].value_or(Application::Work())] {
        f.count("attempts", work.attempts);
        f.count("completed", work.completed);
        f.count("failed", work.failed());
        f.count("unknown", work.unknown);
        f.flag("partial", work.partial);
      });
    }
  });
  f.nest("failed", Nesting::map, [&] {
    for (std::size_t i = 0; i < a.failed.size(); ++i)
      if (a.failed[i] > 0) f.count(failing_names[i], a.failed[i]);
  });
  f.text_or_null("failureDetail", a.failure_detail);
  f.integer_or_null("owed", a.owed.value_or(-1));
  f.flag("owedPartial", a.owed_partial);
  f.duration_or_null("delayMs", a.delay_ns.value_or(-1));
  f.flag("delayPartial", a.delay_partial);
  f.text("waitsFor", waiting_names[index_of(a.waits_for)], a.delay_ns >= millisecond);
  f.text_or_null("waitDetail", a.wait_detail);
  f.flag("incomplete", a.incomplete);
  f.text_or_null("clusterId", a.cluster_id);
}

std::array<std::string, application_columns.size()> cells_of(const Application& a) {
  const std::string none(report::none);
  return {report::shown(a.name),
          completed_text(a),
          failed_text(a),
          a.owed ? (a.owed_partial ? "≥ " : "") + human_count(static_cast<std::uint64_t>(*a.owed)) : none,
          delay_text(a),
          a.delay_ns >= millisecond ? std::string(waiting_labels[index_of(a.waits_for)]) : none};
}

std::string details_of(const Application& a) {
  if (a.rank == Application::Rank::other) return {};
  const bool by_error = a.wait_detail.empty() || (a.waits_for == Waiting::refused && !a.failure_detail.empty());
  return report::shown(by_error ? a.failure_detail : a.wait_detail);
}

void compose_applications(Page& page, const std::vector<Application>& all, std::size_t most_rows, bool internal) {
  std::vector<const Application*> rows;
  for (const Application& a : all)
    if (internal || !a.is_internal() || a.rank != Application::Rank::other) rows.push_back(&a);
  if (rows.empty()) return;
  std::vector<Column> columns;
  columns.reserve(application_columns.size());
  for (const std::string_view title : application_columns)
    columns.push_back(key_column(std::string(title), Align::right));
  columns.front().align = columns.back().align = Align::left;
  Table table(std::move(columns));
  for (std::size_t i = 0; i < std::min(most_rows, rows.size()); ++i) {
    const auto cells = cells_of(*rows[i]);
    table.row({cells.begin(), cells.end()});
  }
  page.section("applications");
  page.blank();
  page.table(table, 0);
  report::and_more(page, most_rows, rows.size(), "applications");
  for (std::size_t i = 0; i < std::min(most_rows == SIZE_MAX ? most_rows : detailed_rows, rows.size()); ++i)
    if (const std::string details = details_of(*rows[i]); !details.empty())
      page.paragraph(fmt::format("{}: {}", report::shown(rows[i]->name), details), 4, "  ");
  std::string legend =
      "Backlog: not yet written, read or committed at the end. Mean backlog age: the oldest work's wait, averaged over "
      "the capture.";
  if (std::ranges::any_of(std::span(rows).first(std::min(most_rows, rows.size())), [](const Application* a) {
        return a->waits_for == Waiting::itself && a->delay_ns >= millisecond;
      }))
    legend += " Own processing: records waited, and the capture shows no other reason.";
  page.paragraph(styled(Style::dim, legend), 2, "  ");
}

std::string worst_served_text(const std::vector<Application>& all) {
  if (all.empty() || all.front().rank != Application::Rank::troubled) return {};
  const Application& a = all.front();
  const std::string start = "The worst served application is " + report::shown(a.name);
  if (a.delay_ns >= Application::noticeable_ns)
    return fmt::format("{}: on average, its oldest work had waited {} {}.", start,
                       duration_text(seconds(a.delay_ns.value_or(0))), waiting_phrases[index_of(a.waits_for)]);
  const std::string failures = failed_text(a);
  return failures == report::none ? start + '.' : fmt::format("{} ({}).", start, failures);
}

std::vector<std::string> unjudged_work(const std::vector<Application>& all) {
  constexpr std::size_t most_named = 3;
  std::vector<std::string> groups, writers, phrases;
  for (const Application& a : all) {
    if (a.backlog_unknown) groups.push_back(report::shown(a.name));
    if (const auto& work = a.work[index_of(Activity::stored)]; work && work->unknown > work->attempts / 2)
      writers.push_back(report::shown(a.name));
  }
  if (!groups.empty())
    phrases.push_back(fmt::format("whether {} up ({}), since the capture shows too few of the offsets",
                                  plural(groups.size(), "group keeps", "groups keep"),
                                  report::listed(groups, most_named)));
  if (!writers.empty())
    phrases.push_back(fmt::format("the outcome of most writes ({}), which needs responses and the ends of transactions",
                                  report::listed(writers, most_named)));
  return phrases;
}

}  // namespace kparse::analysis::incidents
