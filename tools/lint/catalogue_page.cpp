// SPDX-License-Identifier: MIT
#include <algorithm>
#include <cctype>

#include <fmt/format.h>

#include "lint/catalogue.h"
#include "render/wrap.h"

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

}  // namespace

std::string rules_page(Rules rules) {
  constexpr Severity worst_first[] = {Severity::error, Severity::warning, Severity::notice, Severity::info};
  std::string page =
      "<!-- Written by: kparse rules --format markdown -->\n"
      "# The rules of kparse lint\n\n"
      "Each rule reports one problem or notable fact in a capture. `kparse rules RULE` prints the entry for one rule.\n"
      "`kparse lint --set RULE.option=value` sets a threshold, and `--ignore RULE` turns a rule off.\n\n"
      "- **error**: data is corrupt, a request is rejected, or a connection fails.\n"
      "- **warning**: probably a fault, or a significant cost.\n"
      "- **notice**: worth knowing.\n"
      "- **info**: a fact, never counted as a problem.\n\n";
  for (const Severity severity : worst_first) {
    std::string list;
    for (const RuleInfo* r : rules)
      if (r->severity == severity) list += fmt::format("{}[{}](#{})", list.empty() ? "" : ", ", r->id.substr(3), anchor(r->id));
    if (!list.empty()) page += analysis::wrapped(list, 0, fmt::format("**{}** ", name_of(severity)), 120) + "\n";
  }
  for (const RuleInfo* r : rules) {
    page += fmt::format("## {}\n\n**{}**, per {}{}. ", r->id, name_of(r->severity), scope_text(*r),
                        r->healthy ? "; can occur in healthy traffic" : "");
    page += analysis::wrapped(escaped(r->condition), 0, " ", 120).substr(1);
    page += fmt::format("\n> {}\n\n", escaped(r->example));
    page += analysis::wrapped(escaped(r->why), 0, "**Why:** ", 120) + "\n";
    page += analysis::wrapped(escaped(r->fix), 0, "**To do:** ", 120);
    if (!r->options.empty()) {
      page += "\n| option | default | meaning |\n|---|---|---|\n";
      for (const RuleOption& o : r->options)
        page += fmt::format("| `{}.{}` | {} | {} |\n", r->id, o.name, value_text(o), escaped(o.meaning));
    }
    if (!r->instead.empty()) {
      std::string ids;
      for (const std::string_view id : r->instead) ids += fmt::format("{}[{}](#{})", ids.empty() ? "" : ", ", id, anchor(id));
      page += "\n" + analysis::wrapped(fmt::format("Not reported if a more specific rule applies: {}.", ids), 0, {}, 120);
    }
    page += "\n" + analysis::wrapped(escaped(r->sources), 0, "Sources: ", 120) + "\n";
  }
  page.pop_back();
  return page;
}

}  // namespace kparse::findings
