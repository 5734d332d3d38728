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
  auto next = others.begin();  // Both usually have the same order.
  for (HeaderDigest& header : headers) {
    const bool in_order = next != others.end() && next->name == header.name;
    const auto other = in_order ? next : std::ranges::find(others, header.name, &HeaderDigest::name);
    header.count = other == others.end() ? 0 : std::min(header.count, other->count);
    if (other != others.end()) next = other + 1;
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
  for (const Sighting& sighting : older_.all()) older_.visit_of(sighting).party->forgotten += sighting.counts ? 1 : 0;
  older_ = std::exchange(newer_, {});
  load_ = 0;
}

Sighting& CopyMatcher::keep(const Sighting& sighting, const RecordVisit& visit,
                            const std::vector<HeaderDigest>& headers) {
  load_ += 1 + headers.size() / headers_per_sighting;
  return newer_.add(sighting, visit, headers);
}

void CopyMatcher::find_entry(std::size_t hash, Entry& entry) {
  entry.hash = hash;
  newer_.find(hash, entry.all);
  if (!entry.all.empty()) return;
  older_.find(hash, entry.all);
  for (Sighting*& sighting : entry.all) {
    Sighting& old = *sighting;
    sighting = &keep(old, older_.visit_of(old), older_.headers_of(old));
    old.counts = false;
  }
}

void CopyMatcher::find_entries(const CopyParty& party, const Record& record) {
  make_room();
  constexpr std::hash<std::string_view> hash;
  const auto mix = [](std::size_t a, std::size_t b) { return a * 1'000'003 + b; };
  const std::size_t value = mix(hash(party.host), hash(text(record.value)));
  const std::size_t content = mix(value, hash(text(record.key)));
  const std::size_t timed = record.value.size() >= long_value_bytes ? value : content;
  const std::size_t with_time = mix(~timed, static_cast<std::size_t>(record.timestamp));
  for (const std::size_t wanted : {content, with_time}) {
    newer_.prefetch(wanted);
    older_.prefetch(wanted);
  }
  find_entry(content, by_content_);
  find_entry(with_time, by_time_);
}

bool CopyMatcher::add(Entry& entry, Sighting sighting, const RecordVisit& visit,
                      const std::vector<HeaderDigest>& headers) {
  for (Sighting* const known : entry.all) {
    const RecordVisit& before = newer_.visit_of(*known);
    if (before.party != visit.party || known->role != sighting.role) continue;
    known->repeated = known->repeated || known->offset != sighting.offset || before.partition != visit.partition ||
                      known->timestamp != sighting.timestamp;
    known->timestamp = sighting.timestamp;
    newer_.set_visit(*known, visit);
    std::vector<HeaderDigest> common = newer_.headers_of(*known);
    keep_common_headers(common, headers);
    newer_.reduce_headers(*known, common);
    return false;
  }
  if (entry.all.size() == most_sightings) return false;
  sighting.hash = entry.hash;
  entry.all.push_back(&keep(sighting, visit, headers));
  return true;
}

std::vector<const CopyParty*> CopyMatcher::add_read(const RecordVisit& visit, const Record& record,
                                                    const std::vector<HeaderDigest>& headers) {
  find_entries(*visit.party, record);
  Sighting read{.timestamp = record.timestamp, .offset = static_cast<std::uint32_t>(record.offset)};
  const bool first = add(by_content_, read, visit, headers);
  read.counts = !headers.empty();
  add(by_time_, read, visit, headers);
  std::vector<const CopyParty*> ahead;
  if (!first || !is_distinctive(record)) return ahead;
  for (const Sighting* known : by_content_.all)
    if (known->role == Role::author && party_of(known).topic != visit.party->topic) ahead.push_back(&party_of(known));
  return ahead;
}

const Sighting* CopyMatcher::original_in(const Entry& entry, const CopyParty& writer) const {
  const auto rank = [&](const Sighting* read) {
    return std::pair(same_application(party_of(read), writer), party_of(read).topic != writer.topic);
  };
  const Sighting* best = nullptr;
  for (const Sighting* known : entry.all)
    if (known->role == Role::reader && (best == nullptr || rank(known) >= rank(best))) best = known;
  return best;
}

