// SPDX-License-Identifier: MIT
#include <array>
#include <optional>
#include <string>
#include <utility>

#include "protocol/headers/marks.h"
#include "checks/lint/records/batch_rule.h"

namespace kparse::lint::kp_hdr_ce {
namespace {

class HdrCe final : public ContentRule {
 public:
  using ContentRule::ContentRule;

  Hooks skips(Routine) const noexcept override { return all_hooks; }

  bool wants_header(std::string_view name) override { return name.starts_with("ce_") || is_misspelt(name); }
  void on_header(const RecordsSeen&, const Batch&, const HeaderSeen& h) override {
    const std::string_view name = h.header.name;
    for (std::size_t n = 0; n < names.size(); ++n)
      if (name == names[n]) here_ |= 1u << n;
    if (!name.starts_with("ce_")) here_ |= misspelt;
  }
  void end_record(const RecordsSeen&, const Batch&, const Record& record) override {
    const std::uint32_t here = std::exchange(here_, 0);
    const std::uint32_t missing = ~here & required;
    const std::optional<std::string_view> type = missing != 0 ? content_type(record) : std::nullopt;
    depends_on_value_ = type.has_value();
    incomplete_ = missing != 0 && !(type && is_structured(*type));
    if (!incomplete_ || records_++ > 0) return;
    missing_ = missing;
    prefix_ = (here & misspelt) != 0 ? wrong_prefix(record) : "";
  }
  bool counts_alike(const RecordsSeen&) const noexcept override { return !depends_on_value_; }
  void on_alike(const RecordsSeen&, std::uint64_t records) override { records_ += incomplete_ ? records : 0; }
  void end_batch(const RecordsSeen& r, const BatchFacts&, const Error&) override {
    const std::uint64_t records = std::exchange(records_, 0);
    if (records == 0) return;
    found_in_records(
        r,
        [&](Text& t, const Partition& at) {
          t << who(conn())
            << (produced(r) ? " writes incomplete CloudEvents to " : " reads incomplete CloudEvents from ")
            << Quoted{at.topic} << ": ";
          bool first = true;
          for (std::size_t n = 0; n < names.size(); ++n) {
            if (!(missing_ >> n & 1)) continue;
            t << (first ? "" : ", ") << names[n];
            first = false;
          }
          t << ((missing_ & (missing_ - 1)) == 0 ? " is missing" : " are missing");
          if (!prefix_.empty()) t << ", and specversion has the prefix " << Quoted{prefix_} << " instead of ce_";
          t << ".";
        },
        records);
  }

 private:
  static constexpr std::array<std::string_view, 4> names{"ce_specversion", "ce_id", "ce_source", "ce_type"};
  static constexpr std::uint32_t required = 15, misspelt = 16;
  static constexpr std::string_view version = "specversion";

  /// The version attribute as the HTTP or the AMQP binding names it, or in other letter case.
  static bool is_misspelt(std::string_view name) noexcept {
    for (const std::string_view other :
         {"ce-specversion", "ce_specversion", "cloudEvents_specversion", "cloudEvents:specversion"})
      if (fits_pattern(name, other)) return !name.starts_with("ce_");
    return false;
  }
  static std::string_view wrong_prefix(const Record& record) noexcept {
    HeaderReader reader(record);
    for (RecordHeader h; reader.next(h);)
      if (is_misspelt(h.name)) return h.name.substr(0, h.name.size() - version.size());
    return {};
  }

  static std::optional<std::string_view> content_type(const Record& record) noexcept {
    std::optional<std::string_view> last;
    HeaderReader reader(record);
    for (RecordHeader h; reader.next(h);)
      if (h.name == "content-type") last = text(h.value);
    return last;
  }
  /// The content type alone decides the mode, in any letter case. A structured event has its attributes in the value,
  /// and may repeat some of them in headers (CloudEvents' Kafka binding, sections 3 and 3.3.3).
  static bool is_structured(std::string_view type) noexcept {
    constexpr std::string_view prefix = "application/cloudevents";
    return fits_pattern(type.substr(0, prefix.size()), prefix);
  }

  bool depends_on_value_ = false;  ///< The newest record's content type decided whether it is incomplete.
  std::uint32_t here_ = 0;
  bool incomplete_ = false;    ///< the newest record
  std::uint64_t records_ = 0;  ///< of the batch, that are incomplete; the first one:
  std::uint32_t missing_ = 0;
  std::string prefix_;
};

}  // namespace

KPARSE_RULE(HdrCe, WithContent{Needs::message},
            .id = "KP-HDR-CE", .severity = Severity::warning, .scope = RuleScope::record,
            .condition =
                "A record has a ce_* header, or a specversion with another binding's prefix such as ce-, but lacks "
                "ce_specversion, ce_id, ce_source or ce_type. Structured events, whose content-type begins "
                "with application/cloudevents, are not checked. "
                "Reported once for each client and topic.",
            .why = "In binary mode, an event without one of these attributes is invalid.",
            .fix = "Write all required attributes with the prefix ce_.",
            .example =
                "10.0.0.2:50000 (\"billing\") writes incomplete CloudEvents to orders: ce_source is "
                "missing.",
            .sources = "cloudevents/sdk-java#67; cloudevents/spec#812", .healthy = true);

}  // namespace kparse::lint::kp_hdr_ce
