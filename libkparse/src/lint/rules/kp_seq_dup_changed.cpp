// SPDX-License-Identifier: MIT
#include "lint/sequences.h"

namespace kparse::lint::kp_seq_dup_changed {
namespace {

class SeqDupChanged final : public SequenceRule {
 public:
  using SequenceRule::SequenceRule;

 private:
  void judged(const BatchSeen& b, const SequenceVerdict& v) override {
    if (v.what != SequenceVerdict::What::changed) return;
    const std::string name = topic(b.topic);
    hit({.topic = name, .partition = b.partition}, [&](Text& t) {
      t << "Producer " << b.batch.producer_id << " sent sequence " << b.batch.base_sequence << " to "
        << Partition{name, b.partition} << " again with different records.";
    });
  }
};

}  // namespace

KPARSE_RULE(
    SeqDupChanged, .id = "KP-SEQ-DUP-CHANGED", .severity = Severity::warning,
    .scope = RuleScope::batch,
    .condition =
        "A batch has the same producer id, epoch, partition, base sequence and count as an earlier one, but different "
        "record bytes.",
    .why = "The broker treats the batch as a duplicate and discards the new records.",
    .fix = "Never rebuild a batch under its old sequence number.",
    .example = "Producer 74 sent sequence 155 to orders-0 again with different records.",
    .sources = "sarama#1070; KIP-98");

}  // namespace kparse::lint::kp_seq_dup_changed
