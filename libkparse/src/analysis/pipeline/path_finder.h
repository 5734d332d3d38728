// SPDX-License-Identifier: MIT
// Fills Paths: counts translated addresses, and finds the connections on which a proxy repeats what its clients send.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "analysis/pipeline/matching.h"
#include "base/support/hash_table.h"
#include "kparse/analysis/paths.h"
#include "kparse/events.h"

namespace kparse::analysis {

/// Consecutive requests of one connection, by Request::serial.
struct SerialRange {
  std::uint64_t first = 0, end = 0;

  [[nodiscard]] bool contains(std::uint64_t serial) const noexcept { return serial >= first && serial < end; }
};

/// The requests that a proxy repeated, by ConversationInfo::number. It has only the connections for which that differs
/// from what was assumed while they were read. A second reading that starts with it is right from their first request.
using ProxyCorrections = std::map<std::uint64_t, SerialRange>;

/// A proxy's request has the bytes of its client's, is sent after it, and is answered before it. The first few
/// exchanges of a connection decide whether it is a proxy's. Until they have, equal bytes and fitting addresses
/// suffice.
///
/// Once there is a sign of a proxy, all requests are compared, because the capture of the client's leg may end first.
/// Needs events in capture order. Not thread-safe. Memory: 32 KiB, and at most 500 bytes for each connection.
class PathFinder {
 public:
  static constexpr std::size_t compared = 8;
  static constexpr std::size_t most_corrections = 500'000;

  /// What is kept for each connection.
  class Leg {
    friend class PathFinder;
    /// The connection of the client whose requests this one may repeat.
    struct Match {
      ProxyRoute route;
      bool addresses_fit;
      std::shared_ptr<const bool> has_responses;
      std::uint64_t uncompared_end;  ///< The client had sent the requests before this one when the match was found.
    };

    /// By the exchanges so far.
    [[nodiscard]] bool is_confirmed() const noexcept;
    /// The requests that `partner_` sent first, and for which it also got its response first.
    [[nodiscard]] int contradictions() const noexcept;

    std::uint64_t requests_ = 0;
    std::array<std::uint32_t, compared> prints_{};  ///< By serial. 0 if there is none.
    /// By serial, the id_of() the connection on which an equal request was outstanding, or 0.
    std::array<std::uint32_t, compared> followed_{};
    std::uint32_t partner_ = 0;       ///< The newest of `followed_`.
    std::uint8_t answered_last_ = 0;  ///< A bit for each serial of `followed_` that was not answered first.
    std::uint8_t repeats_ = 0;        ///< The number of those that were.
    std::uint8_t unrelated_ = 0;      ///< The number of other answered requests.
    bool answered_ = false, fetches_ = false;
    std::optional<bool> selected_;               ///< Known from the first request on.
    SerialRange repeated_;                       ///< From the first to the last request that another connection had.
    std::uint64_t marked_ = 0, marked_end_ = 0;  ///< The number of requests with `proxy_leg`, and where they end.
    const SerialRange* correction_ = nullptr;
    std::unique_ptr<Match> match_;
    std::shared_ptr<bool> has_responses_;  ///< For the Match of another connection, which may outlive this one.
  };

  /// Only connections that meet `criteria` count. `corrections`, which may be null, is applied and added to. All must
  /// outlive this object.
  PathFinder(Paths& paths, const Criteria& criteria, ProxyCorrections* corrections)
      : paths_(paths), criteria_(criteria), corrections_(corrections) {
    if (corrections != nullptr && !corrections->empty()) compared_end_ = UINT64_MAX;
  }

  /// Sets ConversationInfo::proxy_leg. The Leg and the ConversationInfo must stay in place until close().
  void request(Leg& leg, ConversationInfo& c, const Request& r) {
    leg.requests_ = r.serial + 1;
    if (r.serial < compared_end_) [[unlikely]]
      compare(leg, c, r);
  }
  void response(Leg& leg, const ConversationInfo& c, const Response& r) {
    if (r.serial < compared && r.matched) [[unlikely]]
      early_response(leg, c, r);
  }
  void close(const Leg& leg, const ConversationInfo& c);

 private:
  /// One of the first requests of a connection, while it awaits its response.
  struct Pending {
    const ConversationInfo* connection = nullptr;
    Leg* leg = nullptr;
    std::int64_t time_ns = 0;
    std::uint8_t serial = 0;
  };
  /// A request, and the id_of() the first connection that had it.
  struct Recent {
    std::uint32_t print = 0, connection = 0;
  };

  /// It is not 0, and connections that are open together differ in it.
  static std::uint32_t id_of(const ConversationInfo& c) noexcept {
    return static_cast<std::uint32_t>(c.number << 1 | 1);
  }

  void compare(Leg& leg, ConversationInfo& c, const Request& r);
  /// Returns whether another connection has had this request.
  bool is_repeated(Leg& leg, const ConversationInfo& c, const Request& r);
  /// Returns whether an equal request of another connection is outstanding.
  bool early_request(Leg& leg, const ConversationInfo& c, const Request& r, std::uint32_t print);
  void early_response(Leg& leg, const ConversationInfo& c, const Response& r);
  void forget(const Leg& leg, std::uint32_t print);
  void add_match(Leg& leg, const ConversationInfo& c, std::uint64_t serial, const Pending& first);
  void note_correction(const Leg& leg, const ConversationInfo& c, const SerialRange& repeated);
  void count_translations(const ConversationInfo& c);

  Paths& paths_;
  const Criteria& criteria_;
  ProxyCorrections* corrections_;
  std::uint64_t compared_end_ = compared;             ///< Requests from this serial on are not compared.
  capture::HashMap<std::uint32_t, Pending> pending_;  ///< By print, the first of equal requests.
  std::vector<Recent> recent_ = std::vector<Recent>(4096);
};

}  // namespace kparse::analysis
