// SPDX-License-Identifier: MIT
// Events to the story of each producer.
#pragma once

#include <deque>
#include <limits>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "analysis/common/topic_labels.h"
#include "kparse/analysis/analyzer.h"
#include "kparse/analysis/transactions.h"
#include "model/producers/holds.h"
#include "model/producers/transactions.h"

namespace kparse::analysis::txns {

/// How much may still be kept, of all producers together.
struct Budget {
  Quota producers, transactions, rows, faults, markers;
};

class TxnObserver final : public Analyzer {
 public:
  explicit TxnObserver(Model&);
  TxnObserver(Model&, const Budget&);

  void snapshot(Summary& summary) const override { TxnObserver(*this).finish(summary); }
  void finish(Summary&) override;

  Wants wants() const noexcept override { return Wants::batches | Wants::offsets; }
  void begin_request(const ConversationInfo&, const Request&) override { last_ = std::max(last_, context_.at, earlier); }
  void begin_response(const ConversationInfo&, const Response&) override { last_ = std::max(last_, context_.at, earlier); }
  void on_offset_commit(const OffsetCommit&) override;
  void on_batch(const BatchSeen&) override;
  void on_gap(const ConversationInfo&, const Gap&) override;
  void on_resync(const ConversationInfo&, Side, std::uint64_t) override;

 private:
  static constexpr std::size_t max_people = 64, max_groups = 64, max_gaps = 100'000;
  using Shared = std::shared_ptr<const model::Transaction>;
  /// What a producer did under one of the model's numbers.
  struct Row {
    std::size_t producer = 0;
    std::uint64_t series = 0;
    Shared undecided;                ///< Null once it has an outcome.
    std::uint64_t first_serial = 0;  ///< Of its first Piece.
    Txn txn;
  };
  /// Acknowledged writes or offsets that wait for their outcome, which need not be that of the row that sent them.
  struct Piece {
    std::uint64_t row = 0;
    PartitionKey key;
    TxnPartition writes;
    std::vector<TxnOffset> offsets;
    Stamp first, at;
  };
  /// A produced batch that waits for its offset.
  struct Sent {
    std::size_t producer = 0;
    PartitionKey key;
    Shared transaction;
    std::uint64_t bytes = 0;
  };

  void on_request(const model::TxnRequested&);
  void on_response(const model::TxnResponded&);
  void on_sent(const model::ProducerSent&);
  void on_appended(const model::Appended&);
  void on_rejected(const model::BatchRejected&);
  void on_ended(const model::TxnEnded&);
  void on_hold(const model::HoldEnded&);
  void on_joined(const model::TopicsJoined& t) { former_[t.kept.index] = t.merged.index; }
  /// Adds its history if it has none. Null for null, and beyond the limit.
  Producer* producer(const model::Producer*);
  void lost(const ConversationInfo&, Side, std::int64_t shown_ns);
  void answered();
  void sort_gaps();
  /// Whether bytes of the producer's connections may have been lost before `to_ns` and after `from_ns`. It needs
  /// sort_gaps().
  [[nodiscard]] bool may_lack(const Producer&, std::int64_t from_ns, std::int64_t to_ns) const;
  void doubt(Producer&) const;
  void met(Producer&);
  /// Null if the transaction is, or has no row.
  Row* find_row(const Shared&);
  /// Adds the row if there is none. Null beyond the limit.
  Row* row_of(std::size_t producer, std::uint64_t number, const model::Transaction&);
  /// The row of the current message's transaction, which begins with this request unless it has an earlier one.
  Txn* add_step(const model::Producer&, const Stamp& first, const Stamp& at, bool by_broker = false);
  /// The piece that the current acknowledgement has joined, or null.
  Piece* piece_of(const PartitionKey&, const Stamp& first, const Stamp& at);
  PartitionKey key_for(const TopicRef& t, std::int32_t partition) { return {number_of(topics_.of(t)), partition}; }
  /// The key that the partition had before its topic's name and id were joined.
  [[nodiscard]] PartitionKey former(const PartitionKey& key) const {
    const auto it = former_.find(key.topic);
    return {it != former_.end() ? it->second : key.topic, key.partition};
  }
  auto find_partition(std::map<PartitionKey, TxnPartition>& rows, const PartitionKey& key) const {
    const auto it = rows.find(key);
    return it != rows.end() ? it : rows.find(former(key));
  }
  TxnPartition* part(Txn&, const PartitionKey&);
  /// Adds to a producer's partitions or epochs, within the limit for all producers.
  template <class T>
  void note(std::set<T>& list, const std::type_identity_t<T>& item) {
    if (!list.contains(item) && list_quota_.take()) list.insert(item);
  }
  void fault(Producer&, Txn*, std::string_view call, std::int16_t error);
  void set_outcome(Txn&, const model::TxnEnded&);
  static void merge(TxnPartition& into, const TxnPartition& from);
  void merge(Txn& into, Txn&& from);
  void merge(Txn& into, Piece&& from);
  /// Moves the rows to their producers.
  void list_rows();
  static void merge_partitions(Producer&, const TopicLabels&);
  static void match_markers(Producer&, const TopicLabels&);

  Budget budget_;
  Model& model_;
  Quota held_quota_{model_.budget().rows(100'000)};
  Quota list_quota_{model_.budget().rows(1'000'000)}, people_quota_{model_.budget().rows(200'000)};
  model::Topics& topics_ = model_.part<model::Topics>();
  model::Producers& identities_ = model_.part<model::Producers>();
  const model::Connections& context_ = model_.part<model::Connections>();
  const model::Transactions& outcomes_ = model_.part<model::Transactions>();
  std::deque<Producer> producers_;
  std::map<std::uint64_t, Row> rows_;      ///< By number.
  std::map<std::uint64_t, Piece> pieces_;  ///< By model::TxnWrites::serial.
  model::Slot<model::Producer, std::size_t> histories_{model_};  ///< Places in `producers_`.
  model::PerWrite<Sent> sent_{model_};
  std::map<TopicNumber, TopicNumber> former_;
  std::set<std::tuple<std::int64_t, PartitionKey, std::int64_t>> markers_;  ///< Those that were fetched.
  /// Bytes that the capture lacks were on the wire after `from` and before `to`.
  struct Lost {
    std::int64_t from, to;
  };
  std::map<std::uint64_t, std::vector<Lost>> gaps_;  ///< by conversation
  std::size_t gap_count_ = 0;
  /// The last that a producer said on a connection, and heard.
  struct Met {
    std::int64_t asked = std::numeric_limits<std::int64_t>::min();
    std::int64_t answered = asked;
  };
  model::PerConnection<Met> met_at_{model_};
  std::vector<Held> held_;
  Stamp last_;
};

}  // namespace kparse::analysis::txns
