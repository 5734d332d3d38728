// SPDX-License-Identifier: MIT
#include "analysis/report/headers/copy_analyzer.h"

#include <algorithm>

#include "base/support/sort_rows.h"
#include "kparse/analysis/summary.h"
#include "kparse/record_walk.h"
#include "model/network/addresses.h"
#include "protocol/dump/payload.h"

namespace kparse::analysis::report {
namespace {

/// Counts a row as left out if there is no room for it.
bool fits_under(TableLimit& limit, std::size_t rows) {
  if (rows >= limit.limit) ++limit.left_out;
  return rows < limit.limit;
}

std::uint32_t header_value_hash(const RecordHeader& header) {
  return static_cast<std::uint32_t>(std::hash<std::string_view>{}(text(header.value)));
}

/// Whether the copy has the name as often as the original.
bool keeps_header(const Record& copy, const HeaderDigest& original) {
  std::uint32_t count = 0;
  HeaderReader reader(copy);
  for (RecordHeader header; reader.next(header);)
    if (header.name == *original.name && ++count == original.count) return true;
  return false;
}

bool contains_in_any_case(std::string_view whole, std::string_view part) {
  const auto same = [](char a, char b) { return (a | ' ') == (b | ' '); };
  const auto found = std::search(whole.begin(), whole.end(), part.begin(), part.end(), same);
  const auto is_lower = [](char c) { return c >= 'a' && c <= 'z'; };
  const auto splits_word = [&](auto at) {
    return at != whole.begin() && at != whole.end() && is_lower(at[-1]) && is_lower(*at);
  };
  return found != whole.end() && !splits_word(found) && !splits_word(found + part.size());
}

/// The new header of the copy that has the value of a missing one, or "".
std::string_view new_name_of(const HeaderDigest& missing, const std::vector<HeaderDigest>& original,
                             const Record& copy) {
  // Shorter values, such as "1" or "false", are equal by chance, so the names must be alike too.
  constexpr std::size_t least_value_bytes = 6;
  HeaderReader reader(copy);
  for (RecordHeader header; reader.next(header);) {
    if (header_value_hash(header) != missing.value ||
        std::ranges::any_of(original, [&](const HeaderDigest& old) { return *old.name == header.name; }))
      continue;
    if (header.value.size() >= least_value_bytes || contains_in_any_case(header.name, *missing.name) ||
        contains_in_any_case(*missing.name, header.name))
      return header.name;
  }
  return {};
}

/// A changelog of Kafka Streams is the backup of a state store, which has no use for the headers.
bool holds_only_state(const TopicLabel& topic) {
  return is_internal_topic(topic.name) || topic.name.ends_with("-changelog");
}

ResendMatcher::Write write_of(const model::Connection& connection, std::uint64_t serial, const TopicRef& topic,
                              std::int32_t partition) {
  return {connection.number, serial, partition, std::hash<std::string_view>{}(wire_form(topic))};
}

}  // namespace

struct CopyAnalyzer::Sink : RecordSink {
  CopyAnalyzer& analyzer;
  RecordVisit visit;
  bool produced;

