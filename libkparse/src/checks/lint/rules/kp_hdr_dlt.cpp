// SPDX-License-Identifier: MIT
#include "checks/lint/headers/dead_letters.h"
#include "checks/lint/headers/marked_topics.h"

namespace kparse::lint::kp_hdr_dlt {
namespace {

struct FirstLetter {
  std::string original, exception;
};

class HdrDlt final : public MarkedTopics<FirstLetter> {
 public:
  using MarkedTopics::MarkedTopics;

  bool wants_header(std::string_view name) override { return is_dead_letter_header(name); }

 private:
  void tell(Text& t, const Quoted& topic, const FirstLetter& it) const override {
    t << topic << " contains dead letters"
      << Content{it.original.empty() ? " from an unnamed topic" : " from ", it.original};
    t << Content{it.exception.empty() ? "" : ", caused by ", it.exception, it.exception.ends_with('.') ? "" : ".", "."};
  }
  void remember(FirstLetter& it, const Record& record) const override {
    HeaderReader reader(record);
    RecordHeader h;
    while (reader.next(h)) {
      if (h.name.ends_with("original-topic") || h.name == "dead-letter-topic" || h.name == "__streams.errors.topic" ||
          h.name == "__dlq.errors.topic")
        it.original = kept(h);
      if (h.name.ends_with("exception-fqcn") || h.name.ends_with("exception-cause-fqcn") ||
          h.name == "dead-letter-exception-class-name" || h.name == "__streams.errors.exception" ||
          h.name == "__dlq.errors.message") {
        // A listener's exception wraps that of the application.
        if (it.exception.empty() || h.name.find("cause") != h.name.npos) it.exception = kept(h);
      }
    }
  }
};

}  // namespace

KPARSE_RULE(HdrDlt, Needs::message, .id = "KP-HDR-DLT", .severity = Severity::info, .scope = RuleScope::topic,
            .condition =
                "Records have kafka_dlt-*, kafka_original-*, dead-letter-*, x-original-topic and its like, "
                "retry_topic-*, __streams.errors.* or __dlq.errors.* headers. Counted by topic.",
            .why = "These headers show where the failed records came from.",
            .fix = "See the exception headers of these records.",
            .example = "orders-dlt contains dead letters from orders, caused by java.lang.IllegalStateException.",
            .sources = "spring-kafka#1995; smallrye#1913; KIP-1034; KIP-1191", .healthy = true);

}  // namespace kparse::lint::kp_hdr_dlt
