// SPDX-License-Identifier: MIT
#include <map>
#include <set>
#include <utility>

#include "kparse/api_key.h"
#include "checks/lint/connections/advertised.h"
#include "model/network/ports.h"

namespace kparse::lint::kp_ver_mixed {
namespace {

using Endpoint = std::pair<std::string, std::int32_t>;

/// On clients' listeners, not on controllers'.
bool for_clients(const Ranges& r) { return find_range(r, api_key::produce) && find_range(r, api_key::metadata); }

class Mixed final : public AdvertisedRule {
 public:
  using AdvertisedRule::AdvertisedRule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void begin_response(const Conn&, const Response& r) override {
    if (r.matched && r.api_key == api_key::metadata) metadata_ = desk_.responses();
    brokers_.clear();
  }
  void on_broker(const BrokerSeen& b) override {
    if (metadata_ != desk_.responses()) return;
    Endpoint e(b.host, b.port);
    if (!brokers_.contains(e) && room_for_brokers_.beside(brokers_.size())) brokers_.insert(std::move(e));
  }
  void end_response(const Conn& c, const Response& r, const Error& e) override {
    AdvertisedRule::end_response(c, r, e);
    if (metadata_ == desk_.responses() && brokers_.size() > 1 &&
        (clusters_.contains(brokers_) || room_for_clusters_.beside(clusters_.size()))) {
      auto& by = clusters_.try_emplace(brokers_, Named{r.frame.first, {}}).first->second.by;
      if (!by.contains(c.server()) && room_for_brokers_.beside(by.size())) by.emplace(c.server());
    }
  }
  void advertised(const Conn& c, const Ranges& r) override {
    if (for_clients(r)) servers_.put(c.server(), r);
  }

  void on_finish(const Stamp&) override {
    by_port_.clear();
    for (const auto& [server, r] : servers_) by_port_.emplace(model::port_of(server), server);
    for (const auto& [brokers, named] : clusters_)
      if (compare(brokers, named)) return;
  }

 private:
  struct Named {
    Stamp at;
    std::set<std::string, std::less<>> by;  ///< servers: each is one of them, whatever it is called
  };

  /// The servers of the capture that are these brokers: by address, or, where names hide it, by a port that only one
  /// broker and one server have.
  std::map<std::string, const Ranges*> members(const std::set<Endpoint>& brokers) const {
    std::map<std::string, const Ranges*> found;
    std::map<std::int32_t, int> brokers_at;
    for (const Endpoint& b : brokers) ++brokers_at[b.second];
    for (const Endpoint& b : brokers) {
      const std::string port = std::to_string(b.second);
      if (const Ranges* const r = servers_.find(b.first + ':' + port)) {
        found[b.first + ':' + port] = r;
        continue;
      }
      if (const Ranges* const r = servers_.find('[' + b.first + "]:" + port)) {
        found['[' + b.first + "]:" + port] = r;
        continue;
      }
      if (brokers_at[b.second] != 1 || by_port_.count(b.second) != 1) continue;
      const std::string& name = by_port_.find(b.second)->second;
      found[name] = servers_.find(name);
    }
    return found;
  }

  bool compare(const std::set<Endpoint>& brokers, const Named& named) {
    auto found = members(brokers);
    for (const std::string& server : named.by)
      if (const Ranges* const r = servers_.find(server)) found[server] = r;
    if (found.size() < 2) return false;
    const auto& [first, expected] = *found.begin();
    for (const auto& [server, ranges] : found) {
      for (const VersionsTold& v : *ranges) {
        const VersionsTold* const w = v.api_key == api_key::api_versions ? nullptr : find_range(*expected, v.api_key);
        if (!w || (w->lowest == v.lowest && w->highest == v.highest)) continue;
        say(first, *w, server, v, named.at);
        return true;
      }
    }
    return false;
  }

  void say(const std::string& a, const VersionsTold& of_a, const std::string& b, const VersionsTold& of_b, const Stamp& at) {
    const std::string cause = a + ' ' + b;
    hit({.cause = cause, .at = &at, .any_client = true, .stable_cause = ""}, [&](Text& t) {
      const bool tops = of_a.highest != of_b.highest;
      t << "Brokers " << a << " and " << b << " advertise different versions (for example "
        << api_text(find_api(of_a.api_key), of_a.api_key) << (tops ? " up to v" : " from v")
        << (tops ? of_a.highest : of_a.lowest) << " and v" << (tops ? of_b.highest : of_b.lowest)
        << ").";
    });
  }

  std::uint64_t metadata_ = UINT64_MAX;  ///< the newest Metadata answer, by Desk::responses()
  std::set<Endpoint> brokers_;
  std::multimap<std::int32_t, std::string> by_port_;  ///< The servers, during on_finish().
  std::map<std::set<Endpoint>, Named> clusters_;
  Room room_for_brokers_{*this, "a cluster's brokers", 1000};
  Room room_for_clusters_{*this, "clusters", 1000};
  Servers servers_{*this};
};

}  // namespace

KPARSE_RULE(Mixed, Needs::traffic, .id = "KP-VER-MIXED", .severity = Severity::notice, .scope = RuleScope::capture,
            .condition = "Two brokers listed in one Metadata response advertise different version ranges for an API "
                         "on their client listeners.",
            .why = "A client that negotiates versions only once sends unsupported versions to some brokers.",
            .fix =
                "Finish the rolling upgrade, or look for a proxy. KP-VER-RANGE reports the clients that are affected.",
            .example =
                "Brokers 10.0.0.8:9092 and 10.0.0.9:9092 advertise different versions (for example Fetch up to v17 "
                "and v16).",
            .sources = "kafkajs#1656", .healthy = true);

}  // namespace kparse::lint::kp_ver_mixed
