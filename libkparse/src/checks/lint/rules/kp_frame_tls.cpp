// SPDX-License-Identifier: MIT
#include "checks/lint/connections/tls_handshakes.h"
#include "model/network/proxy_notes.h"

namespace kparse::lint::kp_frame_tls {
namespace {

constexpr std::string_view instead[] = {"KP-MTU"};

bool record_header(Bytes b) noexcept {
  return b.size() >= 4 && b[0] >= 0x14 && b[0] <= 0x17 && b[1] == 3 && b[2] <= 4;
}

class Tls final : public TlsHandshakeRule {
 public:
  using TlsHandshakeRule::TlsHandshakeRule;

  void on_not_a_frame(const Conn& c, const NotAFrame& n) override {
    if (!n.kafka || !n.first || !record_header(n.bytes) || n.from != Side::server) return;
    const std::string_view what = n.bytes[0] == 0x15 ? "a TLS alert" : "a TLS record";
    hit({.cause = "server"}, [&](Text& t) {
      t << "server " << c.server() << " uses TLS but the client does not: it responds to plaintext requests with "
        << what
        << ".";
    });
  }

 private:
  void judge(const FailedHandshake& f, TlsFault fault) override {
    if (fault != TlsFault::plaintext_server) return;
    if ((notes_.of_connection(f.witness.conversation) & model::ProxyEffects::tls_client) != 0) {
      hit({.cause = "client", .witness = &f.witness}, [&](Text& t) {
        t << "client " << f.witness.client << " uses TLS but kparse proxy expects plaintext: configure the client for "
          << "plaintext, and give the proxy --tls if the broker uses TLS.";
      });
      return;
    }
    hit({.cause = "client", .witness = &f.witness}, [&](Text& t) {
      t << "The TLS ClientHello from " << f.witness.client << " to " << f.witness.server << " got no TLS response";
      if (f.by_server) t << ": " << close_text(Side::server, f.reset);
      t << ".";
    });
  }

  const model::ProxyNotes& notes_ = model().part<model::ProxyNotes>();
};

}  // namespace

KPARSE_RULE(Tls, Needs::packets, .id = "KP-FRAME-TLS", .severity = Severity::error, .scope = RuleScope::connection,
            .condition = "The client sends a TLS ClientHello to a Kafka port and gets no TLS response before the "
                         "connection ends, and that address speaks TLS on no other connection; or the server's first "
                         "bytes after plaintext requests are a TLS record, usually an alert.",
            .why =
                "The client cannot connect. A common reason is that it and the listener disagree about TLS. A client "
                "that reads a TLS record as a message size allocates hundreds of megabytes.",
            .fix =
                "Check whether the listener uses TLS. If it does not, connect to the TLS listener, or set the "
                "client's security.protocol to PLAINTEXT or SASL_PLAINTEXT. If only the server uses TLS, enable TLS "
                "in the client.",
            .example =
                "The TLS ClientHello from 10.0.0.1:50000 to 10.0.0.9:9092 got no TLS response: the connection was "
                "closed from the server's address.",
            .sources = "kafka#5940; KAFKA-4493; kafkajs#1643; kroxylicious#997", .instead = instead);

}  // namespace kparse::lint::kp_frame_tls
