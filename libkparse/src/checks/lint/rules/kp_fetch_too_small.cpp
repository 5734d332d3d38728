// SPDX-License-Identifier: MIT
#include <utility>

#include "checks/lint/responses/first_batch.h"
#include "checks/lint/engine/keys.h"
#include "checks/lint/engine/rule.h"
#include "checks/lint/text/subject.h"
#include "model/consumers/readers.h"

namespace kparse::lint::kp_fetch_too_small {
namespace {

class FetchTooSmall final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine r) const noexcept override { return all_if(r == Routine::produce) | these(Hook::end_records); }

  void on_fetch_asked(const FetchAsked& f) override {
    auto* const pending = f.whole ? small_.find(conn()) : nullptr;
    if (!pending || pending->empty()) return;
    for (const FetchTarget& target : f.named) {
      const PartitionKey key = partition_key(target.topic, target.partition);
      const Small* const small = pending->find(key);
      if (!small || frames().request->frame.first.time_ns < small->at.time_ns) continue;
      if (target.offset == small->offset && target.max_bytes <= small->max_bytes) say(conn(), *small);
      pending->erase(key);
    }
  }

  void on_partial(const RecordsSeen& seen, std::uint64_t bytes, std::uint64_t need) override {
    if (bytes == seen.records.size()) need_ = need;
  }

  void end_records(const RecordsSeen& seen, std::int32_t) override {
    const std::uint64_t need = std::exchange(need_, 0);
    const Response* const r = frames().response;
    if (seen.via != Via::fetch || need == 0 || is_conversion_padding(seen.records) || !r || !r->matched) return;
    const bool must_be_whole = first_batch_.must_be_whole(desk_, seen, seen.records.size());
    if (r->version >= 3 && !must_be_whole) return;
    const model::Reader* const reader = reader_limited_below(desk_, readers_, seen, need);
    // A batch with a wrong length only seems to be too large.
    if (!reader || desk_.said_here("KP-BATCH-LEN")) return;
    if (Small* const small = small_[conn()].get(partition_key(seen.topic, seen.partition), room_))
      *small = {reader->position, reader->max_bytes, seen.partition, need, topic(seen.topic), r->frame.first, must_be_whole};
  }

  void on_close(const Conn& c, const Stamp&) override {
    if (auto* const pending = small_.find(c))
      for (const auto& [key, small] : *pending) say(c, small);
  }

 private:
  struct Small {
    std::int64_t offset = -1;
    std::int32_t max_bytes = -1, partition = -1;
    std::uint64_t need = 0;
    std::string topic;
    Stamp at;
    bool must_be_whole = false;
  };

  void say(const Conn& c, const Small& s) {
    hit({.topic = s.topic, .partition = s.partition, .api = "Fetch", .conn = &c, .at = &s.at}, [&](Text& t) {
      t << Partition{s.topic, s.partition} << ": the batch at offset " << s.offset << " needs " << s.need
        << " bytes, but the fetch allows only " << s.max_bytes
        << (s.must_be_whole ? "; since Fetch v3, the server must send it whole anyway." : ".");
    });
  }

  model::Readers& readers_ = model().part<model::Readers>();
  Room room_{*this, "a connection's partitions"};
  PerConnection<Bounded<PartitionKey, Small, KeyHash>> small_{model()};
  FirstBatch first_batch_;
  std::uint64_t need_ = 0;  ///< Of the current field, if it has only the start of a batch.
};

}  // namespace

KPARSE_RULE(FetchTooSmall, Needs::exchange,
            .id = "KP-FETCH-TOO-SMALL", .severity = Severity::error, .scope = RuleScope::frame,
            .condition =
                "A Fetch response has only the start of a batch or message for a partition, because it is larger than "
                "the request's limit for that partition. The consumer then repeats the fetch with the same offset and "
                "limit, or stops fetching. Padding in down-converted responses does not count, nor, from version 3 "
                "on, data that follows another partition's records.",
            .why = "With that limit and an old Fetch version, the consumer cannot get past this batch.",
            .fix =
                "Raise max.partition.fetch.bytes to at least the size in the finding. From Fetch v3 on, that only "
                "works around a fault of the broker or proxy.",
            .example = "orders-0: the batch at offset 5 needs 83 bytes, but the fetch allows only 60; since Fetch v3, "
                       "the server must send it whole anyway.",
            .sources = "ruby-kafka#429; pykafka#102; KAFKA-2515; KIP-74");

}  // namespace kparse::lint::kp_fetch_too_small
