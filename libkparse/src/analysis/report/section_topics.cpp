// SPDX-License-Identifier: MIT
#include <algorithm>

#include "analysis/common/topic_index.h"
#include "analysis/render/human.h"
#include "analysis/report/report.h"
#include "analysis/report/section_rates.h"
#include "analysis/report/text_parts.h"
#include "base/support/format.h"
#include "base/support/sort_rows.h"
#include "protocol/dump/payload.h"

namespace kparse::analysis::report {
namespace {

std::string codec_name(std::size_t i) {
  return i < 5 ? std::string(name_of(static_cast<Codec>(i))) : std::string("unknown");
}

void describe_flow(Fields& f, std::string_view name, const TopicFlow& flow) {
  f.object(name, [&] {
    f.count("records", flow.records);
    f.bytes("bytes", flow.bytes);
    f.count("batches", flow.batches);
    f.count("controlRecords", flow.control_records);
  });
}

/// Snappy is the only codec with a choice of framing.
std::string codec_shown(const TopicRow& row, std::size_t codec) {
  std::string name(codec_name(codec));
  if (codec != static_cast<std::size_t>(Codec::snappy)) return name;
  const bool xerial = row.framings[static_cast<std::size_t>(Framing::xerial)] > 0;
  const bool raw = row.framings[static_cast<std::size_t>(Framing::raw)] > 0;
  if (xerial && raw) return name + " (xerial, raw)";
  if (xerial || raw) return name + (xerial ? " (xerial)" : " (raw)");
  return name;
}

/// "lz4", or "none ×12, gzip ×3" where there are several.
std::string codecs_shown(const TopicRow& row) {
  std::vector<std::pair<std::uint64_t, std::string>> used;
  for (std::size_t i = 0; i < row.codecs.size(); ++i) {
    if (row.codecs[i] > 0) used.emplace_back(row.codecs[i], codec_shown(row, i));
  }
  if (used.empty()) return std::string(none);
  if (used.size() == 1) return row.codecs[0] > 0 ? "uncompressed" : used[0].second;
  sort_rows(used, [](const auto& a, const auto& b) { return a.first > b.first; });
  std::string out;
  for (const auto& [n, name] : used) out += format_text("{}{} ×{}", out.empty() ? "" : ", ", name, human_count(n));
  return out;
}

std::string looks_shown(const CarrierTally::Agreed& a) {
  std::string ids;
  for (const std::uint64_t id : a.ids) ids += format_text("{}{}", ids.empty() ? ", id " : " ", id);
  const double percent = 100.0 * static_cast<double>(a.records) / static_cast<double>(a.of);
  const std::string share = a.records == a.of ? std::string("100 %") : format_text("{:.1f} %", std::min(percent, 99.9));
  return format_text("looks like {}{} ({})", info_of(a.carrier).title, ids, share);
}

std::string bytes_or_none(std::uint64_t n) { return n == 0 ? std::string(none) : human_bytes(n); }

std::string name_shown(const NamedTopic& t) { return t.label.shown().empty() ? "(no name)" : shown(t.label.shown()); }

std::vector<std::string> first_of(std::vector<std::string> names, std::size_t most) {
  if (names.size() <= most) return names;
  const std::size_t more = names.size() - most;
  names.resize(most);
  names.push_back(format_text("{} more (see --all)", human_count(more)));
  return names;
}

/// "ada, grace and 2 more"
std::string who(const Report& r, const ClientSet& clients, std::size_t most = 3) {
  std::vector<std::string> names;
  for (const auto& [client, host] : clients.items()) {
    if (r.is_internal(client, host)) continue;
    std::string name = shown(client);
    if (names.empty() || names.back() != name) names.push_back(std::move(name));
  }
  return names.empty() ? std::string() : listed(names, r.rows_shown(most), clients.cut());
}

/// With their figures, unless a table of them follows.
std::vector<std::string> producers_shown(const Report& r, const NamedTopic& t) {
  const auto use = r.header_use.topics.find(t.label.shown());
  std::vector<std::string> words;
  if (r.least_rows == 0 && r.header_use.has_all_clients && use != r.header_use.topics.end())
    words = first_of(producer_phrases(use->second), 3);
  if (words.empty()) words.push_back(who(r, t.row.produced.clients));
  if (words.front().empty()) return {};
  for (std::string& word : words) word.insert(0, &word == &words.front() ? "produced by " : "and ");
  return words;
}

/// The records that followers fetched, by TopicLabel::shown().
std::map<std::string, std::uint64_t> replicated_records(const Report& r) {
  std::map<std::string, std::uint64_t> records;
  if (r.timeline == nullptr) return records;
  for (const auto& [topic, row] : r.timeline->topics)
    for (const timeline::Counts& bucket : row.buckets.values)
      if (bucket.replicated > 0) records[r.label(topic).shown()] += bucket.replicated;
  return records;
}

void text_record_totals(Page& page, const Report& r) {
  const Seen& s = r.data.seen;
  if (s.records_produced + s.records_fetched == 0) return;
  std::uint64_t produced = 0, fetched = 0, replicated = 0;
  std::map<std::string, std::uint64_t> by_followers = replicated_records(r);
  for (const NamedTopic& t : r.topics) {
    const std::uint64_t copies = std::min(by_followers[t.label.shown()], t.row.fetched.records);
    produced += t.row.produced.records;
    fetched += t.row.fetched.records - copies;
    replicated += copies;
  }
  std::string text = format_text("{} produced, {} fetched", human_count(produced), human_count(fetched));
  if (replicated > 0) text += format_text(", {} replicated", human_count(replicated));
  if (s.control_records > 0) text += format_text(", and {}", plural(s.control_records, "marker"));
  text += format_text("{} in {}", replicated + s.control_records > 0 ? "," : "", plural(s.batches, "batch", "batches"));
  text += format_text(", {} of keys, {} of values", human_bytes(s.key_bytes), human_bytes(s.value_bytes));
  if (s.headers > 0) text += format_text(", {} in {}", human_bytes(s.header_bytes), plural(s.headers, "header"));
  if (s.compressed_bytes > 0) {
    text += format_text("; {} compressed to {} ({:.1f}:1)", human_bytes(s.uncompressed_bytes),
                        human_bytes(s.compressed_bytes),
                        static_cast<double>(s.uncompressed_bytes) / static_cast<double>(s.compressed_bytes));
  }
  page.paragraph(text, 2, "Records: ");
}

void text_if_table_was_full(Page& page, const Report& r) {
  const auto loses_records = [](const TableLimit& limit) { return limit.name != "groups that read one partition"; };
  if (r.data.topics.left_out > 0 || (r.timeline != nullptr && std::ranges::any_of(r.timeline->limits, loses_records)))
    page.line(2, Style::yellow,
              "A table was full, so a topic had at least these records, and fetched ones may include replicated ones.");
}

/// The default text has only this table of topics, and so it names their clients there.
void text_topic_rates(Page& page, const Report& r, const std::vector<const NamedTopic*>& rows,
                      std::map<std::string, std::uint64_t>& replicated) {
  const Rates rates(r.summary);
  if (r.shows_all() && !rates.known()) return;
  const bool replicas = !replicated.empty() && r.shows_brokers_traffic();
  std::vector<Column> columns = {{"Records by topic"}};
  for (const char* const title : {"produced", "fetched", "replicated"}) {
    if (!replicas && title == std::string_view("replicated")) break;
    columns.push_back({title, Align::right});
    if (rates.known()) columns.push_back(related_column("per s"));
  }
  if (rates.known()) columns.push_back({"bytes in per s", Align::right});
  if (!r.shows_all()) columns.insert(columns.end(), {Column{"producers"}, Column{"consumers"}});
  Table table(std::move(columns));
  const std::size_t most = r.rows_shown(8);
  for (std::size_t i = 0; i < std::min(most, rows.size()); ++i) {
    const TopicRow& row = rows[i]->row;
    const std::uint64_t copies = std::min(replicated[rows[i]->label.shown()], row.fetched.records);
    std::vector<std::string> cells = {name_shown(*rows[i])};
    const auto add_records = [&](std::uint64_t records) {
      cells.push_back(brief_count(records));
      if (rates.known()) cells.push_back(rates.count(records));
    };
    add_records(row.produced.records);
    add_records(row.fetched.records - copies);
    if (replicas) add_records(copies);
    if (rates.known()) cells.push_back(rates.bytes(row.produced.bytes));
    for (const TopicFlow* flow : {&row.produced, &row.fetched}) {
      const std::string names = who(r, flow->clients, 1);
      cells.push_back(names.empty() ? std::string(none) : names);
    }
    table.row(std::move(cells));
  }
  page.section(r.shows_all() ? "rates" : "topics");  // By default, this is the only table of topics.
  page.blank();
  page.table(table, 0);
  and_more(page, most, rows.size(), "topics", r.data.topics.left_out > 0);
  page.section("topics");
}

}  // namespace

std::vector<CarrierTally::Agreed> looks_like(const NamedTopic& t) {
  if (is_internal_topic(t.label.name)) return {};
  const std::uint64_t records = t.row.records();
  return t.row.carriers.agreed(records, records - std::min(records, t.row.null_values));
}

// JSON (report, topics): `topicIds` lists a topic's ids if it had several. `looksLike` lists the conventions that were
// recognised in its headers or values, with any `schemaIds`.
void describe_topics(Fields& f, const Report& r) {
  f.rows("topics", r.topics, [&](const NamedTopic& t) {
    const TopicRow& row = t.row;
    f.topic(t.label);
    if (t.ids.size() > 1) f.texts("topicIds", t.ids);
    f.count("partitions", row.partitions.count());
    describe_flow(f, "produced", row.produced);
    describe_flow(f, "fetched", row.fetched);
    f.nest("codecs", Nesting::map, [&] {
      for (std::size_t i = 0; i < row.codecs.size(); ++i)
        if (row.codecs[i] > 0) f.count(codec_name(i), row.codecs[i]);
    });
    f.nest("framings", Nesting::map, [&] {
      for (std::size_t i = 0; i < row.framings.size(); ++i)
        if (row.framings[i] > 0) f.count(kparse::name_of(static_cast<Framing>(i)), row.framings[i]);
    });
    f.percentiles("recordBytes", row.record_bytes);
    f.percentiles("recordsPerBatch", row.records_per_batch);
    f.count("nullKeys", row.null_keys);
    f.count("nullValues", row.null_values);
    f.count("recordsWithHeaders", row.with_headers);
    const bool timed = row.first_timestamp <= row.last_timestamp;
    f.integer("firstTimestamp", row.first_timestamp, timed);
    f.integer("lastTimestamp", row.last_timestamp, timed);
    f.nest("headers", Nesting::map, [&] {
      const auto headers = r.headers_by_topic.find(t.label.shown());
      if (headers == r.headers_by_topic.end()) return;
      for (const NamedHeader& h : headers->second) f.count(h.name, h.count);
    });
    f.rows("looksLike", looks_like(t), [&](const CarrierTally::Agreed& a) {
      f.text("kind", kparse::name_of(a.carrier));
      f.text("where", info_of(a.carrier).in_value ? "value" : "headers");
      f.count("records", a.records);
      f.count("of", a.of);
      if (!a.ids.empty()) f.each("schemaIds", Nesting::list, a.ids, [&](std::uint64_t id) { f.count({}, id); });
    });
    describe_hosts(f, "producers", row.produced.clients);
    describe_hosts(f, "consumers", row.fetched.clients);
  });
}

void text_topics(Page& page, const Report& r) {
  std::vector<const NamedTopic*> rows;
  std::vector<std::string> silent;
  std::map<std::string, std::uint64_t> replicated = replicated_records(r);
  for (const NamedTopic& t : r.topics) {
    const auto copies = replicated.find(t.label.shown());
    if (!r.shows_brokers_traffic() && copies != replicated.end() && copies->second >= t.row.records()) continue;
    if (t.row.produced.batches + t.row.fetched.batches > 0) {
      rows.push_back(&t);
    } else {
      silent.push_back(name_shown(t));
    }
  }
  if (rows.empty()) {
    if (silent.empty() && r.data.seen.records_produced + r.data.seen.records_fetched == 0) return;
    page.blank();
    if (!silent.empty())
      page.items(0, "Topics with no records in the capture: ", first_of(std::move(silent), r.rows_shown(12)));
    return text_record_totals(page, r);
  }
  sort_rows(rows, [](const NamedTopic* a, const NamedTopic* b) { return a->row.records() > b->row.records(); });
  const bool replicas = !replicated.empty() && r.shows_brokers_traffic();
  if (r.timeline != nullptr) text_topic_rates(page, r, rows, replicated);
  if (!r.shows_all()) return text_if_table_was_full(page, r);
  const std::size_t most = r.rows_shown(15);
  std::vector<Column> columns({{"Topic"},
                               {"partitions", Align::right},
                               {"produced", Align::right},
                               {"fetched", Align::right},
                               {"bytes, all copies", Align::right},
                               list_column("batches"),
                               {"size p50", Align::right},
                               related_column("p99"),
                               related_column("max"),
                               {"per batch", Align::right}});
  if (replicas) columns.insert(columns.begin() + 4, {"replicated", Align::right});
  Table table(std::move(columns));
  page.blank();
  std::vector<std::pair<std::string, std::vector<std::string>>> people;
  std::size_t width = 0;
  for (std::size_t i = 0; i < std::min(most, rows.size()); ++i) {
    const TopicRow& row = rows[i]->row;
    const std::string name = name_shown(*rows[i]);
    const auto size = [&](unsigned percent) {
      const Histogram& h = row.record_bytes;
      return h.count() == 0 ? std::string(none)
                            : human_bytes(static_cast<std::uint64_t>(percent == 100 ? h.max() : h.percentile(percent)));
    };
    const std::uint64_t copies = std::min(replicated[rows[i]->label.shown()], row.fetched.records);
    std::vector<std::string> cells(
        {name, brief_count(row.partitions.count()) + (row.partitions.cut() ? "+" : ""),
         brief_count(row.produced.records), brief_count(row.fetched.records - copies),
         bytes_or_none(row.produced.bytes + row.fetched.bytes), codecs_shown(row), size(50), size(99), size(100),
         row.records_per_batch.count() == 0 ? std::string(none) : format_text("{:.1f}", row.records_per_batch.mean())});
    if (replicas) cells.insert(cells.begin() + 4, brief_count(copies));
    table.row(std::move(cells));
    std::vector<std::string> words = producers_shown(r, *rows[i]);
    if (const std::string to = who(r, row.fetched.clients); !to.empty()) words.push_back("fetched by " + to);
    if (row.null_values > 0)
      words.push_back(plural(row.null_values, "null value") + (row.fetched.records > 0 ? ", counting each copy" : ""));
    for (const CarrierTally::Agreed& a : looks_like(*rows[i])) words.push_back(looks_shown(a));
    if (words.empty()) continue;
    const std::string label = shown(rows[i]->label.shown());
    width = std::max(width, width_of(label));
    people.emplace_back(label, std::move(words));
  }
  page.table(table, 0);
  and_more(page, most, rows.size(), "topics", r.data.topics.left_out > 0);
  text_if_table_was_full(page, r);
  for (auto& [label, words] : people) {
    label.append(width - width_of(label) + 2, ' ');
    page.items(2, label, words);
  }
  if (!silent.empty()) page.items(2, "no records: ", first_of(std::move(silent), r.rows_shown(12)));
  text_record_totals(page, r);
  compose_producers(page, r);
}

}  // namespace kparse::analysis::report
