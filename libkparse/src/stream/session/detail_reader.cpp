// SPDX-License-Identifier: MIT
#include "stream/session/detail_reader.h"

#include "base/support/computed_once.h"
#include "kparse/api_key.h"
#include "stream/session/cluster_sink.h"
#include "stream/session/detail_walk.h"

namespace kparse {
namespace {

Interest detail_interest() {
  Interest i = Interest::nothing();
  add_interest(computed_once<make_parts>(), i);
  add_fetch_interest(i);
  add_share_interest(i);
  add_cluster_interest(i);
  return i;
}

}  // namespace

DetailPrograms::DetailPrograms()
    : parts(computed_once<make_parts>()),
      programs(computed_once<detail_interest>()) {}

std::uint64_t DetailPrograms::left_out() const noexcept {
  return asked_group.left_out() + answered_group.left_out() + asked_rows.left_out() + answered_rows.left_out() +
         fetch.left_out() + asked_share.ranges.left_out() + answered_share.ranges.left_out() + aborted.left_out();
}

DetailReader::Kind DetailReader::kind_of(int api_key) const noexcept {
  const auto if_wanted = [this](Wants w, Kind k) { return wants_ & w ? k : Kind::none; };
  switch (api_key) {
    case api_key::produce:
    case api_key::metadata:
    case api_key::api_versions:
      return if_wanted(Wants::cluster, Kind::cluster);
    case api_key::fetch:
      return if_wanted(Wants::fetches | Wants::offsets | Wants::cluster, Kind::fetch);
    case api_key::list_offsets:
    case api_key::offset_fetch:
      return if_wanted(Wants::offsets, Kind::rows);
    case api_key::offset_commit:
      return if_wanted(Wants::offsets, Kind::commit);
    case api_key::txn_offset_commit:
      return if_wanted(Wants::offsets | Wants::transactions, Kind::commit);
    case api_key::find_coordinator:
      return if_wanted(Wants::cluster, Kind::coordinator);
    case api_key::join_group:
    case api_key::heartbeat:
    case api_key::leave_group:
    case api_key::sync_group:
    case api_key::consumer_group_heartbeat:
    case api_key::share_group_heartbeat:
    case api_key::streams_group_heartbeat:
      return if_wanted(Wants::groups, Kind::group);
    case api_key::init_producer_id:
    case api_key::add_partitions_to_txn:
    case api_key::add_offsets_to_txn:
    case api_key::end_txn:
    case api_key::write_txn_markers:
      return if_wanted(Wants::transactions, Kind::txn);
    case api_key::share_fetch:
    case api_key::share_acknowledge:
      return if_wanted(Wants::share | Wants::cluster, Kind::share);
    default:
      return Kind::none;
  }
}

void DetailReader::response(const Response& r, bool errors, const RoutineBody* routine) {
  if (r.api_key == api_key::produce && !errors) return;  // leaders are told beside an error only (KIP-951)
  answer(r, requests_.find(r.serial), routine);
  requests_.forget(r.serial);
}

void DetailReader::request(const Request& r, const RoutineBody* routine) {
  const Kind kind = kind_of(r.api_key);
  const Message& m = *r.api->request;
  const bool whole = r.frame.whole();
  switch (kind) {
    case Kind::none:
    case Kind::cluster:
      return;
    case Kind::group:
      group_call(m, r.version, r.body, r.frame.first, r.frame.completed, r.serial, whole);
      break;
    case Kind::txn:
    case Kind::commit:
      if (!(wants_ & Wants::transactions) || r.api_key == api_key::offset_commit) break;
      {
        RowSink sink(p_.parts.data(), cluster_, p_.asked_rows);
        const Error error = walk_body(m, r.version, r.body, sink);
        sink.finish();
        txn_calls(r.api_key, r.version, r.frame.first, r.frame.completed, r.serial, whole && !error);
      }
      break;
    case Kind::fetch:
      return fetch_asked(r, routine);
    default:
      break;
  }
  requests_.put(r);
}

void DetailReader::answer(const Response& r, const KeptRequest* asked, const RoutineBody* routine) {
  switch (kind_of(r.api_key)) {
    case Kind::none:
      return;
    case Kind::group:
      return group_answer(r, asked);
    case Kind::txn:
      return txn_answer(r, asked);
    case Kind::commit:
    case Kind::rows:
      return rows_answer(r, asked);
    case Kind::fetch:
      return fetch_answer(r, asked, routine);
    case Kind::share:
      return share_answer(r, asked);
    case Kind::coordinator:
    case Kind::cluster: {
      CoordinatorRequestSink question;
      if (asked && r.api_key == api_key::find_coordinator) (void)walk_request(*asked, question);
      ClusterSink sink(cluster_, observer_, info_.server, question.asked);
      (void)walk_body(*r.api->response, r.version, r.body, sink);
      return;
    }
  }
}

void DetailReader::unanswered(std::uint64_t serial) {
  if (const KeptRequest* asked = requests_.find(serial)) {
    const Kind kind = kind_of(asked->api_key);
    if (kind == Kind::commit) {
      RowSink sink(p_.parts.data(), cluster_, p_.asked_rows);
      (void)walk_request(*asked, sink);
      sink.finish();
      commits(*asked, false);
    } else if (kind == Kind::share) {
      share_acknowledged(*asked, false, 0);
    }
  }
  requests_.forget(serial);
}

void DetailReader::tell_limits() {
  const auto tell = [this](std::string_view table, std::uint64_t limit, std::uint64_t left_out, std::uint64_t& told) {
    if (left_out > told) observer_.on_limit({.table = table, .limit = limit, .left_out = left_out - told});
    told = left_out;
  };
  std::uint64_t nothing_told = 0;
  ClusterState& shared = cluster_.state();
  tell("requests kept for their answer", KeptRequests::max_requests, requests_.left_out(), nothing_told);
  tell("list of one message", 1u << 16, p_.left_out(), p_.told);
  tell("fetch sessions", shared.sessions.session_limit, shared.sessions.left_out(), shared.told_sessions);
  tell("producers by partition", shared.producers.entry_limit, shared.producers.left_out(), shared.told_producers);
}

}  // namespace kparse
