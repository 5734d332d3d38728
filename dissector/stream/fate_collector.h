// SPDX-License-Identifier: GPL-2.0-or-later
// Collects, on the first pass, what other messages show about the fate of a message's records. See record_fate.h.
// Like the links, it stops at the preference kparse.max_linked_batches.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "kparse/events.h"
#include "model/fate/fetch_evidence.h"
#include "model/fate/resends.h"
#include "pdu.h"
#include "transaction_ends.h"

namespace kparse::dissector {

/// Of one record set in a Produce request or a Fetch response. It lives in Wireshark's file scope.
struct SetEvidence {
  std::uint32_t position = 0;              ///< In the message, from its size field.
  std::optional<std::int16_t> error = {};  ///< This and the next three are as in FateEvidence.
  std::int64_t fetch_offset = -1;
  bool repeated = false, has_offset = false;
  TransactionEnds::Membership transaction = {};
  const model::IdempotentBatch* idempotent = nullptr;
  std::uint64_t place = 0;  ///< A hash of the topic and the partition.
};

/// One for each connection. Its functions may throw std::bad_alloc.
class FateCollector : public Observer {
 public:
  explicit FateCollector(const ConversationInfo& connection) noexcept : connection_(connection) {}

  [[nodiscard]] Wants wants() const noexcept override { return Wants::fetches | Wants::transactions; }
  void on_transactional_id(std::string_view id) override { transactional_id_ = id; }
  void on_records(const RecordsSeen& records) override;
  void on_fetch_asked(const FetchAsked& asked) override { fetches_.on_request(asked); }
  void on_fetch_answered(const FetchAnswered& answered) override;
  void on_partition_fetched(const PartitionFetched& fetched) override;
  void on_txn_call(const TxnCall& call) override;
  void on_txn_answer(const TxnCall& call, const TxnAnswer& answer) override;
  void on_gap(const ConversationInfo& /*connection*/, const Gap& gap) override;
  void on_resync(const ConversationInfo& /*connection*/, Side /*from*/, std::uint64_t skipped) override;

 protected:
  /// "address:port".
  [[nodiscard]] std::string_view server() const noexcept { return connection_.server; }
  /// Call it after the message's batches were linked. `results` are those of a Produce response.
  void keep_evidence(const Pdu& message, const Frame& frame, std::span<const ProduceAnswered> results);

 private:
  struct Result {
    std::uint64_t place;
    std::int64_t offset;
    std::int16_t error;
  };

  void keep_sets(const Pdu& message, const Frame& frame);
  void describe_write(SetEvidence& set, const RecordsSeen& seen, const Pdu& message, const Frame& frame) const;
  void apply_results(const Exchange& exchange);
  [[nodiscard]] TransactionEnds::Key key_of(const TxnCall& call) const noexcept;

  const ConversationInfo& connection_;
  TransactionEnds::Losses losses_ = 0;
  model::FetchEvidence fetches_;

  // Of the current message.
  std::string transactional_id_;
  std::vector<RecordsSeen> record_sets_;
  std::vector<Result> place_results_;
  std::optional<TxnCall> answered_call_;
  TransactionEnds::Key answered_key_ = 0;
  bool call_succeeded_ = false;
  std::optional<bool> by_follower_;
};

}  // namespace kparse::dissector
