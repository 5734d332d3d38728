// SPDX-License-Identifier: MIT
#include <vector>

#include "checks/lint/engine/rule.h"
#include "model/cluster/brokers.h"

namespace kparse::lint::kp_frame_short {
namespace {

constexpr std::string_view instead[] = {"KP-FRAME-HTTP", "KP-FRAME-TLS"};

class Short final : public Rule {
 public:
  using Rule::Rule;

  void on_resync(const Conn& c, Side s, std::uint64_t) override {
    const auto side = static_cast<std::size_t>(s);
    lost_[c][side] = c.last_whole[side];
  }

  // Where a raw SASL token may stand, these bytes are one.
  void on_not_a_frame(const Conn& c, const NotAFrame& n) override {
    const auto side = static_cast<std::size_t>(n.from);
    if (n.bytes.size() < 4 || c.lost[side] || lost_[c][side] == c.last_whole[side]) return;
    const auto size = load_be<std::uint32_t>(n.bytes.data());
    if (size >= (n.from == Side::client ? 8u : 4u)) return;
    Found f{n.from, std::string(address_of(c, n.from)), size, witness_of(c, n.at)};
    if (n.kafka) return say(f);
    if (n.first && room_.beside(waiting_.size())) waiting_.push_back(std::move(f));
  }

  // Where nobody speaks Kafka, such bytes are anybody's.
  void on_finish(const Stamp&) override {
    for (const Found& f : waiting_)
      if (brokers().is_kafka(f.witness.server)) say(f);
  }

 private:
  struct Found {
    Side side;
    std::string address;
    std::uint32_t size;
    Witness witness;
  };

  void say(const Found& f) {
    hit({.cause = name_of_side(f.side), .witness = &f.witness}, [&](Text& t) {
      t << name_of_side(f.side) << " " << f.address << " sent a message of " << f.size
        << " bytes: too short for a Kafka header.";
    });
  }

  Room room_{*this, "possible Kafka connections"};
  PerConnection<std::array<std::optional<std::uint64_t>, 2>> lost_{model()};  ///< Conn::last_whole when the place was found again
  std::vector<Found> waiting_;
};

}  // namespace

KPARSE_RULE(Short, Needs::traffic, .id = "KP-FRAME-SHORT", .severity = Severity::error, .scope = RuleScope::frame,
            .condition = "On a Kafka connection or port, a request has a size of 0 to 7 bytes, or a response a size "
                         "of 0 to 3. Not reported after SaslHandshake v0, where raw SASL tokens follow.",
            .why = "A request header has at least 8 bytes, and a response header at least 4. The broker closes the "
                   "connection on a shorter request.",
            .fix = "Look for a health check or a port scanner. If the sender is a Kafka client, it computes the size "
                   "incorrectly.",
            .example = "client 10.0.0.1:50000 sent a message of 0 bytes: too short for a Kafka header.",
            .sources = "Kafka's RequestHeader, NetworkReceive", .instead = instead);

}  // namespace kparse::lint::kp_frame_short
