// SPDX-License-Identifier: MIT
#include "analysis/pipeline/tcp_connection.h"

#include <algorithm>
#include <utility>

#include "analysis/pipeline/tls_layer.h"

namespace kparse::analysis {

TcpConnection::TcpConnection(std::uint64_t number, std::uint32_t slot, std::array<std::string, 2> addresses,
                             const ConnectionContext& context)
    : route_({.number = number, .client = {}, .server = {}, .proxied = {}, .role_guessed = true, .slot = slot},
             context.lanes, context.interpreter_options, context.dispatcher.stages() != nullptr),
      kafka_(context.options, static_cast<ConnectionHandler&>(*this)),
      coverage_(context.coverage),
      dispatcher_(context.dispatcher),
      context_(context),
      first_addresses_(std::move(addresses)),
      addresses_{first_addresses_[0], first_addresses_[1]} {
  name_sides();
}

TcpConnection::~TcpConnection() = default;

void TcpConnection::on_request(const Request& request) {
  has_request_ = true;
  coverage_.message(info(), request);
  emit(request);
}

void TcpConnection::on_response(const Response& response) {
  coverage_.message(info(), response);
  emit(response);
}

void TcpConnection::on_sasl(const SaslToken& token) {
  coverage_.sasl_token();
  emit(token);
}

void TcpConnection::on_gap(const Gap& gap) {
  coverage_.gap(gap);
  emit(gap);
}

void TcpConnection::on_not_a_frame(const NotAFrame& bytes) {
  if (bytes.malformed_request()) coverage_.malformed_request();
  emit(bytes);
}

void TcpConnection::on_other(Side from, std::string_view name, Stamp at) {
  if (name == "TLS" && info().tls == nullptr) {
    unexpected_tls_ = std::make_unique<TlsInfo>();
    (from == Side::client ? unexpected_tls_->client : unexpected_tls_->server).why =
        has_request_ && from == Side::server ? TlsSealed::plainClient : TlsSealed::noHandshake;
    route_.info.tls = unexpected_tls_.get();
    dispatcher_.publish_info(route_);
  }
  coverage_.other_protocol(info(), name);
  emit(OtherProtocol{from, name, at});
}

void TcpConnection::on_oriented(int client_direction, bool guessed) {
  const bool agrees_with_tls = tls_ && tls_->is_reported() && client_direction == tls_client_;
  route_.info.role_guessed = guessed && !agrees_with_tls;
  route_.info.client_direction = client_direction;
  name_sides();
}

void TcpConnection::on_proxied(std::string_view client, Stamp /*at*/) {
  route_.info.proxied = later_addresses_.emplace_front(client);
  dispatcher_.publish_info(route_);
}

void TcpConnection::gap(int direction, std::uint64_t offset, std::uint64_t bytes, bool cut, const Stamp& shown,
                        const Stamp& now) {
  if (is_plain_) {
    kafka_.gap(direction, offset, bytes, cut, shown, now);
  } else {
    coverage_.outer_gap(bytes, cut, shown);
    gate().missing(direction, offset, bytes, cut, shown, now);
    after_gate();
  }
  update_wait();
}

void TcpConnection::end(int direction, const Stamp& at) {
  route_.order.set_ending(true);
  if (is_plain_) {
    kafka_.end(direction, at);
  } else {
    gate().end(direction, at);
    after_gate();
  }
  route_.order.set_ending(false);
  update_wait();
}

bool TcpConnection::close(const Closed& closed, const capture::Conn& tcp) {
  route_.order.set_ending(true);
  if (tls_) tls_->gate().finish(closed.at);
  if (info().tls != nullptr) dispatcher_.publish_info(route_);
  check_memory();
  kafka_.finish(closed.at);
  check_memory();
  coverage_.close(info(), tcp, kafka_.unplaced_bytes());
  dispatcher_.waits().release(wait_);
  emit(closed);
  return !dispatcher_.holds_events();
}

TlsGate& TcpConnection::gate() {
  if (!tls_) tls_ = std::make_unique<TlsLayer>(*this);
  return tls_->gate();
}

void TcpConnection::data_through_tls(int direction, std::uint64_t offset, Bytes bytes, const Stamp& carried,
                                     const Stamp& now) {
  gate().data(direction, offset, bytes, carried, now);
  after_gate();
}

void TcpConnection::after_gate() {
  if (info().tls != nullptr) dispatcher_.publish_info(route_);
  is_plain_ = tls_->gate().plain();
  if (is_plain_) tls_.reset();
}

void TcpConnection::move_wait(const Stamp* since) {
  if (since == nullptr && tls_) since = tls_->gate().held_since();
  if (since == nullptr) return dispatcher_.waits().release(wait_);
  if (!wait_ || wait_.since() != *since) dispatcher_.waits().hold(wait_, context_.wait_owner, this, *since);
}

void TcpConnection::end_wait() {
  if (tls_) tls_->gate().stop_waiting(dispatcher_.waits().now());
  if (info().tls != nullptr) dispatcher_.publish_info(route_);
  kafka_.stop_waiting(dispatcher_.waits().now());
  update_wait();
}

void TcpConnection::set_marks(bool selected, bool redacted) {
  route_.info.selected = selected;
  route_.info.redacted = redacted;
  dispatcher_.publish_info(route_);
}

void TcpConnection::syn_from(int direction) {
  route_.info.syn_seen = !info().selected;
  dispatcher_.publish_info(route_);
  kafka_.syn_from(direction);
}

void TcpConnection::begin_missed(int direction) noexcept {
  has_missed_start_ = true;
  kafka_.begin_missed(direction);
}

void TcpConnection::set_addresses(std::array<std::string, 2> preferred, std::array<std::string, 2> translated) {
  for (const std::size_t direction : {0U, 1U}) {
    if (translated[direction].empty()) continue;
    // Once observers have seen a message, the addresses stay as they are.
    if (!route_.has_message)
      addresses_[direction] = later_addresses_.emplace_front(std::move(preferred[direction]));
    else if (preferred[direction] != addresses_[direction])
      translated[direction] = preferred[direction];
    translated_[direction] = later_addresses_.emplace_front(std::move(translated[direction]));
  }
  name_sides();
}

void TcpConnection::name_sides() {
  ConversationInfo& names = route_.info;
  const auto client = static_cast<std::size_t>(std::max(names.client_direction, 0));
  names.client = addresses_[client];
  names.server = addresses_[1 - client];
  names.translated_client = translated_[client];
  names.translated_server = translated_[1 - client];
  dispatcher_.publish_info(route_);
}

}  // namespace kparse::analysis