  static bool begin_batch(const Batch& batch) noexcept {
    return !batch.control && (batch.crc_valid || !batch.crc_checked);
  }
  void record(const Batch& batch, const Record& record) {
    produced ? analyzer.add_written(visit, batch, record) : analyzer.add_read(visit, record);
  }
};

CopyAnalyzer::CopyAnalyzer(Model& model, const RecordOptions& records, Selects selects, bool split)
    : traffic_(model.part<model::Connections>()),
      topics_(model.part<model::Topics>()),
      options_(records),
      selects_(std::move(selects)),
      split_(split),
      matcher_(model.budget().rows(200'000)),
      resend_matcher_(model.budget().rows(200'000), [this](const LossyResend& resend) { add_resend(resend); }),
      party_limit_{"clients checked for copies", model.budget().rows(50'000)},
      name_limit_{"header names checked in copies", model.budget().rows(10'000)},
      route_limit_{"routes of copies", model.budget().rows(20'000)},
      loss_limit_{"headers missing from copies", model.budget().rows(20'000)},
      header_limit_{"headers checked in a copy", 128, 0, TableLimit::Why::list},
      length_limit_{"headers of copies", 512, 0, TableLimit::Why::long_key} {}

void CopyAnalyzer::on_records(const RecordsSeen& seen) {
  if (split_ || seen.records.empty() || seen.via == Via::snapshot || traffic_.connection == nullptr) return;
  const model::Connection& connection = *traffic_.connection;
  redacted_ = redacted_ || connection.info->redacted;
  if (connection.inter_broker || connection.info->proxy_leg || connection.info->redacted) return;
  CopyParty* const party = party_of(seen.topic);
  if (party == nullptr) return;
  Sink sink{{}, *this, {party, traffic_.first, seen.partition, selects_(seen.topic)}, seen.via == Via::produce};
  party->writes = party->writes || sink.produced;
  if (sink.produced && expects_response())
    resend_matcher_.begin_write(write_of(connection, traffic_.exchange->serial, seen.topic, seen.partition),
                                sink.visit);
  read_records(seen.records, options_, scratch_, sink);
}

void CopyAnalyzer::on_produce_answered(const ProduceAnswered& response) {
  resend_matcher_.add_response(
      write_of(*traffic_.connection, response.request_serial, response.topic, response.partition), response.error);
}

void CopyAnalyzer::end_response(const ConversationInfo& connection, const Response& /*response*/,
                                const Error& /*error*/) {
  if (traffic_.exchange != nullptr && traffic_.exchange->api_key == api_key::produce)
    resend_matcher_.end_request(connection.number, traffic_.exchange->serial, false);
}

void CopyAnalyzer::on_unanswered(const ConversationInfo& connection, std::uint64_t serial) {
  const model::Connection& on = *traffic_.connection;
  const bool capture_would_have_it = on.server_seen && serial >= on.first_sure && !connection.selected;
  resend_matcher_.end_request(connection.number, serial, capture_would_have_it);
}

CopyParty* CopyAnalyzer::party_of(const TopicRef& topic) {
  const model::Connection& connection = *traffic_.connection;
  const PartyKey key{connection.client_host(), ClientName{connection.client_id_null, clipped(connection.client_id)},
                     number_of(topics_.of(topic))};
  if (const auto found = parties_.find(key); found != parties_.end()) return &found->second;
  const auto& [host, client, number] = key;
  if (!fits_under(party_limit_, number == no_topic ? SIZE_MAX : parties_.size())) return nullptr;
  // A selection may lack the host's other clients.
  const bool shared = model::is_loopback(host_of(connection.client())) || connection.info->selected;
  return &parties_.emplace(key, CopyParty{host, client, number, application_of(client.id), shared}).first->second;
}

const std::string* CopyAnalyzer::kept_name(std::string_view name) {
  if (const auto found = names_.find(name); found != names_.end()) return &*found;
  if (name.size() > length_limit_.limit) {
    ++length_limit_.left_out;
    return nullptr;
  }
  return fits_under(name_limit_, names_.size()) ? &*names_.emplace(name).first : nullptr;
}

CopyAnalyzer::Tally* CopyAnalyzer::tally_of(const CopyParty& writer, TopicNumber from) {
  if (const auto found = tallies_.find({&writer, from}); found != tallies_.end()) return &found->second;
  return fits_under(route_limit_, tallies_.size()) ? &tallies_[{&writer, from}] : nullptr;
}

void CopyAnalyzer::digest_headers(const Record& record) {
  headers_.swap(previous_headers_);
  headers_.clear();
  HeaderReader reader(record);
  bool all_as_before = true;
  for (RecordHeader header; reader.next(header) && fits_under(header_limit_, headers_.size());) {
    // Most records have the names of the one before them, which saves both searches.
    const std::size_t place = headers_.size();
    const bool as_before = place < previous_headers_.size() && *previous_headers_[place].name == header.name;
    const std::string* const name = as_before ? previous_headers_[place].name : kept_name(header.name);
    if (name == nullptr) continue;
    all_as_before = all_as_before && as_before;
    const auto known = all_as_before ? headers_.end() : std::ranges::find(headers_, name, &HeaderDigest::name);
    if (known != headers_.end()) {
      ++known->count;
    } else {
      headers_.push_back({name, header_value_hash(header), 1});
    }
  }
}

void CopyAnalyzer::add_read(const RecordVisit& visit, const Record& record) {
  digest_headers(record);
  for (const CopyParty* writer : matcher_.add_read(visit, record, headers_))
    if (Tally* const tally = tally_of(*writer, visit.party->topic)) ++tally->ahead;
}

void CopyAnalyzer::add_written(const RecordVisit& visit, const Batch& batch, const Record& record) {
  WrittenContent content;
  const std::optional<CopyMatch> found = matcher_.add_written(visit, record, content);
  if (expects_response()) add_attempt(visit, batch, record, content);
  if (!found) return;
  const CopyMatch& match = *found;
  Tally* const tally = tally_of(*visit.party, match.read.party->topic);
  if (tally == nullptr) return;
  ++tally->matches;
  tally->weighty += match.weight > 0 ? 1 : 0;
  tally->weight += match.weight;
  if (!visit.selected && !match.read.selected) return;
  const std::vector<LossKey> losses = losses_in(record, match.headers);
  const unsigned lacking = losses.empty() ? 0 : 1;
  tally->lacking += lacking;
  if (match.weight == 0) {
    tally->lacking_unproven += lacking;
    return;
  }
  ++tally->records;
  tally->old_format += batch.magic < 2 ? 1 : 0;
  for (const LossKey& loss : losses) add_loss(*tally, loss, match.read.at, visit.at);
}

void CopyAnalyzer::add_attempt(const RecordVisit& visit, const Batch& batch, const Record& record,
                               const WrittenContent& content) {
  digest_headers(record);
  const std::optional<ResendMatcher::Match> match = resend_matcher_.add_record(record, content, headers_);
  if (!match) return;
  any_resends_ = true;
  if (!visit.selected && !match->earlier.selected) return;
  LossyResend resend{match->earlier, visit, batch.magic < 2, losses_in(record, match->headers)};
  if (!resend.losses.empty()) resend_matcher_.add_loss(*match, std::move(resend));
}

void CopyAnalyzer::add_resend(const LossyResend& resend) {
  Tally& tally = resends_[resend.again.party];
  ++tally.records;
  tally.old_format += resend.old_format ? 1 : 0;
  for (const LossKey& loss : resend.losses) add_loss(tally, loss, resend.earlier.at, resend.again.at);
}

std::vector<CopyAnalyzer::LossKey> CopyAnalyzer::losses_in(const Record& copy,
                                                           const std::vector<HeaderDigest>& original) {
  std::vector<LossKey> losses;
  HeaderReader in_order(copy);  // A copy usually keeps the order, which saves the search.
  for (const HeaderDigest& header : original) {
    HeaderReader ahead = in_order;
    if (RecordHeader next; header.count == 1 && ahead.next(next) && next.name == *header.name) {
      in_order = ahead;
      continue;
    }
    if (keeps_header(copy, header)) continue;
    const std::string_view new_name = new_name_of(header, original, copy);
    if (new_name.empty()) {
      losses.emplace_back(*header.name, std::string_view());
    } else if (const std::string* const kept = kept_name(new_name)) {
      losses.emplace_back(*header.name, *kept);
    }
  }
  return losses;
}

void CopyAnalyzer::add_loss(Tally& tally, const LossKey& key, const Stamp& read, const Stamp& written) {
  if (const auto found = tally.losses.find(key); found != tally.losses.end()) {
    ++found->second.records;
  } else if (fits_under(loss_limit_, losses_)) {
    tally.losses[key] = {std::string(key.first), std::string(key.second), 1, read, written};
    ++losses_;
  }
}

void CopyAnalyzer::Tally::merge(const Tally& other) {
  for (const auto count : {&Tally::matches, &Tally::weighty, &Tally::weight, &Tally::ahead, &Tally::records,
                           &Tally::old_format, &Tally::lacking, &Tally::lacking_unproven})
    this->*count += other.*count;
  for (const auto& [key, loss] : other.losses) {
    HeaderCopies::Loss& sum = losses[key];
    const std::uint64_t before = sum.records;
    if (before == 0 || earlier(loss.written, sum.written) ||
        (!earlier(sum.written, loss.written) && earlier(loss.read, sum.read)))
      sum = loss;
    sum.records = before + loss.records;
  }
}

bool CopyAnalyzer::Tally::proves_copying() const noexcept {
  // A few records may have been read before the capture began, and then once more.
  constexpr std::uint64_t matches_per_exception = 10;
  // A common value looks unique when it first occurs, so most of the matches must have weight.
  return weight >= CopyMatch::proof && weighty * 2 > matches && ahead * matches_per_exception <= matches;
}

HeaderCopies::Route CopyAnalyzer::Tally::route(const ClientName& client, const std::string& host,
                                               const TopicLabel& from, const TopicLabel& to) const {
  HeaderCopies::Route result{client, host, from, to, records, old_format, {}};
  for (const auto& entry : losses) result.losses.push_back(entry.second);
  return result;
}

std::vector<TableLimit> CopyAnalyzer::limits() const {
  std::set<std::string_view> writing_hosts;
  for (const auto& [key, party] : parties_)
    if (party.writes) writing_hosts.insert(party.host);
  TableLimit remembered{"records remembered to find copies", matcher_.most_records()};
  for (const auto& [key, party] : parties_)
    if (writing_hosts.contains(party.host)) remembered.left_out += party.forgotten;
  const TableLimit unconfirmed{"records remembered to find resends", resend_matcher_.most_records(),
                               resend_matcher_.forgotten()};
  std::vector<TableLimit> all{remembered, unconfirmed, party_limit_, route_limit_, loss_limit_};
  // Records are matched without their headers, so these limits hide nothing unless there is a match.
  if (any_resends_ || std::ranges::any_of(tallies_, [](const auto& entry) { return entry.second.matches > 0; }))
    all.insert(all.end(), {name_limit_, header_limit_, length_limit_});
  std::erase_if(all, [](const TableLimit& limit) { return limit.left_out == 0; });
  return all;
}

std::vector<HeaderCopies::Route> CopyAnalyzer::resend_routes(const TopicLabels& labels) const {
  std::map<std::tuple<ClientName, std::string, TopicNumber>, Tally> joined;
  for (const auto& [party, tally] : resends_)
    joined[{party->client, party->host, labels.same(party->topic)}].merge(tally);
  std::vector<HeaderCopies::Route> routes;
  for (const auto& [key, tally] : joined) {
    const auto& [client, host, topic] = key;
    if (!tally.losses.empty()) routes.push_back(tally.route(client, host, labels.label(topic), labels.label(topic)));
  }
  sort_rows(routes, std::greater(), &HeaderCopies::Route::records);
  return routes;
}

void CopyAnalyzer::snapshot(Summary& summary) const {
  HeaderCopies& result = summary.shards.back().header_copies.emplace();
  result.limits = limits();
  if (redacted_) result.not_compared = "keys and values are redacted";
  if (split_) result.not_compared = "only a share of the connections was read";
  if (tallies_.empty() && resends_.empty()) return;
  topics_.learn_names();
  const TopicLabels labels = labels_of(topics_);
  result.resends = resend_routes(labels);
  // A topic may have been known by its id at first, and by its name later.
  std::map<std::tuple<ClientName, std::string, TopicNumber, TopicNumber>, Tally> joined;
  for (const auto& [key, tally] : tallies_)
    joined[{key.first->client, key.first->host, labels.same(key.second), labels.same(key.first->topic)}].merge(tally);
  for (const auto& [key, tally] : joined) {
    const auto& [client, host, from, to] = key;
    // An unchanged record in the same topic may be the resend of a write that the capture lacks.
    if (holds_only_state(labels.label(to)) || (from == to && tally.lacking == 0)) continue;
    result.unproven += tally.proves_copying() ? tally.lacking_unproven : tally.lacking;
    if (!tally.proves_copying() || tally.records == 0) continue;
    result.routes.push_back(tally.route(client, host, labels.label(from), labels.label(to)));
  }
  sort_rows(result.routes, std::greater(), &HeaderCopies::Route::records);
}

}  // namespace kparse::analysis::report
