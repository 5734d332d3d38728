// SPDX-License-Identifier: MIT
#include <utility>

#include "kparse/api_key.h"
#include "checks/lint/records/batch_rule.h"

namespace kparse::lint::kp_produce_multi {
namespace {

class ProduceMulti final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void on_partition(const PartitionSeen& p) override {  // after its records
    if (!looked_at() || p.partition < 0) return;
    without_records();
    if (frames().has_records) return;
    waiting_ = true;
    topic_ = p.topic;
    partition_ = p.partition;
  }
  void begin_batch(const RecordsSeen&, const Batch& b) override {
    good_ = good_ && b.readable && b.magic == 2 && !b.draft;
  }
  void on_partial(const RecordsSeen&, std::uint64_t, std::uint64_t) override { good_ = false; }
  void end_records(const RecordsSeen& r, std::int32_t batches) override {
    if (std::exchange(good_, true) && looked_at() && produced(r) && batches != 1) told(r, batches);
  }
  void end_request(const Conn&, const Request&, const Error& e) override {
    if (!e) without_records();  // else the last one may only be cut
    waiting_ = false;
  }

 private:
  [[nodiscard]] bool looked_at() const noexcept {
    const Request* const r = frames().request;
    return r && r->api_key == api_key::produce && r->body_version() >= 3 && r->frame.whole();
  }
  void told(const RecordsSeen& r, std::int32_t batches) {
    found(r, [&](Text& t, const Partition& at) {
      t << "Produce v" << version() << " has " << batches << " batches for " << at << ": exactly one is allowed.";
    });
  }
  void without_records() {
    if (!waiting_) return;
    waiting_ = false;
    told({.via = Via::produce, .topic = topic_, .partition = partition_, .records = {}}, 0);
  }

  bool good_ = true, waiting_ = false;
  TopicRef topic_;
  std::int32_t partition_ = -1;
};

}  // namespace

KPARSE_RULE(ProduceMulti, Needs::message, .id = "KP-PRODUCE-MULTI", .severity = Severity::error,
            .scope = RuleScope::frame,
            .condition =
                "A partition in a Produce request of version 3 or later has no batch or more than one. Batches with a "
                "wrong length or magic have their own rules.",
            .why = "The broker returns INVALID_RECORD (87). Old brokers assigned offsets to the first batch only.",
            .fix = "Send one batch per partition in each request.",
            .example = "Produce v7 has 2 batches for orders-0: exactly one is allowed. The broker responded with "
                       "INVALID_RECORD (87).",
            .sources = "KAFKA-8428; kafka#6816");

}  // namespace kparse::lint::kp_produce_multi
