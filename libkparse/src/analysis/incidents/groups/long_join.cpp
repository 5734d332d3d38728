// SPDX-License-Identifier: MIT
#include "analysis/incidents/lines.h"
#include "analysis/incidents/requests/waits.h"

namespace kparse::analysis::incidents::long_join {
namespace {

constexpr std::int64_t failing_time = 10 * second;  ///< Members that work notice a rebalance within three heartbeats.

void list(Facts& facts, Lines& lines) {
  const auto key = [&](const AnyRow& row) { return std::pair(row.subject->server, facts.group_of(*row.subject)); };
  const auto lasts = [](const waits::Waits& row) { return row.longest_ns >= waits::least_join; };
  for (const auto& rows : bursts_by(facts.rows(waits::joins, lasts), waits::longest_pause, key)) {
    const auto all = joined(rows);
    Participants who(facts, rows);
    if (const std::string group = facts.group_of(*all.subject); !group.empty()) who.groups.insert(group);
    lines.add(who, all.longest_ns >= failing_time,
              format_text("{} ({}) of {}{} waited for {}{}.", plural(all.requests, "request"),
                          apis_text(distinct(rows, &Subject::name)), who.clients_text(),
                          who.groups.empty() ? "" : " in " + who.groups_text(), all.requests > 1 ? "up to " : "",
                          time_text(all.longest_ns)),
              "The first of these requests.");
  }
}

Definition define() {
  return {format_text(
              "A JoinGroup or SyncGroup request gets no response for {}. Waits of one group that are at most {} apart "
              "are one line.",
              threshold_text(waits::least_join), threshold_text(waits::longest_pause)),
          format_text("{}.", threshold_text(failing_time))};
}

}  // namespace

const Kind kind{
    "long-join",
    Basis::timing,
    list,
    define,
    {{{"A member is busy between two polls, and joins late.", "The wait ends with its JoinGroup. See kparse groups."},
      {"A member has died without leaving.",
       "The wait ends after session.timeout.ms, and the next generation lacks that member."}}}};

}  // namespace kparse::analysis::incidents::long_join
