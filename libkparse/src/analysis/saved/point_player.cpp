// SPDX-License-Identifier: MIT
#include "analysis/saved/point_player.h"

#include <algorithm>

#include "base/support/saturate.h"
#include "kparse/analysis/packet.h"
#include "kparse/api_key.h"

namespace kparse::analysis::parts {

PointPlayer::PointPlayer(model::Model& model)
    : to_(model.events()),
      traffic_(model.part<model::Connections>()),
      partitions_(model.part<model::Partitions>()),
      offsets_(model.part<model::Offsets>()) {
  request_.frame.from = Side::client;
  request_.header_whole = true;
  response_.frame.from = Side::server;
  response_.matched = true;
}

void PointPlayer::request(const ConversationInfo& on, std::int16_t api_key, const Stamp& at, bool answer_expected) {
  request_.frame.first = request_.frame.last = request_.frame.completed = at;
  request_.api_key = api_key;
  request_.answer_expected = answer_expected;
  ++request_.serial;
  to_.begin_request(on, request_);
}

void PointPlayer::respond(const ConversationInfo& on, const Stamp& at) {
  response_.frame.first = response_.frame.last = response_.frame.completed = at;
  response_.api_key = request_.api_key;
  response_.serial = request_.serial;
  to_.begin_response(on, response_);
}

void PointPlayer::introduce(const ConversationInfo& on, const Peer& peer, const Stamp& at) {
  request_.client_id = peer.client_id;
  request_.client_id_null = false;
  request(on, api_key::api_versions, at, false);
  request_.client_id = {};
  request_.client_id_null = true;
  traffic_.set_cluster(kept_name(peer.cluster_id));
}

bool PointPlayer::play(const ConversationInfo& on, bool follower, const Point& point, const Stamp& at) {
  Stamp asked = at;
  asked.time_ns = saturated_difference(at.time_ns, point.waited_ns);
  if (point.waited_ns < 0 || !capture::is_time(asked.time_ns) || point.count < 0) return false;
  switch (point.kind) {
    case Point::Kind::sent: {
      Batch batch;
      batch.count = static_cast<std::int32_t>(std::min<std::int64_t>(point.count, INT32_MAX));
      request(on, api_key::produce, at, false);
      to_.on_batch({Via::produce, point.topic, point.partition, batch, 0, Sequence::none, -1});
      return true;
    }
    case Point::Kind::written: {
      request(on, api_key::produce, asked, true);
      to_.on_acks(point.leader_acks ? std::int16_t{1} : std::int16_t{-1});
      to_.on_transactional_id(point.name);
      if (const model::Write* const write = point.count > 0 ? partitions_.write(point.topic, point.partition) : nullptr)
        partitions_.add_batch(*write, point.count, point.may_be_resent);
      respond(on, at);
      to_.on_produce_answered({request_.serial, point.topic, point.partition, 0, point.value, -1});
      return true;
    }
    case Point::Kind::watermark: {
      FetchAsked fetch;
      fetch.replica_id = follower ? 0 : -1;
      PartitionFetched fetched;
      fetched.topic = point.topic;
      fetched.partition = point.partition;
      fetched.high_watermark = point.value;
      request(on, api_key::fetch, asked, true);
      to_.on_fetch_asked(fetch);
      respond(on, at);
      to_.on_partition_fetched(fetched);
      return true;
    }
    case Point::Kind::listed:
      request(on, api_key::list_offsets, at, false);
      to_.on_offset_listed({.topic = point.topic, .partition = point.partition, .asked = -1, .offset = point.value});
      return true;
    case Point::Kind::committed: {
      OffsetCommit commit;
      commit.first = commit.at = at;
      commit.group = point.name;
      commit.member = point.member;
      commit.transactional = point.producer_id >= 0;
      commit.producer_id = point.producer_id;
      commit.topic = point.topic;
      commit.partition = point.partition;
      commit.offset = point.value;
      commit.answered = true;
      request(on, api_key::offset_commit, at, false);
      to_.on_offset_commit(commit);
      return true;
    }
    case Point::Kind::looked_up: {
      OffsetFetched fetched;
      fetched.group = point.name;
      fetched.topic = point.topic;
      fetched.partition = point.partition;
      fetched.offset = point.value;
      request(on, api_key::offset_fetch, at, false);
      to_.on_offset_fetched(fetched);
      return true;
    }
    case Point::Kind::doubted:
      request(on, api_key::offset_fetch, at, false);
      offsets_.doubt(point.name, point.topic, point.partition);
      return true;
    case Point::Kind::txn_writing:
      request(on, api_key::produce, at, false);
      to_.on_transactional_id(point.name);
      return true;
    case Point::Kind::txn_ending:
    case Point::Kind::txn_finished: {
      TxnCall call;
      call.kind = TxnCall::Kind::end;
      call.first = call.at = asked;
      call.transactional_id = point.name;
      call.producer_id = point.producer_id;
      call.committed = !point.aborted;
      request(on, api_key::end_txn, at, false);
      if (point.kind == Point::Kind::txn_ending) {
        to_.on_txn_call(call);
      } else {
        to_.on_txn_answer(call, {});
      }
      return true;
    }
  }
  return false;
}

}  // namespace kparse::analysis::parts
