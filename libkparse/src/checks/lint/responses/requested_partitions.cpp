// SPDX-License-Identifier: MIT
#include "checks/lint/responses/requested_partitions.h"

#include <algorithm>
#include <iterator>
#include <tuple>
#include <utility>

#include "kparse/api_key.h"

namespace kparse::lint {
namespace {

/// Fetch is handled apart, since an incremental response omits partitions by design.
bool answers_every_partition(std::int16_t key) noexcept {
  constexpr std::int16_t keys[] = {api_key::produce,
                                   api_key::list_offsets,
                                   api_key::offset_commit,
                                   api_key::offset_fetch,
                                   api_key::delete_records,
                                   api_key::offset_for_leader_epoch,
                                   api_key::add_partitions_to_txn,
                                   api_key::write_txn_markers,
                                   api_key::txn_offset_commit,
                                   api_key::offset_delete,
                                   api_key::describe_producers};
  return std::ranges::find(keys, key) != std::end(keys);
}

bool partition_precedes(const PartitionKey& a, const PartitionKey& b) noexcept {
  return std::tie(a.topic, a.partition) < std::tie(b.topic, b.partition);
}

}  // namespace

RequestedPartitionsRule::RequestedPartitionsRule(Desk& desk, const RuleInfo& info, const double* options)
    : Rule(desk, info, options) {
  room_for_pending_.same_as(family_.head().room_for_pending_);
}

void RequestedPartitionsRule::on_fetch_asked(const FetchAsked& fetch) {
  if (fetch.kind == FetchAsked::Kind::incremental) return;
  // A topic filter hides the same partitions of the response.
  if (frames().partitions < fetch.named.size()) return;
  for (const FetchTarget& target : fetch.named) expect(fetch.serial, target.topic, target.partition);
  if (fetch.left_out > 0) pending_[conn()].complete_from = fetch.serial + 1;
}

void RequestedPartitionsRule::on_partition(const PartitionSeen& seen) {
  if (seen.partition < 0) return;
  if (const Request* const request = frames().request) {
    if (request->answer_expected && answers_every_partition(request->api_key))
      expect(request->serial, seen.topic, seen.partition);
  } else if (!expected_.empty()) {
    answered_.push_back(partition_key(seen.topic, seen.partition));
  }
}

void RequestedPartitionsRule::expect(std::uint64_t serial, const TopicRef& topic, std::int32_t partition) {
  constexpr std::uint64_t max_before_first_response = 64;
  const model::Topic* const known = topics_.of(topic);
  Queue& pending = pending_[conn()];
  // Without responses in the capture nothing leaves the queue, and nothing is missed.
  if (conn().responses == 0 && pending.size() > 0 && serial - pending.front().serial > max_before_first_response)
    pending = {};
  if (known != nullptr && room_for_pending_.beside(pending.size(), conn().responses > 0)) {
    pending.all.push_back({serial, partition_key(topic, partition), known});
  } else {
    pending.complete_from = serial + 1;
  }
}

// What was read of a malformed request is not what the broker read.
void RequestedPartitionsRule::end_request(const Conn& connection, const Request& request, const Error& error) {
  Queue* const queue = error ? pending_.find(connection) : nullptr;
  while (queue != nullptr && queue->size() > 0 && queue->all.back().serial == request.serial) queue->all.pop_back();
}

void RequestedPartitionsRule::begin_response(const Conn& connection, const Response& response) {
  expected_.clear();
  answered_.clear();
  Queue* const queue = response.matched ? pending_.find(connection) : nullptr;
  if (queue == nullptr) return;
  expected_is_complete_ = response.serial >= queue->complete_from;
  for (; queue->size() > 0 && queue->front().serial <= response.serial; ++queue->head)
    if (queue->front().serial == response.serial) expected_.push_back(queue->front());
  if (queue->head >= queue->size())
    queue->all.erase(queue->all.begin(), queue->all.begin() + std::exchange(queue->head, 0));
  // Only the first request of a fetch session lists all its partitions.
  if (response.api_key == api_key::fetch && queue->all.empty()) *queue = {};
}

// An error for the whole request, group or topic stands for its partitions.
void RequestedPartitionsRule::on_error(const ErrorSeen& error) {
  if (error.partition < 0) expected_.clear();
}

// A throttled Fetch is answered without partitions (KIP-219).
void RequestedPartitionsRule::on_throttle(std::int32_t /*ms*/) {
  if (answered_.empty()) expected_.clear();
}

void RequestedPartitionsRule::end_response(const Conn& /*connection*/, const Response& response, const Error& error) {
  const bool differs = !expected_.empty() && !std::ranges::equal(expected_, answered_, {}, &Pending::key);
  if (!differs && response.api_key <= api_key::fetch) return;
  if (error || !response.frame.whole() || !response.known) return;
  if (differs) compare();
  if (response.api_key > api_key::fetch)
    for (RequestedPartitionsRule* const rule : family_) rule->on_other_response(response);
}

void RequestedPartitionsRule::compare() {
  std::ranges::sort(answered_, partition_precedes);
  const auto is_missing = [this](const Pending& p) {
    return !std::ranges::binary_search(answered_, p.key, partition_precedes);
  };
  std::vector<Pending> missing;
  std::ranges::copy_if(expected_, std::back_inserter(missing), is_missing);
  if (!missing.empty())
    for (RequestedPartitionsRule* const rule : family_) rule->on_missing(missing, expected_.size());
  if (expected_is_complete_ && answered_.size() + missing.size() > expected_.size()) find_surplus();
}

void RequestedPartitionsRule::find_surplus() {
  std::vector<PartitionKey> requested, surplus;
  std::ranges::transform(expected_, std::back_inserter(requested), &Pending::key);
  std::ranges::sort(requested, partition_precedes);
  std::ranges::set_difference(answered_, requested, std::back_inserter(surplus), partition_precedes);
  if (surplus.empty()) return;
  const bool repeated = std::ranges::binary_search(requested, surplus.front(), partition_precedes);
  for (RequestedPartitionsRule* const rule : family_) rule->on_surplus(surplus.front(), repeated);
}

}  // namespace kparse::lint
