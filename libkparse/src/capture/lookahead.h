// SPDX-License-Identifier: MIT
// With many connections a packet costs mostly the wait for the memory of its own. But the packets that follow are in
// the read buffer already: their connections are guessed, and fetched while the one at hand is worked on.
#pragma once

#include <array>
#include <bitset>
#include <cstdint>
#include <utility>
#include <vector>

#include "capture/tcp/tcp.h"
#include "capture/file/timeline.h"

namespace kparse::capture {

/// Changes no result: a wrong guess, which anybody can cause, costs what no guess does. Memory: up to 4 MiB.
class Lookahead {
 public:
  static constexpr std::size_t worth_from = 128;  ///< connections; fewer stay in the cache

  Lookahead(const Timeline& timeline, const TcpTable& tcp, StreamHandler& handler)
      : timeline_(timeline), tcp_(tcp), handler_(handler) {}

  /// Whether so many connections have had packets lately that they do not stay in the cache. Idle ones do not count.
  /// Call it before each packet, with the segment of the previous one.
  [[nodiscard]] bool pays(const Segment& last) noexcept {
    active_[(last.source.port * 0x9e3779b1U + last.destination.port * 0x85ebca6bU + last.seq / (1U << 24) * 0x27d4eb2fU) >> 22] = true;
    if (++counted_ % 4096 == 0) pays_ = std::exchange(active_, {}).count() >= 2 * worth_from;
    return pays_;
  }
  /// Before each packet is read. The guess for it, or nullptr; valid until the next call.
  Flow* step();

 private:
  static constexpr std::size_t depth = StreamHandler::prefetch_steps + 2;  ///< the guess, the Conn, the handler's
  static constexpr std::size_t most = 512;                                 ///< packets looked at in one go

  struct Guess : Flow {
    std::uint32_t tag = 0;  ///< more bits of the hash; 0: free
  };
  struct alignas(64) Bucket {
    std::array<Guess, 4> ways;
  };
  struct Coming {
    Bucket* bucket;
    Flow* guess;  ///< from choose() on
    std::uint32_t tag;
    bool data;
  };
  void look();
  void choose(std::size_t n) noexcept;

  const Timeline& timeline_;
  const TcpTable& tcp_;
  StreamHandler& handler_;
  std::vector<Bucket> buckets_;  ///< by a hash of addresses and ports: who had them last
  std::vector<Packet> packets_;
  std::vector<Coming> coming_;  ///< the packets, then some of nobody
  std::vector<Flow> data_;      ///< beside them, from choose() on: for the handler, where it has something to do
  std::size_t next_ = 0, count_ = 0, evicted_ = 0;
  Bucket nobody_;
  std::bitset<1024> active_;  ///< by a hash of each direction's ports and sequence numbers
  std::uint32_t counted_ = 0;
  bool pays_ = true;
};

}  // namespace kparse::capture
