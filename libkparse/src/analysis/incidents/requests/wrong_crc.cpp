// SPDX-License-Identifier: MIT
#include "analysis/incidents/lines.h"

namespace kparse::analysis::incidents::wrong_crc {
namespace {

void list(Facts& facts, Lines& lines) {
  for (const Finding* finding : facts.errors_of("KP-CRC")) {
    const Participants who(facts, *finding);
    lines.add(who, true,
              format_text("{} between {} and {} had a wrong checksum here{}.",
                          plural(finding->count, "batch", "batches"), who.clients_text(), who.servers_text(),
                          finding->count > finding->places.size() ? ", from this time on" : ""),
              "The first of these messages.");
  }
}

Definition define() {
  return {
      "A record batch in a message that was captured whole has a checksum that does not match its bytes. There "
      "is one line for each error of the lint rule KP-CRC, so that rule must run. A line for more than five batches "
      "has only the time of the first.",
      "Always."};
}

}  // namespace

const Kind kind{
    "wrong-crc",
    Basis::statement,
    list,
    define,
    {{{"The client's encoder computes it wrongly.",
       "Every batch of that client is wrong. kparse lint names the mistake."},
      {"A device on the path damages bytes.", "Few batches are wrong, and a capture on the sender has them right."},
      {"The broker's copy is damaged.",
       "The same offsets are wrong in every Fetch response. Check the log with kafka-dump-log."}}}};

}  // namespace kparse::analysis::incidents::wrong_crc
