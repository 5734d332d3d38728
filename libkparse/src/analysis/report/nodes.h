// SPDX-License-Identifier: MIT
// One node for each broker or controller, with the addresses that the traffic shows to be its own.
// Addresses are joined only at the end, so that merged summaries get the same brokers.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "kparse/analysis/summary.h"

namespace kparse::analysis::report {

/// What the incident analysis adds to the tables of servers and endpoints. The texts are views into the summary.
struct NodeClues {
  using Ids = std::set<std::int32_t>;
  struct OfServer {
    Ids confirmed;  ///< By the server itself.
    Ids denied;     ///< By the server itself, or because that broker fetches from it.
    Ids served;     ///< It accepted what only these brokers accept.
    Ids only;       ///< It listed no other broker.
    std::set<std::string_view> clusters;
    bool clients = false, replication = false;
  };
  struct OfEndpoint {
    std::multimap<std::int32_t, std::string_view> brokers;  ///< With their clusters, which may use the same name.
    std::string_view rack;
  };
  std::map<std::string_view, OfServer> servers;
  std::map<std::string_view, OfEndpoint> endpoints;
  std::map<std::string_view, Ids> followers;  ///< By the host that they fetch from.
};

struct Listener {
  std::optional<std::int32_t> id;
  bool inferred = false;  ///< No message states that id for this address.
  NodeClues::Ids shared;  ///< The brokers behind it, if there are several.
  bool clients = false, replication = false, controller = false;
  const ServerRow* traffic = nullptr;
  std::size_t node = 0;  ///< An index into Nodes::all.

  /// Those of "clients", "replication" and "controller" that it was seen to serve.
  [[nodiscard]] std::vector<std::string> purposes() const;
};

struct Node {
  std::optional<std::int32_t> id;
  std::string_view cluster = {}, rack = {};
  std::vector<std::string> addresses = {};   ///< Keys of Nodes::listeners.
  std::vector<std::string> advertised = {};  ///< "host:port"
  bool controller = false;                   ///< It was seen only as a controller.
};

/// The summary must outlive it.
class Nodes {
 public:
  Nodes(const Summary& summary, NodeClues clues);

  std::vector<Node> all;                                   ///< Brokers by id, then the unknown ones, then controllers.
  std::map<std::string, Listener, std::less<>> listeners;  ///< By "ip:port".
  std::map<std::string, std::int32_t, std::less<>>
      unused;  ///< The advertised addresses without traffic, and their ids.

  bool clusters_share_an_address = false;

  /// An empty one if the address had no Kafka traffic.
  [[nodiscard]] const Listener& at(std::string_view address) const;
  /// Of an address or a host. Empty if it is not known, or if there are several.
  [[nodiscard]] std::string_view cluster_of(std::string_view address) const;
  /// Whether the traffic shows several brokers at this host, as at a load balancer.
  [[nodiscard]] bool has_several(std::string_view host) const { return crowded_.contains(host); }
  /// The only broker that fetches from this host as a follower.
  [[nodiscard]] std::optional<std::int32_t> follower_on(std::string_view host) const;

 private:
  void identify(const Traffic& traffic, NodeClues& clues);
  void find_crowded_hosts(const Traffic& traffic, NodeClues& clues);
  void join_hosts();
  void add_nodes(const Traffic& traffic, const NodeClues& clues);

  std::map<std::string_view, std::string_view> clusters_;  ///< By address and by host.
  std::map<std::string_view, NodeClues::Ids> followers_;
  std::set<std::string, std::less<>> crowded_;
  std::set<std::string, std::less<>> own_hosts_;  ///< Those that are known to be one broker's.
};

}  // namespace kparse::analysis::report
