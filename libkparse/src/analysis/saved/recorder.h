// SPDX-License-Identifier: MIT
// Logs every event, for the details and for the trackers that need all connections of a server.
#pragma once

#include <array>
#include <bitset>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "analysis/saved/descriptions.h"
#include "analysis/saved/log_writer.h"
#include "analysis/saved/segment_pattern.h"
#include "kparse/analysis/parts.h"
#include "model/cluster/cluster_id.h"
#include "model/consumers/acquired_records.h"
#include "stream/frame/connection_map.h"

namespace kparse::analysis::parts {

class Recorder final : public Observer {
 public:
  Recorder(const AnalyzerOptions& analyzers, const Split& split, std::uint64_t max_bytes);

  /// Whether a part with these options needs more than ChangeRecorder saves.
  [[nodiscard]] static bool is_needed(const AnalyzerOptions& analyzers, const Split& split) noexcept {
    return analyzers.details || (analyzers.incidents && split.shards > 1);
  }
  /// See LogWriter::move_to().
  bool move_to(std::vector<std::string>& blocks) { return log_.move_to(blocks); }

  void on_clue(const model::NameClue& clue) { add(clue); }
  void on_described(const model::GroupDescribed& described) { add(descriptions_.event_for(described)); }

  [[nodiscard]] Wants wants() const noexcept override;
  void on_segment(const ConversationInfo& c, const SegmentSeen& segment) override;
  void on_tls_record(const ConversationInfo& c, const TlsRecordSeen& record) override;
  void on_conversation(const ConversationInfo& c) override;
  void on_other(const ConversationInfo& c, Side from, std::string_view what, Stamp at) override;
  void begin_request(const ConversationInfo& c, const Request& request) override;
  void begin_response(const ConversationInfo& c, const Response& response) override;
  void on_unanswered(const ConversationInfo& c, std::uint64_t serial) override { step(c, NoResponse{serial}); }
  void on_gap(const ConversationInfo& c, const Gap& gap) override { step(c, BytesMissing{gap.from, gap.cut, gap.at}); }
  void on_resync(const ConversationInfo& c, Side from, std::uint64_t /*skipped*/) override {
    step(c, BytesSkipped{from});
  }
  void on_close(const ConversationInfo& c, Stamp at) override;

  void on_topic_id(const TopicIdSeen& seen) override;
  void on_transactional_id(std::string_view id) override { add(TransactionalId{id}); }
  void on_acks(std::int16_t acks) override { add(Acks{acks}); }
  void on_long_poll(std::int32_t max_wait_ms, bool /*data_came*/) override { add(LongPoll{max_wait_ms}); }
  void on_throttle(std::int32_t ms) override { add(Throttle{ms}); }
  void on_error(const ErrorSeen& error) override { add(ErrorCode{error.code, error.group}); }
  void on_client_software(const ClientSoftwareSeen& software) override { add(software); }
  void on_limit(const LimitReached& limit) override { add(limit); }
  void on_records(const RecordsSeen& records) override;
  void on_produce_answered(const ProduceAnswered& answer) override { add(answer); }
  void on_group_call(const GroupCall& call) override { add(call); }
  void on_group_answer(const GroupCall& call, const GroupAnswer& answer) override { add(GroupExchange{call, answer}); }
  void on_offset_commit(const OffsetCommit& commit) override { add(commit); }
  void on_offset_fetched(const OffsetFetched& fetched) override { add(fetched); }
  void on_offset_listed(const OffsetListed& listed) override { add(listed); }
  void on_fetch_asked(const FetchAsked& fetch) override;
  void on_fetch_answered(const FetchAnswered& answer) override;
  void on_partition_fetched(const PartitionFetched& fetched) override { add(fetched); }
  void on_share_acquired(const ShareAcquired& acquired) override { add(acquired); }
  void on_share_acknowledged(const ShareAcknowledged& acknowledged) override { add(acknowledged); }
  void on_txn_call(const TxnCall& call) override { add(call); }
  void on_txn_answer(const TxnCall& call, const TxnAnswer& answer) override { add(TxnExchange{call, answer}); }
  void on_batch(const BatchSeen& seen) override;
  void on_broker(const BrokerSeen& broker) override { add(broker); }
  void on_coordinator(const CoordinatorTold& coordinator) override { add(coordinator); }
  void on_leader(const LeaderTold& leader) override { add(leader); }

 private:
  struct Logged {
    Ends ends;              ///< Its views are only compared by address.
    bool followed = false;  ///< It carries Kafka or TLS.
    bool abridged = false;  ///< See SegmentPattern. Never for undecrypted TLS, whose estimates need every segment.
    bool replica = false;
    SegmentPattern segments;
  };

  template <class T>
  void add(const T& event) {
    if (in_step_) log_.add(event);
  }
  template <class T>
  void step(const ConversationInfo& c, const T& event) {
    begin_step(c);
    add(event);
  }
  void begin_step(const ConversationInfo& c);

  const bool details_;
  const bool segments_;  ///< Only shards need them: a host has all connections of its servers.
  RecordOptions limits_;
  LogWriter log_;
  bool in_step_ = false;
  Stamp now_;
  FilteredPackets filtered_;
  /// The newest segment, if it was omitted. An event without a packet of its own needs its time.
  std::optional<std::pair<Step, NextSegment>> omitted_;
  std::optional<Step> shared_;  ///< The current step, if it has only a NextSegment so far.
  ConnectionMap<Logged> logged_;
  Logged* current_ = nullptr;
  std::set<std::array<std::uint8_t, 16>> named_;
  std::bitset<65'536> transactional_;  ///< By a hash of the partition.
  std::vector<trace::OffsetRange> ranges_;
  Scratch scratch_;
  AcquiredRecords acquired_;
  Descriptions descriptions_;
  model::ClusterIdReader cluster_ids_;
};

}  // namespace kparse::analysis::parts
