// SPDX-License-Identifier: MIT
#include "checks/lint/engine/rule.h"
#include "checks/lint/text/subject.h"
#include "model/producers/sequences.h"

namespace kparse::lint::kp_seq_dup {
namespace {

class SeqDup final : public Rule {
 public:
  SeqDup(Desk& desk, const RuleInfo& info, const double* values) : Rule(desk, info, values) {
    model().listen<&SeqDup::report>(this);
  }

 private:
  void report(const model::BatchResent& b) {
    if (b.sequence != Sequence::repeated) return;
    const std::string name = topic(b.partition.topic->ref());
    hit({.topic = name, .partition = b.partition.number}, [&](Text& t) {
      t << "Producer " << b.batch.producer_id << " sent sequence " << b.batch.base_sequence << " to "
        << Partition{name, b.partition.number} << " again (" << Records{b.batch.count} << ").";
    });
  }
};

}  // namespace

KPARSE_RULE(
    SeqDup, Needs::traffic, .id = "KP-SEQ-DUP", .severity = Severity::notice, .scope = RuleScope::batch,
    .condition =
        "A batch has the same producer id, epoch, partition, base sequence, count and records as an earlier one, so "
        "it is a retry. A retry after the broker refused the batch, as with CONCURRENT_TRANSACTIONS or "
        "NOT_LEADER_OR_FOLLOWER, is not reported.",
    .why = "This is normal after a timeout or a lost connection. The broker discards the second copy.",
    .fix = "No action is needed if this is rare. Otherwise find out why responses are late.",
    .example = "Producer 74 sent sequence 155 to orders-0 again (2 records).", .sources = "sarama#1070; KIP-98",
    .healthy = true);

}  // namespace kparse::lint::kp_seq_dup
