// SPDX-License-Identifier: MIT
#include "analysis/html/html_report.h"

#include <array>
#include <set>
#include <string>
#include <vector>

#include "analysis/html/charts.h"
#include "analysis/html/sections.h"
#include "analysis/render/html.h"
#include "analysis/report/text_parts.h"
#include "base/support/format.h"
#include "html_assets.h"
#include "kparse/convert.h"
#include "kparse/version.h"

namespace kparse::analysis::html {
namespace {

struct Part {
  std::string_view id, title;
  std::string html;
};

/// Hands out the sections of the text report, each once.
class TextSections {
 public:
  explicit TextSections(const Document& document) noexcept : document_(document) {}

  /// Without `with_lists`, only the tables and their footnotes.
  std::string take(std::initializer_list<std::string_view> ids, bool with_lists = true) {
    std::string html;
    for (const std::string_view id : ids) {
      taken_.insert(id);
      for (const Document::Section& section : document_.sections)
        if (section.id == id) append(html, section, with_lists);
    }
    return html;
  }
  [[nodiscard]] std::string rest() const {
    std::string html;
    for (const Document::Section& section : document_.sections)
      if (!taken_.contains(section.id)) append(html, section, true);
    return html;
  }

 private:
  static void append(std::string& html, const Document::Section& section, bool with_lists) {
    HtmlRenderer renderer(html);
    for (const Block& block : section.blocks)
      if (with_lists || !std::holds_alternative<ItemList>(block)) renderer.block(block);
  }

  const Document& document_;
  std::set<std::string_view> taken_;
};

/// A source for a content security policy, from a SHA-256 hash in hexadecimal.
std::string hash_source(std::string_view hex) {
  std::array<std::uint8_t, 32> hash{};
  const bool valid = hex.size() == 2 * hash.size() && read_hex(hex, hash.data());
  return valid ? format_text("'sha256-{}'", base64_text(hash)) : "'none'";
}

}  // namespace

std::string page_head(const std::string& title) {
  return format_text(R"(<!DOCTYPE html>
<html lang="en"><head><meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src {}; script-src {}; img-src data:; base-uri 'none'; form-action 'none'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="generator" content="kparse {}">
<link rel="icon" href="data:,">
<title>{}</title>
<style>{}</style></head>
)",
                     hash_source(assets::style_hash), hash_source(assets::script_hash), KPARSE_VERSION_STRING, title,
                     assets::style);
}

std::string page_end() {
  return format_text(
      "</main>\n<footer>kparse {}. Times are in UTC. This page has no record keys, values or header values.</footer>\n"
      "<script>{}</script></body></html>\n",
      KPARSE_VERSION_STRING, assets::script);
}

void write_report(const Content& content, Output& out) {
  TextSections text(content.text);
  const std::string inputs = text.take({"inputs"});
  // These have their own layout here.
  (void)text.take({"incidents", "findings"});
  const report::HeaderUse& use = content.report.header_use;
  std::string headers = text.take({"headers"});
  if (use.has_all_clients && use.has_all_names) headers = header_table(content.report);
  std::string verdict = "<p class=\"card summary low\">Events were not looked for.</p>\n";
  std::vector<incidents::TimelineEntry> events;
  if (content.incidents != nullptr) {
    verdict = event_lines(*content.incidents, content.summary, content.report, content.options.all);
    events = listed_events(*content.incidents, content.options.all);
  }
  verdict += "<div class=\"unseen\">" + text.take({"seen"}) + "</div>\n";
  std::vector<Part> parts = {
      {"verdict", "What happened", std::move(verdict)},
      {"timeline", "Charts", content.timeline != nullptr ? charts(*content.timeline, events) : ""},
      {"findings", "Lint", findings_table(content.summary, content.options)},
      {"latency", "Latency", text.take({"broker-latency", "topic-latency", "slowest", "tls-estimates"})},
      {"topics", "Topics",
       topic_flows(content.report) + text.take({"rates"}) + text.take({"topics"}, false) + text.take({"schemas"})},
      {"groups", "Groups", text.take({"lag", "groups"})},
      {"requests", "Requests", text.take({"traffic", "apis", "errors"})},
      {"headers", "Headers", std::move(headers)},
      {"clients", "Clients and brokers", text.take({"client-hosts", "clients", "brokers", "tls"})}};
  parts.push_back({"details", "Details", text.rest()});
  std::erase_if(parts, [](const Part& part) { return part.html.empty(); });

  const bool any = content.incidents != nullptr && !content.incidents->list.empty();
  out.write(page_head((any ? html_text(content.incidents->list.front().cause) + " in " : "") +
                      html_text(report::files_shown(content.summary.run.inputs))));
  out.write("<body><header><h1>Kafka traffic report</h1>\n" + inputs + "</header>\n<nav>");
  for (const Part& part : parts) out.write(format_text("<a href=\"#{}\">{}</a>", part.id, part.title));
  out.write("</nav>\n<main>\n");
  for (const Part& part : parts)
    out.write(format_text("<section id=\"{}\"><h2>{}</h2>\n{}</section>\n", part.id, part.title, part.html));
  out.write(page_end());
}

}  // namespace kparse::analysis::html
