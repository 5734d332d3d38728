// SPDX-License-Identifier: MIT
#include <algorithm>

#include "protocol/decode/read_fields.h"
#include "kparse/api_key.h"
#include "kparse/node.h"
#include "checks/lint/engine/rule.h"

namespace kparse::lint::kp_null_records {
namespace {

namespace fetched = node::fetch_response::responses;
namespace shared = node::share_fetch_response::responses;

Interest interest() {
  return interest_in({fetched::topic, fetched::topic_id, fetched::partitions::partition_index,
                      fetched::partitions::error_code, fetched::partitions::records, shared::topic_id,
                      shared::partitions::partition_index, shared::partitions::error_code,
                      shared::partitions::records, shared::partitions::acquired_records::first_offset});
}

/// Calls `found(topic, partition)` where records are null without an error.
template <class F>
struct NullSink : Sink {
  explicit NullSink(F f) : found(f) {}
  F found;
  TopicRef topic;
  std::int32_t partition = -1;
  bool null_records = false, error = false, acquired = false;

  void begin_struct(NodeId n, const std::uint8_t*) noexcept {
    if (n == fetched::self || n == shared::self) topic = {};
    if (n == fetched::partitions::self || n == shared::partitions::self) null_records = error = acquired = false;
  }
  void string(NodeId, std::string_view v, Bytes) noexcept { topic.name = v; }
  void uuid(NodeId, Bytes id) noexcept { topic.id = id.data(); }
  void integer(NodeId n, std::int64_t v, Bytes) noexcept {
    if (n == fetched::partitions::partition_index || n == shared::partitions::partition_index)
      partition = static_cast<std::int32_t>(v);
    if (n == fetched::partitions::error_code || n == shared::partitions::error_code) error = v != 0;
  }
  void begin_array(NodeId n, std::int32_t count, const std::uint8_t*) noexcept {
    if (n == shared::partitions::acquired_records::self) acquired = count > 0;
  }
  void null(NodeId n, Bytes) noexcept {
    if (n == fetched::partitions::records || n == shared::partitions::records) null_records = true;
  }
  void end_struct(NodeId n, const std::uint8_t*) {
    // A ShareFetch may only acknowledge: then no records are acquired, and none are due.
    const bool due = n == fetched::partitions::self || (n == shared::partitions::self && acquired);
    if (due && null_records && !error) found(topic, partition);
  }
};

class NullRecords final : public Rule {
 public:
  NullRecords(Desk& d, const RuleInfo& i, const double* o) : Rule(d, i, o), programs_(interest()) {}

  Hooks skips(Routine r) const noexcept override { return all_if(r == Routine::produce); }

  void end_response(const Conn&, const Response& r, const Error& e) override {
    if ((r.api_key != api_key::fetch && r.api_key != api_key::share_fetch) || !r.matched || !r.known || e) return;
    if (frames().parts.data() &&
        std::ranges::all_of(frames().parts, [](const auto& p) { return p.records.data() != nullptr; }))
      return;
    NullSink sink([&](const TopicRef& of, std::int32_t partition) {
      const std::string name = topic(of);
      hit({.topic = name, .partition = partition}, [&](Text& t) {
        t << r.api->name << " response for " << Quoted{name} << "-" << partition
          << ": records is null, but there is no error code.";
      });
    });
    throw_if_no_memory(walk(programs_, layout_for(*r.api->response, r.version, r.body), r.body, sink));
  }

 private:
  ProgramSet programs_;
};

}  // namespace

KPARSE_RULE(NullRecords, Needs::message, .id = "KP-NULL-RECORDS", .severity = Severity::warning,
            .scope = RuleScope::frame,
            .condition = "A partition in a Fetch response has null records and error code 0. The same applies to a "
                         "ShareFetch response that lists acquired records. Null is allowed for a partition with an "
                         "error.",
            .why = "librdkafka drops the whole response (\"invalid set size -1\").",
            .fix = "In the server, write empty records (length 0).",
            .example = "Fetch response for orders-0: records is null, but there is no error code.",
            .sources = "kafka#18726; KAFKA-18646; kafka#19131");

}  // namespace kparse::lint::kp_null_records
