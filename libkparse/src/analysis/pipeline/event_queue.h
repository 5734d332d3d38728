// SPDX-License-Identifier: MIT
// Puts the events of all connections back into capture order after some connection has held data back.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string_view>
#include <variant>
#include <vector>

#include "kparse/connection.h"
#include "kparse/transport_events.h"

namespace kparse::analysis {

/// Messages that wait for another connection's earlier ones may take this much memory. Past it, waits are ended.
inline constexpr std::size_t most_queued_bytes = 8u << 20;
/// Ending waits turns held segments into further messages. Past this size they are emitted without regard to order.
/// That happens briefly when a busy capture begins with 4,000 open connections.
inline constexpr std::size_t most_queued_bytes_ever = 96u << 20;

class Dialog;

// The events that have no struct of their own in ConnectionHandler.
struct OtherProtocol {
  Side from;
  std::string_view what;
  Stamp at;
};
struct Unanswered {
  std::uint64_t serial;
};
struct Resync {
  Side from;
  std::uint64_t skipped;
  Stamp at;
};
struct Closed {
  Stamp at;
  bool capture_end;
};

using Event = std::variant<Request, Response, SaslToken, Gap, OtherProtocol, NotAFrame, Unanswered, Resync, SegmentSeen,
                           TlsRecordSeen, CommentSeen, Closed>;

/// Not thread-safe. Events with equal positions come out in the order in which they went in.
class EventQueue {
 public:
  /// An event with its own copy of the bytes that it refers to.
  struct Item {
    Dialog* dialog;
    Event event;
    std::vector<std::uint8_t> bytes;
  };

  /// `position`: see capture::Waits.
  void push(std::uint64_t position, Dialog&, const Event&);
  /// The first event from before `horizon`, or null.
  [[nodiscard]] std::unique_ptr<Item> pop(std::uint64_t horizon);
  /// True from when the queue passes most_queued_bytes until it is down to half of that.
  [[nodiscard]] bool full() noexcept;
  [[nodiscard]] std::size_t bytes() const noexcept { return bytes_; }

 private:
  struct Entry {
    std::uint64_t position, sequence;
    std::unique_ptr<Item> item;
  };
  static bool later(const Entry&, const Entry&) noexcept;

  std::vector<Entry> heap_;
  std::uint64_t pushed_ = 0;
  std::size_t bytes_ = 0;
  bool full_ = false;
};

}  // namespace kparse::analysis
