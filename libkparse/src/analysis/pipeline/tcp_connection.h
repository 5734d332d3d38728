// SPDX-License-Identifier: MIT
// One TCP connection, from its bytes to its events. It takes data, gaps and the end from the ConnectionTable, removes
// TLS if there is any, lets a kparse::Connection find the messages, and gives each result to the Dispatcher as a
// ConnectionEvent. It also keeps the connection's addresses, and counts what could not be read.
#pragma once

#include <array>
#include <forward_list>
#include <memory>
#include <span>
#include <string>

#include "analysis/pipeline/coverage.h"
#include "analysis/pipeline/dispatcher.h"
#include "analysis/pipeline/tls_gate.h"
#include "kparse/connection.h"
#include "kparse/prefetch.h"

namespace kparse::analysis {

class TlsLayer;

/// What the connections of one reading share. It must outlive them.
struct ConnectionContext {
  ConnectionOptions options;
  InterpreterOptions interpreter_options;
  std::span<LaneEnd> lanes;
  TlsShared& tls;
  Coverage& coverage;
  Dispatcher& dispatcher;
  capture::Waits::Owner& wait_owner;  ///< It must call end_wait() of the TcpConnection that is the wait's subject.
};

/// Functions that kparse::Connection also has are described there.
class TcpConnection final : ConnectionHandler {
 public:
  /// `slot` is for ConversationInfo. `addresses` has the "ip:port" of the sender of each direction.
  TcpConnection(std::uint64_t number, std::uint32_t slot, std::array<std::string, 2> addresses,
                const ConnectionContext& context);
  TcpConnection(const TcpConnection&) = delete;
  TcpConnection& operator=(const TcpConnection&) = delete;
  ~TcpConnection() override;

  void data(int direction, std::uint64_t offset, Bytes bytes, const Stamp& carried, const Stamp& now) {
    if (is_plain_) [[likely]]
      kafka_.data(direction, offset, bytes, carried, now);
    else
      data_through_tls(direction, offset, bytes, carried, now);
    update_wait();
  }
  void gap(int direction, std::uint64_t offset, std::uint64_t bytes, bool cut, const Stamp& shown, const Stamp& now);
  void end(int direction, const Stamp& at);
  /// False if its Closed event is in the queue. It must then live until that has been delivered.
  [[nodiscard]] bool close(const Closed& closed, const capture::Conn& tcp);
  /// For an alternative of ConnectionEvent.
  void emit(const auto& event) { dispatcher_.emit(route_, event); }
  void end_wait();

  void set_higher_port(int direction) noexcept { kafka_.set_higher_port(direction); }
  void set_kafka_port(int direction) noexcept { kafka_.set_kafka_port(direction); }
  /// For TLS without a hello. Call it before any data.
  void set_likely_client(int direction) noexcept { tls_client_ = direction; }
  /// Call it before any event. See ConversationInfo.
  void set_marks(bool selected, bool redacted);
  /// With NAT, each direction has a preferred address, and another one or "".
  void set_addresses(std::array<std::string, 2> preferred, std::array<std::string, 2> translated);
  void syn_from(int direction);
  void begin_missed(int direction) noexcept;

  [[nodiscard]] const ConversationInfo& info() const noexcept { return route_.info; }
  [[nodiscard]] bool has_kafka() const noexcept { return coverage_.has_kafka(); }
  /// Adds the connection, which is still open, to a snapshot.
  void count(const capture::Conn& tcp, ConnectionCounts& counts) const { coverage_.count(info(), tcp, 0, counts); }
  void prefetch(int direction, int step) const noexcept {
    if (step == 0) return prefetch_bytes<256>(this);
    kafka_.prefetch(direction, step - 1);
    if (route_.first_lane.delayed() == nullptr) route_.first_lane.prefetch(step - 1);
  }

 private:
  friend TlsLayer;

  // What `kafka_` has found.
  void on_request(const Request& request) override;
  void on_response(const Response& response) override;
  void on_sasl(const SaslToken& token) override;
  void on_gap(const Gap& gap) override;
  void on_not_a_frame(const NotAFrame& bytes) override;
  void on_other(Side from, std::string_view name, Stamp at) override;
  void on_unanswered(std::uint64_t serial) override { emit(Unanswered{serial}); }
  void on_resync(Side from, std::uint64_t skipped, Stamp at) override { emit(Resync{from, skipped, at}); }
  void on_oriented(int client_direction, bool guessed) override;
  void on_proxied(std::string_view client, Stamp at) override;
  void on_failure(const Error& /*error*/) noexcept override { is_out_of_memory_ = true; }

  /// `kafka_` cannot throw. Observers may be half updated after its failure, so the whole run must end.
  void check_memory() const {
    if (is_out_of_memory_) [[unlikely]]
      throw_no_memory();
  }
  /// The events of all connections wait while this one holds data back.
  void update_wait() {
    check_memory();
    if (const Stamp* since = kafka_.held_since(); since != nullptr || wait_ || !is_plain_) [[unlikely]]
      move_wait(since);
  }
  void move_wait(const Stamp* since);
  void name_sides();
  void data_through_tls(int direction, std::uint64_t offset, Bytes bytes, const Stamp& carried, const Stamp& now);
  TlsGate& gate();
  void after_gate();

  Route route_;
  Connection kafka_;
  bool is_plain_ = false;  ///< It is known to have no TLS.
  bool is_out_of_memory_ = false;
  bool has_request_ = false;
  bool has_missed_start_ = false;
  ConnectionCoverage coverage_;
  Dispatcher& dispatcher_;
  capture::Waits::Ticket wait_;

  // Most packets need none of these.
  const ConnectionContext& context_;
  std::unique_ptr<TlsLayer> tls_;            ///< From the first packet, until it is known to be plain.
  std::unique_ptr<TlsInfo> unexpected_tls_;  ///< For TLS after other bytes, which is never decrypted.
  int tls_client_ = 0;
  std::array<std::string, 2> first_addresses_;
  std::forward_list<std::string> later_addresses_;          ///< It only grows, since a DelayedInfo may point to any.
  std::array<std::string_view, 2> addresses_, translated_;  ///< By direction.
};

}  // namespace kparse::analysis
