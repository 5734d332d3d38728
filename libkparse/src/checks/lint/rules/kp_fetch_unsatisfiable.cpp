// SPDX-License-Identifier: MIT
#include "checks/lint/engine/change_rule.h"
#include "checks/lint/text/subject.h"
#include "checks/lint/text/telling.h"
#include "model/consumers/readers.h"

namespace kparse::lint::kp_fetch_unsatisfiable {
namespace {

class FetchUnsatisfiable final : public ChangeRule<model::MinBytesUnreachable> {
 public:
  using ChangeRule::ChangeRule;

  void on_change(const model::MinBytesUnreachable& fetch) override {
    hit({}, [&](Text& t) {
      t << "Fetch from " << who(fetch.connection) << " waits for at least " << fetch.min_bytes
        << " bytes but allows only " << fetch.allowed << ".";
    });
  }
};

}  // namespace

KPARSE_RULE(FetchUnsatisfiable, Needs::message, .id = "KP-FETCH-UNSATISFIABLE", .severity = Severity::warning,
            .scope = RuleScope::frame,
            .condition =
                "A Fetch request for at least one partition has a min_bytes above the sum of the partition limits in "
                "the request or its fetch session. A min_bytes above max_bytes counts as max_bytes, as it does in the "
                "broker.",
            .why = "Unless a single batch exceeds the limits, every fetch waits for the full max_wait.",
            .fix = "Set fetch.min.bytes below max.partition.fetch.bytes.",
            .example = "Fetch from 10.0.0.1:50000 (\"t1\") waits for at least 4987 bytes but allows only 4096.",
            .sources = "kafka-python#73; KafkaApis");

}  // namespace kparse::lint::kp_fetch_unsatisfiable
