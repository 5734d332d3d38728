// SPDX-License-Identifier: MIT
#include "kparse/record_walk.h"
#include "checks/lint/records/batch_rule.h"

namespace kparse::lint::kp_txn_marker {
namespace {

class TxnMarker final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void end_batch(const RecordsSeen& r, const BatchFacts& f, const Error&) override {
    const Batch& b = f.batch;
    if (!b.control || b.magic != 2 || !fetched(r) || !sound(b) || f.records == 0) return;
    if (desk_.conn() && desk_.conn()->inter_broker) return;
    Record record;
    std::int64_t time = 0;
    std::int32_t delta = 0;
    const Bytes all = b.opened;
    if (!detail::read_record(all.data(), all.data() + all.size(), record, time, delta)) return;
    const std::int16_t type = detail::control_type(record.key);
    if (type != 0 && type != 1) return;
    Markers* const m = topics_.of_topic(r);
    if (!m) return;
    if (m->all.count == 0) m->partition = r.partition;
    m->one_partition = m->one_partition && m->partition == r.partition;
    m->all.add(frame().first);
    if (type == 1) ++m->commits;
  }
  void on_finish(const Stamp&) override {
    topics_.each([&](const Usage& n, const Markers& m) {
      found_in_topic(
          n,
          [&](Text& t, const Quoted& topic) {
            t << topic;
            if (m.one_partition) t << "-" << m.partition;
            t << ": " << Counted{m.commits, "commit marker", "commit markers"} << " and "
              << Counted{m.all.count - m.commits, "abort marker", "abort markers"} << " fetched, counting repeated fetches.";
          },
          m.all.count);
    });
  }

 private:
  struct Markers {
    Tally all;
    std::uint64_t commits = 0;
    std::int32_t partition = -1;
    bool one_partition = true;
    void merge(const Markers& other) {
      all.merge(other.all);
      commits += other.commits;
      one_partition = one_partition && other.one_partition && partition == other.partition;
    }
  };
  Tallies<Markers> topics_{*this};
};

}  // namespace

KPARSE_RULE(TxnMarker, Needs::message, .id = "KP-TXN-MARKER", .severity = Severity::info, .scope = RuleScope::batch,
            .condition =
                "Fetched control batches commit or abort a transaction. Counted by topic, each time that a consumer "
                "fetches them. Fetches by followers do not count.",
            .why =
                "A marker takes an offset but holds no data. Since KIP-890 (transaction version 2), its epoch is one "
                "higher than that of the data.",
            .fix = "Nothing.", .example = "orders-0: 2 commit markers and 1 abort marker fetched, counting repeated fetches.",
            .sources = "brod#659; platformatic#391; KIP-890", .healthy = true);

}  // namespace kparse::lint::kp_txn_marker
