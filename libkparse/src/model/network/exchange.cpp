// SPDX-License-Identifier: MIT
#include "model/network/exchange.h"

#include <algorithm>

#include "kparse/api_key.h"
#include "stream/frame/between_brokers.h"
#include "stream/frame/produce_acks.h"

namespace kparse::model {
namespace {

/// Assumed until the body of a fetch says how long it may wait. No client waits longer than its request timeout.
constexpr std::int64_t unknown_wait_ns = 30'000'000'000;

Needs needs_of(std::int16_t key) noexcept {
  switch (key) {
    case api_key::api_versions:
    case api_key::fetch:
    case api_key::find_coordinator:
    case api_key::list_offsets:
    case api_key::metadata:
    case api_key::sasl_handshake:
      return Needs::nothing;
    case api_key::add_offsets_to_txn:
    case api_key::add_partitions_to_txn:
    case api_key::consumer_group_heartbeat:
    case api_key::end_txn:
    case api_key::heartbeat:  // since Kafka 4.0 it waits for the coordinator's earlier writes
    case api_key::offset_commit:
    case api_key::produce:
    case api_key::share_fetch:
    case api_key::txn_offset_commit:
    case api_key::write_txn_markers:
      return Needs::replicas;
    default:
      return Needs::other;
  }
}

bool is_fetch(std::int16_t key) noexcept { return key == api_key::fetch || key == api_key::share_fetch; }

Purpose purpose_of(const Request& request) noexcept {
  const std::int16_t key = request.api_key;
  if (key == api_key::api_versions || key == api_key::sasl_handshake || key == api_key::sasl_authenticate)
    return Purpose::setup;
  const std::string_view id = request.client_id;
  if (id.starts_with("raft-client-")) return Purpose::controller;
  // A follower also asks for offsets, in requests that look like a consumer's.
  const bool asks_offsets = key == api_key::offset_for_leader_epoch || key == api_key::list_offsets;
  if (asks_offsets && id.starts_with("broker-") && id.find("-fetcher-") != std::string_view::npos)
    return Purpose::replication;
  if (!between_brokers(request)) return Purpose::application;
  const bool coordinators =
      key == api_key::add_partitions_to_txn || key == api_key::write_txn_markers ||
      (key >= api_key::initialize_share_group_state && key <= api_key::read_share_group_state_summary);
  return coordinators ? Purpose::replication : Purpose::controller;
}

}  // namespace

void describe(Exchange& exchange, const Request& request) noexcept {
  static_cast<SentRequest&>(exchange) = {.serial = request.serial,
                                         .api = request.api,
                                         .api_key = request.api_key,
                                         .version = request.version,
                                         .correlation_id = request.correlation_id,
                                         .answer_expected = request.answer_expected,
                                         .known = request.known,
                                         .whole = request.frame.whole(),
                                         .size = request.frame.size,
                                         .offset = request.frame.offset,
                                         .first = request.frame.first,
                                         .completed = request.frame.completed};
  exchange.wait_ns = is_fetch(request.api_key) ? unknown_wait_ns : 0;
  exchange.needs = needs_of(request.api_key);
  // Since version 10, it may wait for remote storage (KIP-1075).
  if (request.api_key == api_key::list_offsets && request.version >= 10) exchange.needs = Needs::other;
  exchange.purpose = purpose_of(request);
  if (request.api_key == api_key::produce && request.known)
    exchange.timeout_ms = produce_timeout_of(request.body_version(), request.header_version >= 2, request.body);
}

const Exchange* Outstanding::take(std::uint64_t serial, bool answered) noexcept {
  const auto first = items_.begin() + head_;
  auto found = first;
  if (!empty() && front().serial != serial)
    found = std::ranges::lower_bound(first, items_.end(), serial, {}, &Exchange::serial);
  if (found == items_.end() || (*found)->serial != serial) return nullptr;
  const Exchange* const taken = *found;
  const auto older = static_cast<std::uint32_t>(found - first);
  if (older < skipped_) {
    --skipped_;
  } else if (answered) {
    skipped_ = older;
  }
  std::move_backward(first, found, found + 1);
  ++head_;
  if (head_ >= size()) items_.erase(items_.begin(), items_.begin() + std::exchange(head_, 0));
  // A connection keeps no memory from a burst of requests.
  if (items_.empty() && items_.capacity() > 64) items_ = std::vector<const Exchange*>();
  return taken;
}

}  // namespace kparse::model
