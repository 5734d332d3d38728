// SPDX-License-Identifier: MIT
#include "checks/lint/engine/change_rule.h"
#include "checks/lint/text/subject.h"
#include "checks/lint/text/telling.h"
#include "model/consumers/readers.h"

namespace kparse::lint::kp_fetch_stuck {
namespace {

constexpr RuleOption options[] = {
    {"fetch-stuck-min", 3, "times", "consecutive fetches at one offset that return records"}};

class FetchStuck final : public ChangeRule<model::FetchRepeated> {
 public:
  using ChangeRule::ChangeRule;

  void on_change(const model::FetchRepeated& repeat) override {
    if (static_cast<double>(repeat.times) < option(0)) return;
    Run& run = runs_[repeat.reader];
    const bool is_new = repeat.times <= run.times || run.times == 0;
    if (is_new) run = {.first = witness_of(repeat.connection, repeat.first)};
    run.times = repeat.times;
    const PartitionFetched& p = repeat.result;
    const std::string name = topic(p.topic);
    const Place place{.topic = name, .partition = p.partition, .count = is_new ? run.times : 1, .renewed = run.shown};
    run.shown = hit(place, [&](Text& t) {
      t << who(run.first) << " fetched " << Partition{name, p.partition} << " at offset " << p.asked_offset
        << " repeatedly (" << run.times << " times), although each response had records.";
      if (!repeat.batches.empty()) compare_offsets(t, p.asked_offset, repeat.batches);
    });
  }

 private:
  static void compare_offsets(Text& t, std::int64_t asked, std::span<const model::FetchedBatch> batches) {
    const std::int64_t first = batches.front().base_offset, last = batches.back().last_offset;
    if (last < asked || last == INT64_MAX || first > last) return;
    t << " The complete batches of the last response have ";
    if (first < 0) {
      t << "offsets up to " << last;
    } else if (first == last) {
      t << "offset " << last;
    } else {
      t << "offsets " << first << " to " << last;
    }
    t << ", so the next offset is " << last + 1 << ".";
    const std::int64_t base = batches.back().base_offset;
    if (asked == last && first != last) {
      t << " The requested offset is the last one received, without the + 1.";
    } else if (base > 0 && asked == last + 1 - base) {
      t << " The requested offset equals that next offset without the base offset (" << base << ").";
    }
  }

  struct Run {
    Witness first;
    std::uint64_t times = 0;
    bool shown = false;  ///< The finding's message is about this run.
  };
  model::Slot<model::Reader, Run> runs_{model()};
};

}  // namespace

KPARSE_RULE(FetchStuck, Needs::traffic, .id = "KP-FETCH-STUCK", .severity = Severity::warning,
            .scope = RuleScope::client,
            .condition =
                "A client fetches a partition at the same offset at least fetch-stuck-min times in a row, each time "
                "after the previous response, and every response has a complete batch at or after that offset. The "
                "fetches may be on consecutive connections, except at offset 0 or after a ListOffsets request. A "
                "fetch at another offset in between (a seek back) resets the count.",
            .why = "The client does not get past what it receives, so the partition's later records are never read.",
            .fix = "After a batch, fetch at its baseOffset + lastOffsetDelta + 1, also if it is a control batch or "
                   "empty. If the client does, look for a finding about that batch, such as KP-CRC, KP-JOINED-STREAMS, "
                   "KP-ZSTD-FRAMES or KP-COMPACTED. Without one, the client may lack the batch's codec, or seek back "
                   "after a failure in the application.",
            .example = "10.0.0.1:50000 (\"t1\") fetched orders-0 at offset 5 repeatedly (3 times), although each "
                       "response had records. The complete batches of the last response have offsets 5 to 6, so the "
                       "next offset is 7.",
            .sources = "Dekaf#1717; Dekaf#1727", .options = options);

}  // namespace kparse::lint::kp_fetch_stuck
