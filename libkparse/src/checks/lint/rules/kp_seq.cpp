// SPDX-License-Identifier: MIT
#include "checks/lint/engine/rule.h"
#include "checks/lint/text/subject.h"
#include "model/producers/sequences.h"

namespace kparse::lint::kp_seq {
namespace {

class Seq final : public Rule {
 public:
  Seq(Desk& desk, const RuleInfo& info, const double* values) : Rule(desk, info, values) {
    model().listen<&Seq::report>(this);
  }

 private:
  void report(const model::OutOfSequence& w) {
    const std::string name = topic(w.partition->topic->ref());
    hit({.topic = name, .partition = w.partition->number, .api = "Produce", .at = &w.at}, [&](Text& t) {
      t << "Producer " << w.producer_id << " epoch " << w.epoch << " on " << Partition{name, w.partition->number}
        << ": sequence " << w.sequence << ", expected " << w.expected << ".";
    });
  }
};

}  // namespace

KPARSE_RULE(
    Seq, Needs::traffic, .id = "KP-SEQ", .severity = Severity::error, .scope = RuleScope::batch,
    .condition =
        "An idempotent producer's batch does not continue the sequence of the previous batch (same producer id, epoch "
        "and partition, over all connections to the broker), although it is not a retry, no earlier batch was "
        "rejected and nothing is missing from the capture. Also reported if the first batch of a new epoch, seen from "
        "its InitProducerId or after an older epoch, does not start at 0. Not reported if the broker accepts the "
        "batch on another connection, after a rejection or after a pause of 10 s, because the capture then lacks the "
        "batches in between.",
    .why =
        "The broker returns OUT_OF_ORDER_SEQUENCE_NUMBER (45): a batch was lost, misnumbered or sent out of order.",
    .fix = "Keep each partition's batches in order when retrying. Advance the sequence by the number of records, and "
           "wrap to 0 after 2147483647.",
    .example = "Producer 74 epoch 0 on orders-0: sequence 158, expected 157.",
    .sources = "kafkajs#598; sarama#1070; KAFKA-12152; KIP-98; KIP-360");

}  // namespace kparse::lint::kp_seq
