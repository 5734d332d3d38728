// SPDX-License-Identifier: MIT
// Fills Paths: counts translated addresses, and finds the connections on which a proxy repeats what its clients send.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <vector>

#include "analysis/pipeline/matching.h"
#include "kparse/analysis/paths.h"
#include "kparse/events.h"

namespace kparse::analysis {

/// A proxy's request has the bytes of its client's, is sent after it, and is answered before it. Only the first few
/// requests of each connection are compared, so a long connection costs nothing. Needs events in capture order. Not
/// thread-safe. Memory: 24 KiB, and 48 bytes in each connection.
class PathFinder {
 public:
  static constexpr std::size_t compared = 8;

  /// What is kept for each connection.
  class Leg {
    friend class PathFinder;
    std::uint64_t requests_ = 0;
    std::array<std::uint32_t, compared> prints_{};  // by serial; 0: none
    std::uint8_t answered_ = 0, repeats_ = 0;
    struct Match {
      ProxyRoute route;
      bool addresses_fit;
    };
    std::unique_ptr<Match> match_;
  };

  /// Only connections that meet `criteria` count. Both must outlive this object.
  PathFinder(Paths& paths, const Criteria& criteria) : paths_(paths), criteria_(criteria) {}

  /// Sets ConversationInfo::proxy_leg. The ConversationInfo must live until close().
  void request(Leg& leg, ConversationInfo& c, const Request& r) {
    leg.requests_ = r.serial + 1;
    if (r.serial < compared) [[unlikely]]
      early_request(leg, c, r);
  }
  void response(Leg& leg, const ConversationInfo& c, const Response& r) {
    if (r.serial < compared && r.matched) [[unlikely]]
      early_response(leg, c, r);
  }
  void close(const Leg&, const ConversationInfo&);

 private:
  /// A request that awaits its response.
  struct Pending {
    const ConversationInfo* connection = nullptr;
    std::int64_t time_ns = 0;
    std::uint32_t print = 0;
  };
  void early_request(Leg&, ConversationInfo&, const Request&);
  void early_response(Leg&, const ConversationInfo&, const Response&);
  void count_translations(const ConversationInfo&);
  Pending& pending(std::uint32_t print) noexcept { return pending_[(print >> 1) % pending_.size()]; }

  Paths& paths_;
  const Criteria& criteria_;
  std::vector<Pending> pending_ = std::vector<Pending>(1024);
};

}  // namespace kparse::analysis
