// SPDX-License-Identifier: MIT
#include "checks/lint/records/batch_rule.h"

namespace kparse::lint::kp_tiny_batch {
namespace {

constexpr RuleOption options[] = {
    {"tiny-records", 2, "records", "a batch with at most this many records is tiny"},
    {"tiny-rate", 50, "batches per second", "highest acceptable rate of batches"},
    {"tiny-seconds", 5, "s", "period over which the rate is measured"},
};

class TinyBatch final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  Hooks skips(Routine r) const noexcept override { return all_if(r == Routine::fetch); }

  void end_batch(const RecordsSeen& r, const BatchFacts& f, const Error&) override {
    if (!produced(r) || f.batch.magic != 2 || f.batch.control || !sound(f.batch)) return;
    Window* const w = pairs_.of_pair(r);
    if (!w) return;
    const Stamp& now = frame().first;
    if (w->batches > 0 && static_cast<double>(now.time_ns - w->begin.time_ns) >= option(2) * 1e9) {
      if (const double rate = tiny(*w, now); rate > 0) {
        found(
            r, [&](Text& t, const Partition& at) { tell(t, who(conn()), rate, Quoted{at.topic}, *w); },
            w->batches);
      }
      w->batches = 0;
    }
    // What was too slow so far mustn't thin out what begins now.
    if (now.time_ns - w->last.time_ns > 1'000'000'000 && w->batches > 0 && tiny(*w, now) == 0) w->batches = 0;
    if (w->batches == 0) *w = {.begin = now, .last = now};
    ++w->batches;
    w->records += static_cast<std::uint64_t>(f.batch.count > 0 ? f.batch.count : 0);
    w->small += f.batch.count <= option(0);
    w->last = now;
  }

 private:
  struct Window {
    Stamp begin, last;
    std::uint64_t batches = 0, small = 0, records = 0;
  };
  /// Batches a second; 0: all is well.
  [[nodiscard]] double tiny(const Window& w, const Stamp& now) const noexcept {
    const double rate = static_cast<double>(w.batches) / (static_cast<double>(now.time_ns - w.begin.time_ns) / 1e9);
    return w.small * 2 >= w.batches && rate > option(1) ? rate : 0;
  }
  static void tell(Text& t, const Who& client, double rate, const Quoted& topic, const Window& w) {
    t << client << " sends " << Decimal{rate, 0} << " batches per second to " << topic
      << " (average records per batch: "
      << Decimal{static_cast<double>(w.records) / static_cast<double>(w.batches)} << ").";
  }

  Tallies<Window> pairs_{*this};
};

}  // namespace

KPARSE_RULE(TinyBatch, Needs::traffic, .id = "KP-TINY-BATCH", .severity = Severity::notice, .scope = RuleScope::client,
            .condition =
                "For at least tiny-seconds, a client sends more than tiny-rate batches (magic 2) per second to a "
                "topic, and at least half of them have at most tiny-records records.",
            .why =
                "Each batch adds 61 bytes of overhead plus its share of a request, and tiny batches do not compress.",
            .fix = "Raise linger.ms and batch.size. That helps only if the application does not wait for each record.",
            .example = "10.0.0.2:50000 (\"billing\") sends 91 batches per second to orders (average records per "
                       "batch: 1).",
            .sources = "KafkaProducer; DefaultRecordBatch", .healthy = true, .options = options);

}  // namespace kparse::lint::kp_tiny_batch
