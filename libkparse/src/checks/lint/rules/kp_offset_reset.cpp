// SPDX-License-Identifier: MIT
#include "checks/lint/engine/change_rule.h"
#include "checks/lint/text/subject.h"
#include "checks/lint/text/telling.h"
#include "model/consumers/readers.h"
#include "model/error_code.h"

namespace kparse::lint::kp_offset_reset {
namespace {

/// A consumer that is still without a position after this long has stopped; a later fetch is another run.
constexpr std::int64_t max_pause_ns = 60'000'000'000;

class OffsetReset final : public ChangeRule<model::PositionReset> {
 public:
  using ChangeRule::ChangeRule;

  void on_change(const model::PositionReset& reset) override {
    if (reset.pause_ns > max_pause_ns) return;
    const bool forward = reset.to > reset.from;
    const auto distance = static_cast<std::uint64_t>(forward ? reset.to - reset.from : reset.from - reset.to);
    const model::Partition& partition = *reset.reader.partition;
    const std::string name = topic(partition.topic->ref());
    hit({.topic = name,
         .partition = partition.number,
         .cause = forward ? "forward" : "backward",
         .error_code = error_code::offset_out_of_range},
        [&](Text& t) {
          t << who(reset.connection) << " got OFFSET_OUT_OF_RANGE (1) for " << Partition{name, partition.number}
            << " at offset " << reset.from << " and continued at " << reset.to
            << (forward ? ", skipping " : ", going back ") << Counted{distance, "offset", "offsets"} << ".";
        });
  }
};

}  // namespace

KPARSE_RULE(
    OffsetReset, Needs::traffic, .id = "KP-OFFSET-RESET", .severity = Severity::warning, .scope = RuleScope::client,
    .condition =
        "A consumer gets OFFSET_OUT_OF_RANGE (1) from Fetch, and within 60 s fetches that partition at another offset.",
    .why =
        "Usually auto.offset.reset chooses the new position. Going forward skips records; "
        "going back may process records again.",
    .fix =
        "If records were skipped, compare the topic's retention with the consumer's lag. If they are read again, "
        "look for a recreated topic, an unclean leader election or a client that computes a wrong offset. "
        "auto.offset.reset=none makes the consumer fail instead.",
    .example =
        "10.0.0.1:50000 (\"t1\") got OFFSET_OUT_OF_RANGE (1) for orders-0 at offset 7475 and continued at 10227, "
        "skipping 2752 offsets.",
    .sources = "Consumer configuration: auto.offset.reset");

}  // namespace kparse::lint::kp_offset_reset
