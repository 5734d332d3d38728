// SPDX-License-Identifier: MIT
#include "kparse/api_key.h"
#include "checks/lint/engine/tallies.h"
#include "checks/lint/text/telling.h"

namespace kparse::lint::kp_noapiv {
namespace {

class NoApiVersions final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void begin_request(const Conn& c, const Request& r) override {
    if (!r.header_whole || c.info->proxy_leg) return;  // A proxy may answer ApiVersions itself.
    bool& asked = asked_[c];
    if (r.api_key == api_key::api_versions && !asked) {
      asked = true;
      if (Client* const k = clients_.of_client()) k->asked = true;
    }
  }

  void on_close(const Conn& c, const Stamp&) override {
    const bool* const asked = asked_.find(c);
    if (asked && !*asked && c.from_syn && !c.inter_broker && !c.lost[0] && !c.lost[1]) {
      if (Client* const k = clients_.of_client(); k && k->connections++ == 0)
        k->first = std::make_unique<Witness>(witness_of(c, c.opened));
    }
  }

  void on_finish(const Stamp&) override {
    clients_.each([&](const Usage&, const Client& k) {
      if (k.asked || k.connections == 0) return;
      hit({.witness = k.first.get(), .count = k.connections},
          [&](Text& t) { t << who(*k.first) << " sent no ApiVersions request in this capture."; });
    });
  }

 private:
  struct Client {
    bool asked = false;
    std::uint64_t connections = 0;
    std::unique_ptr<Witness> first;
  };
  PerConnection<bool> asked_{model()};
  Tallies<Client> clients_{*this};
};

}  // namespace

KPARSE_RULE(NoApiVersions, Needs::traffic, .id = "KP-NOAPIV", .severity = Severity::notice, .scope = RuleScope::client,
            .condition = "A connection captured from its SYN has requests but no ApiVersions request, and no other "
                         "connection with the same client address and client id has one either.",
            .why = "The client assumes which versions the broker supports, so it breaks when old versions are "
                   "removed. Additional connections without ApiVersions (kafkajs, kafka-go) are normal and are not "
                   "reported.",
            .fix = "Update the client, or turn version negotiation on.",
            .example = "10.0.0.1:50000 (\"legacy-agent\") sent no ApiVersions request in this capture.",
            .sources = "KIP-35; kafka#18291", .healthy = true);

}  // namespace kparse::lint::kp_noapiv
