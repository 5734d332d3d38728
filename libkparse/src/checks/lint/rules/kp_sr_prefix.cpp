// SPDX-License-Identifier: MIT
#include "checks/lint/records/schema_topics.h"

namespace kparse::lint::kp_sr_prefix {
namespace {

class SrPrefix final : public SchemaTopics {
 public:
  using SchemaTopics::SchemaTopics;

  void on_finish(const Stamp&) override {
    each([&](const Usage& topic, std::string_view what, const Part& part) {
      if (part.ids.found() < 3 || part.share() < 0.9 || part.ids.others() > 0) return;
      found_in_topic(
          topic,
          [&](Text& t, const Quoted& name) {
            t << name << ": " << what << " carry schema ids ";
            for (std::size_t i = 0; i < part.ids.size(); ++i) t << (i > 0 ? ", " : "") << part.ids[i].id;
            t << " (Schema Registry prefix).";
          },
          part.ids.found(), what);
    });
  }
};

}  // namespace

KPARSE_RULE(SrPrefix, WithContent{Needs::traffic},
            .id = "KP-SR-PREFIX", .severity = Severity::info, .scope = RuleScope::topic,
            .condition =
                "At least 3, and at least 90 %, of a topic's non-null keys or values start with a 0 byte and an int32 "
                "between 1 and 10^7, and only a few distinct ids occur. Those of 8 bytes, and those that start with "
                "their own length or time, may be plain data and do not count.",
            .why = "The data after these 5 bytes is Avro, Protobuf or JSON with a registered schema.",
            .fix = "Nothing.",
            .example = "orders: values carry schema ids 17 (Schema Registry prefix).", .sources = "schema-registry#150",
            .healthy = true);

}  // namespace kparse::lint::kp_sr_prefix
