// SPDX-License-Identifier: MIT
#include "options/lint/catalogue.h"

#include <algorithm>

#include "analysis/findings/findings_out.h"
#include "analysis/render/reflow.h"
#include "analysis/render/table.h"
#include "base/support/format.h"

namespace kparse::findings {
namespace {

using analysis::Style;

/// With less room beside the rule ids, conditions go below them.
constexpr std::size_t narrowest_condition = 60;

std::size_t prose_width(std::size_t terminal) { return terminal == 0 ? analysis::text_width : std::min(terminal, analysis::text_width); }

void print_guarantees(cli::FileOutput& out, const analysis::Painter& paint, const lint::GuaranteeTable& table, std::size_t width) {
  out.print("\n  {}\n", paint(Style::bold, format_text("Guarantees about {}", table.subject)));
  std::size_t indent = 0;
  for (const auto* row : table.rows) indent = std::max(indent, row->cause.size() + 4);
  const bool side_by_side = width >= indent + narrowest_condition;
  for (const auto* row : table.rows) {
    const std::string text = format_text("{} ({})", guarantee_text(*row), row->source);
    out.write(side_by_side ? analysis::hanging(format_text("  {:{}}", row->cause, indent - 2), text, indent, width)
                           : format_text("  {}\n{}", row->cause, analysis::hanging("    ", text, 4, width)));
  }
}

}  // namespace

std::string guarantee_text(const model::Guarantee& row) {
  return format_text("{}{}{}{}{}", row.text, row.excuses == 0 ? "" : "; legal if ", model::excuses_text(row.excuses),
                     row.redpanda.empty() ? "" : "; Redpanda departs from this ", row.redpanda);
}

std::vector<std::string_view> sources_of(const RuleInfo& rule) {
  std::vector<std::string_view> sources;
  for (std::string_view rest = rule.sources; !rest.empty();) {
    const std::size_t end = std::min(rest.find("; "), rest.size());
    sources.push_back(rest.substr(0, end));
    rest.remove_prefix(std::min(end + 2, rest.size()));
  }
  return sources;
}

std::string value_text(const RuleOption& option) {
  // Numbers as people write them: no exponent, no useless zeros.
  std::string text = format_text("{:.6f}", option.value);
  text.erase(text.find_last_not_of('0') + 1);
  if (text.back() == '.') text.pop_back();
  if (text == "1" && option.unit == "hours") return "1 hour";
  return option.unit.empty() ? text : format_text("{} {}", text, option.unit);
}

std::string_view scope_text(const RuleInfo& rule) { return rule.scope == RuleScope::frame ? "message" : name_of(rule.scope); }

void print_rules(cli::FileOutput& out, const analysis::Painter& paint, Rules rules, std::size_t width) {
  width = prose_width(width);
  std::size_t id = 0;
  for (const RuleInfo* r : rules) id = std::max(id, r->id.size());
  const bool side_by_side = width >= id + 11 + narrowest_condition;
  for (const RuleInfo* r : rules) {
    const std::string head = format_text("{}{}  {}", paint(Style::bold, r->id), std::string(id - r->id.size(), ' '),
                                         paint(style_of(r->severity), name_of(r->severity)));
    out.write(side_by_side ? analysis::hanging(head + std::string(9 - name_of(r->severity).size(), ' '), r->condition, id + 11, width)
                           : head + '\n' + analysis::hanging("    ", r->condition, 4, width));
  }
  out.print("\n{} rules. For details of one, run: kparse rules RULE\n", rules.size());
}

void print_rule(cli::FileOutput& out, const analysis::Painter& paint, const RuleInfo& rule, std::size_t width) {
  const auto part = [&](std::string_view name, std::string_view text) {
    if (text.empty()) return;
    out.write(analysis::hanging(format_text("  {}{}", paint(Style::dim, name), std::string(9 - name.size(), ' ')), text, 11,
                                prose_width(width)));
  };
  out.print("{}  {}\n", paint(Style::bold, rule.id), paint(style_of(rule.severity), name_of(rule.severity)));
  part("when", rule.condition);
  part("example", rule.example);
  part("why", analysis::for_any_client(rule.why));
  part("to do", analysis::for_any_client(rule.fix));
  for (const RuleOption& option : rule.options)
    part(&option == rule.options.data() ? "options" : "",
         format_text("{}.{} = {}: {}", rule.id, option.name, value_text(option), option.meaning));
  std::string instead;
  for (const std::string_view id : rule.instead) instead += format_text("{}{}", instead.empty() ? "" : ", ", id);
  part("unless", instead.empty() ? std::string() : format_text("A more specific rule reports the problem: {}.", instead));
  part("note", rule.healthy ? "This can also occur in healthy traffic." : "");
  part("scope", scope_text(rule));
  part("sources", rule.sources);
  for (const lint::GuaranteeTable& table : lint::guarantees_of(rule)) print_guarantees(out, paint, table, prose_width(width));
}

void describe_rules(Fields& f, Rules rules) {
  f.rows("rules", rules, [&](const RuleInfo* r) {
    f.text("id", r->id);
    f.text("severity", name_of(r->severity));
    f.text("scope", name_of(r->scope));
    f.text("condition", r->condition);
    f.text("why", analysis::for_any_client(r->why));
    f.text("fix", analysis::for_any_client(r->fix));
    f.text("example", r->example);
    f.texts("sources", sources_of(*r));
    f.flag("healthy", r->healthy);
    f.rows("options", r->options, [&](const RuleOption& option) {
      f.text("name", option.name);
      f.add("value", FieldType::number, option.value);
      f.text_or_null("unit", option.unit);
      f.text("meaning", option.meaning);
    });
    f.texts("instead", r->instead);
    std::vector<const model::Guarantee*> rows;
    for (const lint::GuaranteeTable& table : lint::guarantees_of(*r)) rows.insert(rows.end(), table.rows.begin(), table.rows.end());
    f.rows("guarantees", rows, [&](const model::Guarantee* row) {
      f.text("cause", row->cause);
      f.text("text", guarantee_text(*row));
      f.text("source", row->source);
    });
  });
}

}  // namespace kparse::findings
