// SPDX-License-Identifier: MIT
// The part of the model that knows idempotent producers, their transactional ids, and the steps of their transactions.
#pragma once

#include <map>
#include <tuple>

#include "model/cluster/partitions.h"

namespace kparse::model {

class Producers;
struct Producer;

struct TransactionalId : Entity {
  static Registry& registry(Model& model);

  std::string key;
  std::string name;
  std::uint32_t cluster = 0;
  const Producer* producer = nullptr;  ///< The one that used it last, if any.
};

/// A producer id. Clusters that the capture does not tell apart may have given it to several transactional ids, and
/// those are different producers.
struct Producer : Entity {
  static Registry& registry(Model& model);

  std::uint32_t cluster = 0;
  std::int64_t id = -1;
  Ref<TransactionalId> transactional_id;
  bool only_markers = false;  ///< It is known only from fetched markers, so its transactional id is not.
};

/// Whether this error code says that the producer's epoch has been replaced.
[[nodiscard]] bool fences_producer(std::int16_t error) noexcept;

/// A request about a transaction or a producer id, other than one that only verifies.
struct TxnRequested : Origin {
  using Source = Producers;
  const TxnCall& call;
  const TransactionalId* transactional_id;  ///< Null if it has none.
  const Producer* producer;                 ///< Likewise, and for WriteTxnMarkers.

  /// Whether a leader adds a partition on behalf of the producer (KIP-890).
  [[nodiscard]] bool is_by_broker() const noexcept {
    return call.kind == TxnCall::Kind::add_partitions && call.version >= 4 &&
           connection.client_id.starts_with("AddPartitionsManager-");
  }
};

/// Its response. For InitProducerId, `producer` is the one that had the transactional id until now.
struct TxnResponded : TxnRequested {
  const TxnAnswer& answer;
  const Producer* granted;  ///< The one that has got a new epoch from InitProducerId or EndTxn, or null.
};

/// A Produce request with a transactional id, whether or not its batches were captured.
struct TxnWriting : Origin {
  using Source = Producers;
  const TransactionalId& transactional_id;
};

/// A partition of such a request has got its offset.
struct TxnWritten : TxnWriting {
  const Partition& partition;
  std::int64_t offset;
};

class Producers final : public Part, public Channels<TxnRequested, TxnResponded, TxnWriting, TxnWritten> {
 public:
  explicit Producers(Model& model);

  // The producer that the current message refers to. Null beyond the limit, and for a negative id.
  const Producer* of(std::string_view transactional_id, std::int64_t id) { return get(named(transactional_id), id); }
  const Producer* of(const BatchSent& sent) { return get(writer(), sent.batch.producer_id); }
  const Producer* of_marker(std::int64_t id);
  /// Null if the current cluster has had no such id.
  [[nodiscard]] const TransactionalId* find(std::string_view name) const { return names_.find(key(name)); }
  /// The newest producer with this id in the current cluster, or null.
  [[nodiscard]] const Producer* find(std::int64_t id) const;
  /// That of the current Produce request or response, or null.
  [[nodiscard]] const TransactionalId* writer() const noexcept;

  /// Whether this error code of the current response has made a transaction wait for less than a second. That is normal
  /// while the markers of the previous one are written, or its coordinator moves. Lint and incidents both excuse it.
  /// They also excuse GROUP_ID_NOT_FOUND for a member that leaves, which is fatal for any other, and
  /// OUT_OF_ORDER_SEQUENCE_NUMBER soon after the refusal of an earlier batch, which leaves a gap until its retry.
  [[nodiscard]] bool is_excused(std::int16_t code) const noexcept;

  [[nodiscard]] Wants wants() const noexcept override { return Wants::transactions | Wants::groups; }
  void expire(std::int64_t before_ns) override;
  void on_transactional_id(std::string_view name) override;
  void on_group_call(const GroupCall& call) override;
  void on_txn_call(const TxnCall& call) override;
  void on_txn_answer(const TxnCall& call, const TxnAnswer& answer) override;

 private:
  friend TransactionalId;
  friend Producer;

  [[nodiscard]] std::string key(std::string_view name) const;
  const TransactionalId* named(std::string_view name);
  [[nodiscard]] bool asks_to_wait(std::int16_t code) const noexcept;
  Producer* get(const TransactionalId* name, std::int64_t id);
  void on_appended(const Appended& appended);
  void follow_refusals(const Appended& appended);
  void follow_wait(const Entity* subject, std::int16_t error);

  const Connections& traffic_;
  Table<TransactionalId> names_;
  Pool<Producer> producers_;
  std::map<std::tuple<std::int64_t, std::uint32_t, const TransactionalId*>, Producer*> by_key_;
  std::map<std::pair<std::int64_t, std::uint32_t>, Producer*> newest_;  ///< By id and cluster.
  PerRequest<Ref<TransactionalId>> writers_;
  PerRequest<bool> leaves_;
  /// Since when each partition or transactional id has got CONCURRENT_TRANSACTIONS.
  PerConnection<std::map<Ref<Entity>, std::int64_t>> waits_;
  PerConnection<std::map<Ref<Entity>, std::int64_t>> refusals_;  ///< Since when each partition has had no success.
  std::pair<std::uint64_t, std::uint64_t> bad_sequence_;  ///< Like `long_wait_`, for one that this does not explain.
  Quota wait_quota_{10'000};
  std::pair<std::uint64_t, std::uint64_t> long_wait_;  ///< The newest response with one: its connection and count.
};

}  // namespace kparse::model
