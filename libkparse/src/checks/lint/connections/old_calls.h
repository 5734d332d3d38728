// SPDX-License-Identifier: MIT
// Which versions a connection's client used: judged when it closes, since only then it is known who the client is. A
// follower asks for epochs before its first Fetch says that it is one.
#pragma once

#include <string>
#include <vector>

#include "checks/lint/engine/keys.h"
#include "checks/lint/text/telling.h"

namespace kparse::lint {

class OldCallRule : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  // The cluster learns the servers' versions only if a rule asks for them.
  void on_versions(const VersionsTold& /*range*/) override {}

  void begin_request(const Conn& c, const Request& r) override {
    if (!r.api || !r.header_whole || c.inter_broker || !is_old(*r.api, r.version)) return;
    attend(c, Next::request);
    std::vector<Call>& calls = calls_[c];
    for (Call& k : calls) {
      if (k.api != r.api || k.version != r.version || k.by.client_id != c.client_id) continue;
      ++k.count;
      return;
    }
    if (!room_for_calls_.beside(calls.size())) return;
    const Cluster::Advertised* const offered = desk_.cluster().advertised(c.server(), r.api_key);
    // Many clients implement only some versions, so a choice among old ones does not show their newest.
    const bool limited = offered != nullptr && offered->highest >= r.version && is_old(*r.api, offered->highest);
    calls.push_back({r.api, r.version, limited ? offered->highest : -1, 1, witness_of(c, r.frame.first)});
  }

  void on_close(const Conn& c, const Stamp&) override {
    if (const std::vector<Call>* const calls = calls_.find(c); calls && !c.inter_broker) {
      for (const Call& k : *calls) {
        const std::string what = api_text(k.api, k.api->key) + " v" + std::to_string(k.version);
        Total* const all = totals_.get(joined({c.client_host(), k.by.client_id, what, k.has_no_choice() ? "forced" : ""}), room_);
        if (!all) continue;
        if (all->count == 0) all->who = k.by;
        all->count += k.count;
        hit({.api = k.api->name, .cause = what, .witness = &k.by, .count = k.count, .renewed = true,
             .harmless = k.has_no_choice()},
            [&](Text& t) {
              tell(t << who(all->who) << " sends " << what, *k.api, k.version, all->count);
              add_limit(t, k);
            });
      }
    }
  }

 protected:
  [[nodiscard]] virtual bool is_old(const Api&, int version) const = 0;
  /// What comes after "... sends Fetch v3".
  virtual void tell(Text&, const Api&, int version, std::uint64_t times) const = 0;

 private:
  struct Call {
    const Api* api = nullptr;
    std::int16_t version = -1;
    int limit = -1;  ///< The server's highest version, if that is old too.
    std::uint64_t count = 0;
    Witness by;

    [[nodiscard]] bool has_no_choice() const noexcept { return limit == version; }
  };
  static void add_limit(Text& t, const Call& call) {
    if (call.has_no_choice())
      t << " The server, or a proxy before it, offers no newer version.";
    else if (call.limit >= 0)
      t << " The server offers only up to v" << call.limit << ", so the client may support more.";
  }
  struct Total {
    std::uint64_t count = 0;
    Witness who;
  };
  ExpiringRoom room_{*this, "clients' old versions"};
  Room room_for_calls_{*this, "a connection's old versions", 256};
  PerConnection<std::vector<Call>> calls_{model()};
  Bounded<std::string, Total> totals_;
};

}  // namespace kparse::lint
