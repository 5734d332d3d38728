// SPDX-License-Identifier: MIT
#include "checks/lint/records/batch_rule.h"
#include "checks/lint/records/broken_records.h"

namespace kparse::lint::kp_rec_hdr {
namespace {

class RecHdr final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  void end_bad_batch(const RecordsSeen& r, const BatchFacts& f, const Error& e) override {
    const Broken b = find_broken(f, e);
    if (b.fault != Broken::Fault::header) return;
    found(r, [&](Text& t, const Partition& at) {
      t << "Record " << b.record << " of the batch at " << at << ": ";
      if (b.what == Broken::What::header_count) {
        t << "the header count is " << b.value;
      } else {
        t << "a header name has length " << b.value;
      }
      if (b.value >= 0) t << ", " << b.have << " bytes are left";
      t << ".";
    });
  }
};

}  // namespace

KPARSE_RULE(RecHdr, Needs::message, .id = "KP-REC-HDR", .severity = Severity::error, .scope = RuleScope::record,
            .condition =
                "A record's header count is negative or larger than its bytes could hold, or a header name has a "
                "length that is negative or extends past the end of the record.",
            .why = "The headers cannot be read, and the record ends in the wrong place.",
            .fix = "Check the headers, and the lengths before them. The header count is a zigzag varint, 0 if there are none, and names must not be null.",
            .example = "Record 0 of the batch at orders-0: the header count is -27. The broker responded with "
                       "INVALID_RECORD (87).",
            .sources = "kafka-ts#7; kafkajs#911");

}  // namespace kparse::lint::kp_rec_hdr
