// SPDX-License-Identifier: MIT
#include <algorithm>

#include "checks/lint/records/batch_rule.h"
#include "base/wire/batch_header.h"

namespace kparse::lint::kp_batch_len {
namespace {

class BatchLen final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  void end_bad_batch(const RecordsSeen& r, const BatchFacts& f, const Error& e) override {
    if (e.code != Code::badLength || f.batch.readable || f.batch.draft || !frame().whole() || wrong_in_ == place_of(r))
      return;
    wrong_in_ = place_of(r);
    found(r, [&](Text& t, const Partition& at) {
      t << "Batch at " << at << " declares " << f.batch.batch_length << " bytes, "
        << (r.records.size() - f.batch.position - std::min<std::uint64_t>(log_overhead, r.records.size() - f.batch.position))
        << " are present; the minimum for magic " << f.batch.magic << " is " << smallest_length(f.batch.magic) << ".";
    });
  }
  void on_partial(const RecordsSeen& r, std::uint64_t bytes, std::uint64_t need) override {
    // After a wrong length what is left is what that batch really has.
    if (!produced(r) || !frame().whole() || wrong_in_ == place_of(r)) return;
    found(r, [&](Text& t, const Partition& at) {
      if (need > log_overhead) {
        t << "Batch at " << at << " declares " << need - log_overhead << " bytes, but only "
          << (bytes > log_overhead ? bytes - log_overhead : 0)
          << " are present.";
      } else {
        t << "The records for " << at << " end with " << bytes << (bytes == 1 ? " byte that does" : " bytes that do")
          << " not form a batch.";
      }
    });
  }

 private:
  struct Place {
    std::uint64_t conn = 0, frame = 0;
    const std::uint8_t* records = nullptr;
    friend bool operator==(const Place&, const Place&) = default;
  };
  Place place_of(const RecordsSeen& r) const noexcept { return {conn().number, frame().offset, r.records.data()}; }

  Place wrong_in_;
};

}  // namespace

KPARSE_RULE(BatchLen, Needs::message, .id = "KP-BATCH-LEN", .severity = Severity::error, .scope = RuleScope::batch,
            .condition =
                "A batch's length is below the minimum for its format (49 for magic 2), or extends past the records "
                "of its partition. The latter is normal at the end of fetched data; see KP-PARTIAL.",
            .why = "Readers cannot find the next batch.",
            .fix =
                "Fix the length in the writer: it counts the bytes after the length field, which is 49 for a batch "
                "without records.",
            .example = "Batch at orders-0: batches[0].batchLength says 40 bytes, but its content has 71. The broker "
                       "responded with INVALID_RECORD (87).",
            .sources = "DefaultRecordBatch");

}  // namespace kparse::lint::kp_batch_len
