// SPDX-License-Identifier: MIT
#include <array>
#include <map>
#include <set>

#include "kparse/api_key.h"
#include "kparse/convert.h"
#include "lint/common/keys.h"
#include "lint/engine/rule.h"
#include "model/proxy_notes.h"

namespace kparse::lint::kp_advertised {
namespace {

constexpr double patience = 3;   // seconds without an answer to a SYN; it is sent again after one and after two more

bool loopback(std::string_view host) noexcept {
  if (host.size() > 2 && host.front() == '[' && host.back() == ']') host = host.substr(1, host.size() - 2);
  return host == "localhost" || host.starts_with("127.") || host == "::1";
}
bool nowhere(std::string_view host) noexcept { return host.empty() || host == "0.0.0.0" || host == "::"; }

std::string endpoint(std::string_view host, std::int32_t port) {
  std::string e = host.find(':') == host.npos ? std::string(host) : '[' + std::string(host) + ']';
  return e += ':' + std::to_string(port);
}

class Advertised final : public Rule {
 public:
  Advertised(Desk& desk, const RuleInfo& info, const double* values) : Rule(desk, info, values) {
    model().listen(this, &Advertised::on_unreachable);
  }

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void on_broker(const BrokerSeen& b) override {
    const Response* const r = frames().response;
    if (!r || (r->api_key != api_key::metadata && r->api_key != api_key::find_coordinator &&
               r->api_key != api_key::describe_cluster))
      return;
    if (b.id < 0 || b.port <= 0) return;   // FindCoordinator: there is none
    const Conn& c = conn();
    const std::string_view server = without_port(c.server());
    if (r->api_key != api_key::find_coordinator && !nowhere(b.host)) check_shared(c, *r, b);
    if (nowhere(b.host)) {
      say(c, r->frame.first, b, "clients cannot connect to that address");
    } else if (loopback(b.host)) {
      // On the broker's own host loopback leads to it. Bytes without a connection have no addresses to compare.
      if (server != c.server() && !loopback(server) && server != c.client_host())
        say(c, r->frame.first, b, "that is the client's own host, but the broker is at " + std::string(server));
    } else if (Told* const t = told_.get(endpoint(b.host, b.port), room_for_told_); t && t->witness.server.empty()) {
      t->witness = witness_of(c, r->frame.first);
      t->host = b.host;
      t->port = b.port;
    }
  }

  void on_close(const Conn& c, const Stamp& at) override {
    const int attempts = c.flows[0].attempts + c.flows[1].attempts;
    if (std::ranges::any_of(c.flows, [](const Flow& f) { return f.segments > 0 || (f.syn && f.attempts == 0); })) {
      remember(c.server());
      if (!c.kafka && attempts == 0) remember(c.client());  // Either end may be the server.
      return;
    }
    // The capture may have each SYN twice, so two prove nothing.
    if (attempts == 0 || (!c.refused && attempts < 3 && seconds_between(c.opened, at) < patience)) return;
    if (Tries* const n = failed_.get(std::string(c.server()), room_for_failed_); n && n->count++ == 0)
      n->refused = c.refused;
  }

  void on_finish(const Stamp&) override {
    if (room_for_reached_.left_out() > 0) return;   // any of them may have been
    for (auto& [where, t] : told_) {
      const Tries* const n = failed_.find(where);
      if (!n || reached_.contains(where) || from_proxy_.find(where)) continue;
      hit({.cause = where, .witness = &t.witness, .any_client = true, .stable_cause = t.host}, [&, &t = t](Text& out) {
        out << t.witness.server << " advertises " << Quoted{t.host, 255} << ":" << t.port << ": "
            << (n->refused ? "connections there are refused" : "connection attempts there get no response")
            << ", and none succeeds.";
      });
    }
  }

 private:
  struct Tries {
    std::uint64_t count = 0;
    bool refused = false;
  };
  struct Told {
    Witness witness;
    std::string host;
    std::int32_t port = -1;
  };

  void on_unreachable(const model::BrokerUnreachable& b) {
    (void)from_proxy_.get(std::string(b.address), room_for_failed_);
    const std::string cause = "proxy " + std::string(b.address);
    hit({.cause = cause, .at = &b.at, .any_client = true, .stable_cause = without_port(b.address)}, [&](Text& t) {
      t << "The cluster advertises " << Quoted{b.address, 261} << ", which kparse proxy cannot reach ("
        << Quoted{b.reason, 200} << "): if the broker has another address, give the proxy --map ADVERTISED=REACHABLE.";
    });
  }

  void check_shared(const Conn& c, const Response& r, const BrokerSeen& b) {
    if (std::exchange(listed_in_, desk_.responses()) != desk_.responses()) listed_.clear();
    if (listed_.size() >= max_listed) return;
    const auto [other, added] = listed_.try_emplace(endpoint(b.host, b.port), b.id);
    if (added || other->second == b.id) return;
    hit({.cause = "shared " + other->first, .conn = &c, .at = &r.frame.first, .any_client = true, .stable_cause = "shared address"},
        [&, id = other->second](Text& t) {
          t << c.server() << " advertises brokers " << id << " and " << b.id << " at the same address, "
            << Quoted{b.host, 255} << ":" << b.port << ", so requests for one of them reach the other.";
        });
  }

  void remember(std::string_view where) {
    if (!reached_.contains(where) && room_for_reached_.beside(reached_.size())) reached_.emplace(where);
  }

  void say(const Conn& c, const Stamp& at, const BrokerSeen& b, const std::string& why) {
    const std::string where = endpoint(b.host, b.port);
    hit({.cause = where, .conn = &c, .at = &at, .any_client = true, .stable_cause = b.host}, [&](Text& t) {
      t << c.server() << " advertises " << Quoted{b.host.empty() ? "\"\"" : b.host, 255} << ":" << b.port
        << ": " << why << ".";
    });
  }

  static constexpr std::size_t max_listed = 4096;
  std::map<std::string, std::int32_t> listed_;  ///< The brokers of the current response, by address.
  std::uint64_t listed_in_ = 0;
  Room room_for_failed_{*this, "unreachable servers"};
  Room room_for_told_{*this, "broker addresses"};
  Room room_for_reached_{*this, "reachable servers"};
  Bounded<std::string, Tries> failed_;
  Bounded<std::string, Told> told_;
  Bounded<std::string, bool> from_proxy_;
  std::set<std::string, std::less<>> reached_;
};

}  // namespace

KPARSE_RULE(Advertised, Needs::message, .id = "KP-ADVERTISED", .severity = Severity::error, .scope = RuleScope::capture,
            .condition = "A Metadata, FindCoordinator or DescribeCluster response advertises a broker at 0.0.0.0, :: "
                         "or an empty host name; or at localhost, 127.* or ::1 although the responding server is "
                         "neither on loopback nor on the client's host; or at an address to which every connection "
                         "attempt in the capture fails, or which kparse proxy cannot reach. Or one response advertises two brokers at the same host and port.",
            .why = "Bootstrapping works, but every later connection fails.",
            .fix = "Set advertised.listeners to an address that clients can reach, and that is different for each broker.",
            .example = "10.0.0.9:9092 advertises localhost:9092: that is the client's own host, but the broker is at "
                       "10.0.0.9.",
            .sources = "kafkajs#769; kafka-ui#2021");

}  // namespace kparse::lint::kp_advertised
