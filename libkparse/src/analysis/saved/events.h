// SPDX-License-Identifier: MIT
// The events in a saved part, and their members. The order of types and of members is the file format: to change
// either, raise Part::format_version and keep reading the old one. A list that lacks a member does not compile.
//
// A log is a list of steps. Each is a Step, one of the types up to Closed, a TlsRecordSeen, a Point or a Sampled, and
// the events that belong to it.
#pragma once

#include <cstdint>
#include <string_view>
#include <tuple>
#include <type_traits>
#include <variant>

#include "analysis/trace/offset_sink.h"
#include "kparse/events.h"
#include "model/cluster/topic_inference.h"
#include "model/consumers/group_description.h"

namespace kparse::analysis::parts {

struct Step {
  Stamp at;  ///< Orders the steps of different parts.
  std::uint64_t connection = 0;
};

/// Comes before the first step of a connection, and again when it has changed.
struct Ends {
  std::string_view client, server, proxied;
  bool client_is_second = false;  ///< See SegmentSeen::direction.
  bool proxy_leg = false;
};
struct SpeaksKafka {};
struct SpeaksTls {};
/// What requests and responses have in common.
struct Framed {
  std::int16_t api_key = -1;
  std::uint64_t serial = 0;
  Stamp first, at;
  bool whole = true;
};
struct RequestBegan {
  Framed message;
  std::int16_t version = -1;
  std::string_view client_id;
  bool client_id_null = true, header_whole = true, answer_expected = true;
};
struct ResponseBegan {
  Framed message;
  bool matched = false, timed = false;
};
struct NoResponse {
  std::uint64_t serial = 0;
};
struct BytesMissing {
  Side from = Side::client;
  bool cut = false;
  Stamp at;
};
struct BytesSkipped {
  Side from = Side::client;
};
struct Closed {};

struct TopicNamed {
  TopicRef topic;
};
struct TransactionalId {
  std::string_view id;
};
struct Acks {
  std::int16_t acks = 0;
};
struct LongPoll {
  std::int32_t max_wait_ms = 0;
};
struct Throttle {
  std::int32_t ms = 0;
};
struct ErrorCode {
  std::int16_t code = 0;
  std::string_view group;
};
struct GroupExchange {
  GroupCall call;
  GroupAnswer answer;
};
struct TxnExchange {
  TxnCall call;
  TxnAnswer answer;
};
/// FetchAsked without the partitions.
struct FetchRequest {
  FetchAsked::Kind kind = FetchAsked::Kind::sessionless;
  std::int32_t replica_id = -1, max_wait_ms = -1;
  TopicRef only_topic;  ///< If it names a single partition. That shows a fetch of the metadata log.
};
struct FetchResponse {
  FetchAnswered::Session session = FetchAnswered::Session::none;
};
struct BatchHeader {
  Via via = Via::produce;
  TopicRef topic;
  std::int32_t partition = -1;
  std::uint64_t records_before = 0;
  std::int16_t control_type = -1;
  std::int8_t magic = 0;
  bool transactional = false, control = false;
  std::int64_t base_offset = 0, max_timestamp = -1, producer_id = -1;
  std::int16_t producer_epoch = -1;
  std::int32_t batch_length = 0, base_sequence = -1, count = 0, last_offset_delta = 0;
  std::uint32_t payload_crc = 0;  ///< Of a produced batch with sequence numbers. It tells a resend from a change.
};

// Since version 2.
/// Follows ResponseBegan.
struct ClusterId {
  std::string_view id;
};
/// Follows SpeaksKafka, for a connection with SNI.
struct ServerName {
  std::string_view name;
};
/// Comes before the FetchRequest of a consumer that names its rack.
struct Rack {
  std::string_view name;
};

/// Follows Ends in the log of series. There, a connection stands for all from one client to one server.
struct Peer {
  std::string_view client_id, cluster_id;
  bool follower = false;
};
/// What one request or response adds to a series.
struct Point {
  enum class Kind : std::uint8_t {
    sent,          ///< `count` records were stored in the partition. Before version 4: were sent to it.
    written,       ///< `count` records have got offsets from `value` on. `name`: their transactional id.
    watermark,     ///< A Fetch response has the high watermark `value`.
    listed,        ///< A ListOffsets response has it.
    committed,     ///< The group `name` has committed `value`, with a `producer_id` in a transaction.
    looked_up,     ///< An OffsetFetch response has `value` for the group `name`.
    txn_writing,   ///< A Produce request has the transactional id `name`.
    txn_ending,    ///< An EndTxn or InitProducerId request has it.
    txn_finished,  ///< The transaction of `producer_id` has ended.
    doubted,       ///< The capture may lack a newer offset of the group `name`. Since version 6.
  };
  Kind kind = Kind::sent;
  TopicRef topic = {};
  std::int32_t partition = -1;
  std::string_view name = {}, member = {};
  std::int64_t value = 0, count = 0, producer_id = -1;
  std::int64_t waited_ns = 0;  ///< Since the request, where that matters.
  bool leader_acks = false, may_be_resent = false, aborted = false;
};
/// From here on, the series lack points. See model::Connections::sample_ns.
struct Sampled {
  static constexpr std::int64_t least_ns = 1'000'000'000, most_ns = least_ns << 24;
  std::int64_t interval_ns = least_ns;
};

// Since version 4.
/// A group in a describe response.
struct Described {
  Stamp asked;
  std::string_view group;
  std::string_view block;  ///< A model::GroupDescription. Empty if it is the same as before: see Descriptions.
};

/// Comes before the FetchRequest of a consumer with that isolation level. It is there since version 4.
struct ReadCommitted {};

// Since version 7.
/// Short for a SegmentSeen: see SegmentPattern. It may be followed by the rest of a step, which then has the same time.
struct NextSegment {
  bool is_second = false;  ///< See SegmentSeen::direction.
  std::uint32_t length = 0;
};

/// The blocks of the log of series begin with this, and those of the other log do not.
inline constexpr char series_mark = 's';

/// An event is saved as its index here, followed by its members. NameClue is there since version 3.
/// FilteredPackets is there since version 6, and comes before the first segment for which it has changed.
using Event =
    std::variant<Step, Ends, SpeaksKafka, SpeaksTls, SegmentSeen, RequestBegan, ResponseBegan, NoResponse, BytesMissing,
                 BytesSkipped, Closed, TopicNamed, TransactionalId, Acks, LongPoll, Throttle, ErrorCode,
                 ClientSoftwareSeen, LimitReached, ProduceAnswered, GroupCall, GroupExchange, OffsetCommit,
                 OffsetFetched, OffsetListed, FetchRequest, FetchResponse, PartitionFetched, ShareAcquired,
                 ShareAcknowledged, TxnCall, TxnExchange, BatchHeader, LeaderTold, trace::OffsetsSeen, ClusterId,
                 ServerName, Rack, BrokerSeen, CoordinatorTold, TlsRecordSeen, Peer, Point, Sampled, model::NameClue,
                 Described, ReadCommitted, FilteredPackets, NextSegment>;

template <class T>
struct Members;

#define KPARSE_MEMBERS(Type, ...)                            \
  template <>                                                \
  struct Members<Type> {                                     \
    static void apply(auto& event_, const auto& function_) { \
      auto& [__VA_ARGS__] = event_;                          \
      function_(__VA_ARGS__);                                \
    }                                                        \
  }

KPARSE_MEMBERS(Step, at, connection);
KPARSE_MEMBERS(Ends, client, server, proxied, client_is_second, proxy_leg);
template <>
struct Members<SegmentSeen> {
  static void apply(auto& e, const auto& function) {
    function(e.at, e.direction, e.flags, e.placed, e.again, e.duplicate, e.keepalive, e.acknowledges, e.window_scaled,
             e.offset, e.length, e.captured, e.missing, e.stored, e.acknowledged, e.window, e.mss, e.reset_ignored);
  }
};
KPARSE_MEMBERS(NextSegment, is_second, length);
KPARSE_MEMBERS(FilteredPackets, acks, syns, fins);
KPARSE_MEMBERS(TlsRecordSeen, first, at, direction, size, type, after_gap);
KPARSE_MEMBERS(Acks, acks);
KPARSE_MEMBERS(LongPoll, max_wait_ms);
KPARSE_MEMBERS(Framed, api_key, serial, first, at, whole);
KPARSE_MEMBERS(RequestBegan, message, version, client_id, client_id_null, header_whole, answer_expected);
KPARSE_MEMBERS(ResponseBegan, message, matched, timed);
KPARSE_MEMBERS(NoResponse, serial);
KPARSE_MEMBERS(BytesMissing, from, cut, at);
KPARSE_MEMBERS(BytesSkipped, from);
KPARSE_MEMBERS(TopicNamed, topic);
KPARSE_MEMBERS(TransactionalId, id);
KPARSE_MEMBERS(Throttle, ms);
KPARSE_MEMBERS(ErrorCode, code, group);
KPARSE_MEMBERS(ClientSoftwareSeen, name, version);
KPARSE_MEMBERS(LimitReached, table, limit, left_out);
KPARSE_MEMBERS(ProduceAnswered, request_serial, topic, partition, error, base_offset, log_append_time);
KPARSE_MEMBERS(PartitionRef, topic, partition);
KPARSE_MEMBERS(StreamsTask, role, subtopology, partition);
KPARSE_MEMBERS(GroupMember, member, instance, reason, data, error);
KPARSE_MEMBERS(GroupProtocol, name, metadata);
KPARSE_MEMBERS(GroupCall, kind, group_kind, serial, first, at, whole, group, member, instance, generation,
               protocol_type, protocol, reason, session_timeout_ms, rebalance_timeout_ms, protocols, members,
               topics_told, topics, topic_regex, rack, server_assignor, owned_told, owned, tasks);
KPARSE_MEMBERS(GroupAnswer, error, error_message, generation, member, leader, protocol_type, protocol,
               heartbeat_interval_ms, members, assignment_told, assignment, assigned, tasks, status);
KPARSE_MEMBERS(GroupExchange, call, answer);
KPARSE_MEMBERS(OffsetCommit, serial, first, at, group, member, instance, generation, transactional, transactional_id,
               producer_id, producer_epoch, topic, partition, offset, leader_epoch, metadata, answered, error);
KPARSE_MEMBERS(OffsetFetched, group, member, topic, partition, offset, metadata, error);
KPARSE_MEMBERS(OffsetListed, topic, partition, asked, isolation, offset, timestamp, error);
KPARSE_MEMBERS(FetchRequest, kind, replica_id, max_wait_ms, only_topic);
KPARSE_MEMBERS(FetchResponse, session);
KPARSE_MEMBERS(AbortedTransaction, producer_id, first_offset);
KPARSE_MEMBERS(PartitionFetched, topic, partition, error, high_watermark, last_stable_offset, log_start_offset,
               asked_offset, preferred_read_replica, record_bytes, aborted);
KPARSE_MEMBERS(ShareAcquired, group, member, topic, partition, first_offset, last_offset, delivery_count);
KPARSE_MEMBERS(ShareAcknowledged, serial, first, at, group, member, topic, partition, first_offset, last_offset, type,
               answered, error);
KPARSE_MEMBERS(TxnCall, kind, serial, first, at, version, whole, transactional_id, producer_id, producer_epoch,
               timeout_ms, group, committed, verify_only, partitions);
KPARSE_MEMBERS(PartitionResult, topic, partition, error);
KPARSE_MEMBERS(TxnAnswer, error, producer_id, producer_epoch, partitions);
KPARSE_MEMBERS(TxnExchange, call, answer);
KPARSE_MEMBERS(BatchHeader, via, topic, partition, records_before, control_type, magic, transactional, control,
               base_offset, max_timestamp, producer_id, producer_epoch, batch_length, base_sequence, count,
               last_offset_delta, payload_crc);
KPARSE_MEMBERS(LeaderTold, source, topic, partition, leader, leader_epoch, error);
KPARSE_MEMBERS(ClusterId, id);
KPARSE_MEMBERS(ServerName, name);
KPARSE_MEMBERS(Rack, name);
KPARSE_MEMBERS(Peer, client_id, cluster_id, follower);
KPARSE_MEMBERS(Point, kind, topic, partition, name, member, value, count, producer_id, waited_ns, leader_acks,
               may_be_resent, aborted);
KPARSE_MEMBERS(Sampled, interval_ns);
KPARSE_MEMBERS(BrokerSeen, id, host, port);
KPARSE_MEMBERS(CoordinatorTold, of, key, node, host, port, error);
KPARSE_MEMBERS(trace::OffsetRange, from, to);
KPARSE_MEMBERS(trace::OffsetsSeen, produced, topic, partition, count, ranges);

KPARSE_MEMBERS(model::NameClue, kind, topic, partition, crc, offset, last_offset_delta);
KPARSE_MEMBERS(Described, asked, group, block);
KPARSE_MEMBERS(model::MemberDescription, id, instance, client_id, host, epoch, assignment_known, partitions, tasks);
KPARSE_MEMBERS(model::GroupDescription, group, kind, protocol_type, protocol, complete, members);
#undef KPARSE_MEMBERS

template <class T>
  requires std::is_empty_v<T>
struct Members<T> {
  static void apply(const T& /*event*/, const auto& /*function*/) {}
};

// The highest value of each enum.
constexpr Side highest(Side /*of*/) { return Side::server; }
constexpr Point::Kind highest(Point::Kind /*of*/) { return Point::Kind::doubted; }
constexpr model::NameClue::Kind highest(model::NameClue::Kind /*of*/) { return model::NameClue::Kind::end_of_clues; }
constexpr Via highest(Via /*of*/) { return Via::snapshot; }
constexpr GroupKind highest(GroupKind /*of*/) { return GroupKind::streams; }
constexpr GroupCall::Kind highest(GroupCall::Kind /*of*/) { return GroupCall::Kind::leave; }
constexpr StreamsTask::Role highest(StreamsTask::Role /*of*/) { return StreamsTask::Role::warmup; }
constexpr TxnCall::Kind highest(TxnCall::Kind /*of*/) { return TxnCall::Kind::write_markers; }
constexpr FetchAsked::Kind highest(FetchAsked::Kind /*of*/) { return FetchAsked::Kind::closing; }
constexpr FetchAnswered::Session highest(FetchAnswered::Session /*of*/) { return FetchAnswered::Session::closed; }
constexpr CoordinatorTold::Of highest(CoordinatorTold::Of /*of*/) { return CoordinatorTold::Of::share; }
constexpr LeaderTold::Source highest(LeaderTold::Source /*of*/) { return LeaderTold::Source::share; }

}  // namespace kparse::analysis::parts
