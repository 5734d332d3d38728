// SPDX-License-Identifier: MIT
#include <algorithm>

#include "kparse/api_key.h"
#include "checks/lint/connections/advertised.h"
#include "checks/lint/engine/keys.h"
#include "checks/lint/text/telling.h"

namespace kparse::lint::kp_controller_listener {
namespace {

bool of_controller(const Ranges& r) {
  return (find_range(r, api_key::vote) || find_range(r, api_key::broker_registration)) &&
         !find_range(r, api_key::produce) && !find_range(r, api_key::metadata);
}

/// Ids that brokers and controllers have among themselves: a node's number, or their own names.
bool of_a_node(std::string_view id) {
  if (id.starts_with("raft-client-") || id.starts_with("broker-") || id.starts_with("controller-")) return true;
  return !id.empty() && std::ranges::all_of(id, [](char c) { return c >= '0' && c <= '9'; });
}

class ControllerListener final : public AdvertisedRule {
 public:
  using AdvertisedRule::AdvertisedRule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void advertised(const Conn& c, const Ranges& r) override {
    if (of_controller(r)) listed_[c] = {r, c.requests, frames().response->frame.first};
  }

  void begin_request(const Conn& c, const Request& r) override {
    Listed* const l = r.api_key == api_key::api_versions ? nullptr : listed_.find(c);
    if (!l) return;
    attend(c, Next::request);
    if (!find_range(l->ranges, r.api_key)) {
      hit({.cause = c.server(), .stable_cause = ""}, [&](Text& t) { say(t, who(c), c.server()); });
    } else if (r.api_key == api_key::sasl_handshake || r.api_key == api_key::sasl_authenticate) {
      ++l->requests;
    } else {
      users_.get(client_key(c), room_);
    }
  }

  // A client that finds nothing it could use closes. One that does use a controller, at another time, is at home there.
  void on_close(const Conn& c, const Stamp&) override {
    const Listed* const l = listed_.find(c);
    if (l && l->requests == c.requests && !c.inter_broker && !of_a_node(c.client_id) && !c.lost[0] && !c.lost[1] &&
        ended_first(c, Side::client)) {
      if (Pair* const p = pairs_.get(key_of(c), room_); p && p->silent++ == 0) p->first = witness_of(c, l->at);
    }
  }

  void on_finish(const Stamp&) override {
    for (auto& [key, p] : pairs_) {
      if (users_.find(key.substr(0, key.rfind('\n')))) continue;
      hit({.api = "ApiVersions", .cause = p.first.server, .witness = &p.first, .count = p.silent, .stable_cause = ""},
          [&, &p = p](Text& t) { say(t, who(p.first), p.first.server); });
    }
  }

 private:
  struct Listed {
    Ranges ranges;
    std::uint64_t requests = 0;  ///< at the answer, and those of SASL since
    Stamp at;
  };
  struct Pair {
    std::uint64_t silent = 0;   ///< connections without any other request
    Witness first;
  };

  static std::string key_of(const Conn& c) { return client_key(c) + '\n' + std::string(c.server()); }
  static void say(Text& t, const Who& client, std::string_view server) {
    t << client << " connects to the controller listener " << server << ", which does not serve clients.";
  }

  PerConnection<Listed> listed_{model()};
  Room room_{*this, "clients of a server"};
  Bounded<std::string, Pair> pairs_;
  Bounded<std::string, bool> users_;  ///< clients that use any controller
};

}  // namespace

KPARSE_RULE(ControllerListener, Needs::traffic, .id = "KP-CONTROLLER-LISTENER", .severity = Severity::error,
            .scope = RuleScope::connection,
            .condition =
                "A successful ApiVersions response lists BrokerRegistration or Vote but neither Produce nor Metadata. "
                "The client then sends a request for an unlisted API, or closes the connection after sending nothing "
                "but SASL requests and uses no other controller. Brokers are not reported, because they use listed "
                "APIs.",
            .why = "A controller listener supports neither Produce nor Metadata, so the client finds no usable "
                   "version.",
            .fix =
                "Use a broker listener in bootstrap.servers. Only admin tools connect to a controller, with "
                "bootstrap.controllers in Java.",
            .example =
                "10.0.0.1:50000 (\"billing\") connects to the controller listener 10.0.0.9:9092, which does not serve "
                "clients.",
            .sources = "librdkafka#4203");

}  // namespace kparse::lint::kp_controller_listener
