// SPDX-License-Identifier: MIT
#include <array>
#include <vector>

#include "lint/kafka_servers.h"
#include "lint/rule.h"
#include "lint/telling.h"

namespace kparse::lint::kp_frame_tls {
namespace {

bool record_header(Bytes b) noexcept {
  return b.size() >= 4 && b[0] >= 0x14 && b[0] <= 0x17 && b[1] == 3 && b[2] <= 4;
}

class Tls final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void on_conversation(const Conn& c) override { servers_.learn(c); }

  void on_not_a_frame(const Conn& c, const NotAFrame& n) override {
    if (!n.kafka || !n.first || !record_header(n.bytes) || n.from != Side::server) return;
    const std::string_view what = n.bytes[0] == 0x15 ? "a TLS alert" : "a TLS record";
    hit({.cause = "server"}, [&](Text& t) {
      t << "server " << c.server() << " uses TLS but the client does not: it responds to plaintext requests with "
        << what
        << ".";
    });
  }

  void on_segment(const Conn& c, const SegmentSeen& s) override {
    if (!c.kafka && s.length > 0) state_[c].data[static_cast<std::size_t>(s.direction)] = true;
  }
  void on_other(const Conn& c, Side from, std::string_view what, const Stamp& at) override {
    if (what == "TLS" && from == Side::client) state_[c].begun = at;
  }

  void on_close(const Conn& c, const Stamp&) override {
    const State* const s = state_.find(c);
    const TlsInfo* const tls = c.info->tls;
    const bool open = tls && tls->version == 0 && tls->alert.empty();   // of the handshake nothing came from the server
    const bool silent = s && !s->data[static_cast<std::size_t>(c.direction_of(Side::server))];
    const bool unanswered = open && (tls->client.why == TlsSealed::noAnswer || silent);
    const bool over = c.end[0] != End::open || c.end[1] != End::open;
    if (s && s->begun.packet != 0 && unanswered && over && c.from_syn && !c.lost[0] && !c.lost[1] && room_.beside(waiting_.size())) {
      const bool server = ended_first(c, Side::server);
      waiting_.push_back({server, server && c.how_ended(Side::server) == End::rst, witness_of(c, s->begun)});
    }
    state_.erase(c);
  }

  void on_finish(const Stamp&) override {
    for (const Found& f : waiting_) {
      if (!servers_.likely(f.witness.server)) continue;
      hit({.cause = "client", .witness = &f.witness}, [&](Text& t) {
        t << "client " << f.witness.client << " uses TLS but the server does not: its ClientHello got no TLS response"
          << (!f.by_server ? ""
              : f.reset    ? ", and the server reset the connection"
                           : ", and the server closed the connection")
          << ".";
      });
    }
  }

 private:
  struct Found {
    bool by_server, reset;
    Witness witness;
  };
  KafkaServers servers_{*this};
  Room room_{*this, "possible Kafka connections"};
  struct State {
    Stamp begun;
    std::array<bool, 2> data{};
  };
  ConnectionMap<State> state_;
  std::vector<Found> waiting_;
};

}  // namespace

KPARSE_RULE(Tls, .id = "KP-FRAME-TLS", .severity = Severity::error, .scope = RuleScope::connection,
            .condition = "The client sends a TLS ClientHello to a Kafka port and gets no TLS response before the "
                         "connection ends; or the server's first bytes after plaintext requests are a TLS record, "
                         "usually an alert.",
            .why = "The client and the listener disagree about TLS. A client that reads a TLS record as a message "
                   "size allocates hundreds of megabytes.",
            .fix = "If the client uses TLS, connect to the TLS listener, or set its security.protocol to PLAINTEXT or "
                   "SASL_PLAINTEXT. If the server uses TLS, enable TLS in the client.",
            .example = "client 10.0.0.1:50000 uses TLS but the server does not: its ClientHello got no TLS response, "
                       "and the server closed the connection.",
            .sources = "kafka#5940; KAFKA-4493; kafkajs#1643; kroxylicious#997");

}  // namespace kparse::lint::kp_frame_tls
