// SPDX-License-Identifier: MIT
#include <algorithm>

#include "kparse/api_key.h"
#include "kparse/node.h"
#include "lint/telling.h"

namespace kparse::lint::kp_topic_id_zero {
namespace {

Interest interest() {
  Interest i = Interest::nothing();
  i.add(node::produce_request::topic_data::topic_id);
  i.add(node::fetch_request::topics::topic_id);
  i.add(node::fetch_request::forgotten_topics_data::topic_id);
  return i;
}

struct ZeroSink : Sink {
  std::uint64_t zeros = 0;
  NodeId first = no_node;
  void uuid(NodeId n, Bytes id) noexcept {
    if (!std::ranges::all_of(id, [](std::uint8_t b) { return b == 0; })) return;
    if (zeros++ == 0) first = n;
  }
};

class TopicIdZero final : public Rule {
 public:
  TopicIdZero(Desk& d, const RuleInfo& i, const double* o) : Rule(d, i, o), programs_(interest()) {}

  void end_request(const Conn& c, const Request& r, const Error&) override {
    if (frames().parts.data()) return;  // a routine body has no zero topic id
    if (r.api_key < 0 || r.api_key > api_key::fetch || r.version < 13 || !r.known || !r.header_whole) return;
    ZeroSink sink;
    (void)walk(programs_.require(*r.api->request, r.version), r.body, sink);
    if (sink.zeros == 0) return;
    const std::string what = subject(frames()).text(), where = path(sink.first), cause = what + ' ' + where;
    hit({.cause = cause},
        [&](Text& t) { t << what << " from " << who(c) << " has an all-zero topic id (" << where << ")."; });
  }

 private:
  ProgramSet programs_;
};

}  // namespace

KPARSE_RULE(TopicIdZero, .id = "KP-TOPIC-ID-ZERO", .severity = Severity::error,
            .scope = RuleScope::frame,
            .condition = "A Fetch request of version 13 or later has an all-zero topic id among its topics or "
                         "forgotten topics, or a Produce request of version 13 or later has one.",
            .why = "The broker returns UNKNOWN_TOPIC_ID (100), and the fetch session becomes unusable.",
            .fix = "In the client, take topic ids from Metadata v10 or later, and fall back to Fetch v12 if they are "
                   "zero.",
            .example = "Fetch v13 from 10.0.0.1:50000 (\"billing\") has an all-zero topic id (topics.topicId).",
            .sources = "KIP-516; Dekaf#815; kafka#9944");

}  // namespace kparse::lint::kp_topic_id_zero
