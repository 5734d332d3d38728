// SPDX-License-Identifier: MIT
// The connections that are open, as rules know them.
#pragma once

#include <array>
#include <bitset>
#include <cstdint>
#include <memory>
#include <optional>
#include <unordered_map>
#include <vector>

#include "kparse/decode.h"
#include "kparse/request_map.h"
#include "lint/connection.h"
#include "lint/delivery.h"
#include "lint/registry.h"

namespace kparse::lint {

/// A connection, and which rules spoke of its requests.
struct Held {
  Conn conn;
  Delivery delivery;
  RequestMap<std::bitset<max_rules>> said_of;   ///< requests that wait for an answer
  bool syn[2] = {false, false};
  bool started[2] = {false, false};   ///< a direction's first segment was seen
  bool had_data = false;
  std::optional<std::int64_t> heard_ns;   ///< the newest segment that is no duplicate
  std::int64_t answered_ns = 0;
  std::int64_t highest_id = INT64_MIN;
  /// What the next request and response must be like to be routine; 0: they won't be.
  std::uint32_t usual_request = 0, usual_response = 0;
  std::uint64_t epoch = 0;   ///< of Desk::look_anew()

  void break_routine() noexcept { usual_request = usual_response = 0; }
};

class Conversations {
 public:
  Conversations();

  /// Makes it when it is new.
  Held& of(const ConversationInfo& info) {
    return newest_ && newest_->conn.number == info.number ? *newest_ : look_up(info);
  }
  [[nodiscard]] const Held* find(std::uint64_t number) const noexcept;
  void drop(std::uint64_t number);
  /// The connections that await a response, by number.
  [[nodiscard]] std::vector<const Conn*> waiting() const;
  void prefetch(const ConversationInfo&, int step) const noexcept;

  // These keep the connection up to date, and tell whether it is routine.
  Routine segment(Held&, const SegmentSeen&);
  Routine request(Held&, const Request&);
  Routine response(Held&, const Response&);   ///< before take()
  /// The request of an answer, taken out of the waiting ones; false: not known.
  bool take(Held&, std::uint64_t serial, Asked& out);

 private:
  Held& look_up(const ConversationInfo&);
  void learn_replica(Conn&, const Request&);

  std::unordered_map<std::uint64_t, std::unique_ptr<Held>> table_;
  Held* newest_ = nullptr;   ///< events come in runs
  std::array<Held*, 4096> recent_{};   ///< by number: where many take turns, the table costs two misses of the cache more
  std::vector<std::uint32_t> free_slots_;
  std::uint32_t slots_ = 0;
  ProgramSet fetch_replica_;
};

}  // namespace kparse::lint
