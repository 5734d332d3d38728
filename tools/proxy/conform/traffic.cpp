// SPDX-License-Identifier: MIT
#include "proxy/conform/traffic.h"

#include "base/support/format.h"
#include "kparse/analysis.h"
#include "kparse/api_key.h"
#include "kparse/record_walk.h"

namespace kparse::conform {
namespace {

class ProduceObserver final : public Observer, public RecordSink {
 public:
  ProduceObserver(Traffic& traffic, std::size_t count) : traffic_(traffic), count_(count) {}

  void begin_request(const ConversationInfo& /*connection*/, const Request& request) override {
    if (request.api_key != api_key::produce) return;
    traffic_.produce_version = request.version;
    packet_ = request.frame.first.packet;
    if (++traffic_.produce_requests == faulted_request) traffic_.faulted_packet = packet_;
  }
  void on_acks(std::int16_t acks) override { traffic_.without_acks = traffic_.without_acks || acks == 0; }
  void on_records(const RecordsSeen& seen) override {
    if (seen.via == Via::produce) read_records(seen.records, {}, scratch_, *this);
  }

  void record(const Batch& batch, const Record& record) {
    traffic_.idempotent = traffic_.idempotent || batch.producer_id >= 0;
    traffic_.transactional = traffic_.transactional || batch.transactional;
    const std::optional<std::size_t> number = record_number(text(record.value), count_);
    if (number) traffic_.packets[*number].insert(packet_);
  }

 private:
  Traffic& traffic_;
  std::size_t count_;
  std::uint64_t packet_ = 0;
  Scratch scratch_;
};

/// An error in the bytes of one request. A gap in the sequence is none: it follows from a refused batch.
bool is_malformed_request(const Finding& finding) {
  const RuleInfo& rule = *finding.rule;
  const bool in_one_message = rule.scope == RuleScope::frame || rule.scope == RuleScope::batch ||
                              rule.scope == RuleScope::record || rule.id == "KP-FRAME-DESYNC";
  return finding.severity() == Severity::error && in_one_message && rule.id != "KP-SEQ" &&
         !rule.id.starts_with("KP-ERR-") && !rule.id.starts_with("KP-RESPONSE-");
}

}  // namespace

std::optional<Traffic> read_traffic(const std::string& recording, std::size_t count) {
  Traffic traffic;
  ProduceObserver observer(traffic, count);
  analysis::Summary summary;
  if (!analysis::Pipeline({}, {.report = false, .lint = LintOptions(), .observers = {&observer}})
           .run({recording}, summary)
           .ok())
    return std::nullopt;
  for (const Finding& finding : summary.shards.front().findings.value().findings) {
    traffic.ignored_throttle = traffic.ignored_throttle || finding.rule->id == "KP-THROTTLE-IGNORED";
    if (!is_malformed_request(finding)) continue;
    Note& note =
        traffic.malformed.emplace_back(Note{"malformed", format_text("{}: {}", finding.rule->id, finding.message)});
    for (const Stamp& place : finding.places) note.packets.insert(place.packet);
  }
  return traffic;
}

}  // namespace kparse::conform
