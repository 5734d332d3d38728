// SPDX-License-Identifier: MIT
#include "model/network/connections.h"

#include "kparse/api_key.h"
#include "kparse/node.h"
#include "kparse/prefetch.h"
#include "kparse/walker.h"
#include "model/cluster/brokers.h"
#include "model/cluster/metadata_log.h"
#include "model/error_code.h"
#include "model/network/tcp.h"
#include "protocol/decode/read_fields.h"
#include "stream/frame/between_brokers.h"

namespace kparse::model {
namespace {

constexpr std::int64_t ns_per_ms = 1'000'000;
constexpr std::size_t max_software_name = 128;

SaslLogin& login_of(Connection& on) {
  if (!on.login) on.login = std::make_unique<SaslLogin>();
  return *on.login;
}

bool rejects_login(const Exchange& request, std::int16_t error) noexcept {
  return (request.api_key == api_key::sasl_handshake || request.api_key == api_key::sasl_authenticate) &&
         (error == error_code::unsupported_sasl_mechanism || error == error_code::illegal_sasl_state ||
          error == error_code::sasl_authentication_failed);
}

bool is_interrupted(const Connection& on, const Response& response) noexcept {
  return !response.frame.whole() && response.matched && response.first_byte_ns >= 0 && !on.lost[0] && !on.lost[1];
}

void count_request(Connection& on, const Request& request) noexcept {
  ++on.requests;
  const std::int64_t idle_since_ns = std::max(on.last_request.time_ns, on.last_response_ns);
  if (request.frame.first.time_ns - idle_since_ns >= Connection::least_pause_ns) {
    on.paused_ns = idle_since_ns;
    on.resumed_ns = request.frame.first.time_ns;
  }
  on.last_request = request.frame.first;
  on.next_serial = request.serial + 1;
  on.waits = request.answer_expected;
  on.highest_id = request.answer_expected && request.header_whole && request.correlation_id > on.highest_correlation_id;
  if (on.highest_id) on.highest_correlation_id = request.correlation_id;
}

}  // namespace

Registry& Client::registry(Model& model) { return model.part<Connections>().clients_; }
Registry& Connection::registry(Model& model) { return model.part<Connections>().connections_; }
Registry& Exchange::registry(Model& model) { return model.part<Connections>().exchanges_; }

Connections::Connections(Model& model)
    : events_(model.events()),
      brokers_(model.part<Brokers>()),
      tcp_(model.part<Tcp>()),
      clients_(model, "clients", 50'000),
      fields_(interest_in({node::join_group_request::session_timeout_ms, node::join_group_request::rebalance_timeout_ms,
                           node::share_fetch_request::max_wait_ms, node::metadata_request::topics::name})) {
  model.add_limit("pending requests of a connection", outstanding_quota_);
  events_.add(closer_, Stage::release);
}

Wants Connections::wants() const noexcept {
  const bool timing = Channel<Responded>::has_listeners() || Channel<NoResponse>::has_listeners();
  return timing ? Wants::fetches | Wants::segments : Wants::basics;
}

void Connections::prefetch(const ConversationInfo& c, int step) const noexcept {
  Connection* const& recent = recent_[c.number % recent_.size()];
  if (step == 0) prefetch_object(&recent);
  if (step == 1 && recent != nullptr) prefetch_object(recent);
}

void Connections::expire(std::int64_t before_ns) { clients_.expire(before_ns); }

std::int64_t Connections::overdue_ns() const noexcept {
  if (exchange == nullptr) return 0;
  // Before KIP-219, a broker delays the response by the throttle time.
  const std::int64_t wait_ns = std::max(exchange->wait_ns, outcome.throttle_ms * ns_per_ms);
  return std::max<std::int64_t>(0, now.time_ns - std::min(begun_ns_ + wait_ns, -never_ns));
}

bool Connections::is_sure(const Connection& on, const Exchange& request) const noexcept {
  // No client waits this long without closing the connection, so the capture has lost track of it.
  constexpr std::int64_t forgotten_ns = 120'000 * ns_per_ms;
  return on.server_seen && request.serial >= on.first_sure && now.time_ns - on.seen_ns < forgotten_ns &&
         !defects.may_have_closed(on, now);
}

void Connections::advance(const Stamp& to) noexcept {
  const std::int64_t time_ns = now.packet == 0 ? to.time_ns : std::max(now.time_ns, to.time_ns);
  now = to;
  now.time_ns = time_ns;
}

const Connection* Connections::find(std::uint64_t number) const noexcept {
  const auto found = by_number_.find(number);
  return found != by_number_.end() ? found->second : nullptr;
}

Connection& Connections::look_up(const ConversationInfo& c) {
  Connection*& recent = recent_[c.number % recent_.size()];
  if (recent != nullptr && recent->number == c.number) return *recent;
  Connection*& known = by_number_[c.number];
  if (known == nullptr) {
    known = connections_.add();
    known->info = &c;
    known->number = c.number;
  }
  return *(recent = known);
}

void Connections::follow(Connection& on) {
  on.followed = true;
  brokers_.attach(on, now.time_ns);
}

void Connections::set_cluster(std::string_view id) {
  if (id.empty()) return;
  Connection& on = connections_.edit(*connection);
  brokers_.set_cluster(on, id, now.time_ns);
  if (on.from == nullptr) return;
  Client& client = clients_.edit(*on.from);
  const std::uint32_t earlier = std::exchange(client.cluster, on.cluster);
  if (earlier != no_cluster && earlier != on.cluster) client.several_clusters = true;
}

void Connections::set_broker(std::int32_t broker) { brokers_.set_broker(connections_.edit(*connection), broker); }

void Connections::on_broker(const BrokerSeen& broker) {
  if (connection != nullptr) brokers_.advertise(connections_.edit(*connection), broker, now.time_ns);
}

void Connections::on_conversation(const ConversationInfo& c) {
  Connection& on = enter(c);
  on.kafka = true;
  on.tls = on.tls || c.tls != nullptr;
  follow(on);
}

// TCP's troubles also show on connections that stay encrypted.
void Connections::on_other(const ConversationInfo& c, Side /*from*/, std::string_view what, Stamp /*stamp*/) {
  Connection& on = enter(c);
  if (what != "TLS") return;
  on.tls = true;
  if (!on.followed && brokers_.is_kafka(c.server)) follow(on);
}

void Connections::on_segment(const ConversationInfo& c, const SegmentSeen& segment) {
  // Messages may be reported late, so only a packet can show that the clock was set back.
  if (now.time_ns - segment.at.time_ns > 1'000 * ns_per_ms) now = segment.at;
  advance(segment.at);
  defects.filtered = segment.filtered;
  Connection& on = enter(c);
  // A shard learns of the capture's last packet through a duplicate without flags, which is not of this connection.
  if (!segment.duplicate || segment.flags != 0) tcp_.add(on, segment, now, brokers_.servers_);
}

[[gnu::always_inline]] inline void Connections::release_exchange() noexcept {
  if (std::exchange(exchange_ends_, false)) exchanges_.remove(*exchange);
  exchange = nullptr;
  outcome = {};
}

[[gnu::always_inline]] inline Connection& Connections::begin_message(const ConversationInfo& c, const Frame& frame) {
  release_exchange();
  first = frame.first;
  at = time_of(frame);
  whole = frame.whole();
  advance(at);
  Connection& on = enter(c);
  if (!on.followed) follow(on);
  if (frame.offset_exact) on.flows[on.direction_of(frame.from)].message_end = frame.offset + 4 + frame.size;
  on.tls = on.tls || c.tls != nullptr;
  return on;
}

[[gnu::always_inline]] inline void Connections::identify_client(Connection& on, const Request& request) {
  new_client = false;
  if (!request.client_id_null) {
    on.client_id_null = false;
    new_client = !same_text(on.client_id, kept_name(request.client_id));
    if (new_client) on.client_id = kept_name(request.client_id);
  }
  if (on.from == nullptr || new_client) find_client(on);
}

void Connections::find_client(Connection& on) {
  on.works = false;
  const std::string_view host = host_of(on.client());
  // A sidecar proxy has the host and the id of its client.
  const std::string key = std::string(host) + (on.info->proxy_leg ? '\1' : '\0') + on.client_id;
  on.from = clients_.get(key, now.time_ns, [&](Client& added) {
    added.id = on.client_id;
    added.host = host;
    added.anonymous = is_anonymous(added.id);
    added.number = clients_added_++;
  });
}

[[gnu::always_inline]] inline void Connections::classify(Connection& on, Exchange& sent, const Request& request) {
  if (sent.purpose == Purpose::setup) {
    on.sasl_seen = on.sasl_seen || request.api_key != api_key::api_versions;
    return;
  }
  if (sent.purpose != Purpose::application) on.inter_broker = on.inter_broker || between_brokers(request);
  // Rules must know a follower before the events of its first Fetch, and on_fetch_asked() comes after them.
  if (request.api_key == api_key::fetch && request.known && !on.fetched && !on.inter_broker) {
    const std::optional<bool> follower = followers_.is_follower(request);
    on.fetched = follower.has_value();
    on.inter_broker = follower.value_or(false);
  }
  // An admin client may send a broker's request later on, so the first request decides what a connection is for.
  if (!std::exchange(on.purpose_known, true)) on.purpose = sent.purpose;
  if (sent.purpose == Purpose::application) sent.purpose = on.purpose;
}

void Connections::read_wait(Connection& on, Exchange& sent, const Request& request) {
  if (!request.known || !request.header_whole) return;
  std::int64_t ms = -1;
  (void)read_fields(fields_.require(*request.api->request, request.version), request.body,
                    [&ms](const FieldValue& value) { ms = std::max(ms, value.number); });
  if (request.api_key == api_key::join_group) {
    on.rebalance_ms = std::max(on.rebalance_ms, static_cast<std::int32_t>(ms));
  } else if (ms >= 0) {
    sent.wait_ns = ms * ns_per_ms;
  }
}

void Connections::begin_request(const ConversationInfo& c, const Request& request) {
  Connection& on = begin_message(c, request.frame);
  on.seen_ns = now.time_ns;
  if (whole) on.last_whole[static_cast<std::size_t>(Side::client)] = first.packet;
  response_key = -1;
  count_request(on, request);
  identify_client(on, request);
  if (on.epoch != brokers_.epoch()) brokers_.route(on, now.time_ns);
  if (on.login || SaslLogin::begins_with(request)) login_of(on).request(request);
  Exchange& sent = *exchanges_.add();
  describe(sent, request);
  sent.sent_ns = now.time_ns;
  classify(on, sent, request);
  if (request.api_key == api_key::join_group || request.api_key == api_key::share_fetch) read_wait(on, sent, request);
  exchange = &sent;
  purpose = sent.purpose;
  exchange_ends_ = !request.answer_expected;
  if (exchange_ends_) return;
  if (on.outstanding.size() >= Connection::max_outstanding) {
    if (on.responses > 0) outstanding_quota_.leave_out(1);  // If the capture has no responses, nothing is missed.
    exchanges_.remove(*on.outstanding.take(on.outstanding.front().serial, false));
  }
  on.outstanding.add(sent);
}

void Connections::on_acks(std::int16_t acks) {
  if (exchange == nullptr) return;
  Exchange& sent = exchanges_.edit(*exchange);
  sent.acks = acks;
  sent.acks_known = true;
  if (acks == 1) sent.needs = Needs::nothing;
}

void Connections::on_transactional_id(std::string_view id) {
  if (exchange != nullptr) exchanges_.edit(*exchange).transactional = !id.empty();
}

void Connections::on_fetch_asked(const FetchAsked& fetch) {
  if (exchange == nullptr) return;
  Connection& on = connections_.edit(*connection);
  Exchange& sent = exchanges_.edit(*exchange);
  if (fetch.max_wait_ms >= 0) sent.wait_ns = fetch.max_wait_ms * ns_per_ms;
  sent.read_committed = fetch.isolation == 1;
  if (fetch.replica_id >= 0) {
    on.replica_id = fetch.replica_id;
    on.inter_broker = true;
    if (on.purpose == Purpose::application) on.purpose = Purpose::replication;
  }
  if (fetch.named.size() == 1 && is_metadata_log(fetch.named.front().topic)) on.purpose = Purpose::controller;
  purpose = sent.purpose = on.purpose;
}

void Connections::on_client_software(const ClientSoftwareSeen& software) {
  if (connection == nullptr) return;
  Connection& on = connections_.edit(*connection);
  on.software = clipped(software.name, max_software_name);
  on.software_version = clipped(software.version, max_software_name);
  if (on.from == nullptr) return;
  clients_.edit(*on.from).software =
      std::make_unique<Client::Software>(Client::Software{on.software, on.software_version});
}

void Connections::on_principal(const PrincipalSeen& principal) {
  Connection& on = connections_.edit(*connection);
  on.mechanism = kept_name(principal.mechanism);
  on.user = kept_name(principal.user);
}

[[gnu::noinline]] void Connections::note_work(Connection& on, const Request& request) {
  if (purpose == Purpose::setup) return;
  // A cut Fetch request may lack the replica id that shows a follower.
  const bool known = whole || request.api_key != api_key::fetch;
  if (on.listener != nullptr && known) {
    Server& listener = brokers_.servers_.edit(*on.listener);
    if (listener.cluster == 0 && !listener.cluster_known && !is_preparation(request.api_key))
      listener.worked_unplaced = true;
    listener.serves_clients = listener.serves_clients || purpose == Purpose::application;
    listener.serves_replication = listener.serves_replication || purpose == Purpose::replication;
  }
  on.works = known && !is_preparation(request.api_key);
  if (on.from == nullptr) return;
  Client& client = clients_.edit(*on.from);
  if (!is_preparation(request.api_key)) client.works |= cluster_bits(on.to);
  client.is_producer = client.is_producer || request.api_key == api_key::init_producer_id;
  if (request.api_key == api_key::metadata && !client.names_topics && request.known && request.api != nullptr &&
      request.header_whole)
    client.names_topics =
        read_field(fields_.require(*request.api->request, request.version), request.body).node != no_node;
}

void Connections::end_request(const ConversationInfo& /*c*/, const Request& request, const Error& /*error*/) {
  if (exchange == nullptr) return;
  if (!connection->works) note_work(connections_.edit(*connection), request);
  if (Channel<Requested>::has_listeners()) emit(Requested{origin(), *exchange});
}

[[gnu::always_inline]] inline void Connections::take(Connection& from, std::uint64_t serial, bool answered) {
  const auto awaited = from.outstanding.awaited();
  if (answered && !awaited.empty() && awaited.front()->serial < serial) {
    from.first_sure = std::max(from.first_sure, serial);
    from.free_ns = now.time_ns;
  }
  exchange = from.outstanding.take(serial, answered);
  if (exchange == nullptr) return;
  exchange_ends_ = true;
  purpose = exchange->purpose;
  begun_ns_ = std::max(exchange->sent_ns, from.free_ns);
}

void Connections::begin_response(const ConversationInfo& c, const Response& response) {
  Connection& on = begin_message(c, response.frame);
  response_key = response.api_key;
  tcp_.server_sent(on, now, brokers_.servers_);
  if (on.login) on.login->reply();
  if (response.api_key == api_key::metadata || response.api_key == api_key::describe_cluster) {
    if (on.from != nullptr) clients_.edit(*on.from).metadata_ns = now.time_ns;
    set_cluster(brokers_.reader_.read(response));
  }
  purpose = on.purpose;
  if (response.matched) take(on, response.serial, true);
  // When a response with missing packets ended is not known, and one that is reported late did not end now.
  if (!(response.timed() || is_interrupted(on, response)) || now.time_ns - at.time_ns > 100 * ns_per_ms)
    begun_ns_ = now.time_ns;
  if (whole) on.last_whole[static_cast<std::size_t>(Side::server)] = first.packet;
  ++on.responses;
  on.served = on.served || purpose != Purpose::setup;
  on.last_response_ns = first.time_ns;
  on.waits = !on.outstanding.empty();
  on.server_seen = true;
  on.lossy = false;
  on.response_size = response.frame.size;
  on.was_free_ns = std::exchange(on.free_ns, now.time_ns);
}

void Connections::on_error(const ErrorSeen& error) {
  if (outcome.error == 0) outcome.error = error.code;
  if (exchange == nullptr || !rejects_login(*exchange, error.code)) return;
  connections_.edit(*connection).login_rejected = true;
  emit(LoginRejected{origin(), error.code});
}

void Connections::on_long_poll(std::int32_t max_wait_ms, bool data_came) {
  outcome.max_wait_ms = std::max(max_wait_ms, 0);
  outcome.has_records = data_came;
  if (exchange != nullptr && max_wait_ms >= 0) exchanges_.edit(*exchange).wait_ns = max_wait_ms * ns_per_ms;
}

// Since KIP-219, a broker responds at once and then pauses the connection.
void Connections::on_throttle(std::int32_t ms) {
  if (connection == nullptr || ms <= outcome.throttle_ms) return;
  outcome.throttle_ms = ms;
  connections_.edit(*connection).free_ns = std::min(now.time_ns + ms * ns_per_ms, -never_ns);
}

void Connections::end_response(const ConversationInfo& /*c*/, const Response& response, const Error& error) {
  if (!Channel<Responded>::has_listeners()) return;
  emit(Responded{origin(), outcome, exchange, first, overdue_ns(), response.api_key, response.timed(), !error,
                 is_interrupted(*connection, response)});
}

void Connections::on_unanswered(const ConversationInfo& c, std::uint64_t serial) {
  release_exchange();
  Connection& on = enter(c);
  take(on, serial, false);
  if (exchange == nullptr) return;
  const std::int64_t overdue = std::max<std::int64_t>(0, on.waited_until_ns(now.time_ns) - on.due_ns(*exchange));
  emit(NoResponse{origin(), *exchange, overdue, is_sure(on, *exchange)});
}

void Connections::on_gap(const ConversationInfo& c, const Gap& gap) {
  Connection& on = enter(c);
  on.lost[static_cast<std::size_t>(gap.from)] = true;
  // A snapshot length leaves the first message of each packet, but may hide further responses in it.
  on.lossy = on.lossy || !gap.cut;
  on.first_sure = on.next_serial;
  defects.missed_s = std::max(defects.missed_s, Defects::second_of(gap.at));
  if (!gap.cut) defects.dropped_s = std::max(defects.dropped_s, Defects::second_of(gap.at));
  emit(BytesMissed{origin(), gap});
}

void Connections::on_sasl(const ConversationInfo& c, const SaslToken& token) {
  Connection& on = enter(c);
  on.sasl_seen = true;
  login_of(on).token(token);
}

void Connections::on_not_a_frame(const ConversationInfo& c, const NotAFrame& bytes) {
  const Connection& on = enter(c);
  if (on.login && bytes.from == Side::server) on.login->reply();
}

void Connections::on_limit(const LimitReached& reached) {
  event_limits_.try_emplace(std::string(reached.table), reached.limit).first->second.leave_out(reached.left_out);
}

// With a time filter, requests may have got neither a response nor on_unanswered().
void Connections::on_close(const ConversationInfo& c, Stamp /*stamp*/) {
  release_exchange();
  const Connection& on = enter(c);
  for (const Exchange* request : on.outstanding.awaited()) {
    const std::int64_t overdue = std::max<std::int64_t>(0, on.waited_until_ns(now.time_ns) - on.due_ns(*request));
    emit(NoResponse{origin(), *request, overdue, is_sure(on, *request)});
  }
}

void Connections::remove_current() {
  emit(Closed{origin()});
  const Connection& closed = *std::exchange(connection, nullptr);
  if (closed.from != nullptr) closed.from->seen_ns = now.time_ns;
  if (closed.to != nullptr) closed.listener->seen_ns = closed.to->seen_ns = now.time_ns;
  for (const Exchange* request : closed.outstanding.all()) exchanges_.remove(*request);
  recent_[closed.number % recent_.size()] = nullptr;
  by_number_.erase(closed.number);
  connections_.remove(closed);
}

}  // namespace kparse::model
