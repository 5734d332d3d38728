// SPDX-License-Identifier: MIT
#include "analysis/report/headers/header_use.h"

#include <algorithm>
#include <numeric>
#include <set>
#include <tuple>
#include <utility>

#include "analysis/common/topic_index.h"
#include "analysis/pipeline/not_seen.h"
#include "analysis/render/human.h"
#include "analysis/report/headers/filler_records.h"
#include "analysis/report/report.h"
#include "base/support/ascii.h"
#include "base/support/sort_rows.h"
#include "base/support/url.h"
#include "kparse/schema.h"
#include "model/producers/header_support.h"
#include "protocol/dump/payload.h"
#include "protocol/dump/record_match.h"

namespace kparse::analysis::report {
namespace {

/// A producer sends a header as a rule if nine in ten of its records have it. Fewer may be retries or dead letters.
bool sends_as_a_rule(std::uint64_t with_header, std::uint64_t records) { return with_header >= records - records / 10; }

/// Keeps the comparison of a topic's producers linear in their number.
constexpr std::size_t most_compared_names = 64;

std::vector<std::string_view> usual_names(const TopicUse& topic, const FillerRecords& filler) {
  std::map<std::string_view, std::uint64_t> records;
  for (const ClientUse& client : topic.clients) {
    // A single record among many sets no rule.
    if (client.row.records == 1 && topic.sum(Copy::produced).records > 10) continue;
    const std::uint64_t readable = client.row.records - filler.of(client).least;
    for (const auto& [name, header] : client.headers)
      if (client.row.copy == Copy::produced && sends_as_a_rule(header.records(), readable))
        records[name] += header.records();
  }
  std::vector<std::string_view> names;
  names.reserve(records.size());
  for (const auto& entry : records) names.push_back(entry.first);
  sort_rows(names, [&](std::string_view a, std::string_view b) { return records.at(a) > records.at(b); });
  names.resize(std::min(names.size(), most_compared_names));
  return names;
}

void note_omissions(HeaderUse& use, const TopicUse& topic, const FillerRecords& filler) {
  const std::vector<std::string_view> usual = usual_names(topic, filler);
  for (const ClientUse& client : topic.clients) {
    const TopicClientRow& row = client.row;
    if (row.copy != Copy::produced || row.old_format == row.records) continue;
    std::map<std::uint64_t, std::vector<std::string>> by_count;
    const std::uint64_t unknown = filler.of(client).most, readable = row.records - unknown;
    for (const std::string_view name : usual) {
      const std::uint64_t lacking = std::max(client.lacking(name).value_or(0), unknown) - unknown;
      if (!sends_as_a_rule(readable - lacking, readable)) by_count[lacking].emplace_back(name);
    }
    for (auto& [lacking, names] : by_count)
      use.notes.push_back(
          {"omitted", &topic, &client, std::move(names), lacking, lacking == row.records ? row.first : Stamp()});
  }
}

void note_spellings(HeaderUse& use, const TopicUse& topic) {
  std::map<std::string, std::map<std::string_view, ClientHeaderRow>> by_lower_case;
  for (const ClientUse& client : topic.clients) {
    for (const auto& [name, header] : client.headers) {
      std::string lower = name;
      for (char& c : lower) c = to_lower(c);
      by_lower_case[lower][name].merge(ClientHeaderRow(header));
    }
  }
  for (const auto& [lower, spellings] : by_lower_case) {
    if (spellings.size() < 2) continue;
    HeaderNote& note = use.notes.emplace_back(HeaderNote{.kind = "caseOnly", .topic = &topic, .records = UINT64_MAX});
    for (const auto& [name, header] : spellings) {
      note.names.emplace_back(name);
      if (header.records() >= note.records) continue;
      note.records = header.records();
      note.packet = header.first.packet != 0 ? header.first : header.first_odd;
    }
  }
}

void note_old_formats(HeaderUse& use, const TopicUse& topic) {
  for (const ClientUse& client : topic.clients) {
    const TopicClientRow& row = client.row;
    const auto add = [&](std::string_view kind, std::uint64_t records) {
      if (records > 0)
        use.notes.push_back({kind, &topic, &client, {}, records, records == row.records ? row.first : Stamp()});
    };
    if (row.copy == Copy::replicated) continue;
    add("oldVersion", row.old_version_records);
    add("oldFormat", row.old_format - std::min(row.old_format, row.old_version_records));
  }
}

void note_idle_old_clients(HeaderUse& use, const Traffic& traffic) {
  std::set<std::pair<ClientName, bool>> noted;  // True for a producer.
  for (const auto& [name, topic] : use.topics)
    for (const ClientUse& client : topic.clients)
      if (client.row.old_version >= 0) noted.emplace(client.row.client, client.row.copy == Copy::produced);
  for (const auto& [key, client] : traffic.clients.by_key) {
    for (const auto& [api, requests] : client.calls.counts())
      if (version_of(api) >= 0 && !model::carries_headers(key_of(api), version_of(api)) &&
          noted.emplace(client.identity.name, key_of(api) == api_key::produce).second)
        use.notes.push_back({.kind = "oldVersion", .idle_client = &client, .idle_api = api});
  }
}

bool has_unknown_version(const Traffic& traffic, std::int16_t key) {
  const auto api = traffic.apis.find(key);
  return api != traffic.apis.end() && std::ranges::any_of(api->second.versions, [key](const auto& version) {
           return !find_api(key)->request->versions.has(version.first);
         });
}

/// Why some records may not have been read, or "". Messages in flight at the start or the end do not count.
std::string why_records_were_missed(const Report& report) {
  const Seen& seen = report.data.seen;
  for (const NotSeen& missed : report.summary.not_seen)
    if (missed.what == "lost" || missed.what == "tls" || missed.what == "selected" || missed.what == unpaired_topics ||
        (missed.what == "snaplen" && seen.cut_bytes > 0))
      return "not seen: " + missed.message;
  if (report.summary.connections.server_only > 0) return "some responses lack their requests, and could not be read";
  if (seen.batches_unread > 0)
    return plural(seen.batches_unread, "batch", "batches") + " could not be read" +
           batch_limit_advice(seen.batches_over_limit);
  if (seen.batches_redacted > 0) return "the records of compressed batches are redacted";
  bool undecoded = seen.undecoded > seen.incomplete + seen.unknown_frames;
  for (const std::int16_t key : {api_key::produce, api_key::fetch, api_key::share_fetch})
    undecoded = undecoded || has_unknown_version(report.data, key);
  return undecoded ? "a message could not be decoded" : "";
}

/// Whether `form` is the name of a header in all the client's records, although its ": " may also introduce a value.
bool is_name_in_all(const ClientUse& client, const std::string& form) {
  return form.find('=') == std::string::npos && client.lacking(form) == 0U;
}

std::optional<std::uint64_t> records_not_matching(const ClientUse& client, const std::string& form) {
  if (is_plain_header(form) || is_name_in_all(client, form)) return client.lacking(form);
  const TopicClientRow& row = client.row;
  const auto found = row.header_matches.find(form);
  const auto [others, matching] = found != row.header_matches.end() ? found->second : std::array<std::uint64_t, 2>{};
  if (others + matching != row.with_headers) return std::nullopt;
  return row.records - std::min(row.records, matching);
}

std::uint64_t exempt_records(const TopicUse& topic, const TopicClientRow& row) {
  // Followers also copy Kafka's own topics, which an id without a name may stand for.
  if (is_internal_topic(topic.label.name) || (row.copy == Copy::replicated && topic.label.name.empty()))
    return row.records;
  // The broker removes the headers for an old Fetch version, so these copies say nothing of the records.
  return row.copy == Copy::produced ? 0 : std::min(row.records, row.old_version_records);
}

/// Returns false if a client's headers are unknown.
bool check_required_in(const TopicUse& topic, const std::string& form, const FillerRecords& filler,
                       RequiredHeader& required) {
  bool known = true, has_culprit = false;
  std::optional<Copy> first_copy;
  for (const ClientUse& client : topic.clients) {
    const TopicClientRow& row = client.row;
    const std::uint64_t exempt = exempt_records(topic, row), checked = row.records - exempt;
    std::optional<std::uint64_t> lacking = records_not_matching(client, form);
    if (!lacking) {
      known = known && checked == 0;
      continue;
    }
    *lacking -= std::min(*lacking, filler.of(client).most);
    required.checked += checked;
    if (!first_copy && checked > 0) first_copy = row.copy;
    if (first_copy == row.copy) required.first_copies.at(static_cast<std::size_t>(row.copy)) += checked;
    const bool produced = row.copy == Copy::produced;
    const std::uint64_t unreported = has_culprit && !produced ? *lacking : std::min(*lacking, exempt);
    if (unreported > 0) required.unreported.push_back({&topic, &client, unreported});
    if (unreported == *lacking) continue;
    required.lacks.push_back({&topic, &client, *lacking - unreported});
    has_culprit = produced;
  }
  return known;
}

}  // namespace

Copy TopicUse::main_copy() const {
  if (sum(Copy::produced).records > 0) return Copy::produced;
  return sum(Copy::fetched).records > 0 ? Copy::fetched : Copy::replicated;
}

HeadersByName TopicUse::produced_headers() const {
  HeadersByName sums_by_name;
  for (const ClientUse& client : clients)
    if (client.row.copy == Copy::produced)
      for (const auto& [name, header] : client.headers) sums_by_name[name].merge(ClientHeaderRow(header));
  return sums_by_name;
}

bool TopicUse::is_as_produced(const ClientUse& client, const HeadersByName& sent_headers) const {
  const TopicClientRow& produced = sum(Copy::produced);
  // Reduced fractions compare exactly, and cannot overflow as cross products can.
  const auto same_share = [&](std::uint64_t got, std::uint64_t sent) {
    const std::uint64_t a = std::gcd(got, client.row.records), b = std::gcd(sent, produced.records);
    return got / a == sent / b && client.row.records / a == produced.records / b;
  };
  const auto same_header = [&](const auto& got_entry, const auto& sent_entry) {
    const ClientHeaderRow &got = got_entry.second, &sent = sent_entry.second;
    const bool same_counts = same_share(got.count, sent.count) && same_share(got.repeats, sent.repeats) &&
                             same_share(got.nulls, sent.nulls) && same_share(got.malformed, sent.malformed);
    const bool same_sizes = got.min_size >= sent.min_size && got.max_size <= sent.max_size &&
                            (got.count != sent.count || got.value_bytes == sent.value_bytes);
    return got.name == sent.name && got.type == sent.type && same_counts && same_sizes;
  };
  return produced.records > 0 && same_share(client.row.with_headers, produced.with_headers) &&
         std::ranges::equal(client.headers, sent_headers, same_header);
}

HeaderUse::HeaderUse(const Summary& summary, const TopicClusters& clusters) {
  const Traffic& traffic = summary.traffic.value();
  // A topic may be known by name in some messages and by id in others.
  std::map<std::tuple<std::string, Copy, ClientName, std::string>, ClientUse> clients;
  std::map<std::string_view, ClientUse*> by_key;
  std::uint64_t unattributed = 0;
  for (const auto& [key, topic] : traffic.topics.by_key) unattributed += topic.records();
  for (const auto& [key, row] : traffic.topic_clients.by_key) {
    if (row.records == 0) continue;
    const TopicLabel label = clusters.label_of(row.topic, summary.topic_names);
    TopicLabel& known = topics[label.shown()].label;
    if (known.id.empty()) known = label;
    ClientUse& client = clients[{label.shown(), row.copy, row.client, row.host}];
    client.row.merge(TopicClientRow(row));
    by_key[key] = &client;
    unattributed -= row.records;
  }
  for (const auto& [key, header] : traffic.client_headers.by_key)
    if (const auto owner = by_key.find(header.owner); owner != by_key.end())
      owner->second->headers[header.name].merge(ClientHeaderRow(header));
  has_all_names = traffic.client_headers.left_out + traffic.client_headers.too_long == 0;
  for (auto& [key, client] : clients) {
    std::uint64_t bytes = 0;
    for (const auto& [name, header] : client.headers) bytes += header.value_bytes + header.count * name.size();
    client.has_all_names = has_all_names || bytes == client.row.header_bytes;
    TopicUse& topic = topics.at(std::get<0>(key));
    topic.sums.at(static_cast<std::size_t>(client.row.copy)).merge(TopicClientRow(client.row));
    topic.clients.push_back(std::move(client));
  }
  has_all_clients = unattributed == 0 && traffic.topics.left_out + traffic.topics.too_long == 0;
  const FillerRecords filler(traffic, summary.topic_names, clusters, *this);
  for (const auto& [name, topic] : topics) {
    if (is_internal_topic(topic.label.name)) continue;
    note_omissions(*this, topic, filler);
    note_spellings(*this, topic);
    note_old_formats(*this, topic);
  }
  note_idle_old_clients(*this, traffic);
  sort_rows(notes, [](const HeaderNote& a, const HeaderNote& b) { return a.records > b.records; });
}

std::optional<std::uint64_t> ClientUse::lacking(std::string_view name) const {
  const std::uint64_t records = row.records;
  if (const auto found = headers.find(name); found != headers.end())
    return records - std::min(records, found->second.records());
  if (has_all_names) return records;
  return std::nullopt;
}

RequiredHeader check_required(const Report& report, const std::string& form) {
  const HeaderUse& use = report.header_use;
  RequiredHeader required{.name = url::without_credentials(form)};
  const bool is_name =
      form.find('=') == std::string::npos && std::ranges::count(report.headers, form, &NamedHeader::name) > 0;
  if (has_header_value(form) && !is_name && report.redacted) {
    required.doubt = "the values of headers are redacted";
    return required;
  }
  bool unknown = !use.has_all_clients;
  const FillerRecords filler(report);
  for (const auto& [shown_name, topic] : use.topics)
    if (!check_required_in(topic, form, filler, required)) unknown = true;
  sort_rows(required.lacks, [](const RequiredHeader::Lack& a, const RequiredHeader::Lack& b) {
    return std::pair(a.client->row.copy, b.records) < std::pair(b.client->row.copy, a.records);
  });
  required.doubt = unknown ? "a limit left out clients or header names" : why_records_were_missed(report);
  if (required.doubt.empty() && required.checked == 0) required.doubt = "there is no application's record to check";
  if (required.doubt.empty()) required.doubt = blind_spot(report.summary, counts_of(report.data));
  required.doubt = check_result(report.summary, {.found = "", .nothing = "", .doubt = required.doubt}).doubt;
  return required;
}

CheckResult check_of(const Report& report, const std::vector<RequiredHeader>& required) {
  CheckOutcome outcome{.found = "", .nothing = "present", .limited = !report.full.empty()};
  for (const RequiredHeader& header : required) {
    if (!header.lacks.empty()) outcome.found = "missing";
    if (outcome.doubt.empty()) outcome.doubt = header.doubt;
  }
  CheckResult check = check_result(report.summary, std::move(outcome));
  if (required.empty()) check.result = {};
  for (const RequiredHeader& header : required)
    check.records = std::min(check.records.value_or(UINT64_MAX), header.checked);
  return check;
}

std::vector<RequiredHeader> check_required(const Report& report, const std::vector<std::string>& forms) {
  std::vector<RequiredHeader> checks;
  checks.reserve(forms.size());
  for (const std::string& form : forms) checks.push_back(check_required(report, form));
  return checks;
}

}  // namespace kparse::analysis::report
