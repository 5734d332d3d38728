// SPDX-License-Identifier: MIT
#include "checks/lint/records/refused_batch.h"
#include "checks/lint/text/telling.h"

namespace kparse::lint::kp_too_large {
namespace {

std::string_view sequel(const RefusedBatches& b) {
  if (b.bytes == 0) return ". The capture lacks the batch, so it does not show whether the client split it.";
  if (b.is_damaged) return ".";
  if (b.records == 1) return ", and a single record cannot be split.";
  if (b.is_in_doubt) return ". The capture does not show whether the client sent all its records again.";
  if (b.has_first && b.has_last) return ", and the smaller batches that follow have fewer records.";
  if (b.has_first) return ", and no smaller batch with its last record follows.";
  if (b.retries > 0 && !b.has_last) return ", and the client sends it again without splitting it.";
  return ", and no smaller batch with its first record follows.";
}

class TooLarge final : public TooLargeRule {
 public:
  using TooLargeRule::TooLargeRule;

 private:
  void too_large(const RefusedBatches& b) override {
    hit({.topic = b.topic, .partition = b.partition->number, .api = "Produce", .witness = &b.first, .count = b.times,
         .error_code = b.code, .unproven = b.is_in_doubt},
        [&](Text& t) {
          t << who(b.first) << ": batch";
          if (b.bytes > 0) t << " of " << b.bytes << " bytes";
          if (b.bytes > 0 && !b.is_damaged) {
            t << " (";
            if (b.uncompressed > 0) t << b.uncompressed << " uncompressed, ";
            t << Records{b.records};
            if (!b.is_opaque) t << ", the largest " << b.largest << " bytes";
            t << ")";
          }
          t << " for " << Quoted{b.topic, 249}
            << " is too large: " << (b.code == 10 ? "MESSAGE_TOO_LARGE (10)" : "RECORD_LIST_TOO_LARGE (18)");
          t << sequel(b) << b.quote;
        });
  }
};

}  // namespace

KPARSE_RULE(TooLarge, Needs::traffic, .id = "KP-TOO-LARGE", .severity = Severity::error, .scope = RuleScope::batch,
            .condition =
                "A Produce response has MESSAGE_TOO_LARGE (10) or RECORD_LIST_TOO_LARGE (18) for a partition, and the "
                "client does not send its records again in smaller batches. A single record is reported unless the "
                "next batch is smaller and is stored, and always after a split. A client that retries a few times "
                "before splitting is not reported. It is only a notice if the capture may hide a split: it lacks or "
                "cannot read some of the client's requests, or ends too soon.",
            .why = "A retry of the same size cannot succeed, and one oversized record fails its whole batch. The Java client splits a batch only if it has more than one record.",
            .fix =
                "Raise the topic's max.message.bytes, or lower the producer's max.request.size and batch.size. If "
                "only the uncompressed size exceeds the limit, check the topic's compression.type: the broker "
                "measures a batch again after converting it.",
            .example =
                "10.0.0.1:50000 (\"t1\"): batch of 83 bytes (2 records, the largest 4 bytes) for orders is too large: "
                "MESSAGE_TOO_LARGE (10), and the client sends it again without splitting it.",
            .sources = "KAFKA-8350; kafka#20358; librdkafka#488");

}  // namespace kparse::lint::kp_too_large
