// SPDX-License-Identifier: MIT
// The part of the model that numbers transactions and decides their outcomes. Every command takes both from here.
//
// An EndTxn response does not say which writes it ends, and the capture may lack earlier ones. So it decides only the
// writes that were sent while the capture had the producer's connection to its coordinator, or, from version 5 on, all
// of its epoch (KIP-890). Other writes wait for evidence from their log, and without any their outcome is unknown.
//
// - The connection to the coordinator counts as captured across a reconnection to the same broker within 5 s. Retries
//   and late responses count once.
// - A marker, in a Fetch response or in WriteTxnMarkers, decides the producer's earlier writes to that partition, as
//   far back as the capture rules out another marker. If their transaction is known, it decides all of that.
// - A Fetch response to a read_committed consumer decides its batches. They are aborted if it lists their transaction
//   as aborted, and otherwise committed.
// - A newer epoch ends the open transaction. It is fenced if InitProducerId skips an epoch, or if a step that only an
//   open transaction can take is refused for its epoch, unless it may have committed first.
//
// After a gap in the evidence, such as lost bytes or another coordinator, a new Transaction begins in the same series.
#pragma once

#include "model/producers/fetched_outcomes.h"
#include "model/producers/sequences.h"
#include "model/producers/transaction.h"

namespace kparse::model {

class Transactions;

/// Evidence of how a transaction has ended. Other evidence of the same one may follow, but a write is decided once.
struct TxnEnded {
  using Source = Transactions;
  enum class Evidence : std::uint8_t { end_txn, fenced, written_marker, fetched };

  const Producer& producer;
  Evidence evidence;
  bool committed;
  const TxnResponded* response = nullptr;   ///< For end_txn and written_marker.
  const OutcomeFetched* fetched = nullptr;  ///< Null if it is from an earlier message, whose topic had no name yet.
  /// Two numbers are two transactions, but one may stand for several with the same outcome. 0 if it is not known.
  std::uint64_t number = 0;
  bool is_first = false;                                 ///< No earlier evidence has had this number.
  std::vector<std::shared_ptr<Transaction>> whole = {};  ///< Those that are in it with all their steps.
  std::vector<TxnWrites> writes = {};
};

/// Where the current request, batch, response or committed offset belongs.
struct TxnStep {
  std::shared_ptr<const Transaction> transaction;  ///< Null if it is not known.
  std::uint64_t serial = 0;                        ///< The TxnWrites that an acknowledgement has joined, or 0.
};

class Transactions final : public Part, public Channels<TxnEnded> {
 public:
  explicit Transactions(Model& model);

  [[nodiscard]] const TxnStep& step() const noexcept { return step_; }
  /// False if it is over, or if bytes that the capture lacks may have had its end.
  [[nodiscard]] bool is_open(const Transaction& transaction) const noexcept;

  [[nodiscard]] Wants wants() const noexcept override { return Wants::offsets | Wants::segments; }
  void expire(std::int64_t before_ns) override;
  void on_offset_commit(const OffsetCommit& commit) override;
  void end_request(const ConversationInfo& c, const Request& request, const Error& error) override;
  void on_gap(const ConversationInfo& c, const Gap& gap) override;
  void on_resync(const ConversationInfo& /*c*/, Side /*from*/, std::uint64_t /*skipped*/) override { lose_requests(); }

 private:
  using Shared = std::shared_ptr<Transaction>;
  using Place = std::pair<std::uint32_t, std::uint64_t>;  ///< The partition's key and Client::number.
  static constexpr std::uint32_t offsets_key = UINT32_MAX - 1;

  /// A transaction with an outcome, of which later evidence may decide other parts.
  struct Decided {
    std::uint64_t number = 0, series = 0;
    bool committed = false;
    std::int64_t last_ns = never_ns;                     ///< When its newest known write was sent.
    std::map<std::uint32_t, std::int64_t> markers = {};  ///< By partition key: writes above this offset came later.
  };
  struct State {
    Shared current, previous;
    std::map<Place, TxnWrites> open;                    ///< Of `current`, while it is indivisible.
    std::map<Transaction::WritesKey, TxnWrites> loose;  ///< The other undecided writes.
    std::map<std::int64_t, Decided> decided;            ///< By the time of the first known step.
    std::int64_t forgotten_ns = never_ns;               ///< `decided` lacks some that began earlier.
    std::uint64_t offsets_serial = 0;                   ///< Of the loose offsets that further ones join.
    std::int16_t missed_epoch = -1;                     ///< The capture may lack an EndTxn of this epoch.
    bool adds_itself = false;  ///< Its newest write added its partition to the transaction (KIP-890).
    bool unnamed = false;      ///< The topic of its newest write had no name.