unsigned CopyMatcher::weigh(const Entry& entry, const Sighting& original, const RecordVisit& visit,
                            const Record& record) const {
  const CopyParty &writer = *visit.party, &reader = party_of(&original);
  const bool written_before = std::ranges::any_of(
      entry.all, [&](const Sighting* known) { return known->role == Role::copier && &party_of(known) == &writer; });
  if (original.repeated || written_before) return 0;
  const bool same_time = record.timestamp > 0 && record.timestamp == original.timestamp;
  if (same_application(reader, writer)) {
    if (same_time) return is_distinctive(record) ? CopyMatch::proof : 1;
    // A short value, such as a status, may be the same by chance.
    return record.value.size() >= long_value_bytes ? 1 : 0;
  }
  // Only the host connects the reader with the writer. If the record began there, the writer need not have read it.
  const auto author = std::ranges::find(entry.all, Role::author, &Sighting::role);
  const bool began_here = author != entry.all.end();
  if (same_time) {
    const bool twin = began_here && visit.at.time_ns - newer_.visit_of(**author).at.time_ns < longest_linger_ns;
    return twin && !is_mirror_maker(writer) ? 0 : 1;
  }
  // Behind NAT, differently named applications share an address. Java names a consumer after its group.
  const bool strangers = !reader.application.empty() && !writer.application.empty() &&
                         !reader.client.id.starts_with("consumer-") && first_word(reader) != first_word(writer);
  const bool other_source = strangers || began_here || writer.shared_host || reader.topic == writer.topic;
  return other_source || record.value.size() < long_value_bytes ? 0 : 1;
}

std::optional<CopyMatch> CopyMatcher::match(const Entry& entry, const Sighting& original, const RecordVisit& visit,
                                            const Record& record) const {
  const CopyParty &writer = *visit.party, &reader = party_of(&original);
  const bool marked = names_its_origin(record);
  if (!marked && !is_distinctive(record) && (record.timestamp <= 0 || record.timestamp != original.timestamp))
    return std::nullopt;
  const bool own_read = same_application(reader, writer);
  CopyMatch found{.read = newer_.visit_of(original), .headers = newer_.headers_of(original)};
  for (const Sighting* known : entry.all) {
    const CopyParty& party = party_of(known);
    if (known->role == Role::author && party.client == writer.client && !marked)
      return reader.topic != writer.topic ? std::optional(found) : std::nullopt;
    if (known != &original && known->role == Role::reader && (!own_read || same_application(party, writer)))
      keep_common_headers(found.headers, newer_.headers_of(*known));
  }
  if (entry.all.size() < most_sightings)
    found.weight = marked ? CopyMatch::proof : weigh(entry, original, visit, record);
  return found;
}

std::optional<CopyMatch> CopyMatcher::add_written(const RecordVisit& visit, const Record& record,
                                                  WrittenContent& content) {
  find_entries(*visit.party, record);
  const auto is_same_write = [&](const Sighting* known) {
    return known->role != Role::reader && &party_of(known) == visit.party;
  };
  content = {by_content_.hash, std::ranges::any_of(by_content_.all, is_same_write)};
  const bool resent = content.written_before && std::ranges::any_of(by_time_.all, is_same_write);
  if (resent) return std::nullopt;
  const Sighting* const timed = record.timestamp > 0 ? original_in(by_time_, *visit.party) : nullptr;
  const Sighting* const equal = original_in(by_content_, *visit.party);
  std::optional<CopyMatch> found;
  if (timed != nullptr && (equal == nullptr || equal->repeated || equal->timestamp != record.timestamp)) {
    found = match(by_time_, *timed, visit, record);
  } else if (equal != nullptr) {
    found = match(by_content_, *equal, visit, record);
  }
  // A record's own write follows its read if it is a resend, or if the clocks of two captures differ.
  const bool own = !found || std::ranges::any_of(by_time_.all, [&](const Sighting* known) {
    return known->role == Role::reader && party_of(known).topic == visit.party->topic &&
           known->header_count <= record.header_count;
  });
  const Sighting written{.timestamp = record.timestamp, .role = own ? Role::author : Role::copier};
  add(by_content_, written, visit, {});
  add(by_time_, written, visit, {});
  return found;
}

}  // namespace kparse::analysis::report
