// SPDX-License-Identifier: MIT
// Is it the version of a request that a broker doesn't take?
#pragma once

#include <map>
#include <string>

#include "protocol/schema/upgrade.h"
#include "checks/lint/connections/advertised.h"
#include "model/cluster/brokers.h"
#include "model/cluster/server_release.h"

namespace kparse::lint {

/// What to do about a version outside the advertised range.
[[nodiscard]] inline std::string_view advice_for_version(std::int16_t version, const VersionsTold& range) noexcept {
  return version > range.highest ? "Use a lower version, or upgrade the broker."
                                 : "Use a higher version: update the client, or raise its protocol version setting.";
}

/// Brokers close the connection on a request whose version they don't serve, without a word. What they said and
/// answered tells whether that is likely.
class Refusals {
 public:
  explicit Refusals(Rule& r)
      : traffic_(r.model().part<model::Connections>()),
        servers_(r),
        room_(r, "versions that brokers responded to", 100'000) {}

  void advertised(std::string_view server, const Ranges& r) { servers_.put(server, r); }
  void answered(std::string_view server, std::int16_t key, std::int16_t version) {
    if (key == last_.key && version == last_.version && same_text(server, last_.server))
      return;  // answers come in runs
    last_ = Entry(server, key, version);
    if (!served_.contains(last_) && room_.beside(served_.size())) served_[last_] = out_of_range(server, key, version);
  }
  [[nodiscard]] const Servers& servers() const noexcept { return servers_; }
  /// All that was answered is known.
  [[nodiscard]] bool complete() const noexcept { return room_.left_out() == 0; }

  [[nodiscard]] bool likely(const Conn& c, const Asked& a) const {
    const std::string_view server = c.server(), cluster_id = traffic_.brokers().cluster_id_at(c.to);
    // What it served it serves, unless it has taken it off its list since: it was upgraded.
    if (const auto served = served_.find(Entry(server, a.api_key, a.version)); served != served_.end())
      return !served->second && out_of_range(server, a.api_key, a.version);
    const Ranges* const told = servers_.find(server);
    if (!told) return !a.api || !a.known || below_kafka4(*a.api, a.version);
    const VersionsTold* const range = find_range(*told, a.api_key);
    if (!range) return true;
    if (a.version < range->lowest || a.version > range->highest) return true;
    return advertised_but_refused(a.api_key, a.version) &&
           model::identify_server({.ranges = *told, .cluster_id = cluster_id}).is_at_least("4.0");
  }

 private:
  [[nodiscard]] bool out_of_range(std::string_view server, std::int16_t key, std::int16_t version) const {
    const VersionsTold* const range = servers_.find(server, key);
    return range && (version < range->lowest || version > range->highest);
  }

  struct Entry {
    std::string server;
    std::int16_t key = -1, version = -1;
    Entry() = default;
    Entry(std::string_view s, std::int16_t k, std::int16_t v) : server(s), key(k), version(v) {}
    bool operator==(const Entry&) const = default;
    auto operator<=>(const Entry&) const = default;
  };
  const model::Connections& traffic_;
  Servers servers_;
  std::map<Entry, bool> served_;  ///< though it wasn't advertised
  Room room_;
  Entry last_;
};

}  // namespace kparse::lint
