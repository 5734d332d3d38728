// SPDX-License-Identifier: MIT
#include "analysis/incidents/lines.h"
#include "analysis/incidents/readers/jumps.h"

namespace kparse::analysis::incidents::position_moved {
namespace {

using jumps::Jumps;

void list(Facts& facts, Lines& lines) {
  jumps::add_lines(facts, lines, Jumps::skip, true, "The fetches of {} passed over offsets of {}, from {} to {}.");
  jumps::add_lines(facts, lines, Jumps::reset_back, true,
                   "After OFFSET_OUT_OF_RANGE, {} went back in {}, from offset {} to {}.");
  jumps::add_lines(facts, lines, Jumps::rewind, true, "A commit of {} set the offset of {} back, from {} to {}.");
}

Definition define() {
  return {format_text(
              "A consumer fetches {} offsets beyond those that it was sent, without a ListOffsets or OffsetFetch "
              "request in between. Or it "
              "continues at a lower offset after OFFSET_OUT_OF_RANGE. Or an accepted commit outside a transaction is {}"
              " below the one before. Jumps of one client and one way that are at most {} apart are one line.",
              jumps::least_jump, jumps::least_jump, threshold_text(jumps::longest_pause)),
          "Always."};
}

}  // namespace

const Kind kind{"position-moved",
                Basis::timing,
                list,
                define,
                {{{"The application seeks.", "Its log or its code shows the call."},
                  {"An operator has reset the offsets of the group.",
                   "The commit comes from a tool, while the group has no members."},
                  {"The log was truncated, or the topic was made anew.", "The jump follows OFFSET_OUT_OF_RANGE."}}}};

}  // namespace kparse::analysis::incidents::position_moved
