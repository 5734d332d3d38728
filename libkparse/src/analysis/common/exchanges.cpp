// SPDX-License-Identifier: MIT
#include "analysis/common/exchanges.h"

#include <algorithm>

#include "kparse/analysis/packet.h"
#include "kparse/api_key.h"
#include "kparse/between_brokers.h"

namespace kparse::analysis {
namespace {

using timeline::Role;

constexpr std::int64_t ns_per_ms = 1'000'000;
/// Assumed until the body of a fetch says how long it may wait. No client waits longer than its request timeout.
constexpr std::int64_t unknown_wait_ns = 30'000 * ns_per_ms;

Needs needs_of(std::int16_t key) noexcept {
  switch (key) {
    case api_key::api_versions:
    case api_key::fetch:
    case api_key::find_coordinator:
    case api_key::list_offsets:
    case api_key::metadata:
    case api_key::sasl_handshake:
      return Needs::nothing;
    case api_key::add_offsets_to_txn:
    case api_key::add_partitions_to_txn:
    case api_key::consumer_group_heartbeat:
    case api_key::end_txn:
    case api_key::heartbeat:  // since Kafka 4.0 it waits for the coordinator's earlier writes
    case api_key::offset_commit:
    case api_key::produce:
    case api_key::share_fetch:
    case api_key::txn_offset_commit:
    case api_key::write_txn_markers:
      return Needs::replicas;
    default:
      return Needs::other;
  }
}

bool is_fetch(std::int16_t key) noexcept { return key == api_key::fetch || key == api_key::share_fetch; }

/// What the header of a request shows. The body of a Fetch may show more.
Role role_of(const Request& request) noexcept {
  const std::int16_t key = request.api_key;
  if (key == api_key::api_versions || key == api_key::sasl_handshake || key == api_key::sasl_authenticate)
    return Role::setup;
  const std::string_view id = request.client_id;
  if (id.starts_with("raft-client-")) return Role::controller;
  // A follower also asks for offsets, in requests that look like a consumer's.
  const bool asks_offsets = key == api_key::offset_for_leader_epoch || key == api_key::list_offsets;
  if (asks_offsets && id.starts_with("broker-") && id.find("-fetcher-") != std::string_view::npos)
    return Role::replication;
  if (!between_brokers(request)) return Role::application;
  const bool coordinators =
      key == api_key::add_partitions_to_txn || key == api_key::write_txn_markers ||
      (key >= api_key::initialize_share_group_state && key <= api_key::read_share_group_state_summary);
  return coordinators ? Role::replication : Role::controller;
}

bool is_metadata_log(const TopicRef& topic) noexcept {
  if (topic.id == nullptr) return topic.name == "__cluster_metadata";
  return topic.id[15] == 1 && std::all_of(topic.id, topic.id + 15, [](std::uint8_t byte) { return byte == 0; });
}

}  // namespace

bool has_kafka_port(std::string_view address) noexcept {
  const std::string_view port = address.substr(address.rfind(':') + 1);
  return port.size() == 4 && port >= "9092" && port <= "9098";
}

std::int64_t Link::due_ns(const Exchange& oldest) const noexcept {
  return std::min(std::max(oldest.sent_ns, free_ns) + oldest.wait_ns, capture::max_time_ns);
}

std::int64_t Exchanges::overdue_ns() const noexcept {
  const std::int64_t due = std::min(begun_ns_ + taken_.wait_ns, capture::max_time_ns);
  return exchange != nullptr ? std::max<std::int64_t>(0, now.time_ns - due) : 0;
}

bool Exchanges::is_sure(const Link& on, const Exchange& request) const noexcept {
  // No client waits this long without closing the connection, so the capture has lost track of it.
  constexpr std::int64_t forgotten_ns = 120'000 * ns_per_ms;
  return on.server_seen && request.serial >= on.first_sure && now.time_ns - on.last_ns < forgotten_ns;
}

void Exchanges::advance(const Stamp& at) noexcept {
  const std::int64_t time_ns = now.packet == 0 ? at.time_ns : std::max(now.time_ns, at.time_ns);
  now = at;
  now.time_ns = time_ns;
}

std::vector<TableLimit> Exchanges::limits() const {
  return {limit_of("servers followed over time", server_quota_), limit_of("clients followed over time", client_quota_)};
}

Link& Exchanges::open(const ConversationInfo& c) {
  if (Link* const known = links_.find(c)) return *known;
  auto server = servers_.find(c.server);
  if (server == servers_.end() && server_quota_.has_room(servers_.size()))
    server = servers_.emplace(c.server, Server{std::string(c.server), servers_.size()}).first;
  Link& added = links_[c];
  added.number = c.number;
  added.server = server != servers_.end() ? &server->second : nullptr;
  added.free_ns = -capture::max_time_ns;
  return added;
}

const Client* Exchanges::client_of(const ConversationInfo& c) {
  std::pair<std::string, std::string> key(context_.client_id(), host_of(c.proxied.empty() ? c.client : c.proxied));
  if (const auto known = clients_.find(key); known != clients_.end()) return &known->second;
  if (!client_quota_.has_room(clients_.size())) return nullptr;
  return &clients_.emplace(key, Client{key.first, key.second, clients_.size()}).first->second;
}

void Exchanges::on_conversation(const ConversationInfo& c) { open(c); }

// TCP's troubles also show on connections that stay encrypted.
void Exchanges::on_other(const ConversationInfo& c, Side /*from*/, std::string_view what, Stamp /*at*/) {
  if (what == "TLS" && has_kafka_port(c.server)) open(c);
}

void Exchanges::on_segment(const ConversationInfo& c, const SegmentSeen& segment) {
  // Messages may be reported late, so only a packet can show that the clock was set back.
  if (now.time_ns - segment.at.time_ns > 1'000 * ns_per_ms) now = segment.at;
  advance(segment.at);
  Link* const known = links_.find(c);
  // A duplicate without flags only carries the time of another shard's packet.
  if (known == nullptr || (segment.duplicate && segment.flags == 0)) return;
  known->last_ns = now.time_ns;
  // Sequence numbers show a lost response long before on_gap(), which waits for a retransmission.
  const bool server = from_server(c, segment);
  const std::uint64_t reached =
      server ? (segment.placed ? segment.offset : 0) : (segment.acknowledges ? segment.acknowledged : 0);
  if (known->server_seen && reached > known->server_end + 1) known->first_sure = known->next_serial;
  if (!server) return;
  known->server_seen = true;
  if (segment.placed) known->server_end = std::max(known->server_end, segment.offset + segment.length);
}

void Exchanges::begin_request(const ConversationInfo& c, const Request& request) {
  advance(context_.at);
  Link& on = open(c);
  link = current_ = &on;
  if (on.client == nullptr || context_.new_client) on.client = client_of(c);
  role = role_of(request);
  // An admin client may send a broker's request later on, so the first request decides what a connection is for.
  if (role != Role::setup && !std::exchange(on.role_known, true)) on.role = role;
  if (role == Role::application) role = on.role;
  exchange = sending_ = nullptr;
  taken_ = {.request = request.frame.first,
            .serial = request.serial,
            .sent_ns = now.time_ns,
            .wait_ns = is_fetch(request.api_key) ? unknown_wait_ns : 0,
            .api_key = request.api_key,
            .version = request.version,
            .needs = needs_of(request.api_key),
            .role = role};
  on.next_serial = request.serial + 1;
  on.last_ns = now.time_ns;
  if (!request.answer_expected) return;
  const std::uint64_t dropped = on.pending.dropped();
  exchange = sending_ = &on.pending.add(request.serial, taken_);
  if (on.pending.dropped() == dropped && ++on.waiting > 64) on.had_burst = true;
}

void Exchanges::on_acks(std::int16_t acks) {
  if (sending_ != nullptr && acks == 1) sending_->needs = Needs::nothing;
}

void Exchanges::on_fetch_asked(const FetchAsked& fetch) {
  if (sending_ == nullptr) return;
  if (fetch.max_wait_ms >= 0) sending_->wait_ns = fetch.max_wait_ms * ns_per_ms;
  if (fetch.replica_id >= 0) current_->replica_id = fetch.replica_id;
  if (fetch.named.size() == 1 && is_metadata_log(fetch.named.front().topic)) {
    current_->role = Role::controller;
  } else if (fetch.replica_id >= 0 && current_->role == Role::application) {
    current_->role = Role::replication;
  }
  role = sending_->role = current_->role;
}

void Exchanges::take(Link& from, std::uint64_t serial) {
  const std::optional<Exchange> found = from.pending.take(serial);
  if (!found) return;
  // A connection keeps no memory from a burst of requests.
  if (--from.waiting == 0 && std::exchange(from.had_burst, false)) from.pending = {};
  taken_ = *found;
  exchange = &taken_;
  role = taken_.role;
  begun_ns_ = std::max(taken_.sent_ns, from.free_ns);
}

void Exchanges::begin_response(const ConversationInfo& c, const Response& response) {
  advance(context_.at);
  Link& on = open(c);
  link = current_ = &on;
  exchange = sending_ = nullptr;
  role = on.role;
  // A broker responds in order, so the capture lacks the responses to any earlier requests.
  for (const Exchange* lost = on.pending.oldest();
       response.matched && lost != nullptr && lost->serial < response.serial; lost = on.pending.oldest()) {
    on.pending.erase(lost->serial);
    --on.waiting;
    on.free_ns = now.time_ns;
  }
  if (response.matched) take(on, response.serial);
  // When a response with missing bytes ended is not known, and one that is reported late did not end now.
  if (!response.timed() || now.time_ns - context_.at.time_ns > 100 * ns_per_ms) begun_ns_ = now.time_ns;
  on.server_seen = true;
  on.lossy = false;
  on.free_ns = now.time_ns;
}

void Exchanges::on_long_poll(std::int32_t max_wait_ms, bool /*data_came*/) {
  if (max_wait_ms >= 0) taken_.wait_ns = max_wait_ms * ns_per_ms;
}

// Since KIP-219 a broker responds at once and then pauses the connection. Older ones delay the response instead.
void Exchanges::on_throttle(std::int32_t ms) {
  if (current_ == nullptr || ms <= 0) return;
  current_->free_ns = std::min(now.time_ns + ms * ns_per_ms, capture::max_time_ns);
  taken_.wait_ns = std::max(taken_.wait_ns, ms * ns_per_ms);
}

void Exchanges::on_unanswered(const ConversationInfo& c, std::uint64_t serial) {
  link = current_ = links_.find(c);
  exchange = sending_ = nullptr;
  if (current_ != nullptr) take(*current_, serial);
}

void Exchanges::on_gap(const ConversationInfo& c, const Gap& gap) {
  Link* const known = links_.find(c);
  if (known == nullptr) return;
  // A snapshot length leaves the first message of each packet, but may hide further responses in it.
  known->lossy = known->lossy || !gap.cut;
  known->first_sure = known->next_serial;
}

void Exchanges::on_close(const ConversationInfo& c, Stamp /*at*/) {
  const Link* const closing = links_.find(c);
  while (closing != nullptr && !closing->pending.empty()) {
    const std::uint64_t serial = closing->pending.oldest()->serial;
    on_unanswered(c, serial);
    for (Observer* listener : listeners_) listener->on_unanswered(c, serial);
  }
}

void Exchanges::close(const ConversationInfo& c) noexcept {
  links_.erase(c);
  link = current_ = nullptr;
  exchange = sending_ = nullptr;
}

}  // namespace kparse::analysis
