// SPDX-License-Identifier: MIT
#include "checks/lint/records/batch_rule.h"
#include "checks/lint/records/broken_records.h"

namespace kparse::lint::kp_rec_len {
namespace {

class RecLen final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  void end_bad_batch(const RecordsSeen& r, const BatchFacts& f, const Error& e) override {
    const Broken b = find_broken(f, e);
    if (b.fault != Broken::Fault::length) return;
    found(r, [&](Text& t, const Partition& at) {
      t << "Record " << b.record << " of the batch at " << at << ": its length is " << b.value;
      switch (b.what) {
        case Broken::What::fields_short:
          t << ", but its fields end " << b.have << " bytes earlier.";
          break;
        case Broken::What::fields_long:
          t << ", but its fields need more bytes.";
          break;
        default:
          t << ", with " << b.have << " bytes left.";
      }
    });
  }
};

}  // namespace

constexpr std::string_view instead[] = {"KP-COMPRESSED-TWICE"};

KPARSE_RULE(RecLen, WithContent{Needs::message},
            .id = "KP-REC-LEN", .severity = Severity::error, .scope = RuleScope::record,
            .condition =
                "A record's length is negative, extends past the end of its batch, or differs from the size of its "
                "fields. Faults in the headers are reported as KP-REC-HDR, and decompressed data that ends early as "
                "KP-REC-TRUNC.",
            .why = "Readers find the next record by this length. A broker that keeps the compression does not "
                   "compare it with the fields.",
            .fix = "Check how the writer encodes this record. Its length counts the bytes after the length field, but a wrong field within it gives the same finding.",
            .example = "Batch at orders-0: batches[0].records[1].length says 40 bytes, but its content has 10. The "
                       "broker responded with INVALID_RECORD (87).",
            .sources = "KAFKA-13149; kafka#11080", .instead = instead);

}  // namespace kparse::lint::kp_rec_len
