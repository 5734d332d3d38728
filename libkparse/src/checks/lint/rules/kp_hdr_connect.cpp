// SPDX-License-Identifier: MIT
#include "checks/lint/headers/marked_topics.h"

namespace kparse::lint::kp_hdr_connect {
namespace {

constexpr std::string_view family = "__connect.errors.";

struct FirstFailure {
  std::string connector, stage, original;
};

class HdrConnect final : public MarkedTopics<FirstFailure> {
 public:
  using MarkedTopics::MarkedTopics;

  bool wants_header(std::string_view name) override { return name.starts_with(family); }

 private:
  static std::string_view known(std::string_view s) noexcept { return s.empty() ? "?" : s; }
  void tell(Text& t, const Quoted& topic, const FirstFailure& it) const override {
    t << topic << ": dead letters from " << Content{"connector ", known(it.connector), "", "a connector"}
      << Content{", stage ", known(it.stage)} << Content{", original topic ", known(it.original)} << ".";
  }
  void remember(FirstFailure& it, const Record& record) const override {
    HeaderReader reader(record);
    RecordHeader h;
    while (reader.next(h)) {
      if (!h.name.starts_with(family)) continue;
      const std::string_view name = h.name.substr(family.size());
      if (name == "connector.name") it.connector = kept(h);
      if (name == "stage") it.stage = kept(h);
      if (name == "topic") it.original = kept(h);
    }
  }
};

}  // namespace

KPARSE_RULE(HdrConnect, Needs::message, .id = "KP-HDR-CONNECT", .severity = Severity::info, .scope = RuleScope::topic,
            .condition = "Records have __connect.errors.* headers. Counted by topic.",
            .why = "These headers show what failed in Kafka Connect, and at which stage.",
            .fix = "See the header __connect.errors.exception.message.",
            .example = "dlq: dead letters from connector sink-1, stage VALUE_CONVERTER, original topic orders.",
            .sources = "KIP-298; kafka#5159", .healthy = true);

}  // namespace kparse::lint::kp_hdr_connect
