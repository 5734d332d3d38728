// SPDX-License-Identifier: MIT
#include <algorithm>
#include <deque>
#include <tuple>
#include <vector>

#include "kparse/api_key.h"
#include "lint/flat_table.h"
#include "lint/keys.h"
#include "lint/subject.h"
#include "lint/telling.h"
#include "session/cluster_state.h"

namespace kparse::lint::kp_response_incomplete {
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

bool precedes(const PartitionKey& a, const PartitionKey& b) noexcept {
  return std::tie(a.topic, a.partition) < std::tie(b.topic, b.partition);
}

class ResponseIncomplete final : public Rule {
 public:
  using Rule::Rule;

  void on_fetch_asked(const FetchAsked& fetch) override {
    if (fetch.kind == FetchAsked::Kind::incremental) return;
    for (const FetchTarget& target : fetch.named) expect(fetch.serial, target.topic, target.partition);
  }

  void on_partition(const PartitionSeen& seen) override {
    if (seen.partition < 0) return;
    if (const Request* const request = frames().request) {
      if (request->answer_expected && answers_every_partition(request->api_key))
        expect(request->serial, seen.topic, seen.partition);
    } else if (!expected_.empty()) {
      answered_.push_back(partition_key(seen.topic, seen.partition));
    }
  }

  // What was read of a malformed request is not what the broker read.
  void end_request(const Conn& connection, const Request& request, const Error& error) override {
    std::deque<Pending>* const pending = error ? pending_.find(connection) : nullptr;
    while (pending != nullptr && !pending->empty() && pending->back().serial == request.serial) pending->pop_back();
  }

  void begin_response(const Conn& connection, const Response& response) override {
    expected_.clear();
    answered_.clear();
    std::deque<Pending>* const pending = response.matched ? pending_.find(connection) : nullptr;
    for (; pending != nullptr && !pending->empty() && pending->front().serial <= response.serial; pending->pop_front())
      if (pending->front().serial == response.serial) expected_.push_back(pending->front().key);
  }

  // An error for the whole request, group or topic stands for its partitions.
  void on_error(const ErrorSeen& error) override {
    if (error.partition < 0) expected_.clear();
  }
  // A throttled Fetch is answered without partitions (KIP-219).
  void on_throttle(std::int32_t /*ms*/) override {
    if (answered_.empty()) expected_.clear();
  }

  void end_response(const Conn& /*connection*/, const Response& response, const Error& error) override {
    if (expected_.empty() || expected_ == answered_) return;
    if (error || !response.frame.whole() || !response.known) return;
    std::ranges::sort(answered_, precedes);
    const std::size_t requested = expected_.size();
    std::erase_if(expected_,
                  [this](const PartitionKey& key) { return std::ranges::binary_search(answered_, key, precedes); });
    if (!expected_.empty()) report(requested);
  }

  void on_close(const Conn& connection, const Stamp& /*at*/) override { pending_.erase(connection); }

 private:
  struct Pending {
    std::uint64_t serial = 0;
    PartitionKey key;
  };

  void expect(std::uint64_t serial, const TopicRef& topic, std::int32_t partition) {
    const PartitionKey key = partition_key(topic, partition);
    if (key.topic != last_topic_ && !topics_.contains(key.topic)) {
      TopicKept* const name = topics_.get(key.topic, room_for_topics_);
      if (name == nullptr) return;
      *name = kept(topic);
    }
    last_topic_ = key.topic;
    std::deque<Pending>& pending = pending_[conn()];
    // Without responses in the capture nothing leaves the queue, and nothing is missed.
    if (conn().responses == 0 && !pending.empty() && serial - pending.front().serial > max_before_first_response)
      pending.clear();
    if (room_for_pending_.beside(pending.size(), conn().responses > 0)) pending.push_back({serial, key});
  }

  /// `expected_` holds the missing partitions.
  void report(std::size_t requested) {
    const PartitionKey first = expected_.front();
    const std::string name = topic(TopicOrder::ref(*topics_.find(first.topic)));
    const Subject asked = subject(frames());
    hit({.topic = name, .partition = first.partition, .cause = asked.api->name}, [&](Text& t) {
      t << "The " << asked.text() << " response from " << conn().server() << " lacks "
        << Partition{name, first.partition} << " (" << expected_.size() << " of "
        << Counted{requested, "requested partition", "requested partitions"} << " missing).";
    });
  }

  static constexpr std::uint64_t max_before_first_response = 64;
  Room room_for_pending_{*this, "a connection's requested partitions", 100'000};
  Room room_for_topics_{*this, "topics", 200'000};
  PerConnection<std::deque<Pending>> pending_{model()};
  FlatTable<std::uint64_t, TopicKept> topics_;
  std::uint64_t last_topic_ = 0;
  std::vector<PartitionKey> expected_, answered_;  ///< Of the current response.
};

constexpr std::string_view instead[] = {"KP-RESPONSE-VERSION", "KP-TAGBUF", "KP-CORR"};

}  // namespace

KPARSE_RULE(
    ResponseIncomplete, .id = "KP-RESPONSE-INCOMPLETE", .severity = Severity::error, .scope = RuleScope::frame,
    .condition =
        "A complete response has no entry for a partition that its request named, and no error for the whole request, "
        "group or topic. Checked for Produce, Fetch, ListOffsets, the offset and transaction APIs, DeleteRecords and "
        "DescribeProducers. Incremental and throttled Fetch responses may omit partitions.",
    .why = "The client gets no result for that partition. It may wait forever, or assume success.",
    .fix = "Fix the broker or proxy: it must return a result or an error code for every requested partition.",
    .example = "The OffsetCommit v8 response from 10.0.0.2:9092 lacks orders-1 (1 of 3 requested partitions missing).",
    .sources = "KIP-227; KIP-219", .instead = instead);

}  // namespace kparse::lint::kp_response_incomplete
