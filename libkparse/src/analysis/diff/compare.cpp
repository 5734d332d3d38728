// SPDX-License-Identifier: MIT
#include "analysis/diff/compare.h"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <tuple>

#include "analysis/diff/comparer.h"
#include "base/support/format.h"
#include "base/support/sort_rows.h"

namespace kparse::analysis::diff {
namespace {

void list_undecided(Comparer& c) {
  constexpr std::size_t most_named = 12;
  std::string names;
  std::size_t named = 0;
  for (auto name = c.undecided.begin(); name != c.undecided.end() && named < most_named; ++name)
    names += (named++ > 0 ? ", " : "") + *name;
  if (named < c.undecided.size()) names += format_text(" and {} more", c.undecided.size() - named);
  if (named > 0)
    c.skip("rare", format_text("These differ, but are too rare or too bursty to rule out chance: {}.", names));
}

/// The reason of a report's verdict, unless it concerns only the selection of incidents.
std::string doubt_of(const JsonValue& report) {
  const JsonValue* const verdict = member_of(report, "verdict");
  if (verdict == nullptr) return "";
  const std::string_view coverage = string_of(member_of(*verdict, "coverage"));
  return std::string(coverage == "selected" || coverage == "partial" ? "" : string_of(member_of(*verdict, "doubt")));
}

/// Whether the unread rest of a damaged capture, whose value is `partial`, could undo the difference.
bool may_be_in_unread_part(const Value& partial, const Value& other) {
  if (partial.number && other.number) {
    const auto number = [](const Value& value) { return std::strtod(value.items.front().c_str(), nullptr); };
    return number(partial) < number(other);
  }
  return std::ranges::all_of(partial.items,
                             [&](const std::string& item) { return std::ranges::count(other.items, item) > 0; });
}

void weigh_coverage(Comparer& c, const Side& before, const Side& after) {
  std::erase_if(c.out.differences, [&](const Difference& d) {
    return (before.unfinished && may_be_in_unread_part(d.before, d.after)) ||
           (after.unfinished && may_be_in_unread_part(d.after, d.before));
  });
  if (c.before.has_two_clocks || c.after.has_two_clocks) {
    for (const char* what : {"incident", "latency", "lag"}) {
      std::erase_if(c.out.differences, [&](const Difference& d) { return d.what == what; });
      c.skip(what, "The two directions of one side have different clocks.");
    }
  }
  if (const std::string why = doubt_of(before.report); !why.empty()) {
    c.out.doubt = "on the old side, " + why;
  } else if (const std::string why_new = doubt_of(after.report); !why_new.empty()) {
    c.out.doubt = "on the new side, " + why_new;
  } else if (!c.scope.messages) {
    c.out.doubt = "a side has no Kafka request that could be read";
  }
}

}  // namespace

std::size_t Comparison::failures() const {
  if (doubt.empty()) return differences.size();
  const auto concerns_traffic = [](const Difference& d) { return d.what != "loss" || d.path == "crcBad"; };
  return static_cast<std::size_t>(std::ranges::count_if(differences, concerns_traffic));
}

std::string_view name_of(Significance s) noexcept {
  switch (s) {
    case Significance::low:
      return "low";
    case Significance::medium:
      return "medium";
    case Significance::high:
      return "high";
  }
  return "";
}

Value Value::of(double v) {
  return {
      {v == std::floor(v) && std::abs(v) < 1e15 ? format_text("{:.0f}", v) : format_text("{:.3f}", v)}, true, false};
}

std::string rounded(double value) { return value >= 100 ? format_text("{:.0f}", value) : format_text("{:.3g}", value); }

Comparison compare(const Side& before, const Side& after, const std::vector<std::string>& topics) {
  const Figures old_figures = read_figures(before, after, topics);
  const Figures new_figures = read_figures(after, before, topics);
  Comparer c{old_figures, new_figures};
  c.out.before_seconds = old_figures.seconds;
  c.out.after_seconds = new_figures.seconds;
  for (const Figures* side : {&old_figures, &new_figures})
    c.out.inferred.names.insert(side->inferred_names.begin(), side->inferred_names.end());
  c.scope.only_topics = !topics.empty();
  find_scope(c);
  compare_incidents(c);
  if (c.scope.messages) {
    compare_rates(c);
    compare_usage(c);
    if (c.scope.only_topics) {
      c.skip("selection", "A stored report has only records, headers, codecs, errors and incidents by topic. To compare the rest, make it with the same --topic.");
    } else if (before.profile && after.profile) {
      compare_profiles(c, *before.profile, *after.profile);
    } else {
      for (const char* what : {"field", "connect"})
        c.skip(what, "Request fields and the order of requests are compared only if both inputs are captures.");
    }
    compare_health(c);
  }
  list_undecided(c);
  weigh_coverage(c, before, after);
  // Incidents lead, so that their consequences cannot push them down.
  const auto order = [](const Difference& d) { return std::tuple(d.significance, d.what == "incident", d.size); };
  sort_rows(c.out.differences, [&](const Difference& a, const Difference& b) { return order(a) > order(b); });
  return std::move(c.out);
}

}  // namespace kparse::analysis::diff
