// SPDX-License-Identifier: MIT
#include <vector>

#include "checks/lint/engine/rule.h"
#include "model/cluster/brokers.h"

namespace kparse::lint::kp_frame_http {
namespace {

constexpr std::string_view words[] = {"GET ", "POST", "HEAD", "PUT ", "HTTP", "OPTI",
                                      "DELE", "CONN", "PRI ", "PATC", "TRAC", "SSH-"};

class Http final : public Rule {
 public:
  using Rule::Rule;

  void on_not_a_frame(const Conn& c, const NotAFrame& n) override {
    const std::string_view first = text(n.bytes).substr(0, 4);
    if (!n.first && (!n.kafka || c.lost[static_cast<std::size_t>(n.from)])) return;
    for (const std::string_view word : words) {
      if (first != word) continue;
      Found f{.side = n.from,
              .address = std::string(address_of(c, n.from)),
              .text = std::string(text(n.bytes).substr(0, std::min(text(n.bytes).find_first_of("\r\n"), std::size_t{32}))),
              .size = load_be<std::uint32_t>(n.bytes.data()),
              .witness = witness_of(c, n.at)};
      if (n.kafka) return say(f);
      if (room_.beside(waiting_.size())) waiting_.push_back(std::move(f));
      return;
    }
  }

  // On any other port HTTP is at home: that a port is Kafka's may show later.
  void on_finish(const Stamp&) override {
    std::unordered_map<std::uint64_t, int> sides;
    for (const Found& f : waiting_) ++sides[f.witness.conversation];
    for (const Found& f : waiting_) {
      // Others have these ports too: Alertmanager 9093.
      const bool at_home = sides[f.witness.conversation] > 1 && !f.witness.server.ends_with(":9092") &&
                           !brokers().has_traffic(f.witness.server);
      if (!at_home && brokers().is_kafka(f.witness.server)) say(f);
    }
  }

 private:
  struct Found {
    Side side;
    std::string address, text;
    std::uint32_t size;
    Witness witness;
  };

  void say(const Found& f) {
    const bool ssh = f.text.starts_with("SSH-");
    const std::string what = ssh ? "SSH" : "HTTP", cause = what + ' ' + std::string(name_of_side(f.side));
    hit({.cause = cause, .witness = &f.witness}, [&](Text& t) {
      t << name_of_side(f.side) << " " << f.address << " sends " << what
        << " on a Kafka port: the first bytes are \""
        << Content{.text = f.text, .otherwise = f.text.substr(0, 4) + "..."} << "\" (read as a message size: "
        << f.size << ").";
    });
  }

  Room room_{*this, "possible Kafka connections"};
  std::vector<Found> waiting_;
};

}  // namespace

KPARSE_RULE(
    Http, Needs::traffic, .id = "KP-FRAME-HTTP", .severity = Severity::error, .scope = RuleScope::connection,
    .condition =
        "The first word of another protocol appears where a Kafka message should start: GET, POST, HEAD, PUT, HTTP, "
        "OPTIONS, DELETE, CONNECT, PRI, PATCH, TRACE or SSH-. Only Kafka ports are checked; the manual's page on "
        "capturing lists them. If both sides use the other protocol, it is "
        "reported only on port 9092 or for a server that also has Kafka traffic.",
    .why =
        "Another protocol reached a Kafka port, or a Kafka client reached an HTTP or SSH endpoint. Read as a message "
        "size, these letters mean 1.1 to 1.4 GB.",
    .fix = "Check the port, route and proxy. Point Kafka clients at the broker's listener, and HTTP probes at the "
           "metrics port.",
    .example =
        "client 10.0.0.1:50000 sends HTTP on a Kafka port: the first bytes are \"GET /metrics HTTP/1.1\" (read as a "
        "message size: 1195725856).",
    .sources = "redpanda#2727; kroxylicious#3012; librdkafka#1616");

}  // namespace kparse::lint::kp_frame_http
