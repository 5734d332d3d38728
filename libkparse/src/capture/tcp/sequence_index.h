// SPDX-License-Identifier: MIT
// Finds connections by their sequence numbers, which NAT leaves alone when it rewrites addresses and ports.
#pragma once

#include <cstdint>

#include <absl/functional/function_ref.h>

#include "base/support/hash_table.h"
#include "capture/tcp/conn.h"

namespace kparse::capture {

/// Not thread-safe. Memory: up to 64 bytes for each connection.
class SequenceIndex {
 public:
  /// How far a packet's numbers may be from a connection's newest ones for it to be found.
  static constexpr std::uint32_t reach = 1u << 20;
  /// A connection is filed under the top bits of both sequence numbers: call update() when these change.
  static constexpr int cell_bits = 22;

  /// Files a connection under the sequence number of the SYN that opened it.
  void add_syn(Conn&, std::uint32_t isn);
  /// The newest connection that was opened with this number, or null.
  [[nodiscard]] Conn* find_syn(std::uint32_t isn) const noexcept;

  /// Files a connection under its newest numbers, once those of both directions are known.
  void update(Conn&);
  /// The first connection near these numbers, in either direction, that `accept` takes; or null. Only the few newest
  /// of each cell are tried, so that a capture in which all connections have the same numbers takes linear time.
  [[nodiscard]] Conn* find_near(std::uint32_t seq, std::uint32_t ack, absl::FunctionRef<bool(Conn&)> accept) const;

  void remove(Conn&) noexcept;

 private:
  void unlink(Conn&) noexcept;

  HashMap<std::uint32_t, Conn*> by_syn_;
  HashMap<std::uint32_t, Conn*> by_cell_;  // the head of a list through Conn::index_
};

}  // namespace kparse::capture
