// SPDX-License-Identifier: MIT
#include "checks/lint/engine/rule.h"

namespace kparse::lint::kp_acks_invalid {
namespace {

class AcksInvalid final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  void on_acks(std::int16_t acks) override {
    const Request* const r = frames().request;
    if (!r || r->version < 2 || (acks >= -1 && acks <= 1)) return;
    const std::string cause = std::to_string(acks);
    hit({.cause = cause}, [&](Text& t) { t << "Produce request has acks=" << acks
        << ": only -1 (all), 0 and 1 are valid."; });
  }
};

}  // namespace

KPARSE_RULE(AcksInvalid, Needs::message,
            .id = "KP-ACKS-INVALID", .severity = Severity::error, .scope = RuleScope::frame,
            .condition = "A Produce request of version 2 or later has an acks value other than -1, 0 or 1. Larger "
                         "values were legal before Kafka 0.9.",
            .why = "Kafka refuses such a request.", .fix = "Set acks to all, 1 or 0.",
            .example = "Produce request has acks=2: only -1 (all), 0 and 1 are valid. The broker responded with "
                       "INVALID_REQUIRED_ACKS (21).",
            .sources = "kop#1875; ProduceRequest.json");

}  // namespace kparse::lint::kp_acks_invalid
