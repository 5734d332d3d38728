// SPDX-License-Identifier: MIT
#include "checks/lint/records/batch_rule.h"

namespace kparse::lint::kp_key_null {
namespace {

class KeyNull final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  Hooks skips(Routine r) const noexcept override { return all_if(r == Routine::fetch); }

  void end_batch(const RecordsSeen& r, const BatchFacts& f, const Error&) override {
    if (!produced(r) || f.records == 0 || !sound(f.batch) || f.batch.control) return;
    Keys* const k = pairs_.of_pair(r);
    if (!k) return;
    if (f.null_keys > 0) k->without.add(frame().first, static_cast<std::uint64_t>(f.null_keys));
    k->with += static_cast<std::uint64_t>(f.records - f.null_keys);
  }
  void on_finish(const Stamp&) override {
    pairs_.each([&](const Usage& n, const Keys& k) {
      if (k.without.count == 0) return;
      const bool compacted = desk_.compacted(topic_of(n));
      if (k.with == 0 && !compacted) return;
      found_of_pair(
          n, k.without.first,
          [&](Text& t, const Who& client, const Quoted& topic) {
            t << topic << ": " << client << " sent " << Counted{k.without.count, "record", "records"}
              << " without a key, " << (compacted ? "and the topic is compacted." : "while others have one.");
          },
          k.without.count);
    });
  }

 private:
  struct Keys {
    Tally without;
    std::uint64_t with = 0;
    void merge(const Keys& other) {
      without.merge(other.without);
      with += other.with;
    }
  };
  Tallies<Keys> pairs_{*this};
};

}  // namespace

KPARSE_RULE(KeyNull, Needs::message, .id = "KP-KEY-NULL", .severity = Severity::notice, .scope = RuleScope::topic,
            .condition =
                "A client produces records both with and without a key to one topic, or produces null keys to a topic "
                "that is known to be compacted.",
            .why =
                "Records without a key are spread across partitions, so their order is lost. A compacted topic "
                "rejects them with INVALID_RECORD (87).",
            .fix = "Set a key where order or compaction matters.",
            .example = "orders: 10.0.0.2:50000 (\"billing\") sent 3 records without a key, while others have one.",
            .sources = "LogValidator", .healthy = true);

}  // namespace kparse::lint::kp_key_null
