// SPDX-License-Identifier: MIT
#include <algorithm>

#include <fmt/format.h>

#include "kparse/carriers.h"
#include "render/human.h"
#include "analysis/report/report.h"
#include "analysis/report/text_parts.h"
#include "render/sort_rows.h"

namespace kparse::analysis::report {
namespace {

/// "98.2 %" of so many records; a count where that is more than there are: names that only look the same.
std::string share(std::uint64_t n, std::uint64_t records) {
  if (records == 0 || n > records) return "×" + human_count(n);
  if (n == records) return "100 %";
  const double percent = 100.0 * static_cast<double>(n) / static_cast<double>(records);
  return percent < 0.1 ? "< 0.1 %" : fmt::format("{:.1f} %", std::min(percent, 99.9));
}

std::string name_shown(const NamedHeader& h) {
  if (h.name.empty()) return "\"\"";
  if (!h.registered.empty()) return fmt::format("{} ({})", h.name, shown(h.registered));
  return shown(h.name);
}

/// The convention as people call it; a user's kind as he calls it; "" for what isn't worth a word.
std::string_view kind_title(std::string_view kind) {
  for (const CarrierInfo& c : carriers()) {
    if (c.name == kind) return c.title;
  }
  return kind;
}

std::string validity(const NamedHeader& h) {
  if (h.name != "traceparent") return {};
  if (h.invalid == 0) return ", all valid";
  const std::string text = h.invalid == h.count ? std::string("none valid") : share(h.count - h.invalid, h.count) + " valid";
  return ", " + styled(Style::yellow, text);
}

/// Names of one convention that equally many records carry are one word: "CloudEvents: ce_id ce_source ce_type 100 %".
std::vector<std::string> words(std::vector<const NamedHeader*> headers, std::uint64_t records, bool all_names) {
  constexpr std::size_t most_columns = 60;
  sort_rows(headers, [](const NamedHeader* a, const NamedHeader* b) { return a->records > b->records; });
  std::vector<std::string> out;
  std::vector<bool> done(headers.size());
  for (std::size_t i = 0; i < headers.size(); ++i) {
    if (done[i]) continue;
    const NamedHeader& h = *headers[i];
    const std::string_view of = kind_title(h.kind);
    std::string names = name_shown(h);
    std::size_t hidden = 0;
    for (std::size_t j = i + 1; !of.empty() && j < headers.size(); ++j) {
      if (done[j] || headers[j]->kind != h.kind || headers[j]->records != h.records || h.name == "traceparent") continue;
      done[j] = true;
      const std::string more = " " + name_shown(*headers[j]);
      if (all_names || (hidden == 0 && width_of(names) + width_of(more) <= most_columns)) {
        names += more;
      } else {
        ++hidden;
      }
    }
    if (hidden > 0) names += fmt::format(" and {} more (see --all)", hidden);
    std::string word = names + " " + share(h.records, records) + validity(h);
    if (!of.empty() && h.name != "traceparent") word += fmt::format(" ({})", of);
    if (h.nulls > 0) word += fmt::format(", {}", plural(h.nulls, "null value"));
    out.push_back(std::move(word));
  }
  return out;
}

}  // namespace

void describe_headers(Fields& f, const Report& r) {
  f.rows("headers", r.headers, [&](const NamedHeader& h) {
    f.text("name", h.name);
    f.texts("topics", h.topics);
    f.count("records", h.count);
    f.bytes("bytes", h.bytes);
    f.count("nulls", h.nulls);
    f.text_or_null("kind", h.kind);
    if (h.draft) f.text_or_null("registered", h.registered);
    if (h.name == "traceparent") f.count("invalid", h.invalid);
  });
}

void text_headers(Page& page, const Report& r) {
  if (r.headers.empty()) return;
  std::vector<std::pair<const NamedTopic*, const std::vector<NamedHeader>*>> rows;
  std::size_t width = 0;
  const std::size_t most_topics = r.rows_shown(12), most_words = r.rows_shown(20);
  for (const NamedTopic& t : r.topics) {
    const auto found = r.headers_by_topic.find(t.label.shown());
    if (found != r.headers_by_topic.end()) rows.emplace_back(&t, &found->second);
  }
  sort_rows(rows, [](const auto& a, const auto& b) { return a.first->row.with_headers > b.first->row.with_headers; });
  title(page, "Headers", "share of each topic's records that have the header");
  const std::size_t n = std::min(most_topics, rows.size());
  for (std::size_t i = 0; i < n; ++i) width = std::max(width, width_of(shown(rows[i].first->label.shown())));
  for (std::size_t i = 0; i < n; ++i) {
    std::vector<const NamedHeader*> headers;
    for (const NamedHeader& h : *rows[i].second) headers.push_back(&h);
    std::vector<std::string> line = words(headers, rows[i].first->row.records(), r.least_rows > 0);
    if (line.size() > most_words) {
      const std::size_t more = line.size() - most_words;
      line.resize(most_words);
      line.push_back(fmt::format("{} more (see --all)", human_count(more)));
    }
    std::string topic = shown(rows[i].first->label.shown());
    topic.append(width - width_of(topic) + 2, ' ');
    page.items(2, topic, line);
  }
  and_more(page, n, rows.size(), "topics with headers", r.data.headers.left_out > 0);
}

}  // namespace kparse::analysis::report
