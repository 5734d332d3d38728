// SPDX-License-Identifier: MIT
// Applies the filters to the results of groups, txns, trace and headers, whose analyzers see every message.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "analysis/pipeline/chooser.h"
#include "kparse/analysis/summary.h"
#include "model/network/connections.h"

namespace kparse::analysis {

/// The warning for filters that select messages but no record.
[[nodiscard]] std::string no_records_match(const PipelineOptions& options);

/// Removes the other producers and held partitions, and the partitions that those producers hold back.
void keep_producers(txns::TxnsSeen& seen, const std::function<bool(const txns::Producer&)>& has_producer,
                    const std::function<bool(const txns::Held&)>& has_held);

/// A group or producer is chosen if a selected message refers to it, and its row has the topic and the group.
class RowChoice final : public Observer {
 public:
  /// The references must outlive this object. `most_names` limits the groups and producers that it remembers.
  RowChoice(const PipelineOptions& options, model::Model& model, std::size_t most_names);

  /// Whether the filters other than those on topics and groups select the current message.
  [[nodiscard]] const bool& chosen() const noexcept { return chosen_; }
  /// Whether the filters select the current message's records of this topic.
  [[nodiscard]] bool selects(const TopicRef& topic) const { return chosen_ && criteria_.topic(topic); }
  /// Returns an observer that passes on all messages to `counter`, but only the selected records.
  [[nodiscard]] Observer& only_records_for(Observer& counter);
  /// Returns the observer to read into. `analyzers` must include this object, or the result of only_records_for().
  [[nodiscard]] Observer& in_front_of(Observer& analyzers);

  void apply(Summary& summary) const;
  /// Warns if apply() has left nothing, unless the summary says why.
  void warn_if_empty(const Summary& summary) const;

  void on_group(const GroupSeen& seen) override { note(groups_, seen.group); }
  void on_group_answer(const GroupCall& call, const GroupAnswer& /*answer*/) override { note(groups_, call.group); }
  void on_offset_commit(const OffsetCommit& commit) override { note(groups_, commit.group); }
  void on_share_acquired(const ShareAcquired& acquired) override { note(groups_, acquired.group); }
  void on_transactional_id(std::string_view id) override { note(transactional_ids_, id); }
  void on_txn_call(const TxnCall& call) override;
  void on_txn_answer(const TxnCall& call, const TxnAnswer& answer) override;
  void on_batch(const BatchSeen& seen) override { note_producer(seen.batch.producer_id); }

 private:
  /// Names and ids are unique only within a cluster of the model.
  using Names = std::set<std::pair<std::uint32_t, std::string>>;

  class RecordGate final : public ForwardingObserver {
   public:
    RecordGate(RowChoice& choice, Observer& counter) : ForwardingObserver(counter), choice_(choice) {}
    void on_records(const RecordsSeen& seen) override;
    void on_partition(const PartitionSeen& seen) override;
    void on_gap(const ConversationInfo& c, const Gap& gap) override;

   private:
    RowChoice& choice_;
  };

  void note(Names& names, std::string_view name);
  void note_producer(std::int64_t id);
  [[nodiscard]] bool has_room();
  [[nodiscard]] bool has(const groups::Group& group, const TopicLabels& labels) const;
  [[nodiscard]] bool has(const txns::Producer& producer, const TopicLabels& labels) const;
  [[nodiscard]] bool has_topic(const PartitionKey& key, const TopicLabels& labels) const;
  void apply(txns::TxnsSeen& seen) const;

  const PipelineOptions& options_;
  const Cluster& cluster_;
  const model::Connections& traffic_;
  const Criteria criteria_;
  const TopicMatcher topics_;
  std::optional<Chooser> chooser_;
  std::optional<RecordGate> gate_;
  bool chosen_ = true;
  bool any_records_ = false;
  std::size_t room_;
  bool full_ = false;  ///< Too many names were selected to remember them, so all count as selected.
  Names groups_, transactional_ids_;
  std::set<std::pair<std::uint32_t, std::int64_t>> producer_ids_;
};

}  // namespace kparse::analysis
