// SPDX-License-Identifier: MIT
// Who takes part in the traffic.
#pragma once

#include <string>

#include "model/core/client_ids.h"
#include "model/core/entity.h"

namespace kparse::model {

/// At most `most` bytes of a text from the wire, and "..." if it had more.
[[nodiscard]] inline std::string clipped(std::string_view text, std::size_t most = 512) {
  std::string kept(text.substr(0, most));
  if (text.size() > most) kept += "...";
  return kept;
}

inline constexpr std::uint32_t no_cluster = UINT32_MAX;

/// A client id on one host. Several processes may share both.
struct Client : Entity {
  static Registry& registry(Model& model);

  struct Software {
    std::string name, version;
  };

  std::string key;
  std::string id, host;
  std::uint64_t number = 0;            ///< Unlike `index`, it is never reused.
  std::unique_ptr<Software> software;  ///< From the newest ApiVersions request on any of its connections, or null.

  std::uint32_t cluster = no_cluster;  ///< That of its newest Metadata response.
  bool several_clusters = false;
  /// The clusters to which it has sent a request other than to start, or to look up an address. See cluster_bit().
  std::uint64_t works = 0;
  bool names_topics = false, is_producer = false;  ///< Until then: in a Metadata request; by InitProducerId.
  std::int64_t metadata_ns = 0;                    ///< The time of that response.

  bool anonymous = false;  ///< See is_anonymous().

  [[nodiscard]] std::string name() const { return id.empty() || anonymous ? client_label(id, host) : id; }
};

/// An address that serves Kafka. If the traffic shows several brokers or clusters behind it, the connections that can
/// be told apart move to further Servers with the same address. See Connection::listener.
struct Server : Entity {
  static Registry& registry(Model& model);

  std::string key;
  std::string address;           ///< "ip:port"
  std::uint32_t cluster = 0;     ///< Topics, groups and producers of different clusters stay apart.
  std::int32_t broker = -1;      ///< Its id within the cluster. -1 if it is not known, or if `shared`.
  bool cluster_known = false;    ///< Otherwise `cluster` is a guess.
  bool cluster_stated = false;   ///< A response of this server has had the cluster's id.
  bool advertised = false;       ///< Metadata has this very address.
  bool shared = false;           ///< Its connections lead to several brokers.
  bool kafka = false;            ///< It has had a readable Kafka message.
  bool estimated = false;        ///< Its encrypted traffic has the sizes of Kafka's.
  bool worked_unplaced = false;  ///< Some of its work was counted for cluster 0, as a guess.
  bool serves_clients = false, serves_replication = false;
  std::uint32_t newest_cluster = 0;  ///< Another than `cluster`, if several have used this address.

  Stamp last_data;  ///< Its newest packet with data, a FIN or a RST.

  [[nodiscard]] bool was_misplaced() const noexcept { return worked_unplaced && cluster != 0; }
  /// The broker id that tells it from the other Servers of its address, or -1.
  [[nodiscard]] std::int32_t route() const noexcept { return key.size() > address.size() ? broker : -1; }
};

[[nodiscard]] constexpr std::uint64_t cluster_bit(std::uint32_t cluster) noexcept { return 1ULL << (cluster % 64); }
/// All bits if its cluster is not known.
[[nodiscard]] inline std::uint64_t cluster_bits(const Server* server) noexcept {
  return server != nullptr && server->cluster_known ? cluster_bit(server->cluster) : UINT64_MAX;
}

}  // namespace kparse::model
