// SPDX-License-Identifier: MIT
// Events to the numbers of `kparse report`.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <new>
#include <span>
#include <string>

#include "analysis/report/conversation.h"
#include "analysis/report/record_counter.h"
#include "analysis/report/tables.h"
#include "kparse/analysis/analyzer.h"
#include "stream/frame/connection_map.h"
#include "model/core/request_facts.h"
#include "model/network/connections.h"

namespace kparse::analysis::report {

/// The conventions that everybody knows, nothing of a user's.
[[nodiscard]] const HeaderRegister& no_register();

/// Counts the events of any number of conversations, on one thread at a time.
class ReportObserver final : public Analyzer, RoutineObserver {
 public:
  /// `names` must outlive the observer. `short_cuts`: see RecordCounter.
  explicit ReportObserver(const RecordOptions&, const HeaderRegister& names = no_register(), bool short_cuts = true,
                          const model::Budget& budget = {});
  ~ReportObserver() override;

  /// Before the first event: `listener` receives all records that are opened.
  void share_records(RecordListener& listener) noexcept { listener_ = &listener; }
  /// With it, a long poll may take longer by its connection's round trip. It must outlive the observer.
  void use_round_trips(const model::Connections* traffic) noexcept { traffic_ = traffic; }
  /// With it, the topics of each cluster have rows of their own. It must outlive the observer.
  void use_clusters(const model::Connections* traffic) noexcept { clusters_ = traffic; }
  /// See RecordCounter::match_headers().
  void match_headers(const std::vector<std::string>& forms) { counter_.match_headers(forms); }

  /// The totals so far.
  [[nodiscard]] const Seen& seen() const noexcept { return data_.seen; }

  /// For a run that needs only the present brokers. Empties those tables of servers and of advertised addresses that
  /// are filling up.
  void forget_past();
  /// Removes the clients of closed connections, which later snapshots then lack.
  [[nodiscard]] Rows<ClientRow> take_clients();

  void snapshot(Summary&) const override;
  void finish(Summary&) override;

  void begin_request(const ConversationInfo&, const Request&) override;
  void end_request(const ConversationInfo&, const Request&, const Error&) override;
  void begin_response(const ConversationInfo&, const Response&) override;
  void end_response(const ConversationInfo&, const Response&, const Error&) override;
  void on_error(const ErrorSeen&) override;
  void on_records(const RecordsSeen&) override;
  void on_partition(const PartitionSeen&) override;
  void on_group(const GroupSeen&) override;
  void on_broker(const BrokerSeen&) override;
  void on_client_software(const ClientSoftwareSeen&) override;
  void on_principal(const PrincipalSeen&) override;
  void on_long_poll(std::int32_t max_wait_ms, bool data_came) override;
  void on_throttle(std::int32_t ms) override;
  void on_sasl(const ConversationInfo&, const SaslToken&) override;
  void on_gap(const ConversationInfo&, const Gap&) override;
  void on_not_a_frame(const ConversationInfo&, const NotAFrame&) override;
  void on_resync(const ConversationInfo&, Side, std::uint64_t skipped) override;
  void on_other(const ConversationInfo&, Side, std::string_view what, Stamp) override;
  void on_limit(const LimitReached&) override;
  void on_close(const ConversationInfo&, Stamp) override;
  RoutineObserver* routine_observer() noexcept override { return this; }
  void prefetch(const ConversationInfo&, int step) const noexcept override;

 private:
  /// The frame that events belong to. Reset at its end.
  struct Current {
    ConversationState* conversation = nullptr;
    ConversationState::Client* client = nullptr;
    ConversationState::Client* sender = nullptr;   ///< of a request
    LiveApi* api = nullptr;                         ///< nullptr: an answer without its request
    LiveTopic* topic = nullptr;                     ///< of the records field that came last, until its partition is told
    const Stamp* first = nullptr;
    std::uint8_t acks = 0;                          ///< See RecordsSource.
    std::int16_t version = -1;
    bool response = false;
    bool failed = false;
    bool may_wait = false, data_came = false;
    bool group_told = false;
    bool repeated = false;                          ///< By a proxy, so its topics and records count on the other leg.
    std::int32_t max_wait_ms = -1;

    void reset() noexcept { new (this) Current; }  // in place: a copy would wait for the stores that made it
  };

  void on_produce_request(const ConversationInfo&, const Request&, std::span<const PartitionData>) override;
  void on_produce_response(const ConversationInfo&, const Response&, std::span<const PartitionData>) override;
  void on_fetch_partitions(std::span<const PartitionData>) override;

  void enter(const ConversationInfo&, Current&);
  void count_request(const ConversationInfo&, const Request&, Current&);
  void count_response(const ConversationInfo&, const Response&, bool matched, Current&);
  /// Call it before these records are counted.
  void set_source(bool produced, const TopicRef&, Bytes records, const LiveTopic*, const Current&);
  template <bool produced>
  [[nodiscard]] bool count_lone(Bytes records, const TopicRef&, LiveTopic*);
  [[gnu::noinline]] void count_produced(const PartitionData&, LiveTopic*);
  [[gnu::noinline]] void count_records(const RecordsSeen&, LiveTopic*);
  /// For records that count on another connection.
  [[gnu::noinline]] void pass_on(const RecordsSeen&);
  [[gnu::noinline]] void pass_on(Via, std::span<const PartitionData>);
  ConversationState& state_of(const ConversationInfo&);
  static void close(ConversationState&, std::string_view proxied, ReportData&, KeyBuilder&);
  void frame_error(const Frame&, const Error&, bool request);
  void add_latency(const ConversationInfo&, const Response&, const Current&);
  void add_slow(const ConversationInfo&, const Response&, const ConversationState::Client*, std::int32_t max_wait_ms);
  LiveTopic* mention(const TopicRef&, std::int32_t partition, bool produced, const Current&);
  [[gnu::noinline]] void mention(const PartitionSeen&);
  [[gnu::cold, gnu::noinline]] void mention_left_out(const TopicRef&);
  void meet(TopicTable::Slot&, bool produced, ConversationState&, ConversationState::Client&);

  ReportData data_;
  RecordCounter counter_;
  RecordListener* listener_ = nullptr;
  KeyBuilder key_;
  ConnectionMap<const ConversationInfo*> tls_;
  ConnectionMap<ConversationState> conversations_;
  TopicFinder topics_;
  TopicClientFinder topic_clients_;
  std::uint64_t clients_numbered_ = 0;
  model::FollowerTest followers_;
  const model::Connections* traffic_ = nullptr;
  const model::Connections* clusters_ = nullptr;
  std::array<EndpointTable::Slot*, 64> brokers_{};  ///< short cut, by id
  std::string last_group_;  ///< told in this frame
  VersionRangeReader version_ranges_;
  Current now_;
};

}  // namespace kparse::analysis::report
