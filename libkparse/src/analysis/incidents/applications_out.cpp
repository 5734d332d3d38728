// SPDX-License-Identifier: MIT
#include "analysis/incidents/applications_out.h"

#include <fmt/ranges.h>

#include "analysis/incidents/facts.h"
#include "analysis/render/human.h"
#include "analysis/report/text_parts.h"

namespace kparse::analysis::incidents {
namespace {

constexpr std::array<std::string_view, 5> application_kinds = {"group", "client", "host", "follower", "broker"};
constexpr std::size_t most_unjudged = 3, most_troubled = 8;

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
  // Transaction markers and compacted records have offsets too.
  return fmt::format("{}{} {}{}", at_least ? "≥ " : "", human_count(work.completed),
                     *activity == index_of(Activity::committed) ? "offsets " : "", activity_names[*activity]);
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
  if (how == index_of(Failing::errors)) return plural(*most, "error");
  if (how == index_of(Failing::closed)) return plural(*most, "connection");
  return fmt::format("{}{} {}", at_least ? "≥ " : "", human_count(*most), failing_names[how]);
}

bool is_remarkable(const Application& a) {
  // A consumer discards what it has prefetched when it loses a partition, and gets a few records again.
  auto failures = a.failed;
  constexpr std::uint64_t few_divisor = 10;  ///< Repeats below a tenth of the records are discarded prefetches.
  const auto& fetched = a.work[index_of(Activity::fetched)];
  std::uint64_t& repeated = failures[index_of(Failing::repeated)];
  if (fetched && repeated < fetched->completed / few_divisor) repeated = 0;
  const bool any_failure = std::ranges::any_of(failures, [](std::uint64_t count) { return count > 0; });
  return a.fails || a.waits_long || (any_failure && !a.is_internal());
}

}  // namespace

// JSON (application object): `kind` is `"group"`, `"client"`, `"host"`, `"follower"` or `"broker"`. `incomplete` means
// that the capture lacks some of the application's traffic. `work` and `failed` count records, but in `failed`,
// `.errors` counts requests and `.closed` counts connections.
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
  f.flag("owedPartial", true);
  f.duration_or_null("delayMs", a.delay_ns.value_or(-1));
  f.flag("delayPartial", true);
  f.text_or_null("waitsFor", a.waits_for ? waiting_names[index_of(*a.waits_for)] : "");
  f.text_or_null("waitDetail", a.wait_detail);
  f.flag("incomplete", a.incomplete);
  f.text_or_null("clusterId", a.cluster_id);
}

std::array<std::string, application_columns.size()> cells_of(const Application& a) {
  return {report::shown(a.name), completed_text(a), failed_text(a),
          a.owed > 0 ? "≥ " + human_count(static_cast<std::uint64_t>(a.owed.value_or(0))) : std::string(report::none)};
}

std::string details_of(const Application& a) {
  const bool both = !a.failure_detail.empty() && !a.wait_detail.empty() && a.failure_detail != a.wait_detail;
  if (both) return printable(a.failure_detail + "; " + a.wait_detail);
  return printable(a.wait_detail.empty() ? a.failure_detail : a.wait_detail);
}

void compose_applications(Page& page, const std::vector<Application>& all, const ApplicationRows& wanted) {
  std::vector<const Application*> rows;
  std::size_t listed = 0;
  for (const Application& a : all) {
    if (!is_remarkable(a) && a.is_internal() && !wanted.internal) continue;
    ++listed;
    if (rows.size() < wanted.most && (wanted.unremarkable || is_remarkable(a))) rows.push_back(&a);
  }
  if (rows.empty()) return;
  std::vector<Column> columns;
  columns.reserve(application_columns.size());
  for (const std::string_view title : application_columns)
    columns.push_back(key_column(std::string(title), Align::right));
  columns.front().align = Align::left;
  Table table(std::move(columns));
  for (const Application* a : rows) {
    const auto cells = cells_of(*a);
    table.row({cells.begin(), cells.end()});
  }
  page.section("applications");
  page.blank();
  page.table(table, 0);
  report::and_more(page, rows.size(), listed, listed == rows.size() + 1 ? "application" : "applications");
  for (const Application* a : rows)
    if (const std::string details = details_of(*a); !details.empty())
      page.paragraph(fmt::format("{}: {}", report::shown(a->name), details), 4, "  ");
  if (wanted.legend)
    page.paragraph(
        styled(Style::dim, "Backlog at the end: records not yet written, or offsets not yet read or committed."), 2,
        "  ");
}

std::string troubled_text(const std::vector<Application>& all) {
  std::vector<std::string> failing, waiting, sentences;
  for (const Application& a : all)
    if (a.fails || a.waits_long) (a.fails ? failing : waiting).push_back(report::shown(a.name));
  if (!failing.empty())
    sentences.push_back("Applications with failed or repeated work: " + report::listed(failing, most_troubled) + '.');
  if (!waiting.empty())
    sentences.push_back("Applications with long waits: " + report::listed(waiting, most_troubled) + '.');
  return fmt::format("{}", fmt::join(sentences, " "));
}

std::vector<std::string> unjudged_work(const std::vector<Application>& all, bool with_groups) {
  std::vector<std::string> groups, writers, phrases;
  for (const Application& a : all) {
    if (with_groups && a.backlog_unknown) groups.push_back(report::shown(a.name));
    if (const auto& work = a.work[index_of(Activity::stored)]; work && work->unknown > work->attempts / 2)
      writers.push_back(report::shown(a.name));
  }
  if (!groups.empty())
    phrases.push_back(fmt::format("whether {} {} up (too few offsets were seen)", report::listed(groups, most_unjudged),
                                  groups.size() == 1 ? "keeps" : "keep"));
  if (!writers.empty())
    phrases.push_back(fmt::format("the outcome of most writes of {}", report::listed(writers, most_unjudged)));
  return phrases;
}

}  // namespace kparse::analysis::incidents
