// SPDX-License-Identifier: MIT
#include "analysis/saved/change_recorder.h"

#include <algorithm>
#include <utility>

#include "base/support/saturate.h"
#include "kparse/api_key.h"
#include "model/cluster/brokers.h"
#include "model/error_code.h"

namespace kparse::analysis::parts {
namespace {

using Kind = Point::Kind;

/// An idempotent producer has at most so many batches in flight for a partition.
constexpr int most_in_flight = 5;
constexpr std::size_t most_resending_producers = 1'024;
/// It takes so many points to show that a log goes on from a lower offset, perhaps at a new leader.
constexpr std::uint32_t points_after_change = 3;

Point point_of(Kind kind, const model::Partition& partition, std::int64_t value) {
  return {.kind = kind, .topic = partition.topic->ref(), .partition = partition.number, .value = value};
}

Point doubt_of(const model::Progress& progress) {
  Point point = point_of(Kind::doubted, *progress.partition, 0);
  point.name = progress.group->name;
  return point;
}

bool is_heartbeat(const GroupCall& call) noexcept {
  return call.kind == GroupCall::Kind::heartbeat && !model::joins(call) && !model::leaves(call);
}

}  // namespace

ChangeRecorder::ChangeRecorder(model::Model& model, std::uint64_t max_bytes, std::uint64_t exact_points)
    : traffic_(model.part<model::Connections>()),
      topics_(model.part<model::Topics>()),
      offsets_(model.part<model::Offsets>()),
      events_(max_bytes),
      series_(model, exact_points),
      logged_(model),
      named_(model),
      heartbeats_(model),
      partitions_(model),
      progress_(model),
      transactions_(model),
      writers_(model),
      resendable_(model),
      described_ns_(model) {
  using Self = ChangeRecorder;
  model.listen<&Self::on_closed, &Self::on_inferred, &Self::on_clue, &Self::on_failed, &Self::on_leader_seen,
               &Self::on_group_request, &Self::on_group_response, &Self::on_described, &Self::on_sent, &Self::on_stored,
               &Self::on_appended, &Self::on_fetched, &Self::on_end_moved, &Self::on_committed, &Self::on_settled,
               &Self::on_doubted, &Self::on_missed, &Self::on_txn_writing, &Self::on_txn_request,
               &Self::on_txn_response, &Self::on_txn_ended>(this);
  model.events().add(*this);
}

bool ChangeRecorder::move_to(std::vector<std::string>& blocks) {
  if (!events_.move_to(blocks)) return false;
  // The series do not show that the capture may have missed the outcome of a transaction.
  progress_.each([this](const model::Progress& progress, const OfProgress& known) {
    if (progress.by_commit && progress.transaction && !offsets_.is_current(progress))
      series_.add_last(known.committed, doubt_of(progress));
  });
  series_.move_to(blocks);
  return true;
}

// Events

// Each event is saved inside a request that expects no response, which gives it a time and a client.
void ChangeRecorder::begin_step() {
  const model::Connection& on = *traffic_.connection;
  events_.begin_step(traffic_.now, on.number);
  if (logged_.find(on) == nullptr)
    events_.add(Ends{on.info->client, on.server(), on.info->proxied, false, on.info->proxy_leg});
  events_.add(RequestBegan{.message = {api_key::api_versions, 0, traffic_.at, traffic_.at, traffic_.whole},
                           .client_id = on.client_id,
                           .client_id_null = on.client_id_null,
                           .answer_expected = false});
  const std::string_view cluster_id = on.to != nullptr ? traffic_.brokers().cluster_id(*on.to) : "";
  if (std::string& logged = logged_[on]; logged != cluster_id) events_.add(ClusterId{logged = cluster_id});
}

void ChangeRecorder::on_closed(const model::Closed& closed) {
  if (logged_.find(closed.connection) == nullptr) return;
  events_.begin_step(closed.at, closed.connection.number);
  events_.add(Closed{});
}

// It is saved once for each second, which is all that the model keeps.
void ChangeRecorder::on_missed(const model::BytesMissed& missed) {
  if (std::exchange(missed_s_, traffic_.defects.missed_s) == traffic_.defects.missed_s) return;
  begin_step();
  events_.begin_step(missed.at, missed.connection.number);
  events_.add(BytesMissing{missed.gap.from, true, missed.gap.at});
}

void ChangeRecorder::on_topic_id(const TopicIdSeen& seen) {
  const model::Topic* const topic = topics_.of({seen.name, seen.id});
  if (topic != nullptr && !std::exchange(named_[*topic], true)) add_event(TopicNamed{{kept_name(seen.name), seen.id}});
}

void ChangeRecorder::on_clue(const model::NameClue& clue) {
  // Some topics are never paired. Beyond this, a merge has the names that each run has inferred alone.
  constexpr std::uint64_t most_clues = 20'000;
  if (++clues_ <= most_clues)
    add_event(clues_ < most_clues ? clue : model::NameClue{model::NameClue::Kind::end_of_clues});
}

void ChangeRecorder::on_inferred(const model::TopicInferred& inferred) { add_event(TopicNamed{inferred.topic.ref()}); }

// Another part may have no response that names its cluster.
void ChangeRecorder::on_broker(const BrokerSeen& broker) {
  if (traffic_.connection != nullptr && broker.host.size() <= max_name && broker_quota_.has_room(brokers_.size()) &&
      brokers_.emplace(traffic_.cluster(), broker.id, broker.host, broker.port).second)
    add_event(broker);
}

void ChangeRecorder::on_failed(const model::Failed& failed) {
  if (failed.code == error_code::not_coordinator) add_event(ErrorCode{failed.code, failed.group});
}

void ChangeRecorder::on_leader_seen(const model::LeaderSeen& seen) {
  OfPartition& known = partitions_[seen.partition];
  const auto now = std::pair(seen.partition.leader, seen.partition.leader_epoch);
  if (std::pair(known.leader, known.leader_epoch) == now) return;
  std::tie(known.leader, known.leader_epoch) = now;
  add_event(
      LeaderTold{seen.source, seen.partition.topic->ref(), seen.partition.number, seen.leader, seen.epoch, seen.error});
}

// The others only show that the member is alive, for which one in half a session timeout is enough.
bool ChangeRecorder::is_new_heartbeat(const model::Member& member, std::int32_t generation) {
  series_.count_point();
  Heartbeat& last = heartbeats_[member];
  const Heartbeat now{traffic_.now.time_ns, generation, traffic_.connection->number};
  const std::int64_t pause_ns = std::min(series_.interval_ns(), member.session_timeout_ms * std::int64_t{500'000});
  if (now.generation == last.generation && now.connection == last.connection && now.time_ns - last.time_ns < pause_ns)
    return false;
  last = now;
  return true;
}

void ChangeRecorder::on_group_request(const model::GroupRequest& request) {
  if (request.member != nullptr && is_heartbeat(request.call)) {
    // Its response has the request too.
    const bool unanswered = !request.connection.server_seen;
    if (!unanswered || !is_new_heartbeat(*request.member, request.call.generation)) return;
  }
  add_event(request.call);
}

void ChangeRecorder::on_group_response(const model::GroupResponse& response) {
  const model::Member* const member = response.member;
  const GroupAnswer& answer = response.answer;
  if (member != nullptr && is_heartbeat(response.call) && answer.error == 0 && !answer.assignment_told) {
    if (member->state == model::Member::State::leaving) return;
    if (!is_new_heartbeat(*member, std::max(answer.generation, response.call.generation))) return;
  }
  add_event(GroupExchange{response.call, answer});
}

// An unchanged description only shows that the members are still there, and is thinned out like heartbeats.
void ChangeRecorder::on_described(const model::GroupDescribed& described) {
  constexpr std::int64_t half_session_ns = 22'500'000'000;
  series_.count_point();
  const Described event = descriptions_.event_for(described);
  std::int64_t& saved_ns = described_ns_[described.group];
  if (event.block.empty() &&
      std::abs(described.at.time_ns - saved_ns) < std::min(series_.interval_ns(), half_session_ns))
    return;
  saved_ns = described.outdated ? 0 : described.at.time_ns;
  add_event(event);
}

// Series

bool ChangeRecorder::follow(Offsets& series, std::int64_t from, std::int64_t to) {
  const bool goes_on = from >= series.newest;
  if (!goes_on && traffic_.exchange->first.time_ns <= series.newest_ns) return false;
  if (to != series.newest && (!goes_on || series_.age(series) > 1)) SeriesLog::keep(series, points_after_change);
  series.newest = to;
  series.newest_ns = traffic_.now.time_ns;
  return true;
}

// Only a later request can show that an offset went back.
std::int64_t ChangeRecorder::waited_if_behind(const model::Partition& partition, std::int64_t offset) const noexcept {
  return offset < partition.end.offset
             ? std::max<std::int64_t>(traffic_.now.time_ns - traffic_.exchange->first.time_ns, 0)
             : 0;
}

void ChangeRecorder::on_sent(const model::BatchSent& sent) {
  OfPartition& known = partitions_[sent.partition];
  // The previous leader, whose traffic is in another part, may have had a producer's first batches here.
  if (sent.sequence == Sequence::first || sent.sequence == Sequence::gap) {
    if (known.resendable.size() == most_resending_producers) known.resendable.clear();
    known.resendable[sent.batch.producer_id] = most_in_flight;
  }
  if (const auto left = known.resendable.find(sent.batch.producer_id); left != known.resendable.end()) {
    if (sent.write != nullptr) resendable_[*sent.write] = true;
    if (--left->second == 0) known.resendable.erase(left);
  }
}

void ChangeRecorder::on_stored(const model::Stored& stored) {
  Point point = point_of(Kind::sent, stored.partition, 0);
  point.count = stored.records;
  series_.add(partitions_[stored.partition].sent, point);
}

void ChangeRecorder::on_appended(const model::Appended& appended) {
  if (appended.error != 0 || appended.base_offset < 0) return;
  Offsets& series = partitions_[appended.partition].written;
  Point point = point_of(Kind::written, appended.partition, appended.base_offset);
  point.count = appended.records;
  if (const model::Exchange* const request = appended.exchange) {
    const std::int64_t end = saturated_sum(appended.base_offset, std::max<std::int64_t>(appended.records, 1));
    const bool resent = appended.write != nullptr && appended.write->may_be_resent;
    if ((resent && end <= series.newest) || !follow(series, appended.base_offset, end)) return;
    if (const auto* const writer = writers_.find(*request)) point.name = (*writer)->name;
    point.waited_ns = waited_if_behind(appended.partition, end);
    point.leader_acks = request->acks == 1;
    point.may_be_resent = resent || (appended.write != nullptr && resendable_.find(*appended.write) != nullptr);
  }
  series_.add(series, point);
}

void ChangeRecorder::on_fetched(const model::Fetched& fetched) {
  const std::int64_t offset = fetched.result.high_watermark;
  if (fetched.result.error != 0 || offset < 0 || traffic_.purpose == model::Purpose::controller) return;
  OfPartition& known = partitions_[fetched.partition];
  const bool consumer = traffic_.purpose == model::Purpose::application;
  Offsets& series = consumer ? known.shown_to_consumers : known.shown_to_followers;
  const bool is_known = offset == series.newest || (!consumer && offset == known.shown_to_consumers.newest);
  Point point = point_of(Kind::watermark, fetched.partition, offset);
  if (fetched.exchange != nullptr) {
    if (!follow(series, offset, offset)) return;
    point.waited_ns =
        offset < fetched.partition.high_watermark.offset ? waited_if_behind(fetched.partition, offset) : 0;
  }
  series.newest = offset;
  if (!is_known) series_.add(series, point);
}

void ChangeRecorder::on_end_moved(const model::EndMoved& moved) {
  if (traffic_.exchange != nullptr && traffic_.exchange->api_key == api_key::list_offsets)
    series_.add(partitions_[moved.partition].listed, point_of(Kind::listed, moved.partition, moved.end));
}

void ChangeRecorder::on_committed(const model::Committed& committed) {
  const OffsetCommit& commit = committed.commit;
  if (!commit.answered || commit.error != 0) return;
  Point point = point_of(Kind::committed, *committed.progress.partition, commit.offset);
  point.name = committed.progress.group->name;
  if (committed.member != nullptr) point.member = committed.member->id;
  if (commit.transactional) point.producer_id = commit.producer_id;
  series_.add(progress_[committed.progress].committed, point);
}

void ChangeRecorder::on_doubted(const model::OffsetDoubted& doubted) {
  OfProgress& known = progress_[doubted.progress];
  series_.add(doubted.progress.by_commit ? known.committed : known.settled, doubt_of(doubted.progress));
}

void ChangeRecorder::on_settled(const model::OffsetSettled& settled) {
  OfProgress& known = progress_[settled.progress];
  if (const model::TxnEnded* const ended = settled.ending) {
    // The capture may lack the transaction's coordinator.
    if (ended->evidence != model::TxnEnded::Evidence::end_txn)
      add_finished(known.settled, ended->producer.id, ended->committed, traffic_.at.time_ns);
    return;
  }
  const std::int64_t offset = settled.progress.committed.offset;
  // Monitoring tools ask every group for every partition.
  known.had_offset = known.had_offset || offset >= 0 || settled.progress.commits > 0;
  if (!known.had_offset) return;
  Point point = point_of(Kind::looked_up, *settled.progress.partition, offset);
  point.name = settled.progress.group->name;
  series_.add(known.settled, point);
}

// With the first and the last point of each interval, both ends of every longer pause are kept.
void ChangeRecorder::add_with_first(Series& series, const Point& point) {
  if (series_.age(series) > 0) SeriesLog::keep(series, 1);
  series_.add(series, point);
}

void ChangeRecorder::add_finished(Series& series, std::int64_t producer_id, bool committed, std::int64_t asked_ns) {
  add_with_first(series, {.kind = Kind::txn_finished,
                          .producer_id = producer_id,
                          .waited_ns = std::max<std::int64_t>(traffic_.now.time_ns - asked_ns, 0),
                          .aborted = !committed});
}

void ChangeRecorder::on_txn_writing(const model::TxnWriting& writing) {
  writers_[*traffic_.exchange] = &writing.transactional_id;
  add_with_first(transactions_[writing.transactional_id].writing,
                 {.kind = Kind::txn_writing, .name = writing.transactional_id.name});
}

void ChangeRecorder::on_txn_request(const model::TxnRequested& request) {
  const model::TransactionalId* const id = request.transactional_id;
  if (id != nullptr && (request.call.kind == TxnCall::Kind::end || request.call.kind == TxnCall::Kind::init))
    add_with_first(transactions_[*id].ending, {.kind = Kind::txn_ending, .name = id->name});
}

void ChangeRecorder::on_txn_response(const model::TxnResponded& response) {
  const TxnCall& call = response.call;
  const bool restarts = call.kind == TxnCall::Kind::init;
  if (response.transactional_id != nullptr && (restarts || call.kind == TxnCall::Kind::end) && call.whole &&
      response.answer.error == 0)
    add_finished(transactions_[*response.transactional_id].finished,
                 restarts ? response.answer.producer_id : call.producer_id, call.committed, call.at.time_ns);
}

// The offsets of the transaction may be in another part.
void ChangeRecorder::on_txn_ended(const model::TxnEnded& ended) {
  const model::TransactionalId* const id = ended.producer.transactional_id;
  if (id != nullptr && ended.evidence == model::TxnEnded::Evidence::fenced)
    add_finished(transactions_[*id].finished, ended.producer.id, false, traffic_.at.time_ns);
}

}  // namespace kparse::analysis::parts
