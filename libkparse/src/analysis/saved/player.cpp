// SPDX-License-Identifier: MIT
#include "analysis/saved/player.h"

#include <algorithm>
#include <deque>
#include <memory>
#include <optional>
#include <queue>
#include <utility>

#include "analysis/saved/block_reader.h"
#include "analysis/saved/descriptions.h"
#include "analysis/saved/packing.h"
#include "analysis/saved/point_player.h"
#include "analysis/saved/segment_pattern.h"
#include "base/support/hash_table.h"
#include "model/consumers/offsets.h"
#include "stream/session/producers.h"

namespace kparse::analysis::parts {
namespace {

/// What the players of all logs have in common.
struct Stage {
  Cluster& cluster;
  Observer& observer;
  model::Connections& traffic;
  trace::TraceObserver* delays;
  PointPlayer points;
  model::TopicInference& names;
  model::Assignments& assignments;
  Producers producers = {};
  std::uint64_t peers = 0;
  std::uint32_t slots = 0;
  std::vector<std::uint32_t> free_slots = {};
};

Frame frame_of(const Framed& message, Side from) {
  Frame frame;
  frame.from = from;
  frame.first = message.first;
  frame.last = frame.completed = message.at;
  if (!message.whole) frame.error.code = Code::lost;
  return frame;
}

/// Plays one of a part's two logs. Analyzers rely on the order of events, so it rejects any that the recorders cannot
/// have written.
class Player {
 public:
  Player(const EventLog& log, bool series, Stage& stage) noexcept
      : log_(log), series_(series), stage_(stage), to_(stage.observer) {}

  [[nodiscard]] const std::string& name() const noexcept { return log_.name; }
  [[nodiscard]] bool ok() const noexcept { return valid_ && reader_.ok(); }
  /// The step that advance() plays next. Nothing at the end.
  [[nodiscard]] const std::optional<Step>& next() const noexcept { return next_; }

  /// Plays a step, and reads the beginning of the following one.
  void advance() {
    step_ = std::exchange(next_, std::nullopt);
    state_ = step_ ? State::beginning : State::other;
    current_ = nullptr;
    while (ok() && !next_ && !reader_.at_end()) reader_.event(*this);
    if (state_ == State::request) to_.end_request(*info_, request_, {});
    if (state_ == State::response) to_.end_response(*info_, response_, {});
    state_ = State::other;
    while (ok() && !next_ && blocks_read_ < log_.blocks.size())
      if (const std::string_view block = log_.blocks[blocks_read_++]; block.starts_with(series_mark) == series_)
        begin_block(block.substr(series_ ? 1 : 0));
  }

