// SPDX-License-Identifier: MIT
#include "analysis/incidents/lag/backlog.h"
#include "analysis/incidents/lag/reader.h"
#include "analysis/incidents/lines.h"

namespace kparse::analysis::incidents::refetched {
namespace {

constexpr std::int64_t longest_pause = 15 * second;

void list(Facts& facts, Lines& lines) {
  for (const auto& rows : bursts_by(facts.rows(readers::returning, readers::is_loop), longest_pause, by_client)) {
    const auto& worst = largest(rows, &readers::Rereading::times);
    const Participants who(facts, rows);
    lines.add(who, true,
              format_text("The fetches of {} went back to offset {} of {} {}, over {}.{}", who.clients_text(),
                          worst.offset, partition_text(facts, *worst.subject), plural(worst.times, "time"),
                          time_text(length_ns(worst)), other_partitions_text(who)),
              "The first response after it went back.");
  }
}

Definition define() {
  return {format_text(
              "A consumer fetches an offset although it was sent a batch that reaches beyond it, and goes back to that "
              "same offset {} times over {}. An offset that ListOffsets has just given it does not count. Those of one "
              "client that are at most {} apart are one line.",
              readers::least_steps, threshold_text(readers::least_wait), threshold_text(longest_pause)),
          "Always."};
}

}  // namespace

const Kind kind{
    "refetched",
    Basis::timing,
    list,
    define,
    {{{"The application or the client cannot handle one record or batch.",
       "The offset never changes. Look at it with kparse records."},
      {"The consumer restarts or rejoins before it commits.", "Each return follows a join of its group."}}}};

}  // namespace kparse::analysis::incidents::refetched
