// SPDX-License-Identifier: MIT
// Which batches belong to aborted transactions, as a first reading of the input has shown.
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>

#include "analysis/records/record_out.h"
#include "kparse/analysis/transactions.h"
#include "model/cluster/placement.h"
#include "model/producers/log_cursor.h"

namespace kparse::analysis {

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

  [[nodiscard]] static Writer writer_of(const RecordsPlace& place, const Batch& batch);
  /// Without its producer.
  [[nodiscard]] static Writer writer_in(const TopicRef& topic, std::int32_t partition, std::string_view server);
  /// The producer is that of `batches`.
  void add(Writer writer, const model::TxnSpan& batches, bool committed);
  /// Call it after the last add(). The names of topics and clusters are known only then.
  void resolve(const TopicNames& names, model::Placement placement, std::span<const model::Model::Limit> limits);

  /// Committed, aborted or unknown. `offset` is that of any record in the transactional `batch`.
  [[nodiscard]] txns::Outcome of(const RecordsPlace& place, const Batch& batch,
                                 std::optional<std::int64_t> offset) const;
  /// The warning for records that were kept although their outcome is unknown.
  [[nodiscard]] std::string unknown_text(std::uint64_t records) const;

 private:
  enum class Scale : std::uint8_t { offset, sequence };
  struct Range {
    std::int64_t first = -1, last = -1;
    txns::Outcome outcome = txns::Outcome::unknown;
  };

  /// Ranges that overlap are joined. If they disagree, their outcome is unknown.
  void add(const Writer& writer, Scale scale, Range range);
  [[nodiscard]] Writer resolved(Writer writer) const;

  std::map<std::pair<Scale, Writer>, std::map<std::int64_t, Range>> ranges_;  ///< Then by Range::last.
  std::map<std::string, std::string> names_;                                  ///< By topic id.
  model::Placement placement_;
  std::size_t most_ranges_, size_ = 0;
  bool full_ = false;
};

}  // namespace kparse::analysis
