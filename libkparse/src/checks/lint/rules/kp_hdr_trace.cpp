// SPDX-License-Identifier: MIT
#include <array>

#include <bit>
#include <map>
#include <utility>

#include "protocol/headers/trace_context.h"
#include "kparse/carriers.h"
#include "checks/lint/records/batch_rule.h"

namespace kparse::lint::kp_hdr_trace {
namespace {

class HdrTrace final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  bool wants_header(std::string_view name) override { return trace_header(name) >= 0; }
  void on_header(const RecordsSeen&, const Batch&, const HeaderSeen& h) override {
    if (const int n = trace_header(h.header.name); n >= 0) here_ |= std::uint64_t{1} << n;
  }
  void end_record(const RecordsSeen&, const Batch&, const Record&) override {
    newest_ = std::exchange(here_, 0);
    in_batch_ |= newest_;
    count(1);
  }
  bool counts_alike(const RecordsSeen&) const noexcept override { return true; }
  void on_alike(const RecordsSeen&, std::uint64_t records) override { count(records); }
  void end_batch(const RecordsSeen& r, const BatchFacts& f, const Error&) override {
    if (f.records == 0 || f.batch.control) return;
    Topic* const t = topics_.of_topic(r);
    if (t) t->records += static_cast<std::uint64_t>(f.records);
    for (; in_batch_ != 0; in_batch_ &= in_batch_ - 1) {
      const int n = std::countr_zero(in_batch_);
      if (t) t->with[n].add(frame().first, batch_[n]);
      batch_[n] = 0;
    }
  }
  void on_finish(const Stamp&) override {
    topics_.each([&](const Usage& topic, const Topic& it) {
      for (const auto& with : it.with) {
        std::string_view pattern = header_conventions()[with.first].pattern;
        if (pattern == "x-b3-*") pattern = "X-B3-*";  // as in released baselines
        found_in_topic(
            topic,
            [&](Text& t, const Quoted& name) {
              t << Percent{static_cast<double>(with.second.count), static_cast<double>(it.records)}
                << " of the records in " << name << " carry " << pattern << ".";
            },
            with.second.count, pattern.substr(0, pattern.find('*')));
      }
    });
  }

 private:
  struct Topic {
    std::uint64_t records = 0;
    std::map<int, Tally> with;
    void merge(const Topic& other) {
      records += other.records;
      for (const auto& [n, tally] : other.with) with[n].merge(tally);
    }
  };
  void count(std::uint64_t records) noexcept {
    for (std::uint64_t left = newest_; left != 0; left &= left - 1) batch_[std::countr_zero(left)] += records;
  }

  std::uint64_t here_ = 0, newest_ = 0, in_batch_ = 0;  ///< bits: of the record at hand, the one before, any
  std::array<std::uint64_t, 64> batch_{};
  Tallies<Topic> topics_{*this};
};

}  // namespace

KPARSE_RULE(HdrTrace, Needs::message, .id = "KP-HDR-TRACE", .severity = Severity::info, .scope = RuleScope::topic,
            .condition =
                "Records have a trace context header of W3C, B3, Jaeger, Elastic APM, Datadog, X-Ray or SkyWalking. "
                "Counted by topic, with the share of records that have it.",
            .why = "This shows in which topics traces can be followed.", .fix = "Nothing.",
            .example = "50 % of the records in orders carry traceparent.",
            .sources = "apm#747; opentelemetry-java-instrumentation", .healthy = true);

}  // namespace kparse::lint::kp_hdr_trace
