// SPDX-License-Identifier: MIT
// checks/lint/passes/diagnoses.cpp reports it.
#include "checks/lint/engine/rule.h"

namespace kparse::lint::kp_encoding {
namespace {

constexpr RuleOption options[] = {
    {"only-brokers", 0, "", "1 takes every server for a broker, whatever its port. It is the default in kparse proxy"}};

class Encoding final : public Rule {
 public:
  using Rule::Rule;

  /// Records are opened only for rules that have a hook for them.
  void end_bad_batch(const RecordsSeen& /*field*/, const BatchFacts& /*facts*/, const Error& /*error*/) override {}
};

}  // namespace

KPARSE_RULE(Encoding, Needs::message, .id = "KP-ENCODING", .severity = Severity::error, .scope = RuleScope::frame,
            .condition =
                "A message or a batch does not decode as it is, but does exactly if one common mistake of "
                "encoders is assumed, and no other rule describes that mistake or its symptom. Also a "
                "complete message whose header does not decode.",
            .why = "A broker closes the connection, rejects the batch, or waits for bytes that never come.",
            .fix = "Compare the encoder with the layout that kparse schema shows for this version.",
            .example = "Metadata v4: the size field is little-endian instead of big-endian.",
            .sources = "Kafka's protocol guide: Protocol Primitive Types; KIP-482", .options = options);

}  // namespace kparse::lint::kp_encoding
