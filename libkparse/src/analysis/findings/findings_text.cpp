// SPDX-License-Identifier: MIT
#include <algorithm>
#include <map>
#include <sstream>
#include <string>
#include <vector>

#include "analysis/common/phrases.h"
#include "analysis/findings/findings_out.h"
#include "analysis/render/human.h"
#include "base/support/format.h"
#include "checks/lint/responses/guarantee_tables.h"
#include "checks/lint/text/settings.h"

namespace kparse::analysis {
namespace {

constexpr std::size_t shown_of_a_rule = 5, shown_at_the_top = 8;
constexpr Severity worst_first[] = {Severity::error, Severity::warning, Severity::notice, Severity::info};

/// "3 errors, 1 warning".
std::string counts(const Found& found) {
  std::string text;
  for (const Severity s : worst_first) {
    const auto n = std::count_if(found.all.findings.begin(), found.all.findings.end(),
                                 [s](const Finding& f) { return f.severity() == s; });
    if (n == 0) continue;
    text += format_text("{}{} {}{}", text.empty() ? "" : ", ", human_count(static_cast<std::uint64_t>(n)), name_of(s),
                        n > 1 && s != Severity::info ? "s" : "");
  }
  return found.all.left_out > 0 ? "At least " + text : text;
}

/// "packet 12", "first in packets 12, 40, 53", with the file's name where there are several.
std::string places(const Finding& f, const Found& found) {
  const bool several = found.captures.size() > 1;
  const std::vector<Stamp> packets = packets_of(f);
  std::string text = packets.size() > 1 ? "packets" : "packet";
  for (std::size_t i = 0; i < packets.size(); ++i) {
    const Stamp& at = packets[i];
    text += i == 0 ? " " : ", ";
    text += std::to_string(at.packet);
    if (several && (i + 1 == packets.size() || packets[i + 1].file != at.file))
      text += format_text(" of {}", printable(found.capture(at)));
  }
  const std::size_t occurrences = f.places.size() - (lint::evidence_of(f) ? 1 : 0);
  return f.count > occurrences ? "first in " + text : text;
}

std::string where(const Finding& f, const Found& found) {
  std::string text = places(f, found);
  if (!f.client.empty()) text += format_text("  ·  {}", printable(f.client));
  if (!f.client_id.empty()) text += format_text(" \"{}\"", printable(f.client_id));
  if (!f.server.empty()) text += format_text(" → {}", printable(f.server));
  return text;
}

std::vector<std::string> excerpt_lines(const Finding& f) {
  std::vector<std::string> lines;
  for (const Mistake& mistake : f.mistakes) {
    std::istringstream text(excerpt_text(mistake));
    for (std::string line; std::getline(text, line);) lines.push_back(printable(line));
  }
  return lines;
}

/// For a finding that names its mistake, the rule's advice is too general, or about another cause.
bool needs_no_advice(const Finding* f) {
  if (f->injected || f->message.starts_with(as_above)) return true;
  return !f->mistakes.empty() && f->mistakes.front().kind != "unexplained" && f->mistakes.front().kind != "crc";
}

bool was_printed(const Finding* f) { return f->message.empty(); }

/// Says that findings were printed as they occurred, and how often they have occurred since. Empty if none was.
std::string printed_totals(const std::vector<Finding>& findings) {
  std::map<std::string_view, std::pair<std::uint64_t, std::uint64_t>> rules;  // Findings and their occurrences.
  for (const Finding& f : findings) {
    if (!was_printed(&f)) continue;
    ++rules[f.rule->id].first;
    rules[f.rule->id].second += f.count;
  }
  if (rules.empty()) return "";
  std::vector<std::string> totals;
  for (const auto& [id, counts] : rules)
    if (counts.second > counts.first) totals.push_back(format_text("{} ×{}", id, human_count(counts.second)));
  const std::string text = "A finding that was printed above appears again only with new facts.";
  return totals.empty() ? text : format_text("{} Some occurred again, in total: {}.", text, join_text(totals, ", "));
}

std::string heading(const RuleInfo& rule, Severity level, std::uint64_t times) {
  const std::string_view severity = name_of(level);
  return format_text("{}{:{}}  {}{}", styled(style_of(level), severity), "", 7 - severity.size(),
                     styled(Style::bold, rule.id),
                     times > 1 ? styled(Style::dim, format_text("  ×{}", human_count(times))) : "");
}

}  // namespace

Style style_of(Severity s) {
  switch (s) {
    case Severity::error:
      return Style::red;
    case Severity::warning:
      return Style::yellow;
    case Severity::notice:
      return Style::cyan;
    case Severity::info:
      break;
  }
  return Style::dim;
}

std::string marked_message(const Finding& f) { return f.injected ? "Injected fault: " + f.message : f.message; }

std::string for_any_client(std::string_view text) { return lint::with_settings_of(lint::Library::unknown, text); }

bool has_own_advice(const RuleInfo& rule) {
  return rule.fix != "Nothing." && rule.id != "KP-ERR-REFUSED" && rule.id != "KP-ERR-DEGRADED";
}

static bool counts_skipped_batches(const TableLimit& limit) { return limit.name.ends_with("bytes of a batch"); }

std::string skipped_batches(const Findings& found) {
  const auto limit = std::ranges::find_if(found.limits, counts_skipped_batches);
  if (limit == found.limits.end()) return "";
  return plural(limit->left_out, "batch was", "batches were") + " not checked (raise --max-batch or --max-ratio)";
}

std::vector<std::string> unsaid(const Findings& found) {
  std::vector<std::string> all;
  std::vector<TableLimit> limits = found.limits;
  limits.insert(limits.begin(), {"findings", 0, found.left_out});
  if (std::string full = beyond_budget(limits); !full.empty()) all.push_back(std::move(full));
  for (const TableLimit& l : found.limits) {
    if (follows_budget(l)) continue;
    if (counts_skipped_batches(l)) {
      all.push_back(skipped_batches(found) + ".");
      continue;
    }
    if (l.name.ends_with("search steps")) {
      all.push_back(format_text("The search for mistakes reached its limit, so {} may lack an explanation.",
                                plural(l.left_out, "malformed message")));
      continue;
    }
    const std::string rule = l.name.substr(0, l.name.find(": "));
    all.push_back(format_text("{} table of {} reached its limit of {}, so {} not checked.",
                              rule.starts_with("KP-") ? rule + ": its" : "Several rules: their",
                              l.name.substr(std::min(rule.size() + 2, l.name.size())), human_count(l.limit),
                              plural(l.left_out, "occurrence was", "occurrences were")));
  }
  return all;
}

void compose(Page& page, const Found& found, bool all, bool list_infos, const CheckResult& check) {
  page.section("findings");
  const auto of_baseline =
      found.all.known == 0 ? std::string() : format_text("; {} hidden by the baseline", human_count(found.all.known));
  const char* const none = found.all.left_out > 0 ? "No findings were kept" : "Nothing found";
  page.line(0, "{}{}.", found.all.findings.empty() ? none : counts(found), of_baseline);
  if (!check.doubt.empty())
    page.paragraph(format_text("{}: {}.",
                               found.all.findings.empty() || found.all.findings.front().severity() < Severity::warning
                                   ? "The result is inconclusive"
                                   : "There may be more",
                               check.doubt),
                   0);
  if (check.unselected > 0) page.line(0, "The selection leaves out {}.", plural(check.unselected, "finding"));
  if (const std::string totals = printed_totals(found.all.findings); !totals.empty()) page.paragraph(totals, 0);
  for (const Severity severity : worst_first) {
    std::vector<std::pair<const RuleInfo*, std::vector<const Finding*>>> rules;
    for (const Finding& f : found.all.findings) {
      if (f.severity() != severity) continue;
      auto at = std::find_if(rules.begin(), rules.end(), [&](const auto& r) { return r.first == f.rule; });
      if (at == rules.end()) at = rules.insert(rules.end(), {f.rule, {}});
      at->second.push_back(&f);
    }
    if (severity == Severity::info && !all && !list_infos && !rules.empty()) {
      std::size_t folded = 0;
      for (const auto& of_rule : rules) folded += of_rule.second.size();
      page.blank();
      page.line(0, "{} from {} not shown (use --all to list every finding)", plural(folded, "info finding"),
                plural(rules.size(), "rule"));
      continue;
    }
    for (auto& [rule, findings] : rules) {
      const std::size_t printed = std::erase_if(findings, was_printed);
      if (findings.empty()) continue;
      std::uint64_t times = 0;
      for (const Finding* f : findings) times += f->count;
      page.blank();
      page.heading(heading(*rule, severity, times));
      std::size_t shown = 0;
      for (const Finding* f : findings) {
        if (!all && shown == shown_of_a_rule) break;
        ++shown;
        page.paragraph(printable(marked_message(*f)), 9);
        page.line(11, Style::dim, where(*f, found));
        for (const std::string& line : excerpt_lines(*f)) page.line(11, Style::plain, line);
      }
      if (shown < findings.size()) {
        const std::size_t more = findings.size() - shown;
        page.line(9, "{} (use --all to list every finding)", plural(more, "more finding"));
      }
      if (printed == 0 && has_own_advice(*rule) && findings.front()->severity() == rule->severity &&
          !std::ranges::all_of(findings, needs_no_advice))
        page.paragraph(printable(for_any_client(rule->fix)), 9, format_text("      {}  ", styled(Style::green, "▸")));
    }
  }
  std::vector<std::string> more = unsaid(found.all);
  if (found.all.acknowledged.count > 0) more.insert(more.begin(), what_held(found.all.acknowledged));
  if (!more.empty()) page.blank();
  for (const std::string& what : more) page.paragraph(what, 0);
}

std::string finding_line(const Finding& f, bool color) {
  const Painter paint(color);
  const Stamp& at = f.places.front();
  std::string excerpts;
  for (const std::string& line : excerpt_lines(f)) excerpts += format_text("{:14}{}\n", "", line);
  return format_text("{}  {}  {}  {} (packet {})\n{}", rfc3339(at.time_ns).substr(11, 12),
                     paint(style_of(f.severity()), name_of(f.severity())), paint(Style::bold, f.rule->id),
                     printable(marked_message(f)), at.packet, excerpts);
}

std::string advice_line(const Finding& f, bool color) {
  if (!has_own_advice(*f.rule) || f.severity() != f.rule->severity || needs_no_advice(&f)) return "";
  return format_text("{:14}{}  {}\n", "", Painter(color)(Style::green, "▸"), printable(for_any_client(f.rule->fix)));
}

/// "2 rules warn", or nothing.
static std::string warnings_text(const Findings& found) {
  std::set<const RuleInfo*> rules;
  for (const Finding& f : found.findings)
    if (f.severity() == Severity::warning) rules.insert(f.rule);
  return rules.empty() ? "" : plural(rules.size(), "rule warns", "rules warn");
}

void compose_top(Page& page, const Found& found, const RunStats& run) {
  std::vector<std::pair<const Finding*, std::uint64_t>> rules;  // the first finding of each, and the rule's count
  for (const Finding& f : found.all.findings) {
    if (f.severity() < Severity::error) continue;
    auto at = std::find_if(rules.begin(), rules.end(), [&](const auto& r) { return r.first->rule == f.rule; });
    if (at == rules.end()) at = rules.insert(rules.end(), {&f, 0});
    if (std::pair(f.injected, f.places.front().time_ns) <
        std::pair(at->first->injected, at->first->places.front().time_ns))
      at->first = &f;
    at->second += f.count;
  }
  page.section("findings");
  if (rules.empty()) {
    const std::string warnings = warnings_text(found.all);
    if (warnings.empty()) return;
    page.blank();
    page.line(0, "kparse lint: {}.", warnings);
    return;
  }
  page.title("Lint errors");
  std::uint64_t shown = 0;
  for (std::size_t i = 0; i < std::min(rules.size(), shown_at_the_top); ++i, ++shown) {
    const auto& [f, times] = rules[i];
    page.line(2, "{}  {}{}", time_of_day(f->places.front().time_ns, run), styled(style_of(f->severity()), f->rule->id),
              times > 1 ? format_text(" ×{}, first occurrence:", human_count(times)) : "");
    page.paragraph(printable(marked_message(*f)), 6);
    page.line(6, Style::dim, where(*f, found));
  }
  if (found.all.findings.size() > shown)
    page.line(2, "`kparse lint` lists {}, and gives advice.",
              plural(found.all.findings.size() - shown, "more finding"));
}

}  // namespace kparse::analysis
