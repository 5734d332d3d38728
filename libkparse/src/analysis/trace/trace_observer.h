// SPDX-License-Identifier: MIT
// Events to the ways of records.
#pragma once

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "analysis/common/topic_labels.h"
#include "analysis/trace/clients.h"
#include "analysis/trace/delay_join.h"
#include "analysis/trace/offset_sink.h"
#include "analysis/trace/origin.h"
#include "analysis/trace/record_choice.h"
#include "analysis/trace/totals.h"
#include "protocol/dump/record_match.h"
#include "kparse/analysis/analyzer.h"
#include "kparse/analysis/trace.h"
#include "base/support/saturate.h"
#include "kparse/value_decoder.h"
#include "analysis/common/transaction_outcomes.h"
#include "model/consumers/aborted_batches.h"
#include "model/consumers/acquired_records.h"
#include "model/fate/fetch_evidence.h"
#include "model/producers/sequences.h"

namespace kparse::analysis::trace {

/// What was asked for: a record's key or trace id.
struct Marked {
  PartitionKey partition;
  std::int64_t offset = -1;  ///< of a record that waits for its answer: its place in `written`
  std::size_t written = ~std::size_t{0};
  std::uint32_t mark = 0;
};

class TraceObserver final : public Analyzer {
 public:
  TraceObserver(Model&, const Options&, std::optional<RecordChoice> choice = {});

  // With Options::delays_only the result is Shard::delays, else Shard::trace.
  void snapshot(Summary& summary) const override { TraceObserver(*this).finish(summary); }
  void finish(Summary&) override;

  Wants wants() const noexcept override { return Wants::groups | Wants::fetches | Wants::share | Wants::batches; }
  void begin_request(const ConversationInfo&, const Request&) override;
  void begin_response(const ConversationInfo&, const Response&) override;
  void end_response(const ConversationInfo&, const Response&, const Error&) override;
  void on_records(const RecordsSeen&) override;
  /// With Options::delays_only, in place of on_records(). Not for the fetches of replicas.
  void on_offsets(const OffsetsSeen&);
  void on_group_call(const GroupCall&) override;
  void on_fetch_asked(const FetchAsked& asked) override { connection_->fetches.on_request(asked); }
  void on_fetch_answered(const FetchAnswered& answered) override { connection_->fetches.on_response(answered); }
  void on_gap(const ConversationInfo&, const Gap& gap) override { connections_[*context_.connection].fetches.on_loss(gap.from); }
  void on_partition_fetched(const PartitionFetched&) override;
  void on_share_acquired(const ShareAcquired&) override;

 private:
  friend struct RecordTaker;
  static constexpr std::uint32_t none = Totals::any_reader;

  struct Waiting {
    std::uint32_t count = 0;      ///< 0 once the response has given its result
    std::uint32_t listed = none;  ///< index into TraceSeen::written
    model::Attempt sent;
    Totals::Sent selected;
    std::shared_ptr<const Batch> batch;  ///< If it is listed: the header of the first, without its bytes.
  };
  struct Connection {
    std::uint32_t actor = none, reader = none;
    std::uint32_t broker = 0;  ///< as in Sighting
    model::FetchEvidence fetches;
  };
  /// An entry of TraceSeen::written whose fate depends on a transaction.
  struct Undecided {
    std::uint32_t listed;
    TransactionOutcomes::Writer writer;
  };
  struct Fetched {
    PartitionKey partition;
    std::int64_t from = -1, to = -1;
    bool shared = false;  ///< As in Read.
    std::optional<bool> acquired = {};
    std::uint32_t batch = none;  ///< Index into `batches_`.
  };

  void begin_frame();
  PartitionKey key_for(const TopicRef& t, std::int32_t partition) {
    has_topics_ = true;
    return {number_of(topics_.of(t)), partition};
  }
  std::uint32_t actor();
  void add_ranges(const PartitionKey&, std::span<const OffsetRange>);
  /// Takes `ranges_` as the offsets of this batch.
  void add_batch(const PartitionKey&, const RecordsSeen&, const Batch&);
  [[nodiscard]] Fate fate_at(const Fetched&, std::int64_t offset) const noexcept;
  void add_read(const Read&);
  void decide_transactions();
  void add_produced(const TopicRef&, const PartitionKey&, std::uint32_t count, std::int64_t timestamp,
                    const Batch& first = {});
  void on_appended(const model::Appended&);
  void add_fetched();
  void finish_lists(const std::vector<std::uint32_t>& actors_of_readers);
  [[nodiscard]] bool wanted(TopicNumber) const;
  [[nodiscard]] bool mark(const Record&, const DecodedValue& key, const std::string& trace_id, std::string& out) const;
  void add_mark(const PartitionKey&, std::int64_t offset, std::size_t written, std::string&& text);

  Model& model_;
  const model::Connections& context_ = model_.part<model::Connections>();
  Options options_;
  const TopicMatcher wanted_topics_{options_.topics};
  const RecordMatcher wanted_keys_{options_.keys, {}, {}};  ///< a copy for a snapshot does not use it
  std::optional<RecordChoice> choice_;
  std::shared_ptr<Scratch> scratch_ = std::make_shared<Scratch>();  ///< a copy for a snapshot does not use it
  std::shared_ptr<AcquiredRecords> acquired_ = std::make_shared<AcquiredRecords>();  ///< likewise
  std::shared_ptr<AbortedBatches> aborted_ = std::make_shared<AbortedBatches>();      ///< likewise
  model::Topics& topics_ = model_.part<model::Topics>();
  model::Partitions& partitions_ = model_.part<model::Partitions>();
  const model::Sequences& sequences_ = model_.part<model::Sequences>();
  Clients clients_;
  DelayJoin join_;
  Totals totals_{options_};
  TraceSeen seen_;
  model::PerConnection<Connection> connections_{model_};
  model::PerWrite<Waiting> waiting_{model_};
  std::map<std::string, std::uint32_t> mark_numbers_;
  std::vector<Marked> marked_;
  TransactionOutcomes outcomes_{2 * (options_.max_written + options_.max_read)};
  std::vector<Undecided> undecided_;
  std::uint64_t written_out_ = 0, read_out_ = 0, marked_out_ = 0;

  // The current frame.
  Connection* connection_ = nullptr;
  std::vector<Fetched> fetched_;
  std::vector<std::pair<Batch, model::FateEvidence>> batches_;  ///< Only their headers may be used.
  std::vector<OffsetRange> ranges_;  ///< of the current records field
  std::size_t trimmed_ = 0;  ///< entries of fetched_ that were compared with their fetch offset
  std::string share_group_;
  bool has_topics_ = false;  ///< Whether any result can refer to one.
};

}  // namespace kparse::analysis::trace
