// SPDX-License-Identifier: MIT
// Incidents that only one side has, or has much more often.
#include <algorithm>
#include <string_view>

#include "analysis/common/earlier_causes.h"
#include "analysis/diff/comparer.h"
#include "base/support/format.h"

namespace kparse::analysis::diff {
namespace {

using Incidents = std::vector<IncidentFigures>;

/// One capture may know more about a subject than the other, such as a broker's id.
bool same_subject(const IncidentFigures& a, const IncidentFigures& b) {
  const auto differs = [&](const std::string& name) {
    return a.subject.contains(name) && b.subject.contains(name) && a.subject.at(name) != b.subject.at(name);
  };
  if (differs("clusterId")) return false;
  // A broker has several listeners, and a group's members come and go.
  for (const char* name : {"broker", "group"})
    if (a.subject.contains(name) && b.subject.contains(name)) return !differs(name);
  return std::ranges::none_of(keys_of(a.subject), differs);
}

std::vector<const IncidentFigures*> only_in(const Incidents& these, const Incidents& others) {
  std::vector<const IncidentFigures*> found;
  for (const IncidentFigures& incident : these)
    if (std::ranges::none_of(others, [&](const IncidentFigures& other) { return same_subject(incident, other); }))
      found.push_back(&incident);
  return found;
}

std::string incident_text(std::string_view lead, const std::vector<const IncidentFigures*>& found) {
  if (found.empty()) return {};
  const IncidentFigures& first = *found.front();
  std::string text = format_text("{}: {}", lead, first.summary);
  if (found.size() > 1) text += format_text(" The report has {} more of this kind.", found.size() - 1);
  return text;
}

/// One fault may be reported in two or three pieces.
bool recurs_more(const Comparer& c, double a, double b) {
  constexpr double least_factor = 4;
  return outnumbers({{a}, std::max(1.0, c.before.seconds)}, {{b}, std::max(1.0, c.after.seconds)}, least_factor);
}

void compare_kind(Comparer& c, const std::string& cause, const Incidents& a, const Incidents& b) {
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

using ByKind = std::map<std::string, Incidents>;

/// An incident of an earlier release counts as each kind that has replaced its cause and that `other` has, or else as
/// the main one.
ByKind in_kinds(const Figures& side, const Figures& other) {
  if (side.has_kinds || !other.has_kinds) return side.incidents;
  ByKind converted;
  for (const auto& [cause, list] : side.incidents) {
    std::vector<std::string_view> kinds = kinds_of_earlier_cause(cause);
    const std::string main(kinds.empty() ? cause : kinds.front());
    std::erase_if(kinds, [&](std::string_view kind) { return !other.incidents.contains(std::string(kind)); });
    if (kinds.empty()) kinds.emplace_back(main);
    for (const std::string_view kind : kinds) std::ranges::copy(list, std::back_inserter(converted[std::string(kind)]));
  }
  return converted;
}

void check_incidents(Comparer& c, const Figures& f, std::string_view side) {
  if (!f.has_incidents) {
    c.skip("incident",
           format_text("The {} report has no incidents: it is from 0.1.0, or was made with --brief.", side));
  } else if (!f.not_judged.empty()) {
    c.skip("incident", format_text("On the {} side: {}", side, f.not_judged));
  }
}

}  // namespace

void compare_incidents(Comparer& c) {
  check_incidents(c, c.before, "old");
  check_incidents(c, c.after, "new");
  const ByKind before = in_kinds(c.before, c.after), after = in_kinds(c.after, c.before);
  for (const std::string& kind : keys_of(before, after)) {
    // An earlier release listed only the main effect of a fault, so what it lacks need not be new.
    const bool is_comparable = c.before.has_kinds == c.after.has_kinds ||
                               (c.before.has_kinds ? after : before).empty() ||
                               (c.before.has_kinds ? after : before).contains(kind);
    // One cause of an earlier release may be several lines now, with other subjects.
    if (c.before.has_kinds != c.after.has_kinds && before.contains(kind) && after.contains(kind)) continue;
    if (is_comparable && c.before.has_incidents && c.after.has_incidents) {
      compare_kind(c, kind, entry(before, kind), entry(after, kind));
    } else {
      c.skip("incident", format_text("The {} side has the incident {}, which the other report could not show.",
                                     after.contains(kind) ? "new" : "old", kind));
    }
  }
}

}  // namespace kparse::analysis::diff
