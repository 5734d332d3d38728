// SPDX-License-Identifier: MIT
// What lies between clients and brokers, as far as a capture shows it: NAT and proxies. Plain data.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>

namespace kparse::analysis {

/// Two addresses of one client or one server. Clients are named without their ports.
struct Translation {
  bool server = false;
  std::string address, translated;
  auto operator<=>(const Translation&) const = default;
};

/// A proxy that forwards requests unchanged, with both of its legs in the capture.
struct ProxyRoute {
  std::string front;   ///< "ip:port" that the clients connect to
  std::string source;  ///< the host from which the proxy connects
  std::string server;  ///< "ip:port" that it connects to
  auto operator<=>(const ProxyRoute&) const = default;
};

/// Of a proxy's own connections, which repeat those of its clients.
struct ProxyCounts {
  std::uint64_t connections = 0, requests = 0;
};

/// Of Kafka connections only. The totals are complete; each table stops growing at most_rows.
struct Paths {
  static constexpr std::size_t most_rows = 1024;

  std::uint64_t translated_connections = 0;
  std::map<Translation, std::uint64_t> translations;  ///< connections
  ProxyCounts repeated;
  std::map<ProxyRoute, ProxyCounts> proxies;
  std::uint64_t rows_left_out = 0;
  /// The `repeated` connections whose records are not counted again. Summaries of release 0.7.0 or earlier add none.
  std::uint64_t counted_once = 0;
};

}  // namespace kparse::analysis
