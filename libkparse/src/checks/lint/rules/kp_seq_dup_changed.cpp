// SPDX-License-Identifier: MIT
#include "checks/lint/errors/error_severity.h"
#include "checks/lint/engine/rule.h"
#include "checks/lint/text/subject.h"
#include "model/producers/sequences.h"

namespace kparse::lint::kp_seq_dup_changed {
namespace {

class SeqDupChanged final : public Rule {
 public:
  SeqDupChanged(Desk& desk, const RuleInfo& info, const double* values) : Rule(desk, info, values) {
    model().listen<&SeqDupChanged::report>(this);
  }

 private:
  void report(const model::BatchResent& b) {
    if (b.sequence != Sequence::changed) return;
    const std::string name = topic(b.partition.topic->ref());
    const ErrorAdvice* const refusal = b.refusal != 0 ? error_advice(b.refusal) : nullptr;
    hit({.topic = name, .partition = b.partition.number, .cause = refusal ? "refused" : "", .stable_cause = ""}, [&](Text& t) {
      t << "Producer " << b.batch.producer_id << " sent sequence " << b.batch.base_sequence << " to "
        << Partition{name, b.partition.number} << " again with different records";
      if (refusal) {
        t << "; the broker had refused the earlier batch with " << refusal->name << ".";
      } else {
        t << "; they may be lost, because a broker that has the earlier batch acknowledges them without storing them.";
      }
    });
  }
};

}  // namespace

KPARSE_RULE(
    SeqDupChanged, WithContent{Needs::traffic},
    .id = "KP-SEQ-DUP-CHANGED", .severity = Severity::warning,
    .scope = RuleScope::batch,
    .condition =
        "A batch has the same producer id, epoch, partition, base sequence and count as an earlier one, but different "
        "record bytes. The message says whether the broker had refused the earlier batch.",
    .why = "If the broker has the earlier batch, it treats this one as a duplicate, and acknowledges and discards the "
           "new records.",
    .fix = "Never rebuild a batch under its old sequence number.",
    .example = "Producer 74 sent sequence 155 to orders-0 again with different records; they may be lost, because a "
               "broker that has the earlier batch acknowledges them without storing them.",
    .sources = "sarama#1070; KIP-98");

}  // namespace kparse::lint::kp_seq_dup_changed
