// SPDX-License-Identifier: MIT
#include "analysis/diff/diff_out.h"

#include <algorithm>
#include <array>
#include <map>

#include "analysis/common/check_result.h"
#include "base/support/format.h"

namespace kparse::analysis::diff {
namespace {

/// One event changes many figures of these kinds at once. The text has the largest of each kind in full, and one line
/// for the others. It has fewer in full below an incident, which probably explains them.
constexpr std::array<std::string_view, 4> measured_kinds{"rate", "latency", "error", "lag"};
constexpr std::size_t most_in_full = 6, most_in_full_below_incident = 2;

void describe_value(Fields& f, std::string_view name, const Value& v) {
  if (v.list) return f.texts(name, v.items);
  if (v.items.empty()) return f.text_or_null(name, {});
  f.add(name, v.number ? FieldType::json : FieldType::text, std::string_view(v.items[0]));
}

std::string with_unit(const Difference& d, const std::string& item) {
  if (d.what == "version") return "v" + item;
  if (d.what == "header") return "present";
  if (d.unit.empty()) return item;
  const bool singular =
      item == "1" && d.unit.ends_with('s') && d.unit != "ms" && d.unit.find_first_of("/%") == d.unit.npos;
  return item + " " + d.unit.substr(0, d.unit.size() - (singular ? 1 : 0));
}

std::string shown(const Difference& d, const Value& v) {
  if (v.items.empty()) return v.list ? "none" : "–";
  if (v.number) {
    // Decimals of a large measurement are noise.
    const std::size_t point = v.items[0].find('.');
    return with_unit(d, point == std::string::npos ? v.items[0] : v.items[0].substr(0, point >= 3 ? point : 5));
  }
  std::string text;
  constexpr std::size_t most = 6;
  for (std::size_t i = 0; i < v.items.size() && i < most; ++i)
    text += (i ? " | " : "") + with_unit(d, printable(v.items[i]));
  if (v.items.size() > most) text += format_text(" and {} more", v.items.size() - most);
  return text;
}

Style style(Significance s) noexcept {
  return s == Significance::high ? Style::red : s == Significance::medium ? Style::yellow : Style::dim;
}

void compose_difference(Page& page, const Difference& d) {
  page.heading(
      format_text("{} {:<8} {}", styled(style(d.significance), format_text("{:<6}", name_of(d.significance))), d.what,
                  styled(Style::bold, d.what == "connect" ? "first requests of a connection" : printable(d.path))));
  page.line(7, "old  {}", shown(d, d.before));
  page.line(7, "new  {}", shown(d, d.after));
  if (!d.detail.empty()) page.paragraph(printable(d.detail), 7);
}

void compose_differences(Page& page, const std::vector<Difference>& all) {
  const std::size_t most = all.front().what == "incident" ? most_in_full_below_incident : most_in_full;
  std::map<std::string, std::size_t> counts;
  std::map<std::string, std::vector<std::string>> others;
  for (const Difference& d : all) {
    if (std::ranges::find(measured_kinds, d.what) != measured_kinds.end() && ++counts[d.what] > most) {
      others[d.what].push_back(printable(d.path));
    } else {
      compose_difference(page, d);
    }
  }
  if (others.empty()) return;
  page.title("Smaller changes of the same kinds (--format json has their figures)");
  for (const auto& [what, paths] : others)
    page.paragraph(join_text(paths, ", "), 2, format_text("{:<9}", what));
}

/// Empty for the kinds whose reason already says what was not compared.
std::string_view skipped_kind_text(std::string_view what) {
  static constexpr std::pair<std::string_view, std::string_view> texts[] = {
      {"api", "APIs"},           {"codec", "codecs"}, {"error", "errors"},    {"header", "headers"},
      {"incident", "incidents"}, {"lag", "lag"},      {"latency", "latency"}, {"rate", "rates"}};
  for (const auto& [kind, text] : texts)
    if (kind == what) return text;
  return {};
}

void compose_not_compared(Page& page, const std::vector<NotCompared>& all) {
  if (all.empty()) return;
  page.title("Not compared");
  std::vector<std::string_view> kinds;
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (const std::string_view kind = skipped_kind_text(all[i].what); !kind.empty()) kinds.push_back(kind);
    if (i + 1 < all.size() && all[i + 1].reason == all[i].reason) continue;
    const std::string affected = kinds.empty() ? "" : format_text(" This affects {}.", join_text(kinds, ", "));
    page.paragraph(printable(all[i].reason) + affected, 4, "  - ");
    kinds.clear();
  }
}

}  // namespace

// JSON (diff): The list `diff` has the largest change first. Counts are divided by each capture's duration
// (`oldDurationMs`, `newDurationMs`) to give rates. The `result` of the `verdict` is `"different"`, `"same"` or
// `"inconclusive"`, and its `doubt` says why too little was seen, or is null.
void describe(Fields& f, const Comparison& comparison) {
  f.rows("diff", comparison.differences, [&](const Difference& d) {
    f.text("what", d.what);
    f.text("path", d.path);
    describe_value(f, "old", d.before);
    describe_value(f, "new", d.after);
    f.text("significance", name_of(d.significance));
    f.text_or_null("unit", d.unit);
    f.text_or_null("detail", d.detail);
  });
  f.rows("notCompared", comparison.not_compared, [&](const NotCompared& skipped) {
    f.text("what", skipped.what);
    f.text("reason", skipped.reason);
  });
  describe(f, comparison.inferred);
  const auto duration = [&](std::string_view name, double seconds) {
    describe_value(f, name, seconds > 0 ? Value::of(1000 * seconds) : Value::nothing());
  };
  duration("oldDurationMs", comparison.before_seconds);
  duration("newDurationMs", comparison.after_seconds);
  f.object("verdict", [&] {
    const std::string_view otherwise = comparison.doubt.empty() ? "same" : CheckResult::inconclusive;
    f.text("result", comparison.failures() > 0 ? "different" : otherwise);
    f.text_or_null("doubt", comparison.doubt);
  });
}

void compose(Page& page, const Comparison& comparison) {
  page.section("diff");
  if (!comparison.doubt.empty() && comparison.failures() == 0)
    page.paragraph(format_text("The result is inconclusive: {}.", printable(comparison.doubt)), 0);
  if (comparison.differences.empty()) {
    page.line(0, "No significant differences{}.", comparison.not_compared.empty() ? "" : " in what was compared");
  } else {
    compose_differences(page, comparison.differences);
  }
  compose_not_compared(page, comparison.not_compared);
  if (!comparison.differences.empty()) compose(page, comparison.inferred);
}

}  // namespace kparse::analysis::diff
