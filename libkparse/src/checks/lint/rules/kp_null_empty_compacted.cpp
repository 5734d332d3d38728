// SPDX-License-Identifier: MIT
#include "checks/lint/records/empty_values.h"

namespace kparse::lint::kp_null_empty_compacted {
namespace {

class NullEmptyCompacted final : public EmptyValues {
 public:
  using EmptyValues::EmptyValues;

  void on_finish(const Stamp&) override {
    each(true, [&](const Usage& n, const Tally& tally) {
      found_of_pair(
          n, tally.first,
          [&](Text& t, const Who& client, const Quoted& topic) {
            t << client << " sent " << Counted{tally.count, "empty value", "empty values"} << " to " << topic
              << ", which is compacted: an empty value does not delete its key.";
          },
          tally.count);
    });
  }
};

}  // namespace

KPARSE_RULE(NullEmptyCompacted, Needs::message, .id = "KP-NULL-EMPTY-COMPACTED", .severity = Severity::warning,
            .scope = RuleScope::topic,
            .condition =
                "Like KP-NULL-EMPTY, for a topic that is named with --compacted, or whose cleanup.policy in "
                "CreateTopics or DescribeConfigs includes \"compact\".",
            .why =
                "Consumers see an empty document, Kafka Connect converters throw an exception, and the key is never "
                "removed.",
            .fix = "Send a null value (length -1).",
            .example =
                "10.0.0.2:50000 (\"billing\") sent 1 empty value to orders, which is compacted: an empty value does "
                "not delete its key.",
            .sources = "platformatic#217");

}  // namespace kparse::lint::kp_null_empty_compacted
