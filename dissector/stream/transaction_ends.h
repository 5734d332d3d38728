// SPDX-License-Identifier: GPL-2.0-or-later
// The outcomes of transactions that a successful EndTxn proves. The library's model knows more, such as markers, but
// costs too much for every capture that Wireshark opens. lua/transaction_ends.lua has the same rules.
//
// From version 5 on, EndTxn decides its whole epoch (KIP-890). Before, it decides the writes since an
// AddPartitionsToTxn on the same connection, if the capture lacks nothing of that connection in between.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string_view>
#include <unordered_map>

#include "kparse/transaction_events.h"
#include "model/fate/fate_evidence.h"

namespace kparse::dissector {

/// Its functions may throw std::bad_alloc.
class TransactionEnds {
 public:
  using Outcome = model::FateEvidence::Transaction;
  /// How often the capture has lacked bytes of one connection. Its address identifies that connection.
  using Losses = std::uint32_t;
  /// A hash of the client's host, the transactional id, the producer id and its epoch.
  using Key = std::uint64_t;

  struct Transaction {
    const Losses* witness = nullptr;  ///< The connection to the coordinator.
    Losses losses = 0;                ///< Of that connection, at the start.
    std::uint64_t since_packet = 0;
    std::optional<bool> commits = {};  ///< What the producer has asked for.
    Outcome outcome = Outcome::unknown;
  };
  /// Where a write belongs. Both may be null.
  struct Membership {
    const Outcome* of_epoch = nullptr;
    const Transaction* transaction = nullptr;

    [[nodiscard]] Outcome outcome() const noexcept;
  };

  [[nodiscard]] static Key key_of(std::string_view client, std::string_view transactional_id, std::int64_t producer,
                                  std::int16_t epoch) noexcept;

  /// `packet` begins the Produce request.
  [[nodiscard]] Membership add_write(Key key, std::uint64_t packet);
  void on_request(Key key, const TxnCall& call, const Losses& connection);
  void on_response(Key key, const TxnCall& call, bool succeeded, const Losses& connection, std::uint64_t packet);

 private:
  struct Epoch {
    Outcome outcome = Outcome::unknown;
    Transaction* current = nullptr;
  };

  std::unordered_map<Key, Epoch> epochs_;
  std::deque<Transaction> transactions_;
};

}  // namespace kparse::dissector
