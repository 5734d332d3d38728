// SPDX-License-Identifier: MIT
#include "checks/lint/engine/change_rule.h"
#include "checks/lint/text/subject.h"
#include "checks/lint/text/telling.h"
#include "model/consumers/readers.h"

namespace kparse::lint::kp_offset_skip {
namespace {

/// After a longer pause, another member or broker that is not in the capture may have served the records.
constexpr std::int64_t max_pause_ns = 2'000'000'000;

class OffsetSkip final : public ChangeRule<model::OffsetsSkipped> {
 public:
  using ChangeRule::ChangeRule;

  void on_change(const model::OffsetsSkipped& skip) override {
    if (skip.pause_ns > max_pause_ns) return;
    // The broker has not named such an offset, so the application chose it.
    if (skip.high_watermark >= 0 && skip.to > skip.high_watermark) return;
    const model::Partition& partition = *skip.reader.partition;
    const std::string name = topic(partition.topic->ref());
    hit({.topic = name, .partition = partition.number}, [&](Text& t) {
      t << who(skip.connection) << " jumped from offset " << skip.from << " to " << skip.to
        << (skip.to == skip.high_watermark ? " (the high watermark)" : "") << " in "
        << Partition{name, partition.number} << " and skipped "
        << Counted{static_cast<std::uint64_t>(skip.to - skip.from), "offset", "offsets"} << ".";
    });
  }
};

}  // namespace

KPARSE_RULE(OffsetSkip, Needs::traffic, .id = "KP-OFFSET-SKIP", .severity = Severity::notice,
            .scope = RuleScope::client,
            .condition =
                "Within 2 s of a Fetch response, a consumer fetches that partition on the same connection at an offset "
                "beyond the records it was sent and up to the high watermark, without a ListOffsets or OffsetFetch "
                "request in between. Gaps left by "
                "compaction or retention do not count.",
            .why = "Unless the application seeks on purpose, it never sees those records.",
            .fix =
                "Check whether the application calls seek. If not, look at the last batch before the jump, since "
                "clients have mishandled transaction markers and empty batches, and update the client.",
            .example =
                "10.0.0.1:50000 (\"t1\") jumped from offset 31 to 5000 (the high watermark) in orders-0 and skipped "
                "4969 offsets.",
            .sources = "Kafka's protocol guide: Fetch", .healthy = true);

}  // namespace kparse::lint::kp_offset_skip