  void operator()(const Step& step) { next_ = step; }
  void operator()(const Ends& ends) {
    if (!expect(state_ == State::beginning)) return;
    std::unique_ptr<Open>& entry = open_[step_.value().connection];
    const bool added = !entry;
    if (added) entry = std::make_unique<Open>();
    Open& c = *entry;
    if (added) {
      c.info.number = series_ ? ~stage_.peers++ : step_.value().connection + log_.first_connection;
      c.info.slot = stage_.free_slots.empty() ? stage_.slots++ : stage_.free_slots.back();
      if (!stage_.free_slots.empty()) stage_.free_slots.pop_back();
    }
    c.info.client = c.client = ends.client;
    c.info.server = c.server = ends.server;
    c.info.proxied = c.proxied = ends.proxied;
    c.info.client_direction = ends.client_is_second ? 1 : 0;
    c.info.proxy_leg = ends.proxy_leg;
  }
  void operator()(const SpeaksKafka& /*e*/) {
    if (begin(State::other)) to_.on_conversation(*info_);
  }
  void operator()(const ServerName& e) {
    const auto found = step_ ? open_.find(step_->connection) : open_.end();
    if (!expect(found != open_.end())) return;
    Open& c = *found->second;
    c.tls = std::make_unique<TlsInfo>();
    c.tls->sni = kept_name(e.name);
    c.info.tls = c.tls.get();
  }
  void operator()(const SpeaksTls& /*e*/) {
    if (begin(State::other)) to_.on_other(*info_, Side::client, "TLS", step_.value().at);
  }
  void operator()(const FilteredPackets& e) { filtered_ = e; }
  void operator()(SegmentSeen e) {
    e.filtered = filtered_;
    if (!expect(e.direction == 0 || e.direction == 1) || !begin(State::other)) return;
    current_->segments.add(e);
    to_.on_segment(*info_, e);
  }
  void operator()(const NextSegment& e) {
    if (!begin(State::beginning)) return;
    SegmentSeen segment = current_->segments.add(e, step_.value().at);
    segment.filtered = filtered_;
    to_.on_segment(*info_, segment);
  }
  void operator()(const TlsRecordSeen& e) {
    if (expect(e.direction == 0 || e.direction == 1) && begin(State::other)) to_.on_tls_record(*info_, e);
  }
  void operator()(const RequestBegan& e) {
    if (!begin(State::request)) return;
    request_.frame = frame_of(e.message, Side::client);
    request_.api_key = e.message.api_key;
    request_.serial = e.message.serial;
    request_.version = e.version;
    request_.client_id = e.client_id;
    request_.client_id_null = e.client_id_null;
    request_.header_whole = e.header_whole;
    request_.answer_expected = e.answer_expected;
    to_.begin_request(*info_, request_);
  }
  void operator()(const ResponseBegan& e) {
    if (!begin(State::response)) return;
    response_.frame = frame_of(e.message, Side::server);
    response_.api_key = e.message.api_key;
    response_.serial = e.message.serial;
    response_.matched = e.matched;
    response_.request_whole = e.timed;
    if (e.timed && !e.message.whole) response_.frame.error.code = Code::cut;
    to_.begin_response(*info_, response_);
  }
  void operator()(const NoResponse& e) {
    if (begin(State::no_response)) to_.on_unanswered(*info_, e.serial);
  }
  void operator()(const BytesMissing& e) {
    if (begin(State::other)) to_.on_gap(*info_, {e.from, 0, 0, e.at, e.cut});
  }
  void operator()(const BytesSkipped& e) {
    if (begin(State::other)) to_.on_resync(*info_, e.from, 0);
  }
  void operator()(const Closed& /*e*/) {
    if (!begin(State::other)) return;
    to_.on_close(*info_, step_.value().at);
    stage_.free_slots.push_back(info_->slot);
    open_.erase(step_.value().connection);
  }
  void operator()(const Peer& e) {
    if (!begin(State::beginning)) return;
    current_->follower = e.follower;
    stage_.points.introduce(*info_, e, step_.value().at);
  }
  void operator()(const Point& e) {
    if (begin(State::other)) expect(stage_.points.play(*info_, current_->follower, e, step_.value().at));
  }
  void operator()(const Sampled& e) {
    if (expect(e.interval_ns >= Sampled::least_ns && e.interval_ns <= Sampled::most_ns))
      stage_.traffic.sample_ns = std::max(stage_.traffic.sample_ns, e.interval_ns);
  }
  void operator()(const LimitReached& e) { to_.on_limit(e); }
  void operator()(const OffsetCommit& e) {
    if (expect(in_message() || (state_ == State::no_response && !e.answered))) to_.on_offset_commit(e);
  }
  void operator()(const ShareAcknowledged& e) {
    if (expect(in_message() || (state_ == State::no_response && !e.answered))) to_.on_share_acknowledged(e);
  }
  template <class T>
  void operator()(const T& event) {
    if (expect(in_message())) emit(event);
  }

 private:
  enum class State : std::uint8_t { beginning, request, response, no_response, other };
  struct Open {
    ConversationInfo info;
    std::string client, server, proxied;
    std::unique_ptr<TlsInfo> tls;
    bool follower = false;  ///< Of a Peer.
    SegmentPattern segments;
  };

