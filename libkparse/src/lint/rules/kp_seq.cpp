// SPDX-License-Identifier: MIT
#include "lint/sequences.h"

namespace kparse::lint::kp_seq {
namespace {

class Seq final : public SequenceRule {
 public:
  using SequenceRule::SequenceRule;

 private:
  void wrong(const WrongSequence& w) override {
    hit({.topic = w.topic, .partition = w.partition, .api = "Produce", .at = &w.at}, [&](Text& t) {
      t << "Producer " << w.producer << " epoch " << w.epoch << " on " << Partition{w.topic, w.partition}
        << ": sequence " << w.sequence << " where " << w.due << " is due.";
    });
  }
};

}  // namespace

KPARSE_RULE(
    Seq, .id = "KP-SEQ", .severity = Severity::error, .scope = RuleScope::batch,
    .condition =
        "A batch of an idempotent producer doesn't have the sequence that follows the one before (same producer id, "
        "epoch and partition, all connections to the broker), isn't a retry, no batch before it was refused and "
        "nothing is missing in the capture; or the first batch of an epoch, that was seen from its InitProducerId or "
        "follows an older one, doesn't begin at 0. Not where the broker takes it on another connection, after a "
        "refusal or after a pause of 10 s: the capture lacks what went between.",
    .why =
        "The broker answers OUT_OF_ORDER_SEQUENCE_NUMBER (45): a batch was lost, numbered wrongly or sent in the wrong "
        "order.",
    .fix = "Keep batches in order per partition on retry; count sequences by records, wrap to 0 after 2147483647.",
    .example = "Producer 74 epoch 0 on orders-0: sequence 158 where 157 is due.",
    .sources = "kafkajs#598; sarama#1070; KAFKA-12152; KIP-98; KIP-360");

}  // namespace kparse::lint::kp_seq
