// SPDX-License-Identifier: MIT
// HeaderUse as text: `kparse headers`, and the report's lines on producers.
#include <algorithm>
#include <utility>

#include "analysis/report/headers/filler_records.h"
#include "analysis/report/headers/header_use.h"
#include "analysis/report/headers/section_fates.h"
#include "analysis/report/missing_records.h"
#include "analysis/report/text_parts.h"
#include "base/support/ascii.h"
#include "base/support/format.h"
#include "base/support/sort_rows.h"
#include "protocol/dump/record_match.h"

namespace kparse::analysis::report {
namespace {

// Without --all.
constexpr std::size_t most_listed_topics = 20, most_listed_clients = 8, most_listed_headers = 20,
                      most_listed_notes = 10;

/// A dead letter has about ten headers of one convention, which fill a screen. Trace and event headers are fewer.
constexpr std::size_t least_grouped_headers = 8;

std::string client_on_host(const TopicClientRow& row) { return format_text("{} ({})", shown(row.client), row.host); }

std::string header_name_shown(std::string_view name) { return name.empty() ? "\"\"" : shown(name, 60); }

std::string part_of_records(std::uint64_t part, std::uint64_t all) {
  if (part == all) return all == 1 ? "its one record" : format_text("all its {}", plural(all, "record"));
  return format_text("{} of its {}", human_count(part), plural(all, "record"));
}

/// The names of the entries that are not 0.
template <std::size_t size, class Name>
std::string used_names(const std::array<std::uint64_t, size>& counts, const Name& name) {
  std::vector<std::string_view> used;
  for (std::size_t i = 0; i < size; ++i)
    if (counts[i] > 0) used.push_back(name(i));
  return join_text(used, "/");
}

std::string codecs_used(const TopicClientRow& row) {
  return used_names(row.codecs,
                    [](std::size_t i) { return i == 0 ? "uncompressed" : kparse::name_of(static_cast<Codec>(i)); });
}

std::string acks_used(const TopicClientRow& row) {
  return used_names(row.acks, [](std::size_t i) { return acks_names.at(i); });
}

std::string sizes_shown(const ClientHeaderRow& header) {
  if (header.count == header.nulls) return std::string(none);
  if (header.min_size == header.max_size) return human_bytes(header.min_size);
  return format_text("{} to {}", human_bytes(header.min_size), human_bytes(header.max_size));
}

std::string odd_values(const ClientHeaderRow& header) {
  std::vector<std::string> words;
  for (const auto& [count, what] : {std::pair(header.nulls, "null"), std::pair(header.repeats, "repeated"),
                                    std::pair(header.malformed, "malformed")})
    if (count > 0) words.push_back(format_text("{} {}", human_count(count), what));
  return words.empty() ? "" : styled(Style::yellow, join_text(words, ", "));
}

std::string packet_cell(const Report& report, const Stamp& at) {
  const std::string number = human_count(at.packet);
  return report.summary.inputs.size() > 1 ? format_text("{} of {}", number, capture_shown(report, at)) : number;
}

/// Keeps only the first of many headers that have one convention, one share and no odd values. Returns for each
/// such header how many were removed.
std::map<const ClientHeaderRow*, std::size_t> group_conventions(std::vector<const ClientHeaderRow*>& headers) {
  std::map<std::pair<std::string_view, std::uint64_t>, std::vector<const ClientHeaderRow*>> groups;
  for (const ClientHeaderRow* header : headers)
    if (!kind_title(header->kind).empty() && odd_values(*header).empty())
      groups[{header->kind, header->records()}].push_back(header);
  std::map<const ClientHeaderRow*, std::size_t> kept;
  std::set<const ClientHeaderRow*> removed;
  for (const auto& [key, group] : groups) {
    if (group.size() < least_grouped_headers) continue;
    kept[group.front()] = group.size() - 1;
    removed.insert(group.begin() + 1, group.end());
  }
  std::erase_if(headers, [&](const ClientHeaderRow* header) { return removed.contains(header); });
  return kept;
}

void add_client_rows(Table& table, const Report& report, const ClientUse& client, Filler filler) {
  const TopicClientRow& row = client.row;
  std::vector<const ClientHeaderRow*> headers;
  headers.reserve(client.headers.size());
  for (const auto& entry : client.headers) headers.push_back(&entry.second);
  sort_rows(headers, [](const ClientHeaderRow* a, const ClientHeaderRow* b) { return a->records() > b->records(); });
  std::map<const ClientHeaderRow*, std::size_t> grouped;
  if (report.least_rows == 0) grouped = group_conventions(headers);
  std::string who = client_on_host(row), records = human_count(row.records);
  const char* const no_headers = filler.most == row.records ? "(none readable)" : "(no headers)";
  if (row.with_headers == 0) table.row({who, records, no_headers, "", "", "", packet_cell(report, row.first)});
  if (row.with_headers > 0 && headers.empty()) table.row({who, records, "(left out)"});
  const std::size_t most = std::min(headers.size(), report.least_rows > 0 ? report.least_rows : most_listed_headers);
  for (const ClientHeaderRow* header : std::span(headers).first(most)) {
    const std::string_view convention = kind_title(header->kind);
    const std::string part = readable_share(header->records(), row.records, filler);
    table.row({std::exchange(who, {}), std::exchange(records, {}), header_name_shown(header->name), part,
               shown(convention.empty() ? header->type : convention, 40), sizes_shown(*header),
               packet_cell(report, header->first_odd.packet != 0 ? header->first_odd : header->first),
               odd_values(*header)});
    if (grouped.contains(header))
      table.row(
          {"", "", format_text("… {} more (see --all)", human_count(grouped.at(header))), part, shown(convention, 40)});
  }
  if (most < headers.size())
    table.row({"", "", format_text("… {} more (see --all)", human_count(headers.size() - most))});
}

std::vector<const ClientUse*> busiest_clients(const TopicUse& topic, Copy copy) {
  std::vector<const ClientUse*> clients;
  for (const ClientUse& client : topic.clients)
    if (client.row.copy == copy) clients.push_back(&client);
  sort_rows(clients, [](const ClientUse* a, const ClientUse* b) { return a->row.records > b->row.records; });
  return clients;
}

void compose_copies(Page& page, const Report& report, const TopicUse& topic, Copy copy, const FillerRecords& filler) {
  constexpr std::array<const char*, 3> roles = {"Producer", "Consumer", "Follower"};
  const char* const role = roles.at(static_cast<std::size_t>(copy));
  const HeaderUse& use = report.header_use;
  const bool folds = copy != Copy::produced && report.least_rows == 0 && use.has_all_clients && use.has_all_names;
  const HeadersByName produced = folds ? topic.produced_headers() : HeadersByName();
  std::vector<const ClientUse*> clients, folded;
  for (const ClientUse* client : busiest_clients(topic, copy))
    (folds && topic.is_as_produced(*client, produced) ? folded : clients).push_back(client);
  Table table({{role},
               {"records", Align::right},
               key_column("header"),
               {"share", Align::right},
               {"type"},
               {"size", Align::right},
               {"packet", Align::right},
               text_column("")});
  const std::size_t most = std::min(clients.size(), report.rows_shown(most_listed_clients));
  for (const ClientUse* client : std::span(clients).first(most))
    add_client_rows(table, report, *client, filler.of(*client));
  if (!table.empty()) page.table(table);
  and_more(page, most, clients.size(), "clients");
  const std::size_t most_folded = std::min(folded.size(), most_listed_clients);
  for (const ClientUse* client : std::span(folded).first(most_folded))
    page.line(2, "{} {} fetched {} with header names and shares as produced.", role, client_on_host(client->row),
              plural(client->row.records, "record"));
  and_more(page, most_folded, folded.size(), "such clients");
}

void compose_topic_use(Page& page, const Report& report, const TopicUse& topic, const FillerRecords& filler) {
  std::vector<std::string> counts;
  for (const Copy copy : {Copy::produced, Copy::fetched, Copy::replicated})
    if (topic.sum(copy).records > 0)
      counts.push_back(format_text("{} {}", human_count(topic.sum(copy).records), name_of(copy)));
  const TopicClientRow& main = topic.sum(topic.main_copy());
  title(page, shown(topic.label.shown()),
        format_text("{}; headers are {} of the {} bytes, uncompressed", join_text(counts, ", "),
                    share(main.header_bytes, std::max<std::uint64_t>(main.record_bytes, 1)), name_of(main.copy)));
  compose_copies(page, report, topic, Copy::produced, filler);
  compose_copies(page, report, topic, Copy::fetched, filler);
  if (report.least_rows > 0 || main.copy == Copy::replicated)
    compose_copies(page, report, topic, Copy::replicated, filler);
}

/// By topic, a sentence for each convention that puts headers into its values.
std::multimap<std::string, std::string> embedded_header_sentences(const Report& report) {
  std::multimap<std::string, std::string> sentences;
  for (const NamedTopic& topic : report.topics) {
    const std::vector<CarrierTally::Agreed> agreed = looks_like(topic);
    for (const Carrier convention : {Carrier::spring_embedded, Carrier::linkedin, Carrier::string_map}) {
      const std::uint64_t values = topic.row.carriers.count(convention);
      const bool is_shown = info_of(convention).confidence == Confidence::certain
                                ? values > 0
                                : std::ranges::count(agreed, convention, &CarrierTally::Agreed::carrier) > 0;
      if (!is_shown) continue;
      sentences.emplace(
          topic.label.shown(),
          format_text("{}: {} of the records carry headers in their value ({}); see kparse records --recognise.",
                      shown(topic.label.shown()), share(values, topic.row.records()), info_of(convention).title));
    }
  }
  return sentences;
}

/// What stands out besides HeaderUse::notes: malformed headers, and headers inside values.
std::vector<std::string> value_sentences(const Report& report) {
  std::vector<std::string> sentences;
  for (const auto& [name, topic] : report.header_use.topics) {
    std::set<std::string> malformed;
    for (const ClientUse& client : topic.clients)
      for (const auto& [header_name, header] : client.headers)
        if (header.malformed > 0) malformed.insert(header_name_shown(header_name));
    if (!malformed.empty())
      sentences.push_back(format_text("{}: some values of {} are malformed.", shown(name),
                                      listed({malformed.begin(), malformed.end()}, 8)));
  }
  for (auto& [topic, sentence] : embedded_header_sentences(report)) sentences.push_back(std::move(sentence));
  return sentences;
}

/// "all 768 produced and 20 fetched records"
std::string checked_records(const RequiredHeader& required) {
  std::vector<std::string> counts;
  std::uint64_t total = 0;
  for (const Copy copy : {Copy::produced, Copy::fetched, Copy::replicated}) {
    const std::uint64_t records = required.first_copies.at(static_cast<std::size_t>(copy));
    if (records > 0) counts.push_back(format_text("{} {}", human_count(records), name_of(copy)));
    total += records;
  }
  return total == 1 ? format_text("the {} record", counts.front())
                    : format_text("all {} records", join_text(counts, " and "));
}

/// Breaks lines with a backslash, so that the command can be copied from a terminal.
void compose_shell_command(Page& page, const std::vector<std::string>& words, std::size_t width) {
  constexpr std::size_t indent = 4;
  constexpr std::string_view continued = " \\";
  std::string line;
  for (const std::string& word : words) {
    if (width > 0 && !line.empty() && indent + line.size() + 1 + word.size() + continued.size() > width) {
      // The renderer would break a line that is too long before the backslash.
      line += continued.substr(indent + line.size() + continued.size() > width ? 1 : 0);
      page.line(indent, Style::plain, std::exchange(line, {}));
    }
    line.append(line.empty() ? "" : " ").append(word);
  }
  page.line(indent, Style::plain, line);
}

void compose_required(Page& page, const Report& report, const RequiredHeader& required, const RenderOptions& options) {
  const std::string name = header_name_shown(required.name);
  if (required.lacks.empty() && required.doubt.empty())
    return page.line(0, Style::green, format_text("Required header {}: in {}.", name, checked_records(required)));
  if (required.lacks.empty())
    return page.line(0, Style::yellow, format_text("Required header {}: inconclusive: {}.", name, required.doubt));
  std::uint64_t records = 0;
  for (const RequiredHeader::Lack& lack : required.lacks) records += lack.records;
  page.line(0, Style::red, format_text("Required header {}: missing from {}.", name, plural(records, "record")));
  const std::size_t most = std::min(required.lacks.size(), report.rows_shown(most_listed_notes));
  for (const RequiredHeader::Lack& lack : std::span(required.lacks).first(most))
    page.paragraph(sentence_of(required, lack), 4, "  - ");
  and_more(page, most, required.lacks.size(), "clients");
  if (required.name.find(',') < std::min(required.name.find('='), required.name.find(": ")))
    page.line(2, Style::yellow, "The comma is part of the name. For several headers, repeat --require.");
  for (const NamedHeader& seen : report.headers)
    if (seen.name != required.name && equal_ignoring_case(seen.name, required.name))
      page.line(2, Style::yellow, format_text("Names are case-sensitive, and some records have {}.", shown(seen.name)));
  if (!has_header_value(required.name) && required.name.find(':') != std::string::npos)
    page.line(2, Style::yellow, "The colon is part of the name. For a value, write NAME=VALUE.");
  if (!required.doubt.empty()) page.line(2, Style::yellow, format_text("There may be more: {}.", required.doubt));
  const MissingRecords missing = missing_records(report, required, options);
  page.line(2, Style::dim, missing.introduction);
  for (const auto& command : missing.commands) compose_shell_command(page, command, options.width);
}

/// The worst verdict comes first. Returns whether all checks passed.
bool compose_verdicts(Page& page, const Report& report, const RenderOptions& options) {
  std::vector<RequiredHeader> checks = check_required(report, options.required_headers);
  sort_rows(checks, [](const RequiredHeader& a, const RequiredHeader& b) {
    return std::pair(a.lacks.empty(), a.doubt.empty()) < std::pair(b.lacks.empty(), b.doubt.empty());
  });
  for (const RequiredHeader& check : checks) compose_required(page, report, check, options);
  return checks.empty() || (checks.front().lacks.empty() && checks.front().doubt.empty());
}

}  // namespace

std::string sentence_of(const Report& report, const HeaderNote& note) {
  if (note.idle_client != nullptr)
    return format_text("{} uses {} v{}, which cannot carry headers.", shown(note.idle_client->identity.name),
                       api_name(key_of(note.idle_api)), version_of(note.idle_api));
  std::vector<std::string> names;
  names.reserve(note.names.size());
  for (const std::string& name : note.names) names.push_back(header_name_shown(name));
  const std::string topic = shown(note.topic->label.shown());
  const std::string where = note.packet.packet != 0 ? format_text(" ({})", place(report, note.packet)) : "";
  if (note.client == nullptr)
    return format_text("{}: these names differ only in case: {}{}.", topic, listed(names, 8), where);
  const TopicClientRow& row = note.client->row;
  const std::string who = client_on_host(row), records = part_of_records(note.records, row.records);
  const bool produced = row.copy == Copy::produced;
  if (note.kind == "omitted")
    return format_text("{}: {} omits {} from {}, unlike another producer{}.", topic, who, listed(names, 8), records,
                       where);
  const std::string how = note.kind == "oldVersion"
                              ? format_text("with {} v{}", produced ? "Produce" : "Fetch", row.old_version)
                              : "in message format 0 or 1";
  return format_text("{}: {} {} {} {}, which cannot carry headers{}.", topic, who, produced ? "sent" : "got", records,
                     how, where);
}

std::string sentence_of(const RequiredHeader& required, const RequiredHeader::Lack& lack) {
  const TopicClientRow& row = lack.client->row;
  return format_text("{}: {} {} {} without {}.", shown(lack.topic->label.shown()), client_on_host(row),
                     name_of(row.copy), part_of_records(lack.records, row.records), header_name_shown(required.name));
}

void compose_header_notes(Page& page, const Report& report, std::size_t most) {
  const std::vector<HeaderNote>& notes = report.header_use.notes;
  most = std::min(notes.size(), report.rows_shown(most));
  for (const HeaderNote& note : std::span(notes).first(most)) page.paragraph(sentence_of(report, note), 4, "  - ");
  and_more(page, most, notes.size(), "notes");
}

void compose_client_headers(Page& page, const Report& report) {
  std::vector<const TopicUse*> topics;
  std::vector<std::string> bare, only_embedded, unreadable;
  const FillerRecords filler(report);
  const auto embedded = embedded_header_sentences(report);
  for (const auto& [name, topic] : report.header_use.topics) {
    if (std::ranges::any_of(topic.sums, [](const TopicClientRow& sum) { return sum.with_headers > 0; }))
      topics.push_back(&topic);
    else if (filler.of(topic, topic.main_copy()).least == topic.sum(topic.main_copy()).records)
      unreadable.push_back(shown(name));
    else
      (embedded.contains(name) ? only_embedded : bare).push_back(shown(name));
  }
  sort_rows(topics, [](const TopicUse* a, const TopicUse* b) {
    return std::pair(a->main_copy(), b->sum(b->main_copy()).records) <
           std::pair(b->main_copy(), a->sum(a->main_copy()).records);
  });
  const std::size_t most = std::min(topics.size(), report.rows_shown(most_listed_topics));
  for (const TopicUse* topic : std::span(topics).first(most)) compose_topic_use(page, report, *topic, filler);
  and_more(page, most, topics.size(), "topics with headers");
  if (!bare.empty() || !only_embedded.empty() || !unreadable.empty()) page.blank();
  const std::size_t most_names = report.rows_shown(most_listed_topics);
  if (!only_embedded.empty()) page.paragraph(listed(only_embedded, most_names), 2, "Headers only inside values: ");
  if (!bare.empty()) page.paragraph(listed(bare, most_names), 2, "No headers: ");
  if (!unreadable.empty()) page.paragraph(listed(unreadable, most_names), 2, "Unreadable after redaction: ");
}

void compose_header_view(Page& page, const Report& report, const RenderOptions& options) {
  page.section("headers");
  const HeaderUse& use = report.header_use;
  const bool passed = compose_verdicts(page, report, options);
  const bool has_tables = options.required_headers.empty() || options.all;
  const std::vector<std::string> on_values = value_sentences(report);
  const bool has_notes = !use.notes.empty() || !on_values.empty() || copies_lose_headers(report);
  if (!has_notes && (!use.has_all_clients || !use.has_all_names)) {
    page.line(0, Style::yellow, "Some clients or header names were left out. Nothing stands out among the others.");
  } else if (!has_notes && passed && has_tables) {
    page.line(0, Style::plain,
              use.topics.empty() ? "No records were seen."
                                 : "Nothing stands out among the headers of the records that were seen.");
  } else if (has_notes) {
    if (!options.required_headers.empty()) page.blank();
    page.heading(styled(Style::bold, "What stands out"));
    text_copy_notes(page, report);
    compose_header_notes(page, report, most_listed_notes);
    const std::size_t most = std::min(on_values.size(), report.rows_shown(most_listed_notes));
    for (const std::string& sentence : std::span(on_values).first(most)) page.paragraph(sentence, 4, "  - ");
    and_more(page, most, on_values.size(), "notes on values");
  }
  text_fates(page, report, has_tables);
  if (has_tables) {
    text_copies(page, report);
    compose_client_headers(page, report);
  }
  page.section("seen");
  page.blank();
  text_seen(page, report);
}

std::vector<std::string> producer_phrases(const TopicUse& topic) {
  std::vector<TopicClientRow> producers;
  for (const ClientUse& client : topic.clients) {
    if (client.row.copy != Copy::produced) continue;
    if (producers.empty() || producers.back().client != client.row.client) producers.emplace_back();
    producers.back().merge(TopicClientRow(client.row));
  }
  sort_rows(producers, [](const TopicClientRow& a, const TopicClientRow& b) { return a.records > b.records; });
  std::vector<std::string> phrases;
  phrases.reserve(producers.size());
  for (const TopicClientRow& row : producers)
    phrases.push_back(format_text("{} ({}, {}, {}, acks={})", shown(row.client), plural(row.records, "record"),
                                  human_bytes(row.bytes), codecs_used(row), acks_used(row)));
  return phrases;
}

void compose_producers(Page& page, const Report& report) {
  Table table({{"Producers of topic"},
               key_column("client"),
               key_column("host"),
               {"records", Align::right},
               {"bytes", Align::right},
               {"codec"},
               {"acks"}});
  std::size_t all = 0;
  for (const auto& [name, topic] : report.header_use.topics) {
    for (const ClientUse* client : busiest_clients(topic, Copy::produced)) {
      const TopicClientRow& row = client->row;
      if (++all <= report.least_rows)
        table.row({shown(name), shown(row.client), row.host, human_count(row.records), human_bytes(row.bytes),
                   codecs_used(row), acks_used(row)});
    }
  }
  if (table.empty()) return;
  page.blank();
  page.table(table, 0);
  and_more(page, table.size(), all, "producers");
  if (!report.header_use.has_all_clients)
    page.line(2, Style::yellow,
              "The tables by client lack records: a table was full, or an earlier release saved a summary.");
}

}  // namespace kparse::analysis::report
