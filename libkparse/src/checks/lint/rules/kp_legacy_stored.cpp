// SPDX-License-Identifier: MIT
#include <cstdint>
#include <string>

#include "checks/lint/records/batch_rule.h"
#include "kparse/api_key.h"
#include "model/producers/header_support.h"
#include "protocol/dump/payload.h"

namespace kparse::lint::kp_legacy_stored {
namespace {

class LegacyStored final : public BatchRule {
 public:
  using BatchRule::BatchRule;

  [[nodiscard]] Hooks skips(Routine /*kind*/) const noexcept override { return all_hooks; }

  void end_batch(const RecordsSeen& field, const BatchFacts& facts, const Error& /*error*/) override {
    if (facts.batch.magic >= 2 || field.via != Via::fetch || facts.records == 0 || !sound(facts.batch)) return;
    // For an older Fetch the broker converts the records, so their format says nothing about the log.
    if (!model::carries_headers(api_key::fetch, version())) return;
    const std::string name = topic(field.topic);
    if (is_internal_topic(name)) return;
    const auto records = static_cast<std::uint64_t>(facts.records);
    hit({.topic = name, .partition = field.partition, .count = records, .any_client = true}, [&](Text& text) {
      text << "Fetch v" << version() << " returns records of " << Partition{name, field.partition}
           << " in message format " << facts.batch.magic << ", which has no record headers."
           << " Before Kafka 4.0, check that the topic's message.format.version is 0.11 or later.";
    });
  }
};

}  // namespace

KPARSE_RULE(LegacyStored, Needs::message, .id = "KP-LEGACY-STORED", .severity = Severity::notice,
            .scope = RuleScope::topic,
            .condition =
                "A response to Fetch v4 or later has messages with magic 0 or 1. Brokers do not convert records for "
                "these versions, so the log holds that format. Internal topics are not checked.",
            .why =
                "These records have no headers. While the topic has the old format, the broker also refuses records "
                "with headers, with UNKNOWN_SERVER_ERROR (-1).",
            .fix =
                "Stored records keep their format until retention removes them. Kafka 4 writes all new records in the "
                "current format, and has no setting for it.",
            .example =
                "Fetch v11 returns records of orders-0 in message format 1, which has no record headers. Before Kafka "
                "4.0, check that the topic's message.format.version is 0.11 or later.",
            .sources = "KIP-82; KIP-724", .healthy = true);

}  // namespace kparse::lint::kp_legacy_stored
