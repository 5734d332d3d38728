// SPDX-License-Identifier: MIT
#include "checks/lint/engine/rule.h"
#include "checks/lint/text/subject.h"
#include "checks/lint/text/telling.h"
#include "kparse/api_key.h"
#include "kparse/node.h"
#include "protocol/decode/read_fields.h"

namespace kparse::lint::kp_offset_time {
namespace {

namespace fields = node::list_offsets_request::topics;

/// Empty for milliseconds, and for values such as 0 or the largest integer, which ask for one end on purpose.
std::string_view wrong_unit(std::int64_t timestamp) noexcept {
  if (timestamp == INT32_MAX || timestamp == UINT32_MAX || timestamp == INT64_MAX / 2) return {};
  if (may_be_seconds(timestamp)) return "seconds";
  if (may_be_seconds(timestamp / 1'000'000)) return "microseconds";
  return may_be_seconds(timestamp / 1'000'000'000) ? "nanoseconds" : "";
}

class OffsetTime final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine /*kind*/) const noexcept override { return all_hooks; }

  void end_request(const Conn& /*c*/, const Request& request, const Error& error) override {
    if (request.api_key != api_key::list_offsets || error || !request.known || !request.header_whole) return;
    Partition at;
    const Program& program = programs_.require(layout_for(*request.api->request, request.version, request.body));
    (void)read_fields(program, request.body, [&](const FieldValue& v) {
      if (v.node == fields::name) at.topic = text(v.bytes);
      if (v.node == fields::partitions::partition_index) at.partition = static_cast<std::int32_t>(v.number);
      if (v.node == fields::partitions::timestamp) check(at, v.number);
    });
  }

 private:
  void check(const Partition& at, std::int64_t timestamp) {
    const std::string_view unit = wrong_unit(timestamp);
    if (unit.empty()) return;
    hit({.topic = at.topic, .partition = at.partition, .cause = unit}, [&](Text& t) {
      t << who(conn()) << " looks up the offset of " << at << " for the time " << timestamp << ", which looks like "
        << unit << ": the broker reads it as milliseconds, a date "
        << (may_be_seconds(timestamp) ? "in 1970." : "after the year 30000.");
    });
  }

  ProgramSet programs_{interest_in({fields::name, fields::partitions::partition_index, fields::partitions::timestamp})};
};

}  // namespace

KPARSE_RULE(OffsetTime, Needs::message, .id = "KP-OFFSET-TIME", .severity = Severity::warning,
            .scope = RuleScope::frame,
            .condition =
                "A ListOffsets request has a timestamp that is a date from 2001 to 2128 in seconds, microseconds or "
                "nanoseconds instead of milliseconds.",
            .why =
                "A time in seconds finds the oldest record, so the consumer reads everything again. A time in a "
                "smaller unit finds no record. The broker returns no error for either.",
            .fix = "Pass milliseconds since 1970 when looking up offsets by time.",
            .example =
                "10.0.0.1:50000 (\"t1\") looks up the offset of orders-0 for the time 1767225000, which looks like "
                "seconds: the broker reads it as milliseconds, a date in 1970.",
            .sources = "KafkaConsumer.offsetsForTimes");

}  // namespace kparse::lint::kp_offset_time
