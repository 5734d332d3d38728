// SPDX-License-Identifier: MIT
#include <algorithm>
#include <tuple>
#include <utility>
#include <vector>

#include "kparse/api_key.h"
#include "lint/common/keys.h"
#include "lint/common/subject.h"
#include "lint/common/telling.h"
#include "model/topics.h"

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
    // A topic filter hides the same partitions of the response.
    if (frames().partitions < fetch.named.size()) return;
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
    Queue* const queue = error ? pending_.find(connection) : nullptr;
    while (queue != nullptr && queue->size() > 0 && queue->all.back().serial == request.serial) queue->all.pop_back();
  }

  void begin_response(const Conn& connection, const Response& response) override {
    expected_.clear();
    answered_.clear();
    Queue* const queue = response.matched ? pending_.find(connection) : nullptr;
    if (queue == nullptr) return;
    for (; queue->size() > 0 && queue->front().serial <= response.serial; ++queue->head)
      if (queue->front().serial == response.serial) expected_.push_back(queue->front());
    if (queue->head >= queue->size())
      queue->all.erase(queue->all.begin(), queue->all.begin() + std::exchange(queue->head, 0));
    // Only the first request of a fetch session lists all its partitions.
    if (response.api_key == api_key::fetch && queue->all.empty()) *queue = {};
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
    if (expected_.empty() || std::ranges::equal(expected_, answered_, {}, &Pending::key)) return;
    if (error || !response.frame.whole() || !response.known) return;
    std::ranges::sort(answered_, precedes);
    const std::size_t requested = expected_.size();
    std::erase_if(expected_,
                  [this](const Pending& p) { return std::ranges::binary_search(answered_, p.key, precedes); });
    if (!expected_.empty()) report(requested);
  }

 private:
  struct Pending {
    std::uint64_t serial = 0;
    PartitionKey key;  ///< As on the wire: a name may mean another Topic by the time of the response.
    model::Ref<model::Topic> topic;
  };
  struct Queue {
    std::vector<Pending> all;
    std::uint32_t head = 0;

    [[nodiscard]] std::size_t size() const noexcept { return all.size() - head; }
    [[nodiscard]] const Pending& front() const noexcept { return all[head]; }
  };

  void expect(std::uint64_t serial, const TopicRef& topic, std::int32_t partition) {
    const model::Topic* const known = topics_.of(topic);
    if (known == nullptr) return;
    Queue& pending = pending_[conn()];
    // Without responses in the capture nothing leaves the queue, and nothing is missed.
    if (conn().responses == 0 && pending.size() > 0 && serial - pending.front().serial > max_before_first_response)
      pending = {};
    if (room_for_pending_.beside(pending.size(), conn().responses > 0))
      pending.all.push_back({serial, partition_key(topic, partition), known});
  }

  /// `expected_` holds the missing partitions.
  void report(std::size_t requested) {
    const PartitionKey first = expected_.front().key;
    const std::string name = topic(expected_.front().topic->ref());
    const Subject asked = subject(frames());
    hit({.topic = name, .partition = first.partition, .cause = asked.api->name}, [&](Text& t) {
      t << "The " << asked.text() << " response from " << conn().server() << " lacks "
        << Partition{name, first.partition} << " (" << expected_.size() << " of "
        << Counted{requested, "requested partition", "requested partitions"} << " missing).";
    });
  }

  static constexpr std::uint64_t max_before_first_response = 64;
  Room room_for_pending_{*this, "a connection's requested partitions", 100'000};
  model::Topics& topics_ = model().part<model::Topics>();
  PerConnection<Queue> pending_{model()};
  std::vector<Pending> expected_;
  std::vector<PartitionKey> answered_;  ///< Of the current response.
};

constexpr std::string_view instead[] = {"KP-RESPONSE-VERSION", "KP-TAGBUF", "KP-CORR"};

}  // namespace

KPARSE_RULE(
    ResponseIncomplete, Needs::exchange, .id = "KP-RESPONSE-INCOMPLETE", .severity = Severity::error,
    .scope = RuleScope::frame,
    .condition =
        "A complete response has no entry for a partition that its request named, and no error for the whole request, "
        "group or topic. Checked for Produce, Fetch, ListOffsets, the offset and transaction APIs, DeleteRecords and "
        "DescribeProducers. Incremental and throttled Fetch responses may omit partitions.",
    .why = "The client gets no result for that partition. It may wait forever, or assume success.",
    .fix = "Fix the broker or proxy: it must return a result or an error code for every requested partition.",
    .example = "The OffsetCommit v8 response from 10.0.0.2:9092 lacks orders-1 (1 of 3 requested partitions missing).",
    .sources = "KIP-227; KIP-219", .instead = instead);

}  // namespace kparse::lint::kp_response_incomplete
