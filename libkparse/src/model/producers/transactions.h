// SPDX-License-Identifier: MIT
// The part of the model that decides the outcome of transactional writes. Every command takes it from here.
//
// An EndTxn response does not say which writes it ends, and the capture may lack earlier ones. So it decides only the
// writes that were sent while the capture had the producer's connection to its coordinator, or, from version 5 on, all
// of its epoch (KIP-890). Other writes wait for evidence from their log, and without any their outcome is unknown.
#pragma once

#include <memory>

#include "model/producers/fetched_outcomes.h"
#include "model/producers/sequences.h"

namespace kparse::model {

class Transactions;

/// Writes of one client to one partition that end together. Without an acknowledged one, it has no offsets.
struct TxnWrites : TxnSpan {
  Ref<Partition> partition;
  Ref<Client> client;
  Ref<Server> server;
  std::uint64_t serial = 0;
  std::int64_t records = 0;  ///< Those that were acknowledged, each once.
  std::int64_t sent_ns = 0;  ///< Of the first.
  bool adjacent = true;      ///< There is no room for a marker between them.
};

/// Evidence of how a transaction has ended. Other evidence of the same one may follow, but a write is decided once.
struct TxnEnded {
  using Source = Transactions;
  enum class Evidence : std::uint8_t {
    end_txn,
    fenced,  ///< The coordinator has aborted it for a newer epoch, and no commit can have come before.
    written_marker,
    fetched,
  };

  const Producer& producer;
  Evidence evidence;
  bool committed;
  const TxnResponded* response = nullptr;   ///< For end_txn and written_marker.
  const OutcomeFetched* fetched = nullptr;  ///< Null if it is from an earlier message, whose topic had no name yet.
  std::int16_t open_epoch = -1;             ///< Not negative if it is the transaction that the producer had open.
  std::vector<TxnWrites> writes = {};
};

class Transactions final : public Part, public Channels<TxnEnded> {
 public:
  explicit Transactions(Model& model);

  /// The TxnWrites::serial that the current Appended record has joined, or 0.
  [[nodiscard]] std::uint64_t appended_serial() const noexcept { return appended_serial_; }

  void expire(std::int64_t before_ns) override;
  void on_gap(const ConversationInfo& /*c*/, const Gap& gap) override {
    if (!gap.cut) lose_requests();
  }
  void on_resync(const ConversationInfo& /*c*/, Side /*from*/, std::uint64_t /*skipped*/) override { lose_requests(); }

 private:
  /// A connection for as long as the capture lacks none of its messages.
  struct Witness {
    Ref<Server> server;
    std::int64_t since_ns = never_ns;
    bool from_syn = false;
    bool closed = false;  ///< By a client that had no reason to connect again.
    bool broken = false;
    std::map<std::int64_t, std::int64_t> markers_since_ns = {};  ///< By producer id: it has had all since then.
  };
  using Place = std::pair<std::uint32_t, std::uint64_t>;  ///< The partition's key and Client::number.
  struct State {
    // The open transaction.
    std::map<Place, TxnWrites> open;
    std::shared_ptr<Witness> witness;
    std::int64_t since_ns = never_ns;   ///< Earlier writes may belong to another.
    std::int64_t begun_ns = INT64_MAX;  ///< When a broker first accepted a part of it.
    std::int32_t commits = 0;           ///< Requests to commit it that may have been carried out.
    std::int16_t epoch = -1;
    bool only_granted = false;  ///< `witness` has had InitProducerId, and no request since.
    bool moved = false;         ///< The producer was sent to another coordinator.
    std::optional<std::pair<TxnCall::Kind, bool>> unconfirmed;  ///< The newest request, with TxnCall::committed.

    /// The other writes, by epoch, partition key, last offset and client.
    std::map<std::tuple<std::int16_t, std::uint32_t, std::int64_t, std::uint64_t>, TxnWrites> loose;
    std::int16_t missed_epoch = -1;  ///< The capture may lack an EndTxn of this epoch.
    bool adds_itself = false;        ///< Its newest write added its partition to the transaction (KIP-890).
    bool unnamed = false;            ///< The topic of its newest write had no name.

    [[nodiscard]] bool is_unbroken() const noexcept { return witness && !witness->broken && !moved; }
    [[nodiscard]] bool is_watched() const noexcept { return is_unbroken() && !witness->closed; }
    [[nodiscard]] bool is_ending() const noexcept { return unconfirmed && unconfirmed->first == TxnCall::Kind::end; }
  };
  struct InFlight {
    Ref<Producer> producer;
    TxnSpan batch;
  };

  // In transactions.cpp: the producer's own requests.
  const std::shared_ptr<Witness>& witness();
  void lose_requests();
  void on_closed(const Closed& closed);
  void on_requested(const TxnRequested& request);
  void adopt_writes(State& state);
  void on_responded(const TxnResponded& response);
  void on_refused(State& state, const TxnResponded& response);
  void fence(const Producer& producer, State& state);
  void on_sent(const ProducerSent& sent);
  void on_appended(const Appended& appended);
  [[nodiscard]] std::uint32_t key_of(const Partition& partition) const noexcept;
  /// Null if there is no room for another.
  [[nodiscard]] TxnWrites* open_writes(State& state, const Place& place, const TxnWrites& first);
  void add_loose(State& state, TxnWrites writes);
  /// The open transaction's writes need not end together after all.
  void separate(State& state);
  void take_open(State& state, TxnEnded& ended);
  void take_epoch(State& state, std::int16_t epoch, std::vector<TxnWrites>* taken = nullptr);

  // In transaction_logs.cpp: evidence from the logs.
  void on_markers(const TxnResponded& response);
  [[nodiscard]] static bool has_written(const State& state, std::int16_t epoch, std::int64_t before_ns) noexcept;
  void on_outcome(const OutcomeFetched& fetched);
  void apply(State& state, const OutcomeFetched& fetched, TxnEnded& ended);
  void end_by_marker(State& state, std::int16_t marker_epoch, bool ends_open, TxnEnded& ended);
  void join(const PartitionsJoined& partitions);

  const Connections& traffic_;
  Partitions& partitions_;
  Producers& producers_;
  const Sequences& sequences_;
  Slot<Producer, State> states_;
  PerConnection<std::shared_ptr<Witness>> witnesses_;
  PerWrite<InFlight> in_flight_;
  /// Evidence about a topic id whose writes have its name, or the reverse, until the two are paired.
  Slot<Partition, std::vector<std::pair<Ref<Producer>, OutcomeFetched>>> unpaired_;
  /// The partitions that have had writes. After a join, with the merged one, whose key stays in use.
  Slot<Partition, Ref<Partition>> written_as_;
  const std::size_t max_kept_;
  Quota open_quota_, loose_quota_;
  std::size_t open_count_ = 0, loose_count_ = 0, unpaired_count_ = 0;
  std::uint64_t serials_ = 0, appended_serial_ = 0;
};

}  // namespace kparse::model
