// SPDX-License-Identifier: MIT
// The part of the model that gathers the facts of failures, for findings and incidents alike. It uses only the traffic
// of the client that failed. model/core/explanation.h puts the facts into words.
#pragma once

#include <forward_list>
#include <map>
#include <memory>

#include "model/consumers/groups.h"
#include "model/core/failure.h"
#include "model/producers/producers.h"

namespace kparse::model {

class Failures final : public Part {
 public:
  explicit Failures(Model& model);

  /// For an error code of the current response, once all of that has been read. `topic` may be null.
  [[nodiscard]] Failure of_error(std::int16_t code, const Topic* topic, std::int32_t partition) const;
  /// For a connection that has ended. Nothing if it was idle or the client just left, and if the capture lacks bytes.
  [[nodiscard]] std::optional<Failure> of_close(const Connection& closed) const;
  /// Of the connection's SASL session (KIP-368). 0 if it has none, or if that is not known.
  [[nodiscard]] std::int64_t session_lifetime_ms(const Connection& on) const noexcept;

  void begin_response(const ConversationInfo& c, const Response& response) override;
  void on_unanswered(const ConversationInfo& c, std::uint64_t serial) override;
  void on_gap(const ConversationInfo& c, const Gap& gap) override;
  void on_offset_commit(const OffsetCommit& commit) override;
  void on_offset_listed(const OffsetListed& listed) override;
  void on_partition_fetched(const PartitionFetched& fetched) override;

 private:
  /// Of one client at one server.
  struct Successes {
    std::size_t server = 0;  ///< A hash of its address.
    std::uint32_t largest = 0;
    bool admitted = false;
  };
  struct OfClient {
    std::forward_list<Successes> servers;
    std::int64_t gap_ns = never_ns;
    std::size_t group = 0;  ///< The hash of the name of the newest one of which it was a member.
  };
  struct OfConnection {
    Successes* successes = nullptr;
    Ref<Client> owner;                      ///< Keeps `successes` valid if the client id changes.
    Successes own;                          ///< Used if the client is not known or has too many servers.
    std::unique_ptr<Exchange> interrupted;  ///< The oldest request that was waiting when it was closed.
    std::int64_t login_ns = 0, lifetime_ms = 0;
    std::int64_t acks_0_ns = never_ns;  ///< Of its newest write with acks=0.
  };
  struct Transaction {
    std::int64_t granted_id = -1, granted_epoch = -1, timeout_ms = -1;
    std::int64_t granted_ns = never_ns;
    std::int64_t begun_ns = never_ns, ending_ns = never_ns;  ///< Its first success, and its first EndTxn request.
  };
  struct Writer {
    Ref<TransactionalId> name;
    std::int64_t id = -1, epoch = -1;
  };
  struct Membership {
    std::int64_t generation = -1, timeout_ms = -1, heard_ns = never_ns;
    std::uint64_t connection = 0;
  };
  /// By Client::number, for a few clients.
  template <class T>
  using ByClient = std::map<std::uint64_t, T>;

  void on_txn_request(const TxnRequested& request);
  void on_txn_response(const TxnResponded& response);
  void on_writing(const TxnWriting& writing);
  void on_written(const TxnWritten& written);
  void on_sent(const BatchSent& sent);
  void on_group_response(const GroupResponse& response);

  void find_successes(const Connection& on, OfConnection& state);
  void read_lifetime(const Response& response, OfConnection& state);
  void interrupt(const Connection& on, const Exchange& request);
  void extend(Transaction& transaction) const;
  /// Null if the current response has this error already, or too many others.
  Failure* add_error(std::int16_t code, const Topic* topic = nullptr, std::int32_t partition = -1);
  void add_producer(Failure& failure, const Writer& writer) const;
  void add_member(Failure& failure, const Member* member, std::int32_t generation) const;
  [[nodiscard]] bool is_complete_since(std::int64_t time_ns) const noexcept;

  const Connections& traffic_;
  Partitions& partitions_;
  const Groups& groups_;
  ProgramSet lifetimes_;
  Slot<Client, OfClient> clients_;
  PerConnection<OfConnection> connections_;
  PerRequest<Writer> writers_;
  Slot<TransactionalId, ByClient<Transaction>> transactions_;
  Slot<Partition, ByClient<std::int64_t>> log_starts_;
  Slot<Member, Membership> members_;
  std::map<std::tuple<std::int16_t, const Topic*, std::int32_t>, Failure> errors_;  ///< Of the current response.
};

}  // namespace kparse::model
