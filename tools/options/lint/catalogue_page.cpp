// SPDX-License-Identifier: MIT
#include <algorithm>
#include <cctype>

#include "base/support/format.h"
#include "options/lint/catalogue.h"
#include "analysis/findings/findings_out.h"
#include "analysis/render/reflow.h"

namespace kparse::findings {
namespace {

/// What Markdown would take for its own.
std::string escaped(std::string_view text) {
  std::string out;
  for (const char c : text) {
    if (c == '<' || c == '*' || c == '_' || c == '`' || c == '|' || c == '\\' || c == '[') out += '\\';
    out += c;
  }
  return out;
}

std::string anchor(std::string_view id) {
  std::string out;
  for (const unsigned char c : id) out += static_cast<char>(std::tolower(c));
  return out;
}

/// The rules that take precedence over `rule`. A long list that several rules share is printed only for the first.
std::string more_specific_rules(const RuleInfo& rule, Rules rules) {
  constexpr std::size_t longest_repeated = 5;
  const RuleInfo* first =
      *std::ranges::find_if(rules, [&](const RuleInfo* r) { return std::ranges::equal(r->instead, rule.instead); });
  if (first != &rule && rule.instead.size() > longest_repeated)
    return format_text("see the list under [{}](#{})", first->id, anchor(first->id));

  std::string ids;
  for (const std::string_view id : rule.instead)
    ids += format_text("{}[{}](#{})", ids.empty() ? "" : ", ", id, anchor(id));
  return ids;
}

std::string guarantee_tables(const RuleInfo& rule) {
  std::string text;
  for (const lint::GuaranteeTable& table : lint::guarantees_of(rule)) {
    text += format_text("\n| cause | guarantee about {} | source in Apache Kafka |\n|---|---|---|\n", table.subject);
    for (const auto* row : table.rows)
      text += format_text("| `{}` | {} | {} |\n", row->cause, escaped(guarantee_text(*row)), escaped(row->source));
  }
  return text;
}

}  // namespace

std::string rules_page(Rules rules) {
  constexpr Severity worst_first[] = {Severity::error, Severity::warning, Severity::notice, Severity::info};
  std::string page =
      "<!-- Written by: kparse rules --format markdown -->\n"
      "# The rules of kparse lint\n\n"
      "Each rule reports one problem or notable fact in a capture. `kparse rules RULE` prints one entry, with its sources.\n"
      "`kparse lint --set RULE.option=value` sets a threshold, and `--ignore RULE` turns a rule off.\n\n"
      "- **error**: data is corrupt, a request is rejected, or a connection fails.\n"
      "- **warning**: probably a fault, or a significant cost.\n"
      "- **notice**: worth knowing.\n"
      "- **info**: a fact, never counted as a problem.\n\n";
  for (const Severity severity : worst_first) {
    std::string list;
    for (const RuleInfo* r : rules)
      if (r->severity == severity)
        list += format_text("{}[{}](#{})", list.empty() ? "" : ", ", r->id.substr(3), anchor(r->id));
    if (!list.empty()) page += analysis::hanging(format_text("**{}** ", name_of(severity)), list, 0, 120) + "\n";
  }
  for (const RuleInfo* r : rules) {
    page += format_text("## {}\n\n**{}**, per {}{}. ", r->id, name_of(r->severity), scope_text(*r),
                        r->healthy ? "; can occur in healthy traffic" : "");
    page += analysis::hanging({}, escaped(r->condition), 0, 120);
    page += format_text("\n> {}\n\n", escaped(r->example));
    page += analysis::hanging("**Why:** ", escaped(analysis::for_any_client(r->why)), 0, 120) + "\n";
    page += analysis::hanging("**To do:** ", escaped(analysis::for_any_client(r->fix)), 0, 120);
    page += guarantee_tables(*r);
    if (!r->options.empty()) {
      page += "\n| option | default | meaning |\n|---|---|---|\n";
      for (const RuleOption& o : r->options)
        page += format_text("| `{}.{}` | {} | {} |\n", r->id, o.name, value_text(o), escaped(o.meaning));
    }
    if (!r->instead.empty()) {
      const std::string ids = more_specific_rules(*r, rules);
      page +=
          "\n" + analysis::hanging({}, format_text("Not reported if a more specific rule applies: {}.", ids), 0, 120);
    }
    page += '\n';
  }
  page.pop_back();
  return page;
}

}  // namespace kparse::findings
