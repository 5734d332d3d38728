// SPDX-License-Identifier: MIT
#include <algorithm>

#include "base/support/format.h"
#include "base/support/sort_rows.h"
#include "kparse/carriers.h"
#include "analysis/render/human.h"
#include "analysis/report/headers/filler_records.h"
#include "analysis/report/report.h"
#include "analysis/report/text_parts.h"

namespace kparse::analysis::report {
namespace {

std::string name_shown(const NamedHeader& h) {
  if (h.name.empty()) return "\"\"";
  if (!h.registered.empty()) return format_text("{} ({})", h.name, shown(h.registered));
  return shown(h.name);
}

std::string validity(const NamedHeader& h) {
  if (h.name != "traceparent") return {};
  if (h.invalid == 0) return ", all valid";
  const std::string text = h.invalid == h.count ? std::string("none valid") : share(h.count - h.invalid, h.count) + " valid";
  return ", " + styled(Style::yellow, text);
}

/// Names of one convention that equally many records carry are one word: "CloudEvents: ce_id ce_source ce_type 100 %".
std::vector<std::string> words(std::vector<const NamedHeader*> headers, std::uint64_t records, std::string_view of_what,
                               const Report& r, Filler filler = {}) {
  const bool all_names = r.least_rows > 0;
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
    if (hidden > 0) names += format_text(" and {} more (see --all)", hidden);
    std::string word = names + " " + readable_share(h.records, records, filler) + std::string(of_what) +
                       (r.redacted ? "" : validity(h));
    if (!of.empty() && h.name != "traceparent") word += format_text(" ({})", of);
    if (h.nulls > 0) word += format_text(", {}", plural(h.nulls, "null value"));
    out.push_back(std::move(word));
  }
  return out;
}

/// The headers of a topic in one kind of its copies, without those that `listed` has. Adds their names to it.
std::vector<NamedHeader> headers_of_copies(const TopicUse& topic, Copy copy, const std::vector<NamedHeader>& all,
                                           std::set<std::string_view>& listed) {
  std::map<std::string_view, ClientHeaderRow> sums;
  for (const ClientUse& client : topic.clients)
    for (const auto& [name, header] : client.headers)
      if (client.row.copy == copy) sums[name].merge(ClientHeaderRow(header));
  std::vector<NamedHeader> headers;
  for (const NamedHeader& h : all) {
    const auto sum = sums.find(h.name);
    if (sum == sums.end() || !listed.insert(h.name).second) continue;
    const ClientHeaderRow& row = sum->second;
    headers.push_back({h.name, h.kind, h.registered, h.draft, {}, row.count, 0, row.nulls, row.nulls + row.malformed, row.records()});
  }
  return headers;
}

std::vector<std::string> words(const std::vector<NamedHeader>& headers, std::uint64_t records, std::string_view of_what,
                               const Report& r, Filler filler = {}) {
  std::vector<const NamedHeader*> pointers;
  for (const NamedHeader& h : headers) pointers.push_back(&h);
  return words(std::move(pointers), records, of_what, r, filler);
}

bool copies_are_known(const Report& r) { return r.header_use.has_all_clients && r.header_use.has_all_names; }

std::vector<std::string> words(const NamedTopic& topic, const std::vector<NamedHeader>& headers, const Report& r,
                               const FillerRecords& filler) {
  const auto use = r.header_use.topics.find(topic.label.shown());
  if (!copies_are_known(r) || use == r.header_use.topics.end()) {
    const std::uint64_t readable = r.redacted ? topic.row.record_bytes.count() : topic.row.records();
    return words(headers, readable, "", r);
  }
  std::vector<std::string> line;
  std::set<std::string_view> listed;
  for (const Copy copy : {Copy::produced, Copy::fetched, Copy::replicated}) {
    const std::string of_what = copy == use->second.main_copy() ? "" : format_text(" of {}", name_of(copy));
    for (std::string& word : words(headers_of_copies(use->second, copy, headers, listed), use->second.sum(copy).records,
                                   of_what, r, filler.of(use->second, copy)))
      line.push_back(std::move(word));
  }
  return line;
}

}  // namespace

