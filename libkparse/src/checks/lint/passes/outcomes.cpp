// SPDX-License-Identifier: MIT
#include "checks/lint/passes/outcomes.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/wire/batch_header.h"
#include "checks/lint/engine/trust.h"
#include "checks/lint/errors/error_severity.h"
#include "checks/lint/records/bad_batches.h"
#include "model/error_code.h"
#include "model/fate/fate_evidence.h"

namespace kparse::lint {
namespace {

constexpr std::string_view rules_with_outcome[] = {
    "KP-BATCH-COUNT",    "KP-BATCH-LEN",        "KP-BATCH-LOD",    "KP-BATCH-MAGIC", "KP-CODEC-MISMATCH",
    "KP-CODEC-UNKNOWN",  "KP-COMPRESSED-TWICE", "KP-CRC",          "KP-CTRL-CLIENT", "KP-ENCODING",
    "KP-JOINED-STREAMS", "KP-LZ4-CONTENTCK",    "KP-LZ4-DEP",      "KP-LZ4-HC",      "KP-LZ4-SIZE",
    "KP-PRODUCE-MAGIC",  "KP-PRODUCE-MULTI",    "KP-REC-HDR",      "KP-REC-LEN",     "KP-REC-ODELTA",
    "KP-REC-TRUNC",      "KP-SEQ-NEG",          "KP-VARINT-RANGE", "KP-ZSTD-VER"};

constexpr std::string_view rules_about_request[] = {"KP-ACKS-INVALID", "KP-TOPIC-ID-ZERO", "KP-VER-RANGE"};

constexpr std::size_t most_undecided = 50'000;

/// Other errors, such as a change of leader or a missing permission, come before the broker looks at the batch.
bool judges_batch(std::int16_t code) noexcept {
  constexpr std::int16_t unsupported_for_message_format = 43, unsupported_compression_type = 76;
  return code == 0 || code == error_code::unknown_server_error || code == error_code::corrupt_message ||
         code == error_code::invalid_record || code == unsupported_for_message_format ||
         code == unsupported_compression_type;
}

std::string with_error(std::int16_t code) {
  const ErrorAdvice* const known = error_advice(code);
  return " with " + std::string(known != nullptr ? known->name : "an unknown error") + " (" + std::to_string(code) +
         ')';
}

std::string outcome_in_log(const RecordsSeen& field, const BatchFacts& facts, const BatchEffect& effect) {
  const bool blocks = effect.java == Reading::stops || effect.librdkafka == Reading::stops;
  if (!blocks && !model::has_wrong_crc(facts.batch)) return effect.of_consumers();
  const Bytes rest = field.records.subspan(facts.batch.position + facts.bytes.size());
  std::optional<std::int64_t> next_base;
  if (rest.size() >= log_overhead) next_base = batch_format::base_offset.read(rest);
  return effect.of_consumers() + way_past(facts.batch, next_base);
}

}  // namespace

Outcomes::Outcomes(Desk& desk, FindingTable& findings) : desk_(desk), findings_(findings) {
  for (const std::string_view id : rules_about_request) request_rules_.set(static_cast<std::size_t>(rule_number(id)));
  for (const std::string_view id : rules_with_outcome) rules_.set(static_cast<std::size_t>(rule_number(id)));
}

void Outcomes::add(int rule, const JudgedBatch& batch) {
  if (request_rules_.test(static_cast<std::size_t>(rule)) && desk_.traffic().exchange != nullptr) {
    about_request_[*desk_.traffic().exchange].push_back(findings_.last()->order);
    any_about_request_ = true;
  }
  if (batch.field == nullptr || !rules_.test(static_cast<std::size_t>(rule))) return;
  const RecordsSeen& field = *batch.field;
  const bool is_produced = field.via == Via::produce;
  const std::uint64_t finding = findings_.last()->order;
  const BatchEffect effect =
      batch.facts != nullptr ? effect_of(*batch.facts, *batch.error, is_produced) : BatchEffect();
  if (!is_produced) {
    if (batch.facts != nullptr && field.via != Via::snapshot)
      findings_.set_outcome(finding, outcome_in_log(field, *batch.facts, effect), false);
    return;
  }
  if (undecided_.size() >= most_undecided) undecided_.clear();  // An endless run drops findings without notice.
  undecided_[finding] = {effect.of_consumers(), {}, effect.is_known && !effect.is_refused};
  await(finding, field);
  if (!effect.is_known) return;
  // The broker has other reasons to refuse several batches, or zstd before Produce v7, and checks those first.
  const bool is_acceptable = batch.facts->bytes.size() == field.records.size() &&
                             (batch.facts->batch.codec != Codec::zstd || desk_.frames().request->version >= 7);
  if (effect.is_refused) {
    const std::string code = effect.error != 0 && is_acceptable ? with_error(effect.error) : "";
    findings_.set_outcome(finding, " Kafka 4.4 refuses this batch" + code + '.', false);
  } else {
    findings_.set_outcome(finding, (is_acceptable ? " Kafka 4.4 stores such a batch." : "") + effect.of_consumers(),
                          true);
  }
}

void Outcomes::await(std::uint64_t finding, const RecordsSeen& field) {
  const Asked* const request = desk_.traffic().exchange;
  if (request == nullptr || !request->answer_expected) return;
  std::vector<Awaited>& awaited = awaited_[*request];
  if (std::ranges::find(awaited, finding, &Awaited::finding) == awaited.end())
    awaited.push_back({finding, std::string(wire_form(field.topic)), field.partition});
}

void Outcomes::await_repeat(const JudgedBatch& batch) {
  if (batch.field == nullptr || batch.field->via != Via::produce || findings_.last() == nullptr) return;
  const auto entry = undecided_.find(findings_.last()->order);
  if (entry == undecided_.end()) return;
  const auto& [finding, undecided] = *entry;
  await(finding, *batch.field);
  // The finding must again be able to explain a refusal.
  if (!undecided.response.empty()) findings_.set_outcome(finding, undecided.response, undecided.is_storable);
}

void Outcomes::note_response(const ProduceAnswered& response) {
  const Asked* const request = desk_.frames().asked;
  const std::vector<Awaited>* const awaited = request != nullptr ? awaited_.find(*request) : nullptr;
  if (awaited == nullptr) return;
  for (const Awaited& one : *awaited)
    if (one.partition == response.partition && one.topic == wire_form(response.topic) &&
        answered_.size() < awaited->size())
      answered_.emplace_back(one).error = response.error;
}

void Outcomes::add_response() {
  const Asked* const request = desk_.frames().asked;
  const std::vector<std::uint64_t>* const findings = request != nullptr ? about_request_.find(*request) : nullptr;
  if (findings == nullptr || !desk_.trust().is_read_correctly() || !desk_.trust().has_its_request()) return;
  const std::string outcome =
      " The broker responded" + (first_error_ != 0 ? with_error(first_error_) : " without an error") + '.';
  for (const std::uint64_t finding : *findings) findings_.set_outcome(finding, outcome, false);
}

void Outcomes::rewrite_findings() {
  const std::vector<Awaited> answered = std::exchange(answered_, {});
  if (!desk_.trust().is_read_correctly() || !desk_.trust().has_its_request()) return;
  for (const Awaited& one : answered) {
    const auto entry = undecided_.find(one.finding);
    if (entry == undecided_.end()) continue;
    Undecided& undecided = entry->second;
    const bool is_stored = one.error == 0;
    undecided.response = is_stored ? " The broker stored it." + undecided.consumers
                                   : " The broker responded" + with_error(one.error) + '.';
    findings_.set_outcome(
        one.finding, undecided.response,
        is_stored || error_advice(one.error) == nullptr || error_advice(one.error)->severity < Severity::error);
    if (judges_batch(one.error)) undecided_.erase(entry);
  }
}

}  // namespace kparse::lint
