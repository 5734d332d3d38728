// SPDX-License-Identifier: MIT
// The part of the model that reads the outcomes of transactions from Fetch responses.
#pragma once

#include <vector>

#include "model/cluster/partitions.h"
#include "model/producers/log_cursor.h"

namespace kparse::model {

class FetchedOutcomes;

/// A marker, a list of aborted transactions, or a delivery to a read_committed consumer has decided fetched batches.
/// It recurs for each reader.
struct OutcomeFetched {
  using Source = FetchedOutcomes;
  Ref<Partition> partition;
  TxnSpan batches;  ///< For a marker without fetched batches, only the producer id is set.
  bool committed = false;
  std::int16_t marker_epoch = -1;
  std::int64_t marker_offset = -1;  ///< -1 if the evidence is no marker.
  std::int64_t marker_ms = -1;      ///< Its timestamp, by the broker's clock.
};

class FetchedOutcomes final : public Part, public Channels<OutcomeFetched> {
 public:
  explicit FetchedOutcomes(Model& model);

  [[nodiscard]] Wants wants() const noexcept override { return Wants::batches | Wants::fetches; }
  void on_batch(const BatchSeen& seen) override {
    if ((seen.via == Via::fetch || seen.via == Via::share_fetch) &&
        (seen.batch.transactional || seen.batch.control || followed_ > 0))
      read(seen);
  }

 private:
  struct Reading {
    Ref<Partition> partition;
    LogCursor cursor;
  };
  struct Delivered {
    Ref<Partition> partition;
    TxnSpan batch;
    bool control;
  };

  void read(const BatchSeen& seen);
  void on_fetched(const Fetched& fetched);
  void on_closed(const Closed& closed) { forget(closed.connection); }
  void forget(const Connection& on);

  const Connections& traffic_;
  Partitions& partitions_;
  PerConnection<std::map<std::uint32_t, Reading>> readings_;  ///< By the partition's index.
  const std::size_t max_followed_;
  std::size_t followed_ = 0;  ///< The open transactions in all cursors.

  // The transactional batches of one response, which all come before its partitions.
  std::vector<Delivered> delivered_;
  std::size_t next_delivered_ = 0;
  std::pair<std::uint64_t, std::uint64_t> response_;  ///< Its connection and count.
};

}  // namespace kparse::model
