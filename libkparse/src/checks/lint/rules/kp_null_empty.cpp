// SPDX-License-Identifier: MIT
#include "checks/lint/records/empty_values.h"

namespace kparse::lint::kp_null_empty {
namespace {

class NullEmpty final : public EmptyValues {
 public:
  using EmptyValues::EmptyValues;

  void on_finish(const Stamp&) override {
    each(false, [&](const Usage& n, const Tally& tally) {
      found_of_pair(
          n, tally.first,
          [&](Text& t, const Who& client, const Quoted& topic) {
            t << client << " sent " << Counted{tally.count, "empty value", "empty values"}
              << " (length 0, not null) to " << topic << ".";
          },
          tally.count);
    });
  }
};

}  // namespace

KPARSE_RULE(NullEmpty, Needs::message, .id = "KP-NULL-EMPTY", .severity = Severity::notice, .scope = RuleScope::topic,
            .condition =
                "A client produces records that have a key and an empty value (length 0, not null). Counted by client "
                "and topic. Topics known to be compacted are reported as KP-NULL-EMPTY-COMPACTED.",
            .why = "An empty value is not a tombstone: a compacted topic keeps the key.",
            .fix = "To delete a key, send a null value (length -1).",
            .example = "10.0.0.2:50000 (\"billing\") sent 1 empty value (length 0, not null) to orders.",
            .sources = "platformatic#217", .healthy = true);

}  // namespace kparse::lint::kp_null_empty
