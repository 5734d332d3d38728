// SPDX-License-Identifier: MIT
// One transaction, as far as the capture can tell it from its neighbours.
#pragma once

#include <algorithm>
#include <memory>

#include "model/producers/log_cursor.h"
#include "model/producers/producers.h"

namespace kparse::model {

/// A connection for as long as the capture lacks none of its messages.
struct TxnWitness {
  enum class State : std::uint8_t {
    open,
    closed,       ///< By a client that had no reason to connect again.
    interrupted,  ///< The client may have gone on with another coordinator.
    lossy,        ///< The capture lacks a message, and may have noticed that late.
  };
  /// In less time, a coordinator does not move to another broker and back.
  static constexpr std::int64_t reconnect_ns = 5'000'000'000;

  State state = State::open;
  Ref<Server> server = {};
  std::int64_t since_ns = never_ns, closed_ns = never_ns;
  /// When the newest connection between the same host and server that lacks messages was opened.
  const std::int64_t* lossy_opened_ns = nullptr;
  std::map<std::int64_t, std::int64_t> markers_since_ns = {};  ///< By producer id: it has had all since then.
};

/// A producer's steps from one end of a transaction, or one gap in the evidence, to the next.
struct Transaction {
  enum class State : std::uint8_t {
    empty,   ///< The producer has got its epoch, and has done nothing with it.
    open,    ///< No end was seen.
    ending,  ///< EndTxn has had no response.
    committed,
    aborted,
    fenced,   ///< The coordinator has aborted it for a newer epoch, and no commit can have come before.
    unknown,  ///< It may have ended, but the capture does not show how.
  };
  enum class Request : std::uint8_t { none, add_partitions, add_offsets, commit, abort };
  /// Epoch, partition key, last offset and Client::number.
  using WritesKey = std::tuple<std::int16_t, std::uint32_t, std::int64_t, std::uint64_t>;

  std::uint64_t number = 0;
  /// The number of the first one since the last certain end. Those of one series may be parts of the same transaction.
  std::uint64_t series = 0;
  std::uint64_t decided_as = 0;  ///< Its TxnEnded::number.
  State state = State::open;
  std::int16_t epoch = -1;
  std::int64_t since_ns = never_ns;   ///< Earlier requests belong to another.
  std::int64_t idle_ns = never_ns;    ///< When the producer last had no transaction, if nothing was seen in between.
  std::int64_t begun_ns = INT64_MAX;  ///< When a broker first accepted a part of it.
  std::int64_t active_ns = never_ns;  ///< Of its newest step.
  std::int64_t abort_ns = never_ns;   ///< When a part of it was last found to be aborted.
  Stamp fenced_first, fenced_at;      ///< The message that showed a newer epoch, if there was one.

  std::shared_ptr<TxnWitness> witness;   ///< The producer's connection to its coordinator, if the capture has it.
  std::int64_t witnessed_ns = never_ns;  ///< Of its newest request there.
  bool indivisible = false;              ///< All its writes end together. Otherwise it may be several transactions.
  Request unconfirmed = Request::none;   ///< The newest one, until it succeeds.
  std::int32_t commits = 0;              ///< Requests to commit it that may have been carried out.
  std::int32_t inits = 0;                ///< InitProducerId requests during it that may have raised the epoch.
  bool delayed_init = false;             ///< One of them got CONCURRENT_TRANSACTIONS.
  bool end_raises_epoch = false;         ///< It follows KIP-890.
  std::vector<WritesKey> set_aside;      ///< If it is indivisible, its writes that are no longer open.

  [[nodiscard]] bool is_over() const noexcept { return state > State::ending; }
  [[nodiscard]] bool is_decided() const noexcept { return is_over() && state != State::unknown; }
  [[nodiscard]] bool asked_to_end() const noexcept { return unconfirmed >= Request::commit; }
  /// Whether the capture lacks a message of that connection, or of one that may have replaced it.
  [[nodiscard]] bool is_lossy() const noexcept {
    return witness && (witness->state == TxnWitness::State::lossy ||
                       (witness->lossy_opened_ns != nullptr && *witness->lossy_opened_ns > witnessed_ns));
  }
  /// Whether the capture would have an EndTxn that was sent now.
  [[nodiscard]] bool is_watched(std::int64_t now_ns) const noexcept {
    return witness && !is_lossy() &&
           (witness->state == TxnWitness::State::open || now_ns < witness->closed_ns + TxnWitness::reconnect_ns);
  }
  /// The same, or the producer has gone.
  [[nodiscard]] bool is_unbroken(std::int64_t now_ns) const noexcept {
    return is_watched(now_ns) || (witness && !is_lossy() && witness->state == TxnWitness::State::closed);
  }
  /// Whether InitProducerId, by granting `granted` for the same producer id, shows that the coordinator has aborted it.
  ///
  /// The coordinator raises the epoch to abort an open transaction, responds with CONCURRENT_TRANSACTIONS, and raises
  /// it again for the retry. So an epoch that no request accounts for is an abort. With KIP-890 it may as well be a
  /// commit, unless the transaction delayed the request. Kafka 4.0.0 then skips two epochs (KAFKA-19367), and more
  /// than that belong to later transactions. (TransactionCoordinator.prepareInitProducerIdTransit)
  [[nodiscard]] bool is_fenced_by(std::int16_t granted) const noexcept {
    const std::int32_t skipped = granted - epoch - std::max(inits, 1);
    return skipped > 0 && (!end_raises_epoch || (delayed_init && skipped <= 2));
  }
  /// Whether the capture had its coordinator, and yet may have missed how it ended.
  [[nodiscard]] bool is_in_doubt() const noexcept {
    if (state == State::unknown) return witness || fenced_at.packet != 0;
    if (is_over() || !witness) return false;
    return is_lossy() || (state == State::ending && witness->state != TxnWitness::State::open);
  }
};

/// Writes of one client to one partition that end together. Without an acknowledged one, it has no offsets.
/// Offsets that a transaction has committed for a group count as writes without a partition or records.
struct TxnWrites : TxnSpan {
  std::shared_ptr<Transaction> transaction;  ///< In which they were sent.
  Ref<Partition> partition;
  Ref<Client> client;
  Ref<Server> server;
  std::uint64_t serial = 0;
  std::int64_t records = 0;  ///< Those that were acknowledged, each once.
  std::int64_t sent_ns = 0;  ///< Of the first.
  bool adjacent = true;      ///< There is no room for a marker between them.
};

}  // namespace kparse::model
