// SPDX-License-Identifier: MIT
#include "checks/lint/records/batch_rule.h"
#include "checks/lint/responses/first_batch.h"

namespace kparse::lint::kp_partial {
namespace {

class Partial final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  void on_partial(const RecordsSeen& r, std::uint64_t bytes, std::uint64_t need) override {
    if (!fetched(r) || !frame().whole() || first_batch_.must_be_whole(desk_, r, bytes)) return;
    found(r, [&](Text& t, const Partition& at) {
      t << at << ": the response ends with a partial batch (" << bytes << " of ";
      if (need > 0) {
        t << need << " bytes)";
      } else {
        t << "an unknown number of bytes)";
      }
      if (filler(r.records.last(static_cast<std::size_t>(bytes))))
        t << ", which is only padding after down-conversion";
      t << ".";
    });
  }

 private:
  static bool filler(Bytes b) noexcept { return b.size() >= 17 && load_be<std::int64_t>(b.data()) == -1 && b[16] == 0; }

  FirstBatch first_batch_;
};

}  // namespace

KPARSE_RULE(Partial, Needs::message, .id = "KP-PARTIAL", .severity = Severity::info, .scope = RuleScope::batch,
            .condition =
                "The last batch of a partition in a Fetch or ShareFetch response is truncated by the size limit, or "
                "is the padding that a broker adds to down-converted responses (offset -1, magic 0, zeros). From "
                "Fetch v3 on, the first batch of a response does not count: see KP-RESPONSE-IMPOSSIBLE.",
            .why = "This is normal: the consumer discards the partial batch and fetches again from its offset.",
            .fix = "Nothing.",
            .example = "orders-0: the response ends with a partial batch (60 of 83 bytes).",
            .sources = "Dekaf#1716; franz-go#883; kafka-go#258", .healthy = true);

}  // namespace kparse::lint::kp_partial
