// SPDX-License-Identifier: MIT
// Says what became of the acknowledged records.
//
// Writes with acks=0 do not count. The lost, duplicated and changed records can include some that were seen again. The
// counts appear if any of the four guarantee rules is enabled, and neither ignoring one nor a baseline changes them. A
// baseline entry for a notice does not hide the error that complete-history makes of it.
#include <string>

#include "analysis/common/phrases.h"
#include "analysis/findings/findings_out.h"
#include "analysis/render/human.h"
#include "base/support/format.h"

namespace kparse::analysis {
namespace {

std::string count_with_verb(std::uint64_t count) { return count == 0 ? "none was" : plural(count, "was", "were"); }

std::string harm_to(const AcknowledgedRecords& records) {
  if (records.lost > 0 || records.stored_twice > 0 || records.changed > 0)
    return format_text(" The capture shows {} lost, {} stored twice and {} changed.", human_count(records.lost),
                       human_count(records.stored_twice), human_count(records.changed));
  return records.seen_again > 0 ? " The capture shows none lost, stored twice or changed." : "";
}

std::string unknown_of(const AcknowledgedRecords& records) {
  if (records.seen_again >= records.count || records.lost >= records.count || records.changed >= records.count)
    return "";
  // A record can be in several counts, so the rest has no exact number.
  if (records.lost > 0 || records.stored_twice > 0 || records.changed > 0) return " Nothing is known of any others.";
  if (records.seen_again == 0) return format_text(" Nothing more is known of {}.", records.count == 1 ? "it" : "them");
  return format_text(" Nothing is known of the other {}.", human_count(records.count - records.seen_again));
}

}  // namespace

std::string what_held(const AcknowledgedRecords& records) {
  if (records.count == 0) return "";
  std::string text = format_text("Of {}, {} seen again in a consumer's fetch",
                                 plural(records.count, "acknowledged record"), count_with_verb(records.seen_again));
  if (records.uncompared > 0)
    text += format_text(", but the contents of {} could not be compared", human_count(records.uncompared));
  text += '.' + harm_to(records) + unknown_of(records);
  if (records.forgotten > 0)
    text += format_text(" For lack of room, {} not followed to the end.", count_with_verb(records.forgotten));
  if (records.filtered)
    text += " Filters on clients, groups and topics do not limit these counts, but other filters do.";
  if (records.per_part) text += " Writes and fetches were compared only within each shard or saved summary.";
  return text;
}

void describe(Fields& f, const AcknowledgedRecords& records) {
  if (records.count == 0) return;
  f.object("guarantees", [&] {
    f.count("acknowledged", records.count);
    f.count("seenAgain", records.seen_again);
    f.count("uncompared", records.uncompared);
    f.count("lost", records.lost);
    f.count("storedTwice", records.stored_twice);
    f.count("changed", records.changed);
    f.count("forgotten", records.forgotten);
    f.flag("filtered", records.filtered);
    f.flag("perPart", records.per_part);
  });
}

}  // namespace kparse::analysis
