// SPDX-License-Identifier: MIT
#include <map>
#include <string>

#include "kparse/record_walk.h"
#include "lint/batch_rule.h"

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
    Markers* const m = topics_.get(spot(r).topic);
    if (!m) return;
    if (m->all.count == 0) m->partition = r.partition;
    m->one_partition = m->one_partition && m->partition == r.partition;
    m->all.add(frame().first);
    if (type == 1) ++m->commits;
  }
  void on_finish(const Stamp&) override {
    // A topic has two numbers if its id was seen before its name.
    std::map<std::string, std::pair<std::uint32_t, Markers>> by_name;
    topics_.each([&](std::uint32_t n, const Markers& m) {
      if (m.all.count == 0) return;
      const auto [entry, is_new] = by_name.try_emplace(topic(topic_at(n).ref()), n, m);
      if (is_new) return;
      Markers& sum = entry->second.second;
      sum.all.count += m.all.count;
      sum.commits += m.commits;
      sum.one_partition = sum.one_partition && m.one_partition && sum.partition == m.partition;
    });
    for (const auto& entry : by_name) {
      const Markers& m = entry.second.second;
      found_in_topic(
          entry.second.first,
          [&](Text& t, const Quoted& topic) {
            t << topic;
            if (m.one_partition) t << "-" << m.partition;
            t << ": " << Counted{m.commits, "commit marker", "commit markers"} << " and "
              << Counted{m.all.count - m.commits, "abort marker", "abort markers"} << " fetched, counting repeated fetches.";
          },
          m.all.count);
    }
  }

 private:
  struct Markers {
    Tally all;
    std::uint64_t commits = 0;
    std::int32_t partition = -1;
    bool one_partition = true;
  };
  BySpot<Markers> topics_;
};

}  // namespace

KPARSE_RULE(TxnMarker, .id = "KP-TXN-MARKER", .severity = Severity::info, .scope = RuleScope::batch,
            .condition =
                "Fetched control batches commit or abort a transaction. Counted by topic, each time that a consumer "
                "fetches them. Fetches by followers do not count.",
            .why =
                "A marker takes an offset but holds no data. Since KIP-890 (transaction version 2), its epoch is one "
                "higher than that of the data.",
            .fix = "Nothing.", .example = "orders-0: 2 commit markers and 1 abort marker fetched, counting repeated fetches.",
            .sources = "brod#659; platformatic#391; KIP-890", .healthy = true);

}  // namespace kparse::lint::kp_txn_marker