  bool expect(bool condition) noexcept { return valid_ = valid_ && condition; }
  [[nodiscard]] bool in_message() const noexcept { return state_ == State::request || state_ == State::response; }
  bool begin(State state) {
    if (!expect(state_ == State::beginning)) return false;
    if (current_ == nullptr) {
      const auto found = open_.find(step_.value().connection);
      if (!expect(found != open_.end())) return false;
      current_ = found->second.get();
      info_ = &current_->info;
    }
    state_ = state;
    return true;
  }
  void begin_block(std::string_view packed) {
    std::optional<std::string> block = unpack(packed);
    expect(block.has_value());
    if (!block || !valid_) return;
    block_ = std::move(*block);
    reader_ = BlockReader(block_, log_.first_file, &stage_.cluster);
    reader_.event(*this);
    expect(next_.has_value());
  }

  void emit(const TopicNamed& e) {
    if (e.topic.id != nullptr) to_.on_topic_id({e.topic.name, e.topic.id});
  }
  void emit(const model::NameClue& e) { stage_.names.add(e); }
  void emit(const Described& e) {
    BlockReader reader(descriptions_.block_of(e), 0, &stage_.cluster);
    model::GroupDescription description;
    reader.get(description);
    if (expect(reader.ok() && reader.at_end())) stage_.assignments.apply(description, e.asked);
  }
  void emit(const TransactionalId& e) { to_.on_transactional_id(e.id); }
  void emit(const Acks& e) { to_.on_acks(e.acks); }
  void emit(const LongPoll& e) { to_.on_long_poll(e.max_wait_ms, false); }
  void emit(const Throttle& e) { to_.on_throttle(e.ms); }
  void emit(const ErrorCode& e) { to_.on_error({.code = e.code, .node = no_node, .topic = {}, .group = e.group}); }
  void emit(const ClientSoftwareSeen& e) { to_.on_client_software(e); }
  void emit(const ProduceAnswered& e) { to_.on_produce_answered(e); }
  void emit(const GroupCall& e) { to_.on_group_call(e); }
  void emit(const GroupExchange& e) { to_.on_group_answer(e.call, e.answer); }
  void emit(const OffsetFetched& e) { to_.on_offset_fetched(e); }
  void emit(const OffsetListed& e) { to_.on_offset_listed(e); }
  void emit(const FetchResponse& e) { to_.on_fetch_answered({.session = e.session}); }
  void emit(const PartitionFetched& e) { to_.on_partition_fetched(e); }
  void emit(const ShareAcquired& e) { to_.on_share_acquired(e); }
  void emit(const TxnCall& e) { to_.on_txn_call(e); }
  void emit(const TxnExchange& e) { to_.on_txn_answer(e.call, e.answer); }
  void emit(const LeaderTold& e) { to_.on_leader(e); }
  void emit(const ClusterId& e) { stage_.traffic.set_cluster(kept_name(e.id)); }
  void emit(const BrokerSeen& e) { to_.on_broker(e); }
  void emit(const CoordinatorTold& e) { to_.on_coordinator(e); }
  void emit(const Rack& e) { rack_ = e.name; }
  void emit(const ReadCommitted& /*e*/) { read_committed_ = true; }
  void emit(const FetchRequest& e) {
    const FetchTarget only{.topic = e.only_topic};
    FetchAsked fetch;
    fetch.kind = e.kind;
    fetch.serial = request_.serial;
    fetch.replica_id = e.replica_id;
    fetch.max_wait_ms = e.max_wait_ms;
    if (std::exchange(read_committed_, false)) fetch.isolation = 1;
    fetch.named = {&only, wire_form(only.topic).empty() ? 0U : 1U};
    fetch.rack = rack_;
    to_.on_fetch_asked(fetch);
    rack_.clear();
  }
  void emit(const BatchHeader& e) {
    Batch b;
    b.readable = true;
    b.magic = e.magic;
    b.transactional = e.transactional;
    b.control = e.control;
    b.base_offset = e.base_offset;
    b.max_timestamp = e.max_timestamp;
    b.producer_id = e.producer_id;
    b.producer_epoch = e.producer_epoch;
    b.batch_length = e.batch_length;
    b.base_sequence = e.base_sequence;
    b.count = e.count;
    b.last_offset_delta = e.last_offset_delta;
    // A batch may be sent again to a new leader, so only the merged events show every resend.
    Sequence sequence = Sequence::none;
    if (e.via == Via::produce && state_ == State::request) {
      Batch stand_in = b;
      stand_in.payload = {reinterpret_cast<const std::uint8_t*>(&e.payload_crc), sizeof e.payload_crc};
      sequence = stage_.producers.follow(e.topic, e.partition, stand_in, Producers::client_of(*info_, request_));
    }
    to_.on_batch({e.via, e.topic, e.partition, b, e.records_before, sequence, e.control_type});
  }
  void emit(const trace::OffsetsSeen& e) {
    const auto possible = [](const trace::OffsetRange& r) {
      return r.from >= 0 && r.to >= r.from && r.to - r.from <= UINT32_MAX;
    };
    if (expect(std::ranges::all_of(e.ranges, possible)) && stage_.delays != nullptr) stage_.delays->on_offsets(e);
  }

