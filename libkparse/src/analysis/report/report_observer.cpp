// SPDX-License-Identifier: MIT
#include "analysis/report/report_observer.h"

#include <algorithm>
#include <utility>

#include "analysis/report/latency.h"
#include "kparse/api_key.h"
#include "stream/frame/long_poll.h"
#include "model/producers/header_support.h"
#include "model/error_code.h"

namespace kparse::analysis::report {
namespace {

constexpr std::uint64_t size_field = 4;

bool moves_records(std::int16_t key) noexcept { return key == api_key::produce || key == api_key::fetch || key == api_key::share_fetch; }

ClientName name_of(const ConversationState::Client* client) { return client ? client->name : ClientName{}; }

}  // namespace

const HeaderRegister& no_register() {
  static const HeaderRegister empty;
  return empty;
}

ReportObserver::ReportObserver(const RecordOptions& options, const HeaderRegister& names, bool short_cuts,
                               const model::Budget& budget)
    : data_(budget), counter_(options, names, short_cuts) {}
ReportObserver::~ReportObserver() = default;

[[gnu::always_inline]] inline ConversationState& ReportObserver::state_of(const ConversationInfo& info) {
  return conversations_.get(info, info);
}

void ReportObserver::prefetch(const ConversationInfo& info, int step) const noexcept {
  if (const ConversationState* const state = conversations_.prefetch(info, step)) state->prefetch(step - 1);
}

[[gnu::always_inline]] inline void ReportObserver::enter(const ConversationInfo& info, Current& now) {
  now.repeated = info.proxy_leg;
  if (clusters_ != nullptr) topics_.cluster = clusters_->cluster();
}

[[gnu::always_inline]] inline void ReportObserver::count_request(const ConversationInfo& info, const Request& r,
                                                                 Current& now) {
  ConversationState& c = state_of(info);
  const std::uint64_t bytes = r.frame.size + size_field;
  enter(info, now);
  ++data_.seen.requests;
  ++c.requests;
  ++c.from_client;
  c.request_bytes += bytes;
  ConversationState::Client& client = c.request(r, data_.clients, key_);
  client.called(api_version(r.api_key, r.version));
  LiveApi& api = data_.apis.row(r.api_key);
  ++api.requests;
  api.request_bytes += bytes;
  if (!r.answer_expected) [[unlikely]] {
    ++data_.seen.no_answer_due;
    ++api.no_answer_due;
  }
  api.count_version(r.version);
  now.conversation = &c;
  now.client = now.sender = &client;
  now.api = &api;
  now.version = r.version;
  now.first = &r.frame.first;
  if (r.api_key == api_key::produce && r.known) now.acks = static_cast<std::uint8_t>(std::min<unsigned>(model::produce_acks(r), 2));
}

void ReportObserver::begin_request(const ConversationInfo& info, const Request& r) {
  count_request(info, r, now_);
  if (r.api_key == api_key::fetch && r.known && r.header_whole && !now_.conversation->follower) [[unlikely]]
    now_.conversation->follower = followers_.is_follower(r);
}

void ReportObserver::frame_error(const Frame& frame, const Error& error, bool request) {
  if (!error) [[likely]]
    return;
  ++data_.seen.undecoded;
  if (!frame.whole()) {
    ++data_.seen.incomplete;
  } else if (error.code == Code::unknownApi || error.code == Code::unknownVersion) {
    ++data_.seen.unknown_frames;
  }
  if (request && (error.code == Code::unknownApi || error.code == Code::unknownVersion)) ++data_.seen.unknown;
}

void ReportObserver::end_request(const ConversationInfo&, const Request& r, const Error& error) {
  frame_error(r.frame, error, true);
  now_.reset();
}

[[gnu::always_inline]] inline void ReportObserver::count_response(const ConversationInfo& info, const Response& r,
                                                                  bool matched, Current& now) {
  ConversationState& c = state_of(info);
  const std::uint64_t bytes = r.frame.size + size_field;
  enter(info, now);
  ++data_.seen.responses;
  ++c.responses;
  ++c.from_server;
  c.response_bytes += bytes;
  now.conversation = &c;
  now.response = true;
  now.first = &r.frame.first;
  now.version = r.version;
  if (!matched) return;
  ++data_.seen.matched;
  LiveApi& api = data_.apis.row(r.api_key);
  ++api.responses;
  api.response_bytes += bytes;
  if (!r.expected) [[unlikely]] {  // answered all the same
    --data_.seen.no_answer_due;
    --api.no_answer_due;
  }
  now.api = &api;
  now.client = c.client_of(r.serial);
}

void ReportObserver::begin_response(const ConversationInfo& info, const Response& r) {
  count_response(info, r, r.matched, now_);
}

void ReportObserver::end_response(const ConversationInfo& info, const Response& r, const Error& error) {
  frame_error(r.frame, error, false);
  if (r.api_key == api_key::api_versions && !error && !now_.failed) [[unlikely]]
    now_.conversation->versions = version_ranges_.read(r);
  if (r.matched) {
    if (now_.failed) [[unlikely]]
      ++now_.api->failed;
    add_latency(info, r, now_);
  }
  now_.reset();
}

[[gnu::always_inline]] inline void ReportObserver::add_latency(const ConversationInfo& info, const Response& r,
                                                               const Current& now) {
  const auto round_trip_ns = [&] {
    const model::Connection* const on = traffic_ != nullptr ? traffic_->find(info.number) : nullptr;
    return on != nullptr ? on->round_trip_ns() : 0;
  };
  if (!count_latency(*now.api, r, now.max_wait_ms, now.data_came, round_trip_ns)) return;
  if (now.may_wait &&
      (!exceeds_wait(now.max_wait_ms, r.latency_ns) || !exceeds_wait(now.max_wait_ms, r.latency_ns - round_trip_ns())))
    return;
  if (data_.slowest.may_enter(r.latency_ns)) [[unlikely]]
    add_slow(info, r, now.client, now.max_wait_ms);
}

[[gnu::noinline]] void ReportObserver::add_slow(const ConversationInfo& info, const Response& r,
                                                const ConversationState::Client* client, std::int32_t max_wait_ms) {
  if (!data_.slowest.may_enter(r.latency_ns, r.request_first)) return;
  data_.slowest.add({.api_key = r.api_key,
                     .version = r.request_version,
                     .latency_ns = r.latency_ns,
                     .first_byte_ns = r.first_byte_ns,
                     .request = r.request_first,
                     .request_last = r.request_last,
                     .response = r.frame.first,
                     .last = r.frame.last,
                     .conversation = info.number,
                     .max_wait_ms = max_wait_ms,
                     .client = name_of(client),
                     .server = std::string(info.server)});
}

void ReportObserver::on_error(const ErrorSeen& e) {
  if (!now_.api) return;
  now_.failed = true;
  if (e.code == error_code::sasl_authentication_failed) now_.conversation->refused = true;
  ++now_.api->errors[e.code];
  key_.in_cluster(topics_.cluster).number(now_.api->key).number(e.code);
  add_topic(key_, e.topic);
  key_.number(e.partition).text(e.group);
  if (ErrorTable::Slot* slot = data_.errors.find_or_add(key_.view())) {
    ErrorRow& row = slot->row;
    const bool fresh = row.count++ == 0;
    if (fresh) {
      row.api_key = now_.api->key;
      row.code = e.code;
      row.topic = {keep_topic(e.topic), topics_.cluster};
      row.partition = e.partition;
      row.group = e.group;
    }
    if (fresh || earlier(*now_.first, row.first)) {
      row.first = *now_.first;
      row.first_client = name_of(now_.client);
    }
    row.clients.add(name_of(now_.client));
  }
  if (e.group.empty()) return;
  key_.clear().text(e.group);
  if (GroupTable::Slot* slot = data_.groups.find_or_add(key_.view())) {
    slot->row.group = e.group;
    ++slot->row.mentions;
    ++slot->row.errors;
  }
}

[[gnu::always_inline]] inline LiveTopic* ReportObserver::mention(const TopicRef& topic, std::int32_t partition,
                                                                bool produced, const Current& now) {
  TopicTable::Slot* const slot = topics_.find(data_.topics, topic);
  if (!slot) return nullptr;
  // The hosts of clients are as many as conversations, so once for each of these is enough.
  if (now.client && !now.client->has_met(slot->uid, produced)) [[unlikely]]
    meet(*slot, produced, *now.conversation, *now.client);
  ++slot->row.mentions;
  slot->row.partitions.add(partition);
  return &slot->row;
}

[[gnu::noinline]] void ReportObserver::meet(TopicTable::Slot& slot, bool produced, ConversationState& c,
                                            ConversationState::Client& client) {
  if (!c.first_meeting(slot.uid, produced, client)) return;
  TopicFlow& flow = produced ? slot.row.produced : slot.row.fetched;
  flow.clients.add({client.name, c.host});
}

[[gnu::always_inline]] inline void ReportObserver::set_source(bool produced, const TopicRef& topic, Bytes records,
                                                              const LiveTopic* row, const Current& now) {
  static constexpr Stamp no_message;
  RecordsSource& source = counter_.source;
  source = {.at = now.first ? now.first : &no_message, .acks = now.acks, .cluster = topics_.cluster};
  if (!row || !now.client || records.empty()) return;
  if (now.client->number == 0) now.client->number = ++clients_numbered_;
  const Copy copy = produced ? Copy::produced : now.conversation->follower == true ? Copy::replicated : Copy::fetched;
  LiveTopicClient* const client = source.client = topic_clients_.find(
      data_.topic_clients, topic, row->uid, copy,
      {now.client->number, now.client->name, now.conversation->host, topics_.cluster});
  if (!client) return;
  ++client->record_sets;
  if (!model::carries_headers(now.api->key, now.version)) [[unlikely]]
    source.old_version = now.version;
  // Messages of parallel connections overlap. Only the general path finds out which of them began first.
  if (source.at->time_ns <= client->latest_first.time_ns && earlier(*source.at, client->latest_first)) [[unlikely]] {
    if (client->record_sets == 1) client->latest_first = *source.at;
    keep_earliest(client->first, *source.at);
    client->places.forget_usual();
  }
}

template <bool produced>
[[gnu::always_inline]] inline bool ReportObserver::count_lone(Bytes records, const TopicRef& topic, LiveTopic* row) {
  return row && !listener_ && counter_.count_lone<produced>(records, topic, *row, data_.headers, data_.seen);
}

// record_counter.cpp reads the records and their headers, here and in on_produce_request().
void ReportObserver::on_records(const RecordsSeen& r) {
  if (now_.repeated) [[unlikely]]
    return pass_on(r);
  LiveTopic* const row = r.via == Via::snapshot ? nullptr : mention(r.topic, r.partition, r.via == Via::produce, now_);
  now_.topic = r.topic.id || !r.topic.name.empty() ? row : nullptr;
  set_source(r.via == Via::produce, r.topic, r.records, row, now_);
  if (r.also ||
      !(r.via == Via::produce ? count_lone<true>(r.records, r.topic, row) : count_lone<false>(r.records, r.topic, row)))
    count_records(r, row);
}

void ReportObserver::count_produced(const PartitionData& p, LiveTopic* row) {
  count_records({Via::produce, p.topic, p.partition, p.records}, row);
}

void ReportObserver::count_records(const RecordsSeen& r, LiveTopic* row) {
  if (!r.records.empty() || r.unread > 0) counter_.count(r, row, data_.headers, data_.seen, listener_);
  if (listener_) listener_->end_records();
  if (r.also) r.also->end_records();
}

void ReportObserver::pass_on(const RecordsSeen& r) {
  set_source(false, r.topic, r.records, nullptr, now_);
  if (!r.records.empty() && (listener_ || r.also)) counter_.pass_on(r, data_.headers, listener_);
  if (listener_) listener_->end_records();
  if (r.also) r.also->end_records();
}

void ReportObserver::pass_on(Via via, std::span<const PartitionData> partitions) {
  for (const PartitionData& p : partitions)
    if (p.records.data()) pass_on({via, p.topic, p.partition, p.records});
}

void ReportObserver::on_partition(const PartitionSeen& p) {
  if (now_.topic) {
    ++std::exchange(now_.topic, nullptr)->mentions;
  } else if (now_.api && moves_records(now_.api->key) && !now_.repeated) {
    mention(p);
  }
}

void ReportObserver::mention_left_out(const TopicRef& topic) { topics_.find(data_.topics, topic); }

void ReportObserver::mention(const PartitionSeen& p) {
  mention(p.topic, p.partition, now_.api->key == api_key::produce, now_);
}

void ReportObserver::on_produce_request(const ConversationInfo& info, const Request& r,
                                        std::span<const PartitionData> partitions) {
  Current now;
  count_request(info, r, now);
  if (now.repeated) [[unlikely]]
    return pass_on(Via::produce, partitions);
  for (const PartitionData& p : partitions) {
    LiveTopic* const row = mention(p.topic, p.partition, true, now);
    if (!p.records.data()) [[unlikely]]
      continue;
    set_source(true, p.topic, p.records, row, now);
    if (!count_lone<true>(p.records, p.topic, row)) [[unlikely]]
      count_produced(p, row);
    if (row) [[likely]] {  // records and partition are a mention each
      ++row->mentions;
    } else {
      mention_left_out(p.topic);
    }
  }
}

void ReportObserver::on_produce_response(const ConversationInfo& info, const Response& r,
                                         std::span<const PartitionData> partitions) {
  Current now;
  count_response(info, r, true, now);
  if (!now.repeated) [[likely]]
    for (const PartitionData& p : partitions) mention(p.topic, p.partition, true, now);
  add_latency(info, r, now);
}

void ReportObserver::on_fetch_partitions(std::span<const PartitionData> partitions) {
  if (now_.repeated) [[unlikely]]
    return pass_on(Via::fetch, partitions);
  LiveTopic* row = nullptr;
  const char* topic = nullptr;  // where the row's name or id stands
  for (const PartitionData& p : partitions) {
    if (row && wire_form(p.topic).data() == topic) [[likely]] {
      ++row->mentions;
      row->partitions.add(p.partition);
    } else {
      row = mention(p.topic, p.partition, false, now_);
      topic = wire_form(p.topic).data();
    }
    if (!p.records.data()) continue;
    if (!p.records.empty() || listener_) {
      set_source(false, p.topic, p.records, row, now_);
      if (!count_lone<false>(p.records, p.topic, row)) count_records({Via::fetch, p.topic, p.partition, p.records}, row);
    }
    if (row) [[likely]] {
      ++row->mentions;
    } else {
      mention_left_out(p.topic);
    }
  }
}

void ReportObserver::on_group(const GroupSeen& g) {
  const bool told = now_.group_told && last_group_ == g.group;
  key_.clear().text(g.group);
  GroupTable::Slot* slot = data_.groups.find_or_add(key_.view());
  if (!slot) return;
  GroupRow& row = slot->row;
  ++row.mentions;
  row.group = g.group;
  if (!g.member.empty()) row.members.add(std::string(g.member));
  if (told || now_.response || !now_.api) return;
  last_group_ = g.group;
  now_.group_told = true;
  row.calls.add(api_version(now_.api->key, now_.version));
  if (now_.client) row.clients.add({now_.client->name, now_.conversation->host});
  if (now_.api->key != api_key::find_coordinator) row.coordinators.add(now_.conversation->server);
}

void ReportObserver::on_broker(const BrokerSeen& b) {
  if (b.host.empty()) return;
  EndpointTable::Slot*& slot = brokers_[static_cast<std::size_t>(b.id) % brokers_.size()];
  if (!slot || slot->row.id != b.id || slot->row.port != b.port || !same_text(slot->row.host, b.host))
    slot = data_.endpoints.find_or_add(key_.clear().number(b.id).text(b.host).number(b.port).view());
  if (!slot) return;
  EndpointRow& row = slot->row;
  if (row.mentions++ == 0) {
    row.id = b.id;
    row.host = b.host;
    row.port = b.port;
  }
}

void ReportObserver::on_client_software(const ClientSoftwareSeen& s) {
  if (now_.sender && !s.name.empty()) now_.conversation->software(*now_.sender, s, data_.clients, key_);
}

void ReportObserver::on_principal(const PrincipalSeen& p) {
  if (!now_.conversation) return;
  now_.conversation->authenticated = true;
  now_.conversation->refused = false;
  now_.conversation->mechanism = p.mechanism;
  if (!p.user.empty()) now_.conversation->principal = p.user;
}

void ReportObserver::on_long_poll(std::int32_t max_wait_ms, bool data_came) {
  now_.may_wait = true;
  now_.max_wait_ms = max_wait_ms;
  now_.data_came = data_came;
}

void ReportObserver::on_throttle(std::int32_t) { ++data_.seen.throttled; }

void ReportObserver::on_sasl(const ConversationInfo& info, const SaslToken& t) {
  ConversationState& c = state_of(info);
  ++c.tokens;
  ++(t.frame.from == Side::client ? c.from_client : c.from_server);
  ++data_.seen.sasl_tokens;
}

void ReportObserver::on_gap(const ConversationInfo& info, const Gap& g) {
  ConversationState& c = state_of(info);
  ++c.gaps;
  c.lost_bytes += g.bytes;
  if (g.cut) c.cut_bytes += g.bytes;
}

void ReportObserver::on_not_a_frame(const ConversationInfo& info, const NotAFrame& n) {
  if (n.malformed_request()) ++state_of(info).from_client;
}

void ReportObserver::on_resync(const ConversationInfo& info, Side from, std::uint64_t) {
  ConversationState& c = state_of(info);
  ++c.resyncs;
  if (!info.syn_seen && c.gaps == 0 && (from == Side::client ? c.from_client : c.from_server) == 0) ++c.resyncs_at_start;
}

void ReportObserver::on_other(const ConversationInfo& c, Side, std::string_view what, Stamp) {
  if (c.tls != nullptr && what == "TLS") {
    tls_[c] = &c;
    if (c.tls->opened()) ++data_.seen.tls_opened;
  }
  const auto found = data_.seen.others.find(what);
  if (found != data_.seen.others.end()) {
    ++found->second;
  } else {
    data_.seen.others.emplace(what, 1);
  }
}

void ReportObserver::on_limit(const LimitReached& l) {
  TableLimit& full = data_.event_limits[std::string(l.table)];
  full.name = l.table;
  full.limit = std::max(full.limit, l.limit);
  full.left_out += l.left_out;
}

void ReportObserver::on_close(const ConversationInfo& info, Stamp) {
  if (info.tls && tls_.take(info)) add_tls(data_.tls, key_, info.server, *info.tls);
  if (const auto state = conversations_.take(info)) return close(*state, info.proxied, data_, key_);
  ++data_.seen.conversations;
}

void ReportObserver::close(ConversationState& c, std::string_view proxied, ReportData& data, KeyBuilder& key) {
  Seen& seen = data.seen;
  ++seen.conversations;
  if (c.from_client + c.from_server == 0) return;
  ++seen.kafka_conversations;
  if (c.from_client == 0 || c.from_server == 0) ++seen.one_way;
  if (c.role_guessed) ++seen.roles_guessed;
  if (!proxied.empty()) ++seen.proxied;
  seen.lost_bytes += c.lost_bytes;
  seen.cut_bytes += c.cut_bytes;
  if (c.gaps > 0) ++seen.lossy_conversations;
  seen.resyncs += c.resyncs;
  seen.resyncs_at_start += c.resyncs_at_start;
  key.clear().text(c.server);
  if (ServerTable::Slot* slot = data.servers.find_or_add(key.view())) {
    ServerRow& row = slot->row;
    const bool has_new_versions = c.versions && *c.versions != row.versions;
    row.merge({.address = c.server,
               .connections = 1,
               .requests = c.requests,
               .responses = c.responses,
               .request_bytes = c.request_bytes,
               .response_bytes = c.response_bytes,
               .versions = has_new_versions ? *c.versions : VersionRanges()});
  }
  c.close(proxied, data.clients, key);
}

}  // namespace kparse::analysis::report
