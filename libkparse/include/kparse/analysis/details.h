// SPDX-License-Identifier: MIT
// What `kparse report --details` adds to groups, transactions and delays, as plain data.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "kparse/analysis/table_limit.h"
#include "kparse/analysis/topics.h"
#include "kparse/lint.h"

namespace kparse::analysis::details {

struct Leadership {
  std::int32_t leader = -1, epoch = -1;  ///< The newest. -1 if unknown.
  std::uint64_t changes = 0;
  std::uint64_t errors = 0;  ///< Responses that gave the leader with an error code.
};

struct Throttled {
  std::uint64_t answers = 0;  ///< Responses with a throttle time.
  std::int64_t sum_ms = 0, most_ms = 0;
};

/// The fetch sessions (KIP-227) of one client id.
struct Sessions {
  std::uint64_t opened = 0, refused = 0, lost = 0, broken = 0, closed = 0;  ///< See FetchAnswered::Session.
  std::uint64_t full = 0, incremental = 0, sessionless = 0;                 ///< Requests.
};

/// A result of the lint rule KP-FETCH-STUCK, with the name of its topic.
struct Stuck {
  StuckFetch fetch;
  TopicLabel topic;
};

struct DetailsSeen {
  std::map<PartitionKey, Leadership> leaders;
  std::map<std::pair<std::int16_t, std::string>, Throttled> throttled;  ///< By API key and client id.
  std::map<std::string, Sessions> sessions;                             ///< By client id.
  std::vector<Stuck> stuck;
  TopicLabels topics;
  std::vector<TableLimit> limits, stuck_limits;
};

/// What one side of the connections to a server did.
struct NetworkSide {
  std::uint64_t segments = 0, again = 0;          ///< Segments with data, and the retransmitted ones among them.
  std::uint64_t full = 0;                         ///< Times that it advertised a zero window.
  std::int64_t full_ns = 0, longest_full_ns = 0;  ///< How long the window stayed at zero.
  std::uint64_t resets = 0;                       ///< Open connections that it reset.
  std::uint64_t idle_ends = 0;                    ///< Connections that it ended after at least a minute of silence.
  std::int64_t shortest_idle_ns = 0, longest_idle_ns = 0;

  void merge(const NetworkSide& other) noexcept;
};

/// The connections to one address.
struct NetworkRow {
  NetworkSide client, server;
  std::uint64_t refused = 0;   ///< A SYN got a RST.
  std::uint64_t unheard = 0;   ///< A SYN got no reply.
  std::uint64_t vanished = 0;  ///< After a minute of silence, data was retransmitted repeatedly or got a RST.
  std::uint64_t connections = 0;
  bool kafka = false;  ///< At least one of them carries Kafka.

  /// Whether TCP had no trouble at all.
  [[nodiscard]] bool quiet() const noexcept;
  void merge(const NetworkRow& other) noexcept;
};

/// TCP's troubles, by server and by client host.
struct Network {
  static constexpr std::size_t max_rows = 30'000;
  std::map<std::string, NetworkRow, std::less<>> servers;  ///< By "ip:port", Kafka or not.
  std::set<std::string, std::less<>> kafka_ports;          ///< The ports on which some server speaks Kafka.
  std::uint64_t left_out = 0;                              ///< Connections to servers beyond max_rows.
  std::map<std::string, NetworkRow, std::less<>> clients;  ///< By "ip". Only connections that carry Kafka.
  std::uint64_t clients_left_out = 0;                      ///< Connections from hosts beyond max_rows.

  /// The servers that had trouble, and either speak Kafka or listen on one of kafka_ports. Throws std::bad_alloc.
  [[nodiscard]] std::map<std::string, NetworkRow, std::less<>> troubled_brokers() const;
  /// Adds connections to a server. Throws std::bad_alloc.
  void add(std::string_view server, const NetworkRow& row);
  /// Adds connections from a host. Throws std::bad_alloc.
  void add_client(std::string_view host, const NetworkRow& row);
  /// Adds the results of other connections. Throws std::bad_alloc.
  void merge(const Network& other);
};

}  // namespace kparse::analysis::details
