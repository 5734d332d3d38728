// SPDX-License-Identifier: MIT
#include "analysis/report/headers/copy_matcher.h"

#include <algorithm>
#include <utility>

#include "model/core/client_ids.h"
#include "protocol/headers/distinctive.h"

namespace kparse::analysis::report {
namespace {

/// Two producers of one process can get the same record in the same millisecond, and send it this far apart.
constexpr std::int64_t longest_linger_ns = 1'000'000'000;
/// Keeps the search short. Content that this many clients and topics of one host share proves nothing.
constexpr std::size_t most_sightings = 32;

/// Whether Spring, Connect or Streams has marked the record as a retry or a dead letter.
bool names_its_origin(const Record& record) {
  constexpr std::string_view marks[] = {"kafka_dlt-original-offset", "kafka_original-offset", "x-original-offset",
                                        "__connect.errors.offset", "__streams.errors.topic"};
  HeaderReader reader(record);
  for (RecordHeader header; reader.next(header);)
    if (std::ranges::count(marks, header.name) > 0) return true;
  return false;
}

bool same_application(const CopyParty& a, const CopyParty& b) {
  return !a.application.empty() && a.application == b.application;
}

std::string_view first_word(const CopyParty& party) {
  return std::string_view(party.application).substr(0, party.application.find('-'));
}

bool is_mirror_maker(const CopyParty& writer) {
  return writer.client.id.find("MirrorSourceConnector") != std::string::npos;
}

}  // namespace

void keep_common_headers(std::vector<HeaderDigest>& headers, const std::vector<HeaderDigest>& others) {
  for (HeaderDigest& header : headers) {
    const auto other = std::ranges::find(others, header.name, &HeaderDigest::name);
    header.count = other == others.end() ? 0 : std::min(header.count, other->count);
  }
  std::erase_if(headers, [](const HeaderDigest& header) { return header.count == 0; });
}

std::string application_of(std::string_view client_id) {
  constexpr std::string_view general[] = {"reader", "writer", "in",       "out",  "kafka",  "python", "console", "ruby",
                                          "go",     "kcat",   "kafkacat", "perf", "client", "node",   "java"};
  if (model::is_anonymous(client_id)) return {};
  std::string rest;
  while (!client_id.empty()) {
    const std::string_view word = client_id.substr(0, client_id.find_first_of("-_."));
    if (std::ranges::count(general, word) == 0 && !model::is_anonymous(word)) rest.append(word).push_back('-');
    client_id.remove_prefix(std::min(word.size() + 1, client_id.size()));
  }
  return rest.find_first_not_of("0123456789-") == std::string::npos ? std::string() : rest;
}

void CopyMatcher::make_room() {
  if (load_ < most_records_) return;
  for (const auto& [hash, sightings] : older_)
    for (const Sighting& sighting : sightings) sighting.visit.party->forgotten += sighting.counts ? 1 : 0;
  older_ = std::exchange(newer_, {});
  load_ = 0;
}

CopyMatcher::Sightings& CopyMatcher::entry(std::size_t hash) {
  const auto [found, fresh] = newer_.insert({hash, {}});
  if (!fresh) return found->second;
  if (const auto old = older_.find(hash); old != older_.end()) {
    found->second = std::move(old->second);
    older_.erase(old);
  }
  for (const Sighting& sighting : found->second) load_ += 1 + sighting.headers.size() / headers_per_sighting;
  return found->second;
}

CopyMatcher::Entries CopyMatcher::entries_of(const CopyParty& party, const Record& record) {
  make_room();
  constexpr std::hash<std::string_view> hash;
  const auto mix = [](std::size_t a, std::size_t b) { return a * 1'000'003 + b; };
  const std::size_t value = mix(hash(party.host), hash(text(record.value)));
  const std::size_t content = mix(value, hash(text(record.key)));
  const std::size_t timed = record.value.size() >= long_value_bytes ? value : content;
  entry(content);
  Sightings& by_time = entry(mix(~timed, static_cast<std::size_t>(record.timestamp)));
  // The second entry may have moved the first.
  return {newer_.find(content)->second, by_time, content};
}

bool CopyMatcher::add(Sightings& sightings, const Sighting& sighting) {
  for (Sighting& known : sightings) {
    if (known.visit.party != sighting.visit.party || known.role != sighting.role) continue;
    known.repeated = known.repeated || known.offset != sighting.offset ||
                     known.visit.partition != sighting.visit.partition || known.timestamp != sighting.timestamp;
    known.visit = sighting.visit;
    known.timestamp = sighting.timestamp;
    keep_common_headers(known.headers, sighting.headers);
    return false;
  }
  if (sightings.size() == most_sightings) return false;
  sightings.push_back(sighting);
  load_ += 1 + sighting.headers.size() / headers_per_sighting;
  return true;
}

std::vector<const CopyParty*> CopyMatcher::add_read(const RecordVisit& visit, const Record& record,
                                                    const std::vector<HeaderDigest>& headers) {
  const Entries entries = entries_of(*visit.party, record);
  Sighting read{.visit = visit, .timestamp = record.timestamp, .offset = record.offset, .headers = headers};
  const bool first = add(entries.by_content, read);
  read.counts = !headers.empty();
  add(entries.by_time, read);
  std::vector<const CopyParty*> ahead;
  if (!first || !is_distinctive(record)) return ahead;
  for (const Sighting& known : entries.by_content)
    if (known.role == Role::author && known.visit.party->topic != visit.party->topic)
      ahead.push_back(known.visit.party);
  return ahead;
}

const CopyMatcher::Sighting* CopyMatcher::original_in(const Sightings& sightings, const CopyParty& writer) {
  const auto rank = [&](const Sighting& read) {
    return std::pair(same_application(*read.visit.party, writer), read.visit.party->topic != writer.topic);
  };
  const Sighting* best = nullptr;
  for (const Sighting& known : sightings)
    if (known.role == Role::reader && (best == nullptr || rank(known) >= rank(*best))) best = &known;
  return best;
}

unsigned CopyMatcher::weigh(const Sightings& sightings, const Sighting& original, const RecordVisit& visit,
                            const Record& record) {
  const CopyParty &writer = *visit.party, &reader = *original.visit.party;
  const bool written_before = std::ranges::any_of(
      sightings, [&](const Sighting& known) { return known.role == Role::copier && known.visit.party == &writer; });
  if (original.repeated || written_before) return 0;
  const bool same_time = record.timestamp > 0 && record.timestamp == original.timestamp;
  if (same_application(reader, writer)) {
    if (same_time) return is_distinctive(record) ? CopyMatch::proof : 1;
    // A short value, such as a status, may be the same by chance.
    return record.value.size() >= long_value_bytes ? 1 : 0;
  }
  // Only the host connects the reader with the writer. If the record began there, the writer need not have read it.
  const auto author = std::ranges::find(sightings, Role::author, &Sighting::role);
  const bool began_here = author != sightings.end();
  if (same_time) {
    const bool twin = began_here && visit.at.time_ns - author->visit.at.time_ns < longest_linger_ns;
    return twin && !is_mirror_maker(writer) ? 0 : 1;
  }
  // Behind NAT, differently named applications share an address. Java names a consumer after its group.
  const bool strangers = !reader.application.empty() && !writer.application.empty() &&
                         !reader.client.id.starts_with("consumer-") && first_word(reader) != first_word(writer);
  const bool other_source = strangers || began_here || writer.shared_host || reader.topic == writer.topic;
  return other_source || record.value.size() < long_value_bytes ? 0 : 1;
}

std::optional<CopyMatch> CopyMatcher::match(const Sightings& sightings, const Sighting& original,
                                            const RecordVisit& visit, const Record& record) {
  const CopyParty& writer = *visit.party;
  const bool marked = names_its_origin(record);
  if (!marked && !is_distinctive(record) && (record.timestamp <= 0 || record.timestamp != original.timestamp))
    return std::nullopt;
  const bool own_read = same_application(*original.visit.party, writer);
  CopyMatch found{.read = original.visit, .headers = original.headers};
  for (const Sighting& known : sightings) {
    const CopyParty& party = *known.visit.party;
    if (known.role == Role::author && party.client == writer.client && !marked)
      return original.visit.party->topic != writer.topic ? std::optional(found) : std::nullopt;
    if (known.role == Role::reader && (!own_read || same_application(party, writer)))
      keep_common_headers(found.headers, known.headers);
  }
  if (sightings.size() < most_sightings)
    found.weight = marked ? CopyMatch::proof : weigh(sightings, original, visit, record);
  return found;
}

std::optional<CopyMatch> CopyMatcher::add_written(const RecordVisit& visit, const Record& record,
                                                  WrittenContent& content) {
  const Entries entries = entries_of(*visit.party, record);
  const auto is_same_write = [&](const Sighting& known) {
    return known.role != Role::reader && known.visit.party == visit.party;
  };
  content = {entries.content, std::ranges::any_of(entries.by_content, is_same_write)};
  const bool resent = content.written_before && std::ranges::any_of(entries.by_time, is_same_write);
  if (resent) return std::nullopt;
  const Sighting* const timed = record.timestamp > 0 ? original_in(entries.by_time, *visit.party) : nullptr;
  const Sighting* const equal = original_in(entries.by_content, *visit.party);
  std::optional<CopyMatch> found;
  if (timed != nullptr && (equal == nullptr || equal->repeated || equal->timestamp != record.timestamp)) {
    found = match(entries.by_time, *timed, visit, record);
  } else if (equal != nullptr) {
    found = match(entries.by_content, *equal, visit, record);
  }
  // A record's own write follows its read if it is a resend, or if the clocks of two captures differ.
  const bool own = !found || std::ranges::any_of(entries.by_time, [&](const Sighting& known) {
    return known.role == Role::reader && known.visit.party->topic == visit.party->topic &&
           std::ssize(known.headers) <= record.header_count;
  });
  const Sighting written{.visit = visit, .timestamp = record.timestamp, .role = own ? Role::author : Role::copier};
  add(entries.by_content, written);
  add(entries.by_time, written);
  return found;
}

}  // namespace kparse::analysis::report