    /// The one in which a request was sent, or null.
    [[nodiscard]] Shared find(std::int16_t epoch, std::int64_t sent_ns) const;
  };
  struct InFlight {
    Ref<Producer> producer;
    Shared transaction;
    TxnSpan batch;
  };

  // In transactions.cpp: the producer's requests to its coordinator, and where one transaction gives way to the next.
  const std::shared_ptr<TxnWitness>& witness();
  std::int64_t& lossy_opened_ns();
  void lose_requests();
  void on_closed(const Closed& closed);
  /// Without `after_end`, the new one may be the rest of the current one.
  Transaction& begin(State& state, std::int16_t epoch, std::int64_t since_ns, bool after_end = false);
  /// The transaction of a step that does not go to the coordinator. Null if that is long over.
  Shared enter(State& state, std::int16_t epoch, std::int64_t sent_ns, bool adds_itself);
  void on_requested(const TxnRequested& request);
  [[nodiscard]] bool continues(State& state, Transaction::Request request);
  void on_responded(const TxnResponded& response);
  void on_ended(State& state, const Shared& transaction, const TxnResponded& response);
  void on_refused(State& state, const TxnResponded& response);
  void on_init(State& state, const TxnResponded& response);
  /// Ends the current transaction because there is a newer epoch. Without `shows_abort`, its outcome is unknown.
  void fence(const Producer& producer, State& state, bool shows_abort);

  // In transaction_writes.cpp: the undecided writes.
  void on_sent(const ProducerSent& sent);
  void on_appended(const Appended& appended);
  [[nodiscard]] std::uint32_t key_of(const Partition* partition) const noexcept;
  /// Null unless `first` belongs to the current transaction, that is indivisible, and there is room.
  [[nodiscard]] TxnWrites* open_writes(State& state, const TxnWrites& first);
  void add_loose(State& state, TxnWrites writes);
  [[nodiscard]] bool has_written(const State& state, const PartitionRef& added);
  [[nodiscard]] bool adopt_writes(State& state);
  /// Makes the open writes loose. With `divide`, they need not end together after all.
  void set_aside(State& state, bool divide = false);
  void take_whole(State& state, const Shared& transaction, TxnEnded& ended);
  void take_epoch(State& state, std::int16_t epoch, TxnEnded& ended);

  // In transaction_logs.cpp: evidence from the logs, and the numbers of decided transactions.
  void on_markers(const TxnResponded& response);
  void apply(State& state, const TxnResponded& response, TxnEnded& ended);
  void on_outcome(const OutcomeFetched& fetched);
  void apply(State& state, const OutcomeFetched& fetched, TxnEnded& ended);
  void end_by_marker(State& state, std::int16_t marker_epoch, bool ends_current, TxnEnded& ended);
  /// Gives the outcome to `ended.whole`, and a number to `ended`. Its first `marked` writes are followed by a marker.
  void conclude(State& state, TxnEnded& ended, std::size_t marked = 0);
  Decided& find_decided(State& state, const TxnEnded& ended, std::size_t marked, std::int64_t first_ns);
  void join(const PartitionsJoined& partitions);

  const Connections& traffic_;
  Partitions& partitions_;
  Producers& producers_;
  const Sequences& sequences_;
  Slot<Producer, State> states_;
  PerConnection<std::shared_ptr<TxnWitness>> witnesses_;
  std::map<std::size_t, std::int64_t> lossy_opened_ns_;  ///< See TxnWitness. By a hash of the host and the server.
  PerWrite<InFlight> in_flight_;
  /// Evidence about a topic id whose writes have its name, or the reverse, until the two are paired.
  Slot<Partition, std::vector<std::pair<Ref<Producer>, OutcomeFetched>>> unpaired_;
  /// The partitions that have had writes. After a join, with the merged one, whose key stays in use.
  Slot<Partition, Ref<Partition>> written_as_;
  const std::size_t max_kept_;
  Quota open_quota_, loose_quota_;
  std::size_t open_count_ = 0, loose_count_ = 0, unpaired_count_ = 0, decided_count_ = 0;
  std::uint64_t numbers_ = 0;        ///< For transactions and for TxnWrites::serial.
  std::int64_t lost_ns_ = never_ns;  ///< When the capture last lacked bytes of any connection.
  TxnStep step_;
};

}  // namespace kparse::model
