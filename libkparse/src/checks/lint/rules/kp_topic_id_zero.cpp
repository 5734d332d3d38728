// SPDX-License-Identifier: MIT
#include <algorithm>

#include "protocol/decode/read_fields.h"
#include "kparse/api_key.h"
#include "kparse/node.h"
#include "checks/lint/text/telling.h"
#include "protocol/schema/defaults.h"

namespace kparse::lint::kp_topic_id_zero {
namespace {

Interest interest() {
  return interest_in({node::produce_request::topic_data::topic_id, node::fetch_request::topics::topic_id,
                      node::fetch_request::forgotten_topics_data::topic_id});
}

class TopicIdZero final : public Rule {
 public:
  TopicIdZero(Desk& d, const RuleInfo& i, const double* o) : Rule(d, i, o), programs_(interest()) {}

  void end_request(const Conn& c, const Request& r, const Error&) override {
    if (frames().parts.data()) return;  // a routine body has no zero topic id
    if (r.api_key < 0 || r.api_key > api_key::fetch || r.version < 13 || !r.known || !r.header_whole) return;
    NodeId first = no_node;
    (void)read_fields(programs_.require(*r.api->request, r.version), r.body, [&first](const FieldValue& id) {
      if (first == no_node && is_zero(id.bytes)) first = id.node;
    });
    if (first == no_node) return;
    const std::string what = subject(frames()).text(), where = path(first), cause = what + ' ' + where;
    hit({.cause = cause},
        [&](Text& t) { t << what << " from " << who(c) << " has an all-zero topic id (" << where << ")."; });
  }

 private:
  ProgramSet programs_;
};

}  // namespace

KPARSE_RULE(TopicIdZero, Needs::message, .id = "KP-TOPIC-ID-ZERO", .severity = Severity::error,
            .scope = RuleScope::frame,
            .condition = "A Fetch request of version 13 or later has an all-zero topic id among its topics or "
                         "forgotten topics, or a Produce request of version 13 or later has one.",
            .why = "No topic has that id, so Kafka refuses to read or write it.",
            .fix = "In the client, take topic ids from Metadata v10 or later, and fall back to Fetch v12 if they are "
                   "zero.",
            .example = "Fetch v13 from 10.0.0.1:50000 (\"billing\") has an all-zero topic id (topics.topicId). The "
                       "broker responded with UNKNOWN_TOPIC_ID (100).",
            .sources = "KIP-516; Dekaf#815; kafka#9944");

}  // namespace kparse::lint::kp_topic_id_zero