std::string share(std::uint64_t n, std::uint64_t records) {
  if (records == 0 || n > records) return "×" + human_count(n);
  if (n == records) return "100 %";
  const double percent = 100.0 * static_cast<double>(n) / static_cast<double>(records);
  return percent < 0.1 ? "< 0.1 %" : format_text("{:.1f} %", std::min(percent, 99.9));
}

std::string readable_share(std::uint64_t part, std::uint64_t records, Filler filler) {
  const std::uint64_t readable = records - filler.least;
  const std::string text = share(part, readable);
  if (filler.least == filler.most || part >= readable) return text;
  return text.starts_with('<') ? "> 0 %" : "≥ " + text;
}

std::string_view kind_title(std::string_view kind) {
  for (const CarrierInfo& c : carriers()) {
    if (c.name == kind) return c.title;
  }
  return kind;
}

// JSON (report, headers): `records` counts the header's occurrences, and `invalid` counts invalid traceparent values.
void describe_headers(Fields& f, const Report& r) {
  std::map<std::string_view, std::array<std::uint64_t, 3>> copies;
  for (const auto& [shown_name, topic] : r.header_use.topics)
    for (const ClientUse& client : topic.clients)
      for (const auto& [name, header] : client.headers) copies[name].at(static_cast<std::size_t>(client.row.copy)) += header.count;
  f.rows("headers", r.headers, [&](const NamedHeader& h) {
    f.text("name", h.name);
    f.texts("topics", h.topics);
    f.count("records", h.count);
    f.bytes("bytes", h.bytes);
    f.count("nulls", h.nulls);
    f.text_or_null("kind", h.kind);
    if (h.draft) f.text_or_null("registered", h.registered);
    if (h.name == "traceparent") f.count("invalid", h.invalid, !r.redacted);
    const std::array<std::uint64_t, 3>& counts = copies[h.name];
    // Names that are not UTF-8 may have been joined.
    const bool known = counts[0] + counts[1] + counts[2] == h.count;
    for (std::size_t i = 0; i < counts.size(); ++i) f.count(name_of(static_cast<Copy>(i)), counts[i], known);
  });
}

void text_headers(Page& page, const Report& r) {
  if (r.headers.empty()) return;
  std::vector<std::pair<const NamedTopic*, const std::vector<NamedHeader>*>> rows;
  std::size_t width = 0;
  const std::size_t most_topics = r.rows_shown(r.shows_all() ? 12 : 6), most_words = r.rows_shown(r.shows_all() ? 20 : 4);
  for (const NamedTopic& t : r.topics) {
    const auto found = r.headers_by_topic.find(t.label.shown());
    if (found != r.headers_by_topic.end()) rows.emplace_back(&t, &found->second);
  }
  sort_rows(rows, [](const auto& a, const auto& b) { return a.first->row.with_headers > b.first->row.with_headers; });
  title(page, "Headers",
        copies_are_known(r) ? "share of produced records, or else of fetched ones; see kparse headers"
                            : "share of each topic's records that have the header, counting each copy");
  const FillerRecords filler(r);
  const std::size_t n = std::min(most_topics, rows.size());
  std::vector<std::pair<std::string, std::vector<std::string>>> lines;
  for (std::size_t i = 0; i < n; ++i) {
    std::vector<std::string> line = words(*rows[i].first, *rows[i].second, r, filler);
    if (line.size() > most_words) {
      const std::size_t more = line.size() - most_words;
      line.resize(most_words);
      line.push_back(format_text("{} more (see --all)", human_count(more)));
    }
    // Topics with the same headers share a line.
    constexpr std::size_t widest_label = 50;
    const std::string topic = shown(rows[i].first->label.shown());
    const auto same = std::ranges::find_if(lines, [&](const auto& known) {
      return r.least_rows == 0 && known.second == line && width_of(known.first) + width_of(topic) < widest_label;
    });
    if (same != lines.end()) same->first += ", " + topic;
    else lines.emplace_back(topic, std::move(line));
  }
  for (const auto& [label, line] : lines) width = std::max(width, width_of(label));
  for (auto& [label, line] : lines) page.items(2, label.append(width - width_of(label) + 2, ' '), line);
  and_more(page, n, rows.size(), "topics with headers", r.data.headers.left_out > 0);
  compose_header_notes(page, r, 2);
  if (r.least_rows > 0) compose_client_headers(page, r);
}

}  // namespace kparse::analysis::report
