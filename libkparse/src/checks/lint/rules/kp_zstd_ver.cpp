// SPDX-License-Identifier: MIT
#include "kparse/api_key.h"
#include "checks/lint/records/batch_rule.h"
#include "model/error_code.h"

namespace kparse::lint::kp_zstd_ver {
namespace {

class ZstdVer final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  void end_packed_batch(const RecordsSeen& r, const BatchFacts& f, const Error&) override {
    if (f.batch.codec != Codec::zstd || !produced(r) || version() >= 7 || !sound(f.batch)) return;
    found(r, [&](Text& t, const Partition& at) {
      t << "Produce v" << version() << " with zstd on " << at << ": zstd requires Produce v7 and Fetch v10.";
    });
  }
  void on_error(const ErrorSeen& e) override {
    const Response* const r = frames().response;
    if (e.code != error_code::unsupported_compression_type || !r || r->api_key != api_key::fetch || r->request_version >= 10) return;
    const std::string name = topic(e.topic);
    hit({.topic = name, .partition = e.partition}, [&](Text& t) {
      t << "Fetch v" << r->request_version << " with zstd on " << Partition{name, e.partition}
        << ": zstd requires Produce v7 and Fetch v10.";
    });
  }
};

}  // namespace

KPARSE_RULE(ZstdVer, Needs::message, .id = "KP-ZSTD-VER", .severity = Severity::error, .scope = RuleScope::frame,
            .condition =
                "A Produce request before v7 contains zstd, or a Fetch request before v10 gets "
                "UNSUPPORTED_COMPRESSION_TYPE (76). zstd data that is returned to an old Fetch version without an "
                "error is not reported.",
            .why = "The producer is rejected with UNSUPPORTED_COMPRESSION_TYPE (76), and the consumer receives "
                   "nothing.",
            .fix = "Use Produce v7 and Fetch v10 or later, or another codec for that topic.",
            .example = "Produce v3 with zstd on orders-0: zstd requires Produce v7 and Fetch v10. The broker "
                       "responded with UNSUPPORTED_COMPRESSION_TYPE (76).",
            .sources = "librdkafka#4951; KIP-110");

}  // namespace kparse::lint::kp_zstd_ver
