// SPDX-License-Identifier: MIT
#include "lint/passes/diagnoses.h"

#include <algorithm>

#include "decode/plausible.h"
#include "kparse/api_key.h"
#include "kparse/detect.h"
#include "lint/common/subject.h"
#include "lint/common/telling.h"
#include "model/brokers.h"

namespace kparse::lint {
namespace {

using diagnose::Diagnosis;

constexpr std::string_view encoding_rule = "KP-ENCODING", trail_rule = "KP-FRAME-TRAIL";

/// They describe how decoding fails. Without an explanation, their findings say where it stopped.
constexpr std::string_view symptom_rules[] = {
    "KP-BATCH-COUNT", "KP-BATCH-LEN",   "KP-CODEC-MISMATCH", "KP-FRAME-TRAIL", "KP-FRAME-TRUNC", "KP-FRAME-UNDER",
    "KP-NULL-ARRAY",  "KP-NULL-STRING", "KP-REC-HDR",        "KP-REC-LEN",     "KP-REC-TRUNC",   "KP-VARINT-RANGE"};
/// They may come before or after the body, and judge bytes that a mistake has shifted.
constexpr std::string_view shifted_rules[] = {
    "KP-DUP-TOPIC",           "KP-FRAME-BIG-REQ", "KP-FRAME-BIG-REQ-NEAR", "KP-FRAME-BIG-RSP", "KP-NULL-RECORDS",
    "KP-RESPONSE-INCOMPLETE", "KP-SW-INVALID",    "KP-TAG-ORDER",          "KP-TAG-UNKNOWN",   "KP-VARINT-OVERLONG"};
/// What becomes of a connection after a malformed request.
constexpr std::string_view consequence_rules[] = {"KP-APIV-NOREPLY", "KP-FRAME-BIG-REQ", "KP-FRAME-BIG-REQ-NEAR",
                                                  "KP-FRAME-DESYNC", "KP-FRAME-SHORT",   "KP-NO-RESPONSE"};

bool is_among(std::span<const std::string_view> rules, int rule) {
  return std::ranges::count(rules, entries()[static_cast<std::size_t>(rule)]->info.id) > 0;
}

bool runs_past_the_end(const Error& e) noexcept {
  return (e.code == Code::truncated || e.code == Code::badCount || e.code == Code::badLength) && e.need > e.have;
}

/// Empty if the rule of its symptom finds it without help.
std::string_view rule_of_message(const Diagnosis& d) {
  if (d.message == nullptr || d.mistakes.empty()) return {};
  const bool response = d.message->kind == Kind::response, versions = d.message->api_key == api_key::api_versions;
  const auto is_header_tags = [](const Mistake& m) {
    return m.kind.ends_with("tag-buffer") && m.field == "header" && m.count == 1;
  };
  if (std::ranges::any_of(d.mistakes, is_header_tags)) return response && versions ? "KP-APIV-HDR" : "KP-TAGBUF";
  if (response && !versions && d.other_version >= 0) return "KP-RESPONSE-VERSION";
  if (runs_past_the_end(d.error)) return "KP-FRAME-UNDER";
  if (d.error.code == Code::badValue || (d.error && !d.is_explained())) return {};
  // Brokers ignore bytes after the last field, so that alone is only a warning.
  const std::string& kind = d.mistakes.front().kind;
  const bool appended =
      kind.starts_with("extra-") || kind == "other-version" || kind == "width" || kind == "missing-field";
  return d.only_surplus && appended ? trail_rule : encoding_rule;
}

std::string_view rule_of_batch(const Diagnosis& d) {
  if (!d.is_explained()) return {};
  const Mistake& m = d.mistakes.front();
  if (m.kind == "codec" || m.kind == "container" || m.kind == "block-length") return "KP-CODEC-MISMATCH";
  if (m.field.ends_with(".batchLength")) return "KP-BATCH-LEN";
  if (m.field.ends_with(".count")) return "KP-BATCH-COUNT";
  if (m.field.find(".headers") != std::string::npos) return "KP-REC-HDR";
  return m.field.ends_with(".length") && m.kind != "not-zigzag" ? "KP-REC-LEN" : encoding_rule;
}

}  // namespace

Diagnoses::Diagnoses(Desk& desk) : desk_(desk) {}

void Diagnoses::select(int rule) {
  constexpr std::string_view after_notes[] = {"KP-APIV-HDR", encoding_rule, "KP-RESPONSE-VERSION", "KP-TAGBUF"};
  const auto bit = static_cast<std::size_t>(rule);
  selected_.set(bit);
  symptoms_.set(bit, is_among(symptom_rules, rule) || is_among(shifted_rules, rule));
  consequences_.set(bit, is_among(consequence_rules, rule));
  wants_notes_ = wants_notes_ || is_among(after_notes, rule);
}

bool Diagnoses::is_selected(std::string_view rule) const noexcept {
  return !rule.empty() && selected_.test(static_cast<std::size_t>(rule_number(rule)));
}

void Diagnoses::reset() noexcept {
  message_.reset();
  batch_.reset();
  reporting_ = nullptr;
  used_ = in_body_ = rest_is_misread_ = unframed_ = false;
}

void Diagnoses::use() noexcept {
  if (!std::exchange(used_, true)) diagnoser_.begin_message();
}

const Frame* Diagnoses::frame() const noexcept {
  const Frames& frames = desk_.frames();
  return frames.request != nullptr    ? &frames.request->frame
         : frames.response != nullptr ? &frames.response->frame
                                      : nullptr;
}

const Diagnosis& Diagnoses::message() {
  static const Diagnosis none;
  const Frames& frames = desk_.frames();
  const Frame* const current = frame();
  if (current == nullptr || (frames.parts.data() != nullptr && current->whole())) return none;
  if (message_) return *message_;
  // A client needs only the error code of a refusal.
  if (const Response* const r = frames.response;
      r != nullptr && r->api_key == api_key::api_versions && refuses_version(r->body))
    return none;
  use();
  const bool lossy = desk_.conn()->lost[static_cast<std::size_t>(current->from)];
  return message_.emplace(frames.request != nullptr ? diagnoser_.request(*frames.request, lossy, start_)
                                                    : diagnoser_.response(*frames.response, lossy, start_));
}

std::string_view Diagnoses::frame_rule() {
  const std::string_view rule = rule_of_message(message());
  return is_selected(rule) ? rule : std::string_view();
}

bool Diagnoses::is_misread() {
  if (frame_rule().empty() || frame_rule() == trail_rule || !message().is_explained()) return false;
  // The decoder itself reads some responses in the layout of an older version.
  return message().error || message().other_version < 0;
}

bool Diagnoses::hides(int rule, const Conn* connection) {
  const auto bit = static_cast<std::size_t>(rule);
  if (reporting_ != nullptr) return false;
  if (unframed_ || rest_is_misread_ || (batch_ && batch_is_misread_)) return true;
  if (consequences_.test(bit) && connection != nullptr && desk_.habits(*connection).sent_malformed) return true;
  if (!in_body_ && !symptoms_.test(bit)) return false;
  if (!is_misread()) return !frame_rule().empty() && message().is_explained() && rule == rule_number(trail_rule);
  // Records that end before the mistake were read correctly.
  const Frame* const current = frame();
  if (field_ == nullptr || current == nullptr || field_->via == Via::snapshot) return true;
  const std::ptrdiff_t end = field_->records.data() + field_->records.size() - current->data.data();
  return std::ranges::any_of(message().mistakes, [&](const Mistake& m) {
    return static_cast<std::ptrdiff_t>(m.offset) < end + (start_ == diagnose::Start::size ? 4 : 0);
  });
}

std::vector<Mistake> Diagnoses::mistakes_for(int rule, std::string& sentence) {
  if (reporting_ != nullptr) return reporting_->mistakes;
  if (batch_ && !batch_->mistakes.empty() && batch_->mistakes.front().kind == "crc")
    return std::exchange(batch_->mistakes, {});
  if (!is_among(symptom_rules, rule)) return {};
  if (field_ == nullptr && message().is_explained()) sentence += " Likely cause: " + message().text();
  return field_ == nullptr ? message().mistakes : batch_ ? batch_->mistakes : std::vector<Mistake>();
}

void Diagnoses::report(std::string_view rule, const Diagnosis& diagnosis, Place place, const std::string& subject) {
  const int number = rule_number(rule);
  reporting_ = &diagnosis;
  // An explanation is more exact than any rule that would otherwise take the place of this one.
  static constexpr std::span<const std::string_view> no_rules;
  if (diagnosis.is_explained()) place.instead = &no_rules;
  if (desk_.found(entries()[static_cast<std::size_t>(number)]->info, number, place)) {
    Text message;
    message << subject << ": " << diagnosis.text();
    desk_.say(std::move(message));
  }
  reporting_ = nullptr;
}

// Baselines store the causes, so each rule keeps the form that it had without a diagnosis.
void Diagnoses::report(const Diagnosis& diagnosis, std::string_view rule, const Stamp* at) {
  const Api* const api = find_api(diagnosis.message->api_key);
  const Subject about{api, api->key, static_cast<std::int16_t>(diagnosis.version),
                      diagnosis.message->kind == Kind::response};
  const Mistake& first = diagnosis.mistakes.front();
  const std::string stable = rule == "KP-TAGBUF"        ? about.text()
                             : rule == "KP-APIV-HDR"    ? ""
                             : rule == "KP-FRAME-UNDER" ? field_cause(about, path(diagnosis.error.node))
                             : rule == encoding_rule    ? field_cause(about, first.kind)
                                                        : field_cause(about, {});
  const bool of_server = rule == "KP-APIV-HDR";
  const std::string cause =
      of_server ? std::string(desk_.conn()->server()) : diagnosis.subject() + ' ' + stable + ' ' + first.kind;
  report(rule, diagnosis, {.api = api->name, .cause = cause, .at = at, .any_client = of_server, .stable_cause = stable},
         diagnosis.subject());
  if (!about.answer && rule != trail_rule) desk_.habits(*desk_.conn()).sent_malformed = true;
}

void Diagnoses::report_message() {
  const Diagnosis& diagnosis = message();
  if (diagnosis.message == nullptr) return;
  if (const std::string_view rule = frame_rule(); !rule.empty()) report(diagnosis, rule, nullptr);
}

void Diagnoses::report_unframed(const Diagnosis& diagnosis, const Stamp& at) {
  const std::string_view rule = diagnosis.message != nullptr ? rule_of_message(diagnosis) : "";
  const std::string_view used = rule.empty() ? encoding_rule : rule;
  if (!is_selected(used)) return;
  if (!rule.empty() && diagnose::api_of(*diagnosis.message) != nullptr) return report(diagnosis, rule, &at);
  report(used, diagnosis, {.at = &at}, diagnosis.message != nullptr ? diagnosis.subject() : "Message");
}

void Diagnoses::diagnose_unframed(const NotAFrame& bytes) {
  const Conn& c = *desk_.conn();
  const bool is_kafka = bytes.kafka || (bytes.first && desk_.traffic().brokers().is_kafka(c.server()));
  if (!is_kafka || c.lost[static_cast<std::size_t>(bytes.from)] || name_foreign(bytes.bytes).sure) return;
  // After a wrong size, later requests are read from the wrong place.
  if (bytes.from == Side::client && desk_.habits(c).sent_malformed) return;
  diagnose::MessageBytes due;
  if (const auto awaited = c.outstanding.awaited(); bytes.from == Side::server && !awaited.empty()) {
    const Asked& request = *awaited.front();
    if (request.known && request.api != nullptr)
      due = {.bytes = {},
             .message = request.api->response,
             .version = request.version,
             .correlation_id = request.correlation_id};
  }
  use();
  const Diagnosis diagnosis = diagnoser_.unframed(bytes, due);
  const std::string_view rule = rule_of_message(diagnosis);
  if (!is_selected(rule)) return;
  report(diagnosis, rule, &bytes.at);
  unframed_ = true;
}

diagnose::BatchBytes Diagnoses::bytes_of_batch(std::uint64_t position, std::int32_t index) const {
  const Bytes records = field_->records.subspan(static_cast<std::size_t>(position));
  // The slices of a snapshot have been joined in memory of their own.
  if (field_->via == Via::snapshot)
    return {.message = field_->records, .records = records, .index = index, .secret = true};
  const Bytes content = frame()->data;
  const Response* const response = desk_.frames().response;
  return {.message = content,
          .records = records,
          .index = index,
          .hidden = start_ == diagnose::Start::size ? 4U : 0U,
          .secret = response != nullptr && may_hold_secrets(*response->api->response, content)};
}

void Diagnoses::diagnose_batch(std::uint64_t position, std::int32_t index, const Batch* batch, const Error& error) {
  if (field_ == nullptr || frame() == nullptr || !frame()->whole() || rest_is_misread_ || batch_) return;
  if (hides(rule_number(encoding_rule), nullptr)) return;
  use();
  const Diagnosis& diagnosis = batch_.emplace(diagnoser_.batch(bytes_of_batch(position, index), batch, error));
  const std::string_view rule = rule_of_batch(diagnosis);
  batch_is_misread_ = is_selected(rule);
  if (!batch_is_misread_) return;
  const std::string topic = desk_.name_of(field_->topic);
  std::string cause = diagnosis.mistakes.front().kind + ' ' + diagnosis.mistakes.front().field;
  std::erase_if(cause, [](char c) { return c >= '0' && c <= '9'; });
  const std::string_view kind = rule == encoding_rule ? std::string_view(diagnosis.mistakes.front().kind) : "";
  Text subject;
  subject << "Batch at " << Partition{topic, field_->partition};
  report(rule, diagnosis, {.topic = topic, .partition = field_->partition, .cause = cause, .stable_cause = kind},
         std::move(subject).take());
  // What follows a batch with a wrong length or header is no batch.
  rest_is_misread_ = batch == nullptr || !batch->readable || (batch->crc_checked && !batch->crc_valid);
}

const Mistake& Diagnoses::diagnose_checksum(std::int32_t index, const Batch& batch, std::int64_t largest_time) {
  use();
  batch_is_misread_ = false;
  return batch_.emplace(diagnoser_.checksum(bytes_of_batch(batch.position, index), batch, largest_time))
      .mistakes.front();
}

}  // namespace kparse::lint
