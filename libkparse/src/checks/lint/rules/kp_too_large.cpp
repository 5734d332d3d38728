// SPDX-License-Identifier: MIT
#include "checks/lint/records/refused_batch.h"
#include "checks/lint/text/telling.h"

namespace kparse::lint::kp_too_large {
namespace {

class TooLarge final : public TooLargeRule {
 public:
  using TooLargeRule::TooLargeRule;

 private:
  void too_large(const RefusedBatches& b) override {
    hit({.topic = b.topic, .partition = b.partition->number, .api = "Produce", .witness = &b.first, .count = b.times,
         .error_code = b.code},
        [&](Text& t) {
          t << who(b.first) << ": batch";
          if (b.bytes > 0) {
            t << " of " << b.bytes << " bytes (";
            if (b.uncompressed > 0) t << b.uncompressed << " uncompressed, ";
            t << Records{b.records} << ", the largest " << b.largest << " bytes)";
          }
          t << " for " << Quoted{b.topic, 249}
            << " is too large: " << (b.code == 10 ? "MESSAGE_TOO_LARGE (10)" : "RECORD_LIST_TOO_LARGE (18)");
          if (b.bytes == 0) {
            t << ". The capture lacks the batch, so it does not show whether the client split it.";
          } else if (b.next_bytes >= 0) {
            t << ", and the next batch has " << b.next_bytes << " bytes.";
          } else {
            t << (b.records == 1 ? ", and a single record cannot be split." : ", and no smaller batch with its first record follows.");
          }
          t << b.quote;
        });
  }
};

}  // namespace

KPARSE_RULE(TooLarge, Needs::traffic, .id = "KP-TOO-LARGE", .severity = Severity::error, .scope = RuleScope::batch,
            .condition =
                "A Produce response has MESSAGE_TOO_LARGE (10) or RECORD_LIST_TOO_LARGE (18) for a partition, and the "
                "client does not send its first record again in a smaller batch. A single record, which cannot be split, "
                "is also reported if the next batch is rejected too, or if it was left over from a split. A client "
                "that retries a few times before splitting is not reported.",
            .why = "A retry of the same size cannot succeed, and one oversized record fails its whole batch. The Java client splits a batch only if it has more than one record.",
            .fix =
                "Raise the topic's max.message.bytes, or lower the producer's max.request.size and batch.size. If "
                "only the uncompressed size exceeds the limit, check the topic's compression.type: the broker "
                "measures a batch again after converting it.",
            .example =
                "10.0.0.1:50000 (\"t1\"): batch of 83 bytes (2 records, the largest 4 bytes) for orders is too large: "
                "MESSAGE_TOO_LARGE (10), and the next batch has 83 bytes.",
            .sources = "KAFKA-8350; kafka#20358; librdkafka#488");

}  // namespace kparse::lint::kp_too_large
