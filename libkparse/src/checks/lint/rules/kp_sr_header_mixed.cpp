// SPDX-License-Identifier: MIT
#include <algorithm>
#include <utility>

#include "kparse/record_walk.h"
#include "checks/lint/records/batch_rule.h"
#include "checks/lint/headers/schema_headers.h"
#include "base/wire/schema_id.h"

namespace kparse::lint::kp_sr_header_mixed {
namespace {

/// A header for the key says nothing about where the value has its schema id.
constexpr std::string_view value_header = "__value_schema_id";

class SrHeaderMixed final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  bool wants_header(std::string_view name) override { return name == value_header; }
  void on_header(const RecordsSeen&, const Batch&, const HeaderSeen& h) override {
    here_ = here_ || is_schema_id(h.header.value);
  }
  void end_record(const RecordsSeen&, const Batch&, const Record&) override { with_ += std::exchange(here_, false); }
  void end_batch(const RecordsSeen& r, const BatchFacts& f, const Error&) override {
    const std::uint64_t with = std::exchange(with_, 0);
    const bool prefixed = f.value_ids && f.value_ids->found() > 0;
    if ((with == 0 && !prefixed) || f.batch.control || r.via == Via::snapshot) return;
    Topic* const t = topics_.of_topic(r);
    if (!t) return;
    if (with > 0) t->headers.add(frame().first, with);
    // A value beside a header may begin with such bytes by chance.
    if (prefixed && with < static_cast<std::uint64_t>(f.records)) {
      const std::uint64_t others = static_cast<std::uint64_t>(f.records) - with;
      t->prefixes.add(frame().first, with == 0 ? f.value_ids->found() : std::min(others, plain(f)));
    }
  }
  void on_finish(const Stamp&) override {
    topics_.each([&](const Usage& n, const Topic& it) {
      if (it.headers.count == 0 || it.prefixes.count == 0 || topic_of(n).starts_with("__")) return;
      found_in_topic(
          n,
          [&](Text& t, const Quoted& topic) {
            t << topic << " mixes schema ids in headers (" << Counted{it.headers.count, "record", "records"}
              << ") and in the value (" << Counted{it.prefixes.count, "record", "records"} << ").";
          },
          it.prefixes.count);
    });
  }

 private:
  struct Topic {
    Tally headers, prefixes;
    void merge(const Topic& other) {
      headers.merge(other.headers);
      prefixes.merge(other.prefixes);
    }
  };
  /// Values with a prefix in records without the header.
  static std::uint64_t plain(const BatchFacts& f) noexcept {
    const std::uint8_t* at = f.batch.opened.data();
    const std::uint8_t* const end = at + f.batch.opened.size();
    std::uint64_t n = 0;
    for (std::int32_t i = 0; f.batch.magic == 2 && at && i < f.records; ++i) {
      Record record;
      std::int64_t time = 0;
      std::int32_t delta = 0;
      at = detail::read_record(at, end, record, time, delta);
      if (!at || judge_schema_id(record.value, f.batch.max_timestamp) != SchemaIdIs::likely) continue;
      HeaderReader reader(record);
      RecordHeader h;
      bool named = false;
      while (!named && reader.next(h)) named = h.name == value_header;
      n += !named;
    }
    return n;
  }

  bool here_ = false;
  std::uint64_t with_ = 0;
  Tallies<Topic> topics_{*this};
};

}  // namespace

KPARSE_RULE(SrHeaderMixed, WithContent{Needs::traffic},
            .id = "KP-SR-HEADER-MIXED", .severity = Severity::notice,
            .scope = RuleScope::topic,
            .condition = "A topic has both records with a __value_schema_id header (see KP-SR-HEADER) "
                         "and records whose value "
                         "has a Schema Registry prefix.",
            .why = "Old deserializers cannot read records that have the schema id in a header.",
            .fix = "Migrate all producers at once, or update the consumers first.",
            .example = "orders mixes schema ids in headers (1 record) and in the value (1 record).",
            .sources = "confluent-kafka-python#1978; akhq#2550", .healthy = true);

}  // namespace kparse::lint::kp_sr_header_mixed
