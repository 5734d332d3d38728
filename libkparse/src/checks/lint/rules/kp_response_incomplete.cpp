// SPDX-License-Identifier: MIT
#include "checks/lint/responses/requested_partitions.h"
#include "checks/lint/text/subject.h"
#include "checks/lint/text/telling.h"

namespace kparse::lint::kp_response_incomplete {
namespace {

class ResponseIncomplete final : public RequestedPartitionsRule {
 public:
  using RequestedPartitionsRule::RequestedPartitionsRule;

 private:
  void on_missing(std::span<const Pending> missing, std::size_t requested) override {
    const PartitionKey first = missing.front().key;
    const std::string name = topic(missing.front().topic->ref());
    hit({.topic = name, .partition = first.partition, .cause = frames().response->api->name}, [&](Text& t) {
      t << "The " << subject(frames()).text() << " response from " << conn().server() << " lacks "
        << Partition{name, first.partition} << " (" << missing.size() << " of "
        << Counted{requested, "requested partition", "requested partitions"} << " missing).";
    });
  }
};

constexpr std::string_view instead[] = {"KP-RESPONSE-VERSION", "KP-TAGBUF", "KP-CORR"};

}  // namespace

KPARSE_RULE(
    ResponseIncomplete, Needs::exchange, .id = "KP-RESPONSE-INCOMPLETE", .severity = Severity::error,
    .scope = RuleScope::frame,
    .condition =
        "A complete response has no entry for a partition that its request named, and no error for the whole request, "
        "group or topic. Checked for Produce, Fetch, ListOffsets, the offset and transaction APIs, DeleteRecords and "
        "DescribeProducers. Incremental and throttled Fetch responses may omit partitions.",
    .why = "The client gets no result for that partition. It may wait forever, or assume success.",
    .fix = "Fix the broker or proxy: it must return a result or an error code for every requested partition.",
    .example = "The OffsetCommit v8 response from 10.0.0.2:9092 lacks orders-1 (1 of 3 requested partitions missing).",
    .sources = "KIP-227; KIP-219", .instead = instead);

}  // namespace kparse::lint::kp_response_incomplete
