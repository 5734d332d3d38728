// SPDX-License-Identifier: MIT
#include <algorithm>
#include <array>
#include <utility>

#include "checks/lint/records/batch_rule.h"

namespace kparse::lint::kp_hdr_spring {
namespace {

class HdrSpring final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  bool wants_header(std::string_view name) override { return std::ranges::find(names, name) != names.end(); }
  void on_header(const RecordsSeen&, const Batch&, const HeaderSeen& h) override {
    here_ |= 1u << (std::ranges::find(names, h.header.name) - names.begin());
    any_ = true;
  }
  void end_record(const RecordsSeen&, const Batch&, const Record&) override { records_ += std::exchange(any_, false); }
  bool counts_alike(const RecordsSeen&) const noexcept override { return true; }
  void on_alike(const RecordsSeen&, std::uint64_t records) override { records_ += records; }
  void end_batch(const RecordsSeen& r, const BatchFacts&, const Error&) override {
    const std::uint64_t records = std::exchange(records_, 0);
    const std::uint32_t here = std::exchange(here_, 0);
    if (records == 0) return;
    Topic* const t = topics_.of_topic(r);
    if (!t) return;
    t->records.add(frame().first, records);
    t->names |= here;
  }
  void on_finish(const Stamp&) override {
    topics_.each([&](const Usage& n, const Topic& it) {
      if (it.records.count == 0) return;
      found_in_topic(
          n,
          [&](Text& t, const Quoted& topic) {
            t << topic << ": Spring headers (";
            std::string_view between;
            for (std::size_t i = 0; i < names.size(); ++i)
              if (it.names >> i & 1) t << std::exchange(between, ", ") << names[i];
            t << ").";
          },
          it.records.count);
    });
  }

 private:
  static constexpr std::array<std::string_view, 7> names{
      "spring_json_header_types", "__TypeId__",            "__KeyTypeId__",    "__ContentTypeId__",
      "__Key_TypeId__",           "__Key_ContentTypeId__", "__Key_KeyTypeId__"};
  struct Topic {
    Tally records;
    std::uint32_t names = 0;
    void merge(const Topic& other) {
      records.merge(other.records);
      names |= other.names;
    }
  };
  bool any_ = false;
  std::uint32_t here_ = 0;
  std::uint64_t records_ = 0;
  Tallies<Topic> topics_{*this};
};

}  // namespace

KPARSE_RULE(HdrSpring, Needs::message, .id = "KP-HDR-SPRING", .severity = Severity::info, .scope = RuleScope::topic,
            .condition =
                "Records have headers that Spring for Apache Kafka writes: spring_json_header_types, "
                "__TypeId__, __KeyTypeId__, __ContentTypeId__, and for keys __Key_TypeId__, __Key_ContentTypeId__ and "
                "__Key_KeyTypeId__. Counted by topic.",
            .why = "Consumers that do not use Spring can ignore these headers.", .fix = "Nothing.",
            .example = "orders: Spring headers (spring_json_header_types, __TypeId__).", .sources = "spring-kafka#492",
            .healthy = true);

}  // namespace kparse::lint::kp_hdr_spring
