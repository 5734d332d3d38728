// SPDX-License-Identifier: MIT
// Identifies a server's software. Nothing else infers a release from versions or from a cluster id.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "kparse/cluster_events.h"

namespace kparse::model {

/// What the capture shows of a server. Each member may be missing.
struct ServerEvidence {
  std::span<const VersionsTold> ranges = {};  ///< All those of one successful ApiVersions response.
  std::string_view cluster_id = {};
  std::int16_t produce_version = -1;  ///< One to which it has responded.
};

struct ServerRelease {
  enum class Kind : std::uint8_t {
    unknown,       ///< Its ranges were not captured.
    apache_kafka,  ///< Or a server that offers the same versions.
    redpanda,
    other,  ///< No release of Apache Kafka that kparse knows.
  };
  Kind kind = Kind::unknown;
  /// Indexes into releases(): those that fit. If none does, `oldest` introduced the server's highest Produce version.
  std::size_t oldest = 0, newest = 0;

  /// Whether it has the protocol of this release of Apache Kafka, such as "4.0", or of a later one.
  [[nodiscard]] bool is_at_least(std::string_view release) const noexcept;
  /// "Kafka 4.1", "Kafka 3.0 to 3.1", "Redpanda" or "no release of Apache Kafka up to 4.4".
  [[nodiscard]] std::string text() const;
};

[[nodiscard]] ServerRelease identify_server(const ServerEvidence& evidence) noexcept;

}  // namespace kparse::model
