// SPDX-License-Identifier: MIT
#include "analysis/incidents/lines.h"
#include "analysis/incidents/requests/waits.h"

namespace kparse::analysis::incidents::no_response {
namespace {

void list(Facts& facts, Lines& lines) {
  for (const auto& rows : waits::by_address(facts, waits::decoded)) {
    const auto all = joined(rows);
    const Participants who(facts, rows);
    const auto& longest = largest(rows, &waits::Waits::longest_ns);
    Line& line = lines.add(
        who, true,
        format_text("{} ({}) of {} to {} had no response for {}{} at the head of {}. {}",
                    plural(all.requests, "request"), apis_text(distinct(rows, &Subject::name)), who.clients_text(),
                    who.servers_text(), all.requests > 1 ? "up to " : "", time_text(all.longest_ns),
                    all.requests > 1 ? "their connections" : "its connection", waits::others_text(rows)),
        "The first of these requests.");
    if (longest.longest_ns.at != who.first)
      line.evidence.push_back({longest.longest_ns.at, format_text("This {} waited longest.", longest.subject->name)});
  }
}

Definition define() {
  return {format_text(
              "The oldest request of a connection gets no byte of its response for {} beyond the wait that it allows. "
              "That is the maximum wait of a fetch, or the response's own throttle time, or {} for ListOffsets from "
              "version 10 and for admin requests with a timeout. The time begins when the request is complete, or after"
              " the previous response and its throttle time. Waits at one address that are at most {} apart are one "
              "line. These do not count: JoinGroup and SyncGroup; a wait while the client advertises a zero window, or "
              "after a response whose request was not captured; and a connection that lacks the server's packets, or "
              "has a malformed request and no response.",
              threshold_text(waits::least_overdue), threshold_text(waits::usual_timeout),
              threshold_text(waits::longest_pause)),
          "Always."};
}

}  // namespace

const Kind kind{
    "no-response",
    Basis::timing,
    list,
    define,
    {{{"The whole process stood still, as in a garbage collection or on a frozen machine.",
       "The address sent no byte at all. Check its GC log."},
      {"The request waited for followers or for the disk.",
       "Other responses went on, and only writes and commits waited. Compare RemoteTimeMs with LocalTimeMs."},
      {"The request or the response did not arrive.", "TCP retransmits at the same time."}}}};

}  // namespace kparse::analysis::incidents::no_response
