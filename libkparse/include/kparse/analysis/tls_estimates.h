// SPDX-License-Identifier: MIT
// What the sizes, directions and times of TLS records suggest about connections that stay encrypted. All of it is
// estimated, and none of it counts in any other result. See docs/tls.md.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "kparse/analysis/histogram.h"

namespace kparse::analysis {

/// What the client of an encrypted connection seems to be.
enum class TlsRole : std::uint8_t {
  unknown,  ///< It does not behave like a Kafka client.
  idle,     ///< It has sent fewer than four requests.
  producer,
  consumer,  ///< Or a follower.
  group,     ///< A group member's connection to its coordinator.
};

/// As printed in JSON.
[[nodiscard]] std::string_view name_of(TlsRole role) noexcept;

/// The sum over some connections.
struct TlsEstimate {
  std::uint64_t connections = 0;
  std::uint64_t requests = 0;
  /// The requests of the connections on which they could not be counted, and could not be paired with responses.
  std::uint64_t uncounted = 0, unpaired = 0;
  /// Nanoseconds from the last byte of a request to that of its response, with long polls. It has no unpaired request.
  Histogram latency;

  /// Whether few enough requests are in doubt for the figure to be shown.
  [[nodiscard]] bool has_requests() const noexcept { return uncounted <= requests / 10; }
  [[nodiscard]] bool has_latency() const noexcept { return latency.count() > 0 && unpaired <= requests / 10; }
};

struct TlsEstimates {
  static constexpr std::size_t max_rows = 20'000;
  struct Key {
    std::string client;  ///< "ip"
    std::string server;  ///< "ip:port"
    TlsRole role = TlsRole::unknown;
    friend auto operator<=>(const Key&, const Key&) = default;
  };

  std::map<Key, TlsEstimate> rows;
  std::uint64_t left_out = 0;  ///< Connections beyond max_rows.

  /// Both throw std::bad_alloc.
  void add(const Key& key, const TlsEstimate& estimate);
  void merge(const TlsEstimates& other);
};

}  // namespace kparse::analysis
