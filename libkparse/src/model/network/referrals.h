// SPDX-License-Identifier: MIT
// The part of the model that follows each address that a response gives a client, and whether anybody gets through.
#pragma once

#include <set>

#include "model/cluster/brokers.h"
#include "model/core/witness.h"
#include "model/network/connections.h"

namespace kparse::model {

/// What shows that an address is wrong, and not that its broker is down.
enum class AddressFault : std::uint8_t {
  unknown,
  wildcard,
  own_host,     ///< It is a loopback address, and the broker is on another host than the client.
  only_broker,  ///< The cluster has one broker, which has sent the response from another address.
  other_listed  ///< Only leader hints have it, and Metadata then gives the client another address for that broker.
};
/// As far as the address itself shows, in the current response.
[[nodiscard]] AddressFault fault_of(std::string_view advertised, const Connections& traffic);

/// What became of the connections to an address.
enum class Reach : std::uint8_t { untried, refused, unanswered, unserved, served };
/// A clause for a message, such as "connections there are refused".
[[nodiscard]] std::string_view text_of(Reach reach) noexcept;
/// Whether this API gives addresses only beside an error (KIP-951).
[[nodiscard]] bool is_hint(std::int16_t api_key) noexcept;

struct Referral {
  Witness given;  ///< The first response with the address.
  std::int16_t api_key = -1;
  std::int32_t broker = -1;
  AddressFault fault = AddressFault::unknown;
  std::string listed_as;  ///< For other_listed.
};

struct Attempts {
  Reach reach = Reach::untried;
  std::uint64_t count = 0;
  Stamp first, last;
  std::set<std::string> hosts;  ///< The first few of those that tried.
};

/// If it is untried, the attempts are the requests of its clients for that address.
struct BadAddress : Referral, Attempts {
  const Listing* listing = nullptr;
  std::vector<std::string_view> tried;  ///< The addresses in the packets.
  std::vector<const Client*> stuck;     ///< The clients that were sent there, and do no work.
  bool may_be_tool = false;             ///< They may only be watching a topic's metadata.
};

class Referrals final : public Part {
 public:
  explicit Referrals(Model& model);

  /// The addresses that clients need and never reach, or that contradict Metadata. Valid until the next event.
  [[nodiscard]] std::vector<BadAddress> bad_addresses() const;
  /// Calls `f(server, broker)` for each server that has only ever listed one broker, and so is that broker.
  void each_only_broker(const auto& f) const {
    lists_.each([&](const Server& server, const List& list) {
      if (list.has_one()) f(server, list.broker);
    });
  }
  /// Calls `f(listing, cluster, broker)`. A Listing itself has only the newest of the clusters that use its name.
  void each_use(const auto& f) const {
    targets_.each([&](const Listing& listing, const Targets& targets) {
      for (const auto& [cluster, target] : targets)
        if (target.cluster_known) f(listing, cluster, target.broker);
    });
  }

  [[nodiscard]] Wants wants() const noexcept override { return Wants::cluster | Wants::segments; }
  void expire(std::int64_t before_ns) override;
  void on_leader(const LeaderTold& leader) override;
  void on_coordinator(const CoordinatorTold& coordinator) override;

 private:
  struct Target : Referral {
    std::int64_t last_ns = 0;
    Ref<Server> source;
    bool listed = false;  ///< It was more than a hint.
    bool cluster_known = false;
  };
  using Targets = std::map<std::uint32_t, Target>;  ///< By cluster.
  /// The brokers in all Metadata responses of a server.
  struct List {
    std::int32_t broker = -1;
    bool whole = false, several = false;
    [[nodiscard]] bool has_one() const noexcept { return whole && !several; }
  };
  /// What a client's host has reached on one port. No name is resolved, so any name with that port may stand for it.
  struct PortUse {
    std::string first_server;
    std::uint64_t first_clusters = 0;
    std::uint64_t clusters = 0;  ///< Those in which it did work, or reached a second server. See cluster_bit().
    std::int64_t seen_ns = 0;
  };
  using PortUses = std::map<std::pair<std::string, std::uint16_t>, PortUse>;
  /// How a client without work asks for a leader or a coordinator.
  struct Lookups {
    Ref<Listing> needed;
    Stamp first, last;  ///< Of the newest series of close ones.
    std::uint64_t count = 0, connection = 0;
    Ref<Server> server;
    std::uint32_t cluster = 0;
    bool for_coordinator = false, reconnected = false, several_servers = false;
  };
  struct Index;

  void on_advertised(const Advertised& advertised);
  void on_closed(const Closed& closed);
  static void add_use(PortUses& uses, const Connection& c);
  void count_lookup(std::int32_t broker, bool coordinator);
  [[nodiscard]] static bool insists(const Client& client, const Lookups& lookups) noexcept;
  [[nodiscard]] std::optional<BadAddress> examine(const Listing& listing, std::uint32_t cluster, const Target& target,
                                                  const Index& index) const;

  const Connections& traffic_;
  Slot<Listing, Targets> targets_;
  Slot<Server, List> lists_;
  Slot<Client, Lookups> lookups_;
  Slot<Client, Ref<Listing>> hints_;  ///< The newest one that each has got.
  std::map<std::string, Attempts, std::less<>> failures_;
  std::map<std::string, std::int64_t, std::less<>> reached_;  ///< With the time of the newest connection.
  PortUses port_uses_;
  Quota failure_quota_, reached_quota_;
};

}  // namespace kparse::model
