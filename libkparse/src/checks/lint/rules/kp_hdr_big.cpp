// SPDX-License-Identifier: MIT
#include "kparse/record_walk.h"
#include "checks/lint/records/batch_rule.h"
#include "checks/lint/headers/dead_letters.h"

namespace kparse::lint::kp_hdr_big {
namespace {

constexpr RuleOption options[] = {
    {"hdr-bytes", 8192, "bytes", "largest acceptable size of a record's headers"},
    {"hdr-share", 50, "%", "largest acceptable share of the record that is headers"},
    {"hdr-min-bytes", 2048, "bytes", "hdr-share applies only to headers of at least this size"},
};

class HdrBig final : public ContentRule {
 public:
  using ContentRule::ContentRule;

  Hooks skips(Routine) const noexcept override {
    return all_if(option(0) >= routine_headers && option(2) > routine_headers);
  }

  void end_batch(const RecordsSeen& r, const BatchFacts& f, const Error&) override {
    if (f.largest_headers < option(2) && f.largest_headers <= option(0)) return;
    if (f.batch.magic != 2 || !sound(f.batch)) return;
    const std::uint8_t* at = f.batch.opened.data();
    const std::uint8_t* const end = at + f.batch.opened.size();
    std::uint64_t count = 0;
    Record first, record;
    for (std::int32_t i = 0, delta = 0; at && i < f.records; ++i) {
      std::int64_t time = 0;
      at = detail::read_record(at, end, record, time, delta);
      if (at && is_big(record) && count++ == 0) first = record;
    }
    if (count == 0) return;
    found_in_records(
        r,
        [&](Text& t, const Partition& where) {
          HeaderReader reader(first);
          RecordHeader h, largest;
          while (reader.next(h))
            if (h.name.size() + h.value.size() >= largest.name.size() + largest.value.size()) largest = h;
          t << "Headers take " << first.headers.size() << " bytes of a record in " << Quoted{where.topic} << " ("
            << Percent{static_cast<double>(first.headers.size()), static_cast<double>(size(first))}
            << " of the record; the largest is \"" << Quoted{largest.name} << "\").";
        },
        count);
  }

 private:
  static std::size_t size(const Record& r) noexcept { return r.key.size() + r.value.size() + r.headers.size(); }
  [[nodiscard]] bool is_big(const Record& r) const noexcept {
    const auto headers = static_cast<double>(r.headers.size());
    if (headers > option(0)) return true;
    if (headers < option(2)) return false;
    const double counted = headers - static_cast<double>(only_stack_trace(r));
    return counted >= option(2) && counted * 100 > option(1) * static_cast<double>(size(r));
  }
  /// The size of the record's stack trace if it has exactly one, as dead letters do by default; otherwise 0.
  static std::size_t only_stack_trace(const Record& r) noexcept {
    std::size_t bytes = 0, traces = 0;
    HeaderReader reader(r);
    for (RecordHeader h; reader.next(h);) {
      if (!is_stack_trace(h.name)) continue;
      bytes = h.value.size();
      ++traces;
    }
    return traces == 1 ? bytes : 0;
  }
};

}  // namespace

KPARSE_RULE(HdrBig, Needs::message, .id = "KP-HDR-BIG", .severity = Severity::warning, .scope = RuleScope::record,
            .condition =
                "A record's headers take more than hdr-bytes; or they take at least hdr-min-bytes and more than "
                "hdr-share of the record, not counting a dead letter's single stack trace.",
            .why =
                "Headers are stored and sent with every record, and stack traces in them grow with every retry.",
            .fix = "Trim stack traces and keep headers short.",
            .example =
                "Headers take 9014 bytes of a record in orders (97.8 % of the record; the largest is "
                "\"kafka_dlt-exception-stacktrace\").",
            .sources = "spring-kafka#1996", .healthy = true, .options = options);

}  // namespace kparse::lint::kp_hdr_big
