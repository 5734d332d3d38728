// SPDX-License-Identifier: MIT
// Which batches belong to aborted transactions, as a first reading of the input has shown.
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "analysis/records/record_out.h"
#include "kparse/analysis/transactions.h"
#include "model/cluster/placement.h"

namespace kparse::analysis {

class TransactionOutcomes {
 public:
  /// What the numbers of a range are. `log` is from markers and Fetch responses, `produced` from the producer's
  /// requests.
  enum class Scale : std::uint8_t { log_offset, log_sequence, produced_offset, produced_time };

  /// One epoch of a producer in one partition.
  struct Writer {
    std::int64_t producer = -1;
    std::int16_t epoch = -1;
    std::int32_t partition = -1;
    std::string topic;    ///< Its name, or else its id.
    std::string cluster;  ///< Until resolve(), the server's address.

    std::strong_ordering operator<=>(const Writer&) const = default;
  };
  struct Range {
    std::int64_t first = -1, last = -1;
    txns::Outcome outcome = txns::Outcome::unknown;
  };

  explicit TransactionOutcomes(std::size_t most_ranges = 0) : most_ranges_(most_ranges) {}

  [[nodiscard]] static Writer writer_of(const RecordsPlace& place, const Batch& batch);
  /// Ranges that overlap are joined. If they disagree, their outcome is unknown.
  void add(const Writer& writer, Scale scale, Range range);
  /// Call it after the last add(). The names of topics and clusters are known only then.
  void resolve(const TopicNames& names, model::Placement placement, const txns::TxnsSeen& seen);

  /// Committed, aborted or unknown. `offset` is that of any record in the transactional `batch`.
  [[nodiscard]] txns::Outcome of(const RecordsPlace& place, const Batch& batch,
                                 std::optional<std::int64_t> offset) const;
  /// The warning for records that were kept although their outcome is unknown.
  [[nodiscard]] std::string unknown_text(std::uint64_t records) const;

 private:
  [[nodiscard]] Writer resolved(Writer writer) const;
  void add_transaction(const txns::Producer& producer, const txns::Txn& txn, const TopicLabels& topics);

  std::map<std::pair<Scale, Writer>, std::map<std::int64_t, Range>> ranges_;  ///< Then by Range::last.
  std::map<std::string, std::string> names_;                                  ///< By topic id.
  model::Placement placement_;
  std::size_t most_ranges_, size_ = 0;
  bool full_ = false;
};

}  // namespace kparse::analysis
