// SPDX-License-Identifier: MIT
// The part of the model that knows which servers are Kafka's, and to which cluster and broker a connection leads.
//
// Host names are never resolved, so a server's broker id comes from the first of these clues that the capture has:
// 1. The server confirms its own id, as controllers do, and as brokers do in ApiVersions v5.
// 2. A response advertises its IP address and port for a broker.
// 3. It accepts a request that only a known leader or coordinator would accept, or its Metadata lists one broker.
// 4. Its host takes part in replication, and its follower fetches or another of its ports show a single broker id.
// The report marks an id from the last two clues as inferred. If several brokers share a host, two ports of that host
// are not assumed to be one broker. Brokers that also share a port are distinguished by TLS server name, or by the
// partitions and groups that they serve.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "model/cluster/cluster_id.h"
#include "model/cluster/placement.h"
#include "model/network/addresses.h"
#include "model/network/connection.h"

namespace kparse::model {

class Brokers;

/// The cluster or the broker behind an address has become known.
struct ServerIdentified {
  using Source = Brokers;
  const Server& server;
  std::string_view cluster_id;  ///< Empty if it is not known.
  std::int32_t broker;          ///< -1 likewise.
};

/// A host and port that a cluster has advertised for a broker.
struct Listing : Entity {
  static Registry& registry(Model& model);

  std::string key;  ///< "host:port"
  std::uint32_t cluster = 0;
  bool cluster_known = false;
  std::int32_t broker = -1;
};

/// The current message has that host and port.
struct Advertised {
  using Source = Brokers;
  const Listing& listing;
};

/// Connections passes it the events that it needs.
class Brokers final : public Part, public Channels<ServerIdentified, Advertised> {
 public:
  using PortRanges = std::vector<std::pair<std::uint16_t, std::uint16_t>>;

  enum class Serves : std::uint8_t { yes, no, unknown };

  explicit Brokers(Model& model);

  /// Those of `--port`. Set them before the first event.
  void set_given_ports(const PortRanges& ranges);
  [[nodiscard]] const PortRanges& given_ports() const noexcept { return given_ports_; }

  /// Call it before the first event.
  void start_from(const Placement& placement) {
    placement_ = placement;
    cluster_ids_ = placement.cluster_ids;
  }

  /// Whether the address has had a readable Kafka message.
  [[nodiscard]] bool has_traffic(std::string_view address) const;
  /// Whether its traffic, even if encrypted, Metadata or its port make it a Kafka server. Later traffic may still
  /// show that it is one.
  [[nodiscard]] bool is_kafka(std::string_view address) const;
  /// For encrypted connections, which may be Kafka on any port. Beside Kafka traffic, the ports of other well-known
  /// services are taken to be theirs.
  [[nodiscard]] bool may_be_kafka(std::string_view address) const;
  /// Null if no cluster has advertised this address.
  [[nodiscard]] const Listing* listing_at(std::string_view address) const { return listings_.find(address); }
  /// All that lead a client to this "ip:port", the exact one first. Loopback has several spellings.
  [[nodiscard]] std::vector<const Listing*> listings_for(std::string_view address) const;
  [[nodiscard]] const Pool<Listing>& listings() const noexcept { return listings_; }
  [[nodiscard]] const Pool<Server>& servers() const noexcept { return servers_; }
  /// The newest one. Null if there is none.
  [[nodiscard]] const Listing* listing_of(std::uint32_t cluster, std::int32_t broker) const;
  /// Whether this broker of the address's cluster is advertised at it. A host name cannot be compared with an address.
  [[nodiscard]] Serves serves(std::int32_t broker, std::string_view address) const;
  /// Whether the address is advertised, but not as this broker. Behind NAT no address is.
  [[nodiscard]] bool is_another_broker(std::int32_t broker, std::string_view address) const {
    return listing_of_address(address) != nullptr && serves(broker, address) == Serves::no;
  }
  /// Of a Server or a Listing. Empty if it is not known.
  [[nodiscard]] std::string_view cluster_id(const auto& of) const noexcept {
    return of.cluster_known ? cluster_ids_[of.cluster] : std::string_view();
  }
  /// The same for a server that may be null.
  [[nodiscard]] std::string_view cluster_id_at(const Server* server) const noexcept {
    return server != nullptr ? cluster_id(*server) : std::string_view();
  }
  /// For Server::cluster, also if that is a guess. Empty until the first id is known.
  [[nodiscard]] std::string id_of(std::uint32_t cluster) const {
    return cluster < cluster_ids_.size() ? cluster_ids_[cluster] : "";
  }
  [[nodiscard]] std::size_t cluster_count() const noexcept { return cluster_ids_.size(); }
  /// The reverse of id_of(). For an unknown id, it is cluster_count().
  [[nodiscard]] std::uint32_t cluster_with(std::string_view id) const noexcept {
    return static_cast<std::uint32_t>(std::ranges::find(cluster_ids_, id) - cluster_ids_.begin());
  }
  /// It changes whenever open connections may have to move to another Server.
  [[nodiscard]] std::uint32_t epoch() const noexcept { return epoch_; }

  void expire(std::int64_t before_ns) override;

 private:
  friend class Connections;
  friend class Estimates;
  friend Server;
  friend Listing;

  struct Host {
    std::uint32_t cluster;  ///< no_cluster if it has several.
    std::int64_t seen_ns;
  };

  /// Sets Connection::listener and `to`.
  void attach(Connection& on, std::int64_t now_ns);
  void mark_estimated(const Connection& on) noexcept {
    if (on.listener != nullptr) servers_.edit(*on.listener).estimated = true;
  }
  /// Chooses Connection::to again.
  void route(Connection& on, std::int64_t now_ns);
  void set_cluster(Connection& on, std::string_view id, std::int64_t now_ns);
  void set_broker(Connection& on, std::int32_t broker);
  void advertise(Connection& on, const BrokerSeen& broker, std::int64_t now_ns);
  void add_host(std::string_view name, std::uint32_t cluster, std::int64_t now_ns);
  void identify(Server& listener, const Connection& on);
  void report(const Server& server, std::int32_t broker) const;
  [[nodiscard]] const Listing* listing_of_address(std::string_view address) const;
  [[nodiscard]] const Listing* listing_of_name(const Connection& on) const;

  Table<Server> servers_;
  Table<Listing> listings_;
  std::map<std::pair<std::uint32_t, std::int32_t>, const Listing*> by_broker_;
  std::map<std::string, Host, std::less<>> host_clusters_;
  std::vector<std::string> cluster_ids_;
  Placement placement_;
  Quota cluster_quota_{256}, broker_quota_;
  ClusterIdReader reader_;
  KafkaPorts ports_;
  PortRanges given_ports_;
  std::uint32_t epoch_ = 1;
  bool any_server_ = false;
};

}  // namespace kparse::model
