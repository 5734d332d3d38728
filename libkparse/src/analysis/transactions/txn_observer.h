// SPDX-License-Identifier: MIT
// Events to the story of each producer.
#pragma once

#include <deque>
#include <limits>
#include <map>
#include <set>
#include <span>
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
  void on_unanswered(const ConversationInfo&, std::uint64_t serial) override;
  void on_gap(const ConversationInfo&, const Gap&) override;
  void on_resync(const ConversationInfo&, Side, std::uint64_t) override;

 private:
  static constexpr std::size_t max_people = 64, max_gaps = 100'000;
  /// A produced batch that waits for its offset.
  struct Sent {
    std::size_t producer = 0;
    std::ptrdiff_t transaction = -1;  ///< -1: none
    std::uint64_t bytes = 0;
  };
  /// How the model has decided a transaction.
  struct Ending {
    std::uint64_t number = 0;  ///< 0: it has not.
    Outcome outcome = Outcome::unknown;
    bool by_marker = false;
    Stamp first, at;
    std::int64_t marker_offset = -1;
    std::int64_t ended_ns = -1;  ///< Of a fetched marker, by the broker's clock.
  };
  /// Acknowledged writes that are counted in a row, but are not known to end with it. A row has all that a producer
  /// did between two ends in the capture, and the capture may lack ends.
  struct Piece {
    std::size_t producer = 0, row = 0;
    PartitionKey key;
    TxnPartition writes;
    Stamp first, at;
    Ending ending;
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
  [[nodiscard]] std::uint64_t gaps_of(const Producer&) const;
  void idle(Producer&);
  void lost(const ConversationInfo&, Side, std::int64_t shown_ns);
  void answered();
  void sort_gaps();
  /// Whether bytes of the producer's connections may have been lost before `to_ns` and after `from_ns`. It needs
  /// sort_gaps().
  [[nodiscard]] bool may_lack(const Producer&, std::int64_t from_ns, std::int64_t to_ns) const;
  void doubt(Producer&) const;
  void met(Producer&);
  Txn* current(Producer&) noexcept;
  /// The open transaction of that epoch, or a new one that begins with the frame at hand.
  Txn* open(Producer&, std::int16_t epoch, const Stamp& first, const Stamp& at, bool by_broker = false);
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
  TxnPartition* part(Producer&, Txn&, const PartitionKey&);
  /// From the first of the producer's transactions that has this partition to the one after the last.
  [[nodiscard]] std::pair<std::size_t, std::size_t> transactions_with(const Producer&, const PartitionKey&) const;
  /// Adds to a producer's partitions or epochs, within the limit for all producers.
  template <class T>
  void note(std::set<T>& list, const std::type_identity_t<T>& item) {
    if (!list.contains(item) && list_quota_.take()) list.insert(item);
  }
  void fault(Producer&, Txn*, std::string_view call, std::int16_t error);
  /// The transaction that this EndTxn is for, or null.
  Txn* ended_by(Producer&, const model::TxnResponded&);
  Txn* end(Producer&, const model::TxnResponded&);
  /// Its producer was fenced, but may have committed it before.
  void fence(Producer&, Txn&);
  void add_write(const Sent&, const model::Appended&, TxnPartition& row);
  static void set_ending(Producer&, Txn&, const Ending&);
  /// Gives the remaining pieces rows of their own, unless they end with the one that has them.
  void split_rows(const TopicLabels&);
  void split(Producer&, Txn row, std::span<const Piece* const>, const TopicLabels&);
  static void merge(TxnPartition& into, const TxnPartition& from);
  static std::uint64_t& counter(Producer&, Outcome) noexcept;
  void close(Producer&, Txn&, Outcome);
  void init(const model::TxnResponded&);
  void marker(std::int64_t id, std::int16_t epoch, std::int16_t type, const PartitionKey&, std::int64_t offset);
  static void merge_partitions(Producer&, const TopicLabels&);
  static void match_remaining_markers(Producer&, const TopicLabels&);

  Budget budget_;
  Model& model_;
  Quota held_quota_{model_.budget().rows(100'000)};
  Quota list_quota_{model_.budget().rows(1'000'000)}, people_quota_{model_.budget().rows(200'000)};
  model::Topics& topics_ = model_.part<model::Topics>();
  model::Producers& identities_ = model_.part<model::Producers>();
  const model::Connections& context_ = model_.part<model::Connections>();
  const model::Transactions& outcomes_ = model_.part<model::Transactions>();
  std::deque<Producer> producers_;
  std::multimap<std::uint64_t, Piece> pieces_;  ///< By model::TxnWrites::serial.
  std::uint64_t endings_ = 0;
  model::Slot<model::Producer, std::size_t> histories_{model_};  ///< Places in `producers_`.
  model::PerWrite<Sent> sent_{model_};
  // In the copy for a snapshot, these two point into the original, and are not used.
  model::PerRequest<Producer*> ends_{model_};  ///< Of EndTxn requests.
  /// See transactions_with().
  std::map<std::pair<const Producer*, PartitionKey>, std::pair<std::size_t, std::size_t>> spans_;
  std::map<TopicNumber, TopicNumber> former_;
  std::map<std::tuple<std::int64_t, PartitionKey, std::int64_t>, bool> markers_;  ///< already told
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
