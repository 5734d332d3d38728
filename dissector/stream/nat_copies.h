// SPDX-License-Identifier: GPL-2.0-or-later
// Finds the connections that were captured under several addresses, before and after NAT. Wireshark takes them for
// different connections and shows each packet, but a statistic must count each message once.
//
// NAT leaves sequence numbers and payload alone, so two connections are one if they have the same segment between
// different addresses. Connections go by the number in tcp.stream. This code calls nothing of Wireshark's.
#pragma once

#include <cstdint>
#include <memory>
#include <unordered_map>
#include <unordered_set>
#include <vector>

#include "kparse/bytes.h"

namespace kparse::dissector {

class NatCopies {
 public:
  struct Segment {
    Bytes source, destination;       ///< IP addresses.
    std::uint32_t seq = 0, ack = 0;  ///< As on the wire.
    Bytes payload;
  };
  /// For the first pass. Throws std::bad_alloc.
  void add(std::uint32_t connection, const Segment& segment);

  /// The number that stands for this connection and all its copies.
  [[nodiscard]] std::uint32_t original_of(std::uint32_t connection) const noexcept;

  /// Notes that a statistic has received a message, unless it has counted the copy in another connection. Returns
  /// whether the message counts. Each statistic decides for itself, because its filter may select either copy.
  /// Throws std::bad_alloc.
  [[nodiscard]] bool counts(const void* statistic, std::uint32_t connection, std::uint64_t message);
  /// The statistic starts again.
  void forget(const void* statistic) noexcept { counted_.erase(statistic); }

 private:
  struct Recent {
    std::uint64_t segment = 0, addresses = 0;  // hashes
    std::uint32_t connection = 0;
  };
  using Group = std::vector<std::uint32_t>;
  using Counted = std::unordered_map<std::uint32_t, std::unordered_set<std::uint64_t>>;  // messages by connection

  void join(std::uint32_t original, std::uint32_t copy);

  std::vector<Recent> recent_;  // by the segment's hash
  std::unordered_map<std::uint32_t, std::shared_ptr<Group>> groups_;
  std::unordered_map<const void*, Counted> counted_;
};

}  // namespace kparse::dissector