  const EventLog& log_;
  FilteredPackets filtered_;
  const bool series_;
  Stage& stage_;
  Observer& to_;
  std::size_t blocks_read_ = 0;
  std::string block_;
  BlockReader reader_;
  bool valid_ = true;
  std::optional<Step> step_, next_;
  State state_ = State::other;
  capture::HashMap<std::uint64_t, std::unique_ptr<Open>> open_;
  Open* current_ = nullptr;
  const ConversationInfo* info_ = nullptr;
  Request request_;
  Response response_;
  std::string rack_;
  bool read_committed_ = false;
  Descriptions descriptions_;
};

}  // namespace

Status play(const std::vector<EventLog>& logs, Cluster& cluster, Model& model, trace::TraceObserver* delays,
            const std::atomic<bool>* stop, const std::function<void()>& at_end) {
  Stage stage{cluster,
              model.events(),
              model.part<model::Connections>(),
              delays,
              PointPlayer(model),
              model.part<model::TopicInference>(),
              model.part<model::Assignments>()};
  model::Offsets& offsets = model.part<model::Offsets>();
  stage.producers.entry_limit = model.budget().rows(Producers::limit);
  std::deque<Player> players;
  using Turn = std::pair<Stamp, std::size_t>;
  const auto later = [](const Turn& a, const Turn& b) {
    return a.first == b.first ? a.second > b.second : earlier(b.first, a.first);
  };
  std::priority_queue<Turn, std::vector<Turn>, decltype(later)> turns(later);
  for (const EventLog& log : logs) {
    for (const bool series : {false, true}) {
      turns.emplace(Stamp{.time_ns = INT64_MIN}, players.size());
      players.emplace_back(log, series, stage);
    }
  }
  while (!turns.empty() && (stop == nullptr || !*stop)) {
    const auto [at, index] = turns.top();
    turns.pop();
    if (stage.traffic.sample_ns != 0 && at.time_ns > stage.traffic.now.time_ns &&
        !stage.traffic.in_one_sample(at.time_ns, stage.traffic.now.time_ns))
      offsets.sample();
    Player& player = players[index];
    player.advance();
    throw_if_no_memory(cluster.take_error());
    if (!player.ok()) return {Failure::bad_summary, player.name() + ": the saved summary has damaged events"};
    if (const std::optional<Step>& next = player.next()) turns.emplace(next->at, index);
  }
  offsets.sample();
  if (at_end && turns.empty()) at_end();
  return {};
}

}  // namespace kparse::analysis::parts
