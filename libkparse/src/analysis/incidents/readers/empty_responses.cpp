// SPDX-License-Identifier: MIT
#include "analysis/incidents/lag/signals.h"
#include "analysis/incidents/lines.h"

namespace kparse::analysis::incidents::empty_responses {
namespace {

using readers::Starvation;

void list(Facts& facts, Lines& lines) {
  const auto is_readable = [](const Starvation& row) { return row.reason != Starvation::uncommitted; };
  for (const auto& rows : bursts_by(facts.rows(readers::starving, is_readable), 0, by_server)) {
    const auto& worst = largest(rows, &AnyRow::length);
    const Participants who(facts, rows);
    lines.add(who, true,
              format_text("For {}, {} sent {} no records of {} at offset {}, although the log ended up to {} later.{}",
                          time_text(length_ns(worst)), who.servers_text(), who.clients_text(),
                          partition_text(facts, *worst.subject), worst.offset,
                          count_text(worst.waiting_records, "offset"), other_partitions_text(who)),
              "The log is beyond that offset from here on.");
  }
}

Definition define() {
  return {format_text(
              "A consumer keeps fetching a partition at one offset, and gets no records of it for {}, while "
              "acknowledged writes or a high watermark show later offsets. That takes at least five responses or "
              "writes. Responses that other partitions fill or that"
              " are throttled do not count, nor does a wait for an open transaction. Such times at one address that "
              "overlap are one line.",
              threshold_text(readers::least_starvation)),
          "Always."};
}

}  // namespace

const Kind kind{"empty-responses",
                Basis::timing,
                list,
                define,
                {{{"The writes are not replicated, so the high watermark stands still.",
                   "Producers use acks=1. Check the in-sync replicas."},
                  {"The consumer reads from a follower that has fallen behind.",
                   "That address shows a lower high watermark than the leader's."}}}};

}  // namespace kparse::analysis::incidents::empty_responses
