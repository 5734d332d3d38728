// SPDX-License-Identifier: MIT
// Incidents and operations that only one side has, or has much more often.
#include <algorithm>
#include <array>
#include <string_view>

#include <fmt/format.h>

#include "analysis/diff/comparer.h"

namespace kparse::analysis::diff {
namespace {

/// All that a report without `operations` can have.
constexpr std::array<std::string_view, 14> causes_of_0_2{
    "authentication-failed", "broker-down",      "broker-stall",        "consumer-stopped", "controller-failover",
    "hot-partition",         "mtu-black-hole",   "not-enough-replicas", "open-transaction", "packet-loss",
    "rebalance-storm",       "slow-replication", "slow-requests",       "throttled"};

using Incidents = std::vector<IncidentFigures>;

/// One capture may know more about a culprit than the other, such as a broker's id.
bool same_culprit(const IncidentFigures& a, const IncidentFigures& b) {
  const auto differs = [&](const std::string& name) {
    return a.culprit.contains(name) && b.culprit.contains(name) && a.culprit.at(name) != b.culprit.at(name);
  };
  if (differs("clusterId")) return false;
  // A broker has several listeners, and a group's members come and go.
  for (const char* name : {"broker", "group"})
    if (a.culprit.contains(name) && b.culprit.contains(name)) return !differs(name);
  return std::ranges::none_of(keys_of(a.culprit), differs);
}

std::vector<const IncidentFigures*> only_in(const Incidents& these, const Incidents& others) {
  std::vector<const IncidentFigures*> found;
  for (const IncidentFigures& incident : these)
    if (std::ranges::none_of(others, [&](const IncidentFigures& other) { return same_culprit(incident, other); }))
      found.push_back(&incident);
  return found;
}

std::string incident_text(std::string_view lead, const std::vector<const IncidentFigures*>& found) {
  if (found.empty()) return {};
  const IncidentFigures& first = *found.front();
  std::string text = fmt::format("{}{}: {}", lead, first.certain ? "" : ", with low confidence", first.summary);
  if (!first.caused_by.empty()) text += fmt::format(" It follows from {}.", first.caused_by);
  if (found.size() > 1) text += fmt::format(" The report has {} more with this cause.", found.size() - 1);
  return text;
}

/// One fault may be reported in two or three pieces.
bool recurs_more(const Comparer& c, double a, double b) {
  constexpr double least_factor = 4;
  return outnumbers({{a}, std::max(1.0, c.before.seconds)}, {{b}, std::max(1.0, c.after.seconds)}, least_factor);
}

void compare_cause(Comparer& c, const std::string& cause) {
  const Incidents& a = entry(c.before.incidents, cause);
  const Incidents& b = entry(c.after.incidents, cause);
  const auto gone = only_in(a, b);
  const auto added = only_in(b, a);
  const auto x = static_cast<double>(a.size());
  const auto y = static_cast<double>(b.size());
  if (gone.empty() && added.empty()) {
    if (recurs_more(c, x, y))
      c.add({"incident", cause, Value::of(x), Value::of(y), Significance::high, 0, "incidents",
             incident_text(y > x ? "More often" : "Less often", {&b.front()})});
    return;
  }
  std::string detail = incident_text("New", added);
  detail += (added.empty() || gone.empty() ? "" : " ") + incident_text("Gone", gone);
  // New incidents come before those that are gone, and each keep the order of their report.
  const double size = (added.empty() ? 0 : 1) + 1 / (1 + static_cast<double>((added.empty() ? gone : added)[0]->rank));
  c.add({"incident", cause, Value::of(x), Value::of(y), Significance::high, size, "incidents", std::move(detail)});
}

void compare_operations(Comparer& c) {
  for (const std::string& kind : keys_of(c.before.operations, c.after.operations)) {
    // These two are inferred from shrinking lag, which a reader that works in bursts has all the time.
    if (kind == "backfill" || kind == "replica-catch-up") continue;
    const auto x = static_cast<double>(entry(c.before.operations, kind).size());
    const auto y = static_cast<double>(entry(c.after.operations, kind).size());
    if (recurs_more(c, x, y))
      c.add({"operation", kind, Value::of(x), Value::of(y), Significance::medium, Difference::qualitative, "",
             (x > y ? c.before : c.after).operations.at(kind).front()});
  }
}

void check_incidents(Comparer& c, const Figures& f, std::string_view side) {
  if (!f.has_incidents) {
    for (const char* what : {"incident", "operation"})
      c.skip(what, fmt::format("The {} report has no incidents: it is from 0.1.0, or was made with --brief.", side));
  } else if (!f.has_harm) {
    for (const char* what : {"incident", "operation"})
      c.skip(what, fmt::format("The {} report is from a release that knew fewer causes, and no operations.", side));
  } else if (!f.not_judged.empty()) {
    c.skip("incident", fmt::format("On the {} side: {}", side, f.not_judged));
  }
}

}  // namespace

void compare_incidents(Comparer& c) {
  check_incidents(c, c.before, "old");
  check_incidents(c, c.after, "new");
  const bool both_have_harm = c.before.has_harm && c.after.has_harm;
  for (const std::string& cause : keys_of(c.before.incidents, c.after.incidents)) {
    const bool known = both_have_harm || std::ranges::find(causes_of_0_2, cause) != causes_of_0_2.end();
    if (known && c.before.has_incidents && c.after.has_incidents) {
      compare_cause(c, cause);
    } else {
      c.skip("incident", fmt::format("The {} side has the incident {}, which the other report could not show.",
                                     c.after.incidents.contains(cause) ? "new" : "old", cause));
    }
  }
  if (both_have_harm && !c.scope.only_topics) compare_operations(c);
}

}  // namespace kparse::analysis::diff
