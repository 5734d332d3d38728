// SPDX-License-Identifier: MIT
#include <algorithm>
#include <utility>

#include "kparse/carriers.h"
#include "checks/lint/records/batch_rule.h"

namespace kparse::lint::kp_hdr_trace_bad {
namespace {

class HdrTraceBad final : public ContentRule {
 public:
  using ContentRule::ContentRule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  bool wants_header(std::string_view name) override { return name == "traceparent"; }
  void on_header(const RecordsSeen& r, const Batch&, const HeaderSeen& h) override {
    const std::string_view value = text(h.header.value);
    const bool differs = seen_ && value != first_;
    if (!seen_) first_ = value;
    seen_ = true;
    malformed_ = differs || !valid_traceparent(h.header.value);
    if (!malformed_ || headers_++ > 0) return;
    found_in_records(r, [&](Text& t, const Partition& at) {
      t << who(conn()) << (produced(r) ? " writes " : " reads ")
        << (differs ? "a record with two different traceparent headers" : "a malformed traceparent")
        << (produced(r) ? " to " : " from ") << Quoted{at.topic};
      if (!differs) t << Content{": \"", value, "\""} << " (" << fault_of(value) << ")";
      t << ".";
    });
  }
  void end_record(const RecordsSeen&, const Batch&, const Record&) override { seen_ = false; }
  bool counts_alike(const RecordsSeen&) const noexcept override { return true; }
  void on_alike(const RecordsSeen&, std::uint64_t records) override { headers_ += malformed_ ? records : 0; }
  void end_batch(const RecordsSeen& r, const BatchFacts&, const Error&) override {
    const std::uint64_t headers = std::exchange(headers_, 0);
    if (headers > 1)
      found_in_records(
          r, [](Text&, const Partition&) {}, headers - 1);  // told by the first
  }

 private:
  static bool is_hex(std::string_view s) noexcept {
    std::uint8_t wrong = 0;  // no branch: which digits of an id are letters nobody foresees
    for (const char c : s) wrong |= (static_cast<std::uint8_t>(c - '0') > 9) & (static_cast<std::uint8_t>(c - 'a') > 5);
    return wrong == 0;
  }
  static bool is_zero(std::string_view s) noexcept { return s.find_first_not_of('0') == s.npos; }

  static std::string_view fault_of(std::string_view v) noexcept {
    if (v.starts_with('"')) return "in JSON quotes";
    if (v.starts_with("\xa1\x37")) return "in AMQP encoding";
    if (v.size() < 55) return "too short";
    if (v[2] != '-' || v[35] != '-' || v[52] != '-') return "its parts are not 2, 32, 16 and 2 digits long";
    const std::string_view version = v.substr(0, 2), trace = v.substr(3, 32), span = v.substr(36, 16);
    if (!is_hex(version) || !is_hex(trace) || !is_hex(span) || !is_hex(v.substr(53, 2)))
      return "not lower-case hex digits";
    if (version == "ff") return "version ff is invalid";
    if (v.size() > 55 && (version == "00" || v[55] != '-')) return "too long";
    if (is_zero(trace)) return "the trace id is zero";
    return is_zero(span) ? "the parent id is zero" : "";
  }

  bool seen_ = false;
  bool malformed_ = false;     ///< the newest
  std::uint64_t headers_ = 0;  ///< of the batch, that are malformed
  std::string_view first_;
};

}  // namespace

KPARSE_RULE(HdrTraceBad, WithContent{Needs::message},
            .id = "KP-HDR-TRACE-BAD", .severity = Severity::warning,
            .scope = RuleScope::record,
            .condition =
                "A traceparent header is not four dash-separated groups of 2, 32, 16 and 2 lower-case hex digits (55 "
                "characters in version 00), has an all-zero id, is in JSON quotes, or occurs twice in a record with "
                "different values. Reported once for each client and topic.",
            .why = "Tracers discard a malformed header, so the trace breaks here. Of two headers, they may "
                   "use either: OpenTelemetry's Java instrumentation takes the last.",
            .fix = "Write the header once, as plain ASCII in the W3C Trace Context format.",
            .example =
                "10.0.0.2:50000 (\"billing\") writes a malformed traceparent to orders: "
                "\"00-00000000000000000000000000000000-2222222222222222-01\" (the trace id is zero).",
            .sources = "dapr#7372; apm#748; W3C Trace Context");

}  // namespace kparse::lint::kp_hdr_trace_bad
