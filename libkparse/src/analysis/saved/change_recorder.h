// SPDX-License-Identifier: MIT
// Logs what the analyzers of incidents::Scope::cluster and the timeline need from each part: changes of groups, leaders
// and names as events, and offsets and transactions as series.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "analysis/saved/descriptions.h"
#include "analysis/saved/series_log.h"
#include "model/consumers/offsets.h"
#include "model/producers/producers.h"
#include "model/producers/sequences.h"

namespace kparse::analysis::parts {

class ChangeRecorder final : public Observer {
 public:
  /// The model must not expire entities, whose names the series refer to. `max_bytes` limits the events.
  ChangeRecorder(model::Model& model, std::uint64_t max_bytes, std::uint64_t exact_points);

  /// After the last event. Appends the blocks of both logs, unless the events have exceeded their limit.
  bool move_to(std::vector<std::string>& blocks);

  [[nodiscard]] Wants wants() const noexcept override { return Wants::cluster; }
  void on_topic_id(const TopicIdSeen& seen) override;
  void on_broker(const BrokerSeen& broker) override;

 private:
  using Series = SeriesLog::Series;
  /// A series that rises, unless a log is truncated.
  struct Offsets : Series {
    std::int64_t newest = -1, newest_ns = 0;
  };
  struct OfPartition {
    Series sent, listed;
    Offsets written, shown_to_consumers, shown_to_followers;
    std::map<std::int64_t, int> resendable;  ///< By producer id: the next writes that may have gone elsewhere before.
    std::int32_t leader = -1, leader_epoch = -1;
  };
  struct OfProgress {
    Series committed, settled;
    bool had_offset = false;
  };
  struct OfTransaction {
    Series writing, ending, finished;
  };
  struct Heartbeat {
    std::int64_t time_ns = model::never_ns;
    std::int32_t generation = -1;
    std::uint64_t connection = 0;
  };

  /// Adds a step for the current message.
  template <class T>
  void add_event(const T& event) {
    begin_step();
    events_.add(event);
  }
  void begin_step();
  bool is_new_heartbeat(const model::Member& member, std::int32_t generation);
  /// The current response shows the log going on from one offset to another. False if a later one has overtaken it.
  bool follow(Offsets& series, std::int64_t from, std::int64_t to);
  [[nodiscard]] std::int64_t waited_if_behind(const model::Partition& partition, std::int64_t offset) const noexcept;
  void add_with_first(Series& series, const Point& point);
  void add_finished(Series& series, std::int64_t producer_id, bool committed, std::int64_t asked_ns);

  void on_clue(const model::NameClue& clue);
  void on_inferred(const model::TopicInferred& inferred);
  void on_closed(const model::Closed& closed);
  void on_failed(const model::Failed& failed);
  void on_leader_seen(const model::LeaderSeen& seen);
  void on_group_request(const model::GroupRequest& request);
  void on_group_response(const model::GroupResponse& response);
  void on_described(const model::GroupDescribed& described);
  void on_sent(const model::BatchSent& sent);
  void on_stored(const model::Stored& stored);
  void on_appended(const model::Appended& appended);
  void on_fetched(const model::Fetched& fetched);
  void on_end_moved(const model::EndMoved& moved);
  void on_committed(const model::Committed& committed);
  void on_doubted(const model::OffsetDoubted& doubted);
  void on_missed(const model::BytesMissed& missed);
  void on_settled(const model::OffsetSettled& settled);
  void on_txn_writing(const model::TxnWriting& writing);
  void on_txn_request(const model::TxnRequested& request);
  void on_txn_response(const model::TxnResponded& response);
  void on_txn_ended(const model::TxnEnded& ended);

  const model::Connections& traffic_;
  model::Topics& topics_;
  const model::Offsets& offsets_;
  LogWriter events_;
  SeriesLog series_;
  std::int64_t missed_s_ = model::never_ns;
  model::PerConnection<std::string> logged_;  ///< Those in the log of events, with the cluster id that it has.
  model::Slot<model::Topic, bool> named_;
  std::set<std::tuple<std::uint32_t, std::int32_t, std::string, std::int32_t>> brokers_;
  Quota broker_quota_{100'000};
  model::Slot<model::Member, Heartbeat> heartbeats_;
  model::Slot<model::Partition, OfPartition> partitions_;
  model::Slot<model::Progress, OfProgress> progress_;
  model::Slot<model::TransactionalId, OfTransaction> transactions_;
  model::PerRequest<const model::TransactionalId*> writers_;
  model::PerWrite<bool> resendable_;
  Descriptions descriptions_;
  model::Slot<model::Group, std::int64_t> described_ns_;  ///< When its description was last saved.
  std::uint64_t clues_ = 0;
};

}  // namespace kparse::analysis::parts
