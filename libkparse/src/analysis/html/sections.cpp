// SPDX-License-Identifier: MIT
#include "analysis/html/sections.h"

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <vector>

#include "analysis/common/most_important.h"
#include "analysis/findings/findings_out.h"
#include "analysis/incidents/incidents_out.h"
#include "analysis/incidents/kinds.h"
#include "analysis/render/html.h"
#include "analysis/render/shell.h"
#include "analysis/report/text_parts.h"
#include "base/support/format.h"
#include "base/support/sort_rows.h"

namespace kparse::analysis::html {
namespace {

constexpr std::size_t max_other_events = 20, max_names = 12, findings_of_a_rule = 40, max_files_named = 4;

std::string omitted(std::size_t shown, std::size_t all, std::string_view what) {
  return shown >= all
             ? ""
             : format_text("<p class=\"dim\">{} more {}; --format json has all.</p>\n", human_count(all - shown), what);
}

std::string chips(const std::vector<std::string>& names, bool cut) {
  std::string html;
  for (std::size_t i = 0; i < std::min(names.size(), max_names); ++i)
    html += format_text("<span class=\"chip\">{}</span> ", html_text(report::shown(names[i], 48)));
  if (names.size() > max_names) html += format_text("<span class=\"dim\">and {} more</span>", names.size() - max_names);
  return cut ? html + " <span class=\"dim\">and others</span>" : html;
}

std::string client_chips(const report::Report& report, const report::ClientSet& clients) {
  std::vector<std::string> names;
  for (const auto& [client, host] : clients.items()) {
    const std::string& name = client.id.empty() ? host : client.id;
    if (!report.is_internal(client, host) && (names.empty() || names.back() != name)) names.push_back(name);
  }
  return names.empty() ? "<span class=\"dim\">none seen</span>" : chips(names, clients.cut());
}

/// Packet numbers count within one file, so the filter is for the file of the first packet. `packets` must have one.
std::string wireshark_filter(const std::vector<Stamp>& packets, const std::vector<std::string>& captures) {
  std::set<std::uint64_t> numbers;
  const std::uint32_t file = packets.front().file;
  for (const Stamp& packet : packets)
    if (packet.file == file) numbers.insert(packet.packet);
  return format_text("<p>Wireshark{}: <code>frame.number in {{{}}}</code></p>",
                     captures.size() > 1 && file < captures.size() ? ", in " + html_text(captures[file]) : "",
                     join_text(numbers, ", "));
}

std::string line_html(const incidents::TimelineEntry& entry, std::size_t number, const Summary& summary,
                      const report::Report& report) {
  const Incident& event = *entry.event;
  std::string html =
      format_text(R"(<li id="event-{}"{}><details><summary class="line">{}</summary><dl>)", number,
                  entry.failure ? R"( class="failure")" : "",
                  event_heading(entry.failure, incidents::period_text(event, summary.run), event.cause, event.summary));
  if (!event.cluster_id.empty()) html += format_text("<dt>Cluster</dt><dd>{}</dd>", html_text(event.cluster_id));
  if (!event.affected.empty())
    html += format_text("<dt>Clients</dt><dd>{}</dd>", chips(event.affected, event.more_affected));
  html += "<dt>Packets</dt><dd>";
  std::vector<Stamp> packets;
  for (const Evidence& e : event.evidence) {
    packets.push_back(e.packet);
    html += format_text("<p><span class=\"dim\">{}:</span> {}</p>", html_text(incidents::packet_text(report, e.packet)),
                        html_text(e.sentence));
  }
  std::vector<std::string> captures;
  captures.reserve(summary.run.inputs.size());
  for (const capture::FileInfo& file : summary.run.inputs) captures.push_back(file.name);
  html += wireshark_filter(packets, captures) + "</dd>";
  const incidents::Kind& kind = *incidents::find_kind(event.cause);
  const incidents::Definition definition = kind.define();
  html +=
      format_text("<dt>Definition</dt><dd>{}</dd><dt>When it is a failure</dt><dd>{}</dd><dt>Usual reasons</dt><dd>",
                  html_text(definition.line), html_text(definition.failure));
  for (const incidents::UsualReason& usual : kind.reasons)
    if (!usual.reason.empty())
      html += format_text("<p><b>{}</b> {}</p>", html_text(usual.reason), html_text(usual.check));
  return html + "</dd></dl></details></li>\n";
}

/// The commands repeat the report's options, such as --keylog, but never a schema registry's credentials. After `kparse
/// merge`, they repeat the options of the first summary.
std::string suggested_commands(const Finding& f, const Found& found, const RenderOptions& options) {
  const bool only_selection = options.lint_words.empty() && options.frames_words.empty();
  const std::string captures = capture_words(options.capture_words.empty() ? found.captures : options.capture_words);
  std::string html =
      format_text("<p>The rule's findings: <code>kparse lint --all --select {}{}</code></p>", f.rule->id,
                  html_text(shell_words(only_selection ? options.selection : options.lint_words) + captures));
  if (!f.in_conversation) return html;
  std::vector<std::string> words = only_selection ? options.selection : options.frames_words;
  for (auto word = words.begin(); words.end() - word >= 2;)
    word = *word == "--conversation" ? words.erase(word, word + 2) : word + 1;
  return html + format_text("<p>Its connection: <code>kparse frames --conversation {}{}</code></p>", f.conversation,
                            html_text(shell_words(words) + captures));
}

std::string table_of_findings(const std::string& rows) {
  return "<div class=\"scroll\"><table><thead><tr><th>Severity</th><th>rule</th><th>first at</th><th "
         "class=\"n\">times</th><th>client</th><th>finding</th></tr></thead><tbody>\n" +
         rows + "</tbody></table></div>\n";
}

std::string finding_row(const Finding& f, const Found& found, const RunStats& run, const RenderOptions& options) {
  const RuleInfo& rule = *f.rule;
  const std::string client = f.client_id.empty() ? f.client : f.client_id;
  std::string html = format_text(R"(<tr><td data-sort="{0}"><span class="severity {1}">{1}</span></td>)",
                                 static_cast<int>(f.severity()), name_of(f.severity()));
  html += format_text(R"(<td>{}</td><td>{}</td><td class="n">{}</td><td class="long">{}</td><td class="wide">{})",
                      rule.id, time_of_day(f.places.front().time_ns, run), human_count(f.count),
                      html_text(report::shown(client, 32)), html_text(f.message));
  html += format_text(
      "<details><summary>Explanation and fix</summary><p>{}{}</p>{}", html_text(for_any_client(rule.why)),
      has_own_advice(rule) && f.severity() == rule.severity ? " " + html_text(for_any_client(rule.fix)) : "",
      wireshark_filter(f.places, found.captures));
  return html + suggested_commands(f, found, options) + "</details></td></tr>\n";
}

struct HeaderOfTopic {
  const report::TopicUse* topic;
  report::Copy copy;
  std::string_view name, kind;
  std::uint64_t records = 0, bytes = 0, nulls = 0, malformed = 0;
  std::set<std::string> producers = {};
};

/// Each header counts in the first kind of copy that has it: produced, fetched or replicated.
std::map<std::string_view, HeaderOfTopic> headers_of_topic(const report::TopicUse& topic) {
  std::map<std::string_view, HeaderOfTopic> rows;
  for (const report::ClientUse& client : topic.clients) {
    const report::Copy copy = client.row.copy;
    for (const auto& [name, header] : client.headers) {
      HeaderOfTopic& row = rows.try_emplace(name, HeaderOfTopic{&topic, copy, name, header.kind}).first->second;
      if (row.copy != copy) continue;
      row.records += header.records();
      row.bytes += header.value_bytes;
      row.nulls += header.nulls;
      row.malformed += header.malformed;
      if (copy == report::Copy::produced) row.producers.insert(report::shown(client.row.client));
    }
  }
  return rows;
}

}  // namespace

std::string capture_words(std::vector<std::string> captures) {
  if (captures.size() > max_files_named) return " CAPTURE...";
  for (std::string& name : captures)
    name = names_descriptor(name) ? "CAPTURE" : name.starts_with('-') ? format_text("./{}", name) : name;
  return shell_words(captures);
}

std::vector<incidents::TimelineEntry> listed_events(const Incidents& found, bool all) {
  std::vector<incidents::TimelineEntry> listed;
  std::size_t failures = 0, others = 0;
  for (const incidents::TimelineEntry& entry : incidents::timeline_of(found))
    if (all || (entry.failure ? ++failures <= max_rows : ++others <= max_other_events)) listed.push_back(entry);
  return listed;
}

std::string event_heading(bool failure, std::string_view period, std::string_view kind, std::string_view sentence) {
  return format_text(R"(<span class="when"><time>{}</time> <b>{}{}</b></span> <span>{}</span>)", html_text(period),
                     failure ? R"(<span class="mark" role="img" aria-label="failure">!</span> )" : "", html_text(kind),
                     html_text(sentence));
}

std::string event_lines(const incidents::Verdict& found, const Summary& summary, const report::Report& report,
                        bool all) {
  const bool in_doubt = !incidents::check_of(summary, &found).doubt.empty();
  std::string sentence = found.list.empty() ? incidents::no_failure_text(found, summary)
                                            : plural(found.list.size(), "failure was", "failures were") + " measured.";
  if (!found.events.empty())
    sentence += found.list.empty() ? " These events may be intended:" : " The other events may be intended.";
  const bool lacks_traffic = in_doubt || !summary.run.not_seen.empty();
  std::string html = format_text("<p class=\"card summary{}\">{}</p>\n",
                                 !found.list.empty() ? " failure"
                                 : lacks_traffic     ? " low"
                                                     : "",
                                 html_text(sentence));
  const std::vector<incidents::TimelineEntry> listed = listed_events(found, all);
  if (listed.empty()) return html;
  html += "<ol class=\"events\">\n";
  for (std::size_t i = 0; i < listed.size(); ++i) html += line_html(listed[i], i + 1, summary, report);
  html += "</ol>\n<p class=\"unseen\">Open a line for its packets, its definition and its usual reasons.</p>\n";
  if (all) return html;
  return html + omitted(max_rows, found.list.size(), "failures") +
         omitted(max_other_events, found.events.size(), "events");
}

std::string topic_flows(const report::Report& report) {
  std::vector<const report::NamedTopic*> topics;
  for (const report::NamedTopic& topic : report.topics) {
    const auto is_application = [&](const auto& client) { return !report.is_internal(client.first, client.second); };
    if (std::ranges::any_of(topic.row.produced.clients.items(), is_application) ||
        std::ranges::any_of(topic.row.fetched.clients.items(), is_application))
      topics.push_back(&topic);
  }
  if (topics.empty()) return {};
  std::string html =
      "<div class=\"flows\"><div class=\"head\"><div>Producers</div><div>Topic</div><div>Consumers</div></div>\n";
  for (const std::size_t i :
       most_important(topics, max_rows, [](const report::NamedTopic* t) { return t->row.records(); })) {
    const report::NamedTopic& t = *topics[i];
    html += format_text(
        "<div><div data-title=\"Producers\">{}</div><div><b>{}</b></div><div data-title=\"Consumers\">{}</div></div>\n",
        client_chips(report, t.row.produced.clients), html_text(report::shown(t.label.shown(), 80)),
        client_chips(report, t.row.fetched.clients));
  }
  return html + "</div>\n" + omitted(max_rows, topics.size(), "topics");
}

std::string header_table(const report::Report& report) {
  std::vector<HeaderOfTopic> rows;
  for (const auto& [name, topic] : report.header_use.topics)
    for (auto& [header, row] : headers_of_topic(topic)) rows.push_back(std::move(row));
  if (rows.empty()) return {};
  sort_rows(rows, std::greater(), &HeaderOfTopic::records);
  Table table({{"Header"},
               {"topic"},
               {"convention"},
               {"records", Align::right},
               {"share", Align::right},
               {"of"},
               {"bytes of values", Align::right},
               {"null", Align::right},
               {"malformed", Align::right},
               {"producers"}});
  for (const HeaderOfTopic& row : std::span(rows).first(std::min(rows.size(), report.least_rows))) {
    table.row({row.name.empty() ? "\"\"" : report::shown(row.name), report::shown(row.topic->label.shown(), 80),
               report::shown(report::kind_title(row.kind)), human_count(row.records),
               report::share(row.records, row.topic->sum(row.copy).records), std::string(report::name_of(row.copy)),
               human_bytes(row.bytes), report::brief_count(row.nulls), report::brief_count(row.malformed),
               row.producers.empty() ? std::string(report::none)
                                     : report::listed({row.producers.begin(), row.producers.end()}, 5)});
  }
  std::string html;
  HtmlRenderer renderer(html);
  Page page(renderer);
  page.table(table);
  report::compose_header_notes(page, report, max_names);
  return html + omitted(table.size(), rows.size(), "headers");
}

std::string findings_table(const Summary& summary, const RenderOptions& options) {
  std::string serious, advice;
  std::size_t all = 0, shown = 0, advice_rows = 0;
  std::map<const RuleInfo*, std::size_t> of_rule;
  for (const Shard& shard : summary.shards) {
    if (!shard.findings) continue;
    for (const Finding& finding : shard.findings->findings) {
      ++all;
      if (shown >= 3 * max_rows || ++of_rule[finding.rule] > findings_of_a_rule) continue;
      ++shown;
      const bool is_serious = finding.severity() >= Severity::error && of_rule[finding.rule] <= 3;
      advice_rows += is_serious ? 0 : 1;
      (is_serious ? serious : advice) +=
          finding_row(finding, {shard.findings.value(), shard.captures}, summary.run, options);
    }
  }
  std::string html = serious.empty() ? "" : table_of_findings(serious);
  if (!advice.empty())
    html += format_text("<details><summary>Warnings, notices and repeats ({})</summary>{}</details>\n", advice_rows,
                        table_of_findings(advice));
  return html + omitted(shown, all, "findings");
}

}  // namespace kparse::analysis::html
