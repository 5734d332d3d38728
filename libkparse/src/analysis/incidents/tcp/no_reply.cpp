// SPDX-License-Identifier: MIT
#include "analysis/incidents/lines.h"
#include "analysis/incidents/requests/waits.h"
#include "kparse/api_key.h"

namespace kparse::analysis::incidents::no_reply {
namespace {

constexpr int failing_waits = 2;  ///< A single one may be a long poll or a join of a group.

void list(Facts& facts, Lines& lines) {
  const auto is_write = [](const AnyRow* row) { return row->subject->name == name_of_api(api_key::produce); };
  for (const auto& rows : waits::by_address(facts, waits::encrypted)) {
    const auto all = joined(rows);
    const Participants who(facts, rows);
    lines.add(who, waits::count_silent(rows) >= failing_waits || std::ranges::any_of(rows, is_write),
              format_text("Encrypted data from {} to {} got no byte in reply for {}{}{}. {}", who.hosts_text(),
                          who.servers_text(), all.requests > 1 ? "up to " : "", time_text(all.longest_ns),
                          all.requests > 1 ? ", " + plural(all.requests, "time") : "", waits::others_text(rows)),
              "The first of these TLS records.");
  }
}

Definition define() {
  return {format_text(
              "On a TLS connection to a broker that is not decrypted, the server sends no record for {} after the "
              "newest one of the client. If the sizes and times of the connection are those of a consumer, the time "
              "begins after its"
              " usual long poll, and counts only until the end of the connection or of a silence of the whole address. "
              "Waits at one address that are at most {} apart are one line.",
              threshold_text(waits::least_overdue), threshold_text(waits::longest_pause)),
          format_text(
              "During {} of the waits, the address sent no byte at all for {}. Or the sizes of a connection are those "
              "of a producer.",
              failing_waits, threshold_text(waits::least_overdue))};
}

}  // namespace

const Kind kind{"no-reply",
                Basis::timing,
                list,
                define,
                {{{"The request is a long poll, or a join of a group.",
                   "The wait has a regular length, or ends for several clients at once. A key log shows the API."},
                  {"The broker stood still.", "The address sent no byte at all. Check its GC log."}}}};

}  // namespace kparse::analysis::incidents::no_reply
