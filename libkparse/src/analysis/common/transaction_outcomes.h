// SPDX-License-Identifier: MIT
// Keeps the outcomes of transactions, so that batches which were seen earlier, or are read again, can be looked up.
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "kparse/analysis/topics.h"
#include "model/cluster/placement.h"
#include "model/fate/fate_evidence.h"
#include "model/producers/transactions.h"

namespace kparse::analysis {

using TransactionOutcome = model::FateEvidence::Transaction;

class TransactionOutcomes {
 public:
  /// One epoch of a producer in one partition.
  struct Writer {
    std::int64_t producer = -1;
    std::int16_t epoch = -1;
    std::int32_t partition = -1;
    std::string topic;    ///< Its name, or else its id.
    std::string cluster;  ///< Until resolve(), the server's address.

    std::strong_ordering operator<=>(const Writer&) const = default;
  };

  explicit TransactionOutcomes(std::size_t most_ranges = 0) : most_ranges_(most_ranges) {}

  /// Adds what the model decides from now on. This object must then stay in place while the model gets events.
  /// Until resolve(), a batch is found only under the server that got its transaction's first write to the partition.
  /// With `by_client`, which is for use without resolve(), the producer's host takes the place of that server.
  void follow(model::Model& model, bool by_client = false);
  [[nodiscard]] static Writer writer_in(const TopicRef& topic, std::int32_t partition, std::string_view server,
                                        std::int64_t producer = -1, std::int16_t epoch = -1);
  /// The producer is that of `batches`.
  void add(Writer writer, const model::TxnSpan& batches, bool committed);
  /// Call it after the model's last event, when it knows the names of topics and the clusters of servers.
  void resolve(const TopicNames& names, model::Placement placement);
  void clear() noexcept;

  /// `offset` is that of any record in a transactional batch. Without it, the batch's base sequence is used.
  [[nodiscard]] TransactionOutcome of(Writer writer, std::optional<std::int64_t> offset, std::int32_t sequence) const;
  /// It grows with every add().
  [[nodiscard]] std::uint64_t additions() const noexcept { return additions_; }
  /// Whether it lacks outcomes for want of room.
  [[nodiscard]] bool is_full() const noexcept { return full_; }
  [[nodiscard]] bool is_filling() const noexcept { return full_ || model::Expiry::is_filling(size_, most_ranges_); }

 private:
  enum class Scale : std::uint8_t { offset, sequence };
  struct Range {
    std::int64_t first = -1, last = -1;
    TransactionOutcome outcome = TransactionOutcome::unknown;
  };

  void on_fetched(const model::OutcomeFetched& fetched);
  void on_ended(const model::TxnEnded& ended);
  void add(const model::Partition& partition, std::string_view server, const model::TxnSpan& batches, bool committed);
  /// Ranges that overlap are joined. If they disagree, their outcome is unknown.
  void add(const Writer& writer, Scale scale, Range range);
  [[nodiscard]] Writer resolved(Writer writer) const;

  const model::Connections* traffic_ = nullptr;
  std::map<std::pair<Scale, Writer>, std::map<std::int64_t, Range>> ranges_;  ///< Then by Range::last.
  std::map<std::string, std::string> names_;                                  ///< By topic id.
  std::optional<model::Placement> placement_;
  std::size_t most_ranges_, size_ = 0;
  std::uint64_t additions_ = 0;
  bool full_ = false, by_client_ = false;
};

}  // namespace kparse::analysis
