// SPDX-License-Identifier: MIT
// The way from a connection's TlsGate back to its TcpConnection. Plain or decrypted bytes go on to the search for
// Kafka's messages, and what the gate learns about TLS becomes events.
#pragma once

#include <algorithm>

#include "analysis/pipeline/tcp_connection.h"

namespace kparse::analysis {

class TlsLayer final : InnerStreams {
 public:
  explicit TlsLayer(TcpConnection& connection)
      : connection_(connection), gate_(connection.context_.tls, *this, connection.tls_client_) {
    if (connection.info().syn_seen && !connection.has_missed_start_) gate_.expect_hello();
  }

  [[nodiscard]] TlsGate& gate() noexcept { return gate_; }
  /// Whether the connection has been reported as TLS.
  [[nodiscard]] bool is_reported() const noexcept { return is_reported_; }

 private:
  void inner_data(int direction, std::uint64_t offset, Bytes bytes, Stamp carried, Stamp now) override {
    if (gate_.info() != nullptr) report_tls();
    connection_.kafka_.data(direction, offset, bytes, carried, now);
    connection_.check_memory();
  }
  void inner_missing(int direction, const Missing& gap, Stamp now) override {
    connection_.kafka_.missing(direction, gap, now);
    connection_.check_memory();
  }
  void inner_end(int direction, Stamp at) override {
    connection_.kafka_.end(direction, at);
    connection_.check_memory();
  }

  void inner_client(int direction, Stamp began, bool mid_stream) override {
    connection_.tls_client_ = direction;
    began_ = began;
    Connection& kafka = connection_.kafka_;
    if (!mid_stream) return kafka.syn_from(direction);  // The decrypted streams begin here, with or without a SYN.
    kafka.set_higher_port(direction);
    if (connection_.info().syn_seen)
      for (const int each : {0, 1}) kafka.begin_missed(each);
  }
  void inner_record(const TlsRecordSeen& record) override {
    if (connection_.info().client_direction < 0) connection_.on_oriented(connection_.tls_client_, true);
    connection_.emit(record);
  }
  void inner_proxied(std::string_view client, Stamp at) override { connection_.on_proxied(client, at); }
  void inner_foreign(int direction, Bytes bytes, Stamp carried) override {
    if (!is_reported_) return;
    connection_.emit(NotAFrame{.from = direction == connection_.tls_client_ ? Side::client : Side::server,
                               .offset = 0,
                               .bytes = bytes.first(std::min(bytes.size(), NotAFrame::most)),
                               .kafka = false,
                               .first = true,
                               .at = carried});
  }
  void inner_sealed(Stamp /*at*/) override { report_tls(); }

  /// Once it is clear whether it can be decrypted, and so before the first message inside it.
  void report_tls() {
    if (std::exchange(is_reported_, true)) return;
    connection_.on_oriented(connection_.tls_client_, false);
    connection_.route_.info.tls = gate_.info();
    connection_.coverage_.other_protocol(connection_.info(), "TLS");
    connection_.emit(OtherProtocol{Side::client, "TLS", began_});
  }

  TcpConnection& connection_;
  TlsGate gate_;
  Stamp began_;
  bool is_reported_ = false;
};

}  // namespace kparse::analysis
