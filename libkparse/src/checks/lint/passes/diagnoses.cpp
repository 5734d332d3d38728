// SPDX-License-Identifier: MIT
#include "checks/lint/passes/diagnoses.h"

#include <algorithm>

#include "base/wire/batch_header.h"
#include "checks/diagnose/crc_explanation.h"
#include "checks/lint/passes/diagnosis_rules.h"
#include "checks/lint/text/subject.h"
#include "checks/lint/text/telling.h"
#include "kparse/api_key.h"
#include "model/cluster/brokers.h"
#include "protocol/decode/plausible.h"
#include "stream/frame/detect.h"

namespace kparse::lint {
namespace {

using diagnose::Diagnosis;

const RuleEntry& entry_of(int rule) noexcept { return *entries()[static_cast<std::size_t>(rule)]; }

Subject subject_of(const Diagnosis& diagnosis) noexcept {
  const Api* const api = find_api(diagnosis.message->api_key);
  return {api, api->key, static_cast<std::int16_t>(diagnosis.version), diagnosis.message->kind == Kind::response};
}

bool only_brokers(const LintOptions& options) { return values_of(options, *find_rule(encoding_rule)).front() != 0; }

/// A client's first request, by its exact size, its API key and a possible version.
bool is_api_versions(const NotAFrame& first) noexcept {
  constexpr std::size_t size_field = 4, shortest = 12;
  constexpr std::uint16_t versions = 16;
  const std::uint8_t* const at = first.bytes.data();
  return first.from == Side::client && first.bytes.size() >= shortest &&
         load_be<std::uint32_t>(at) == first.bytes.size() - size_field &&
         load_be<std::int16_t>(at + size_field) == api_key::api_versions &&
         load_be<std::uint16_t>(at + size_field + 2) < versions;
}

// Baselines store the causes, so each rule keeps the form that it had without a diagnosis.
std::string stable_cause(std::string_view rule, const Diagnosis& diagnosis, const Mistake& mistake) {
  const Subject about = subject_of(diagnosis);
  if (rule == "KP-TAGBUF") return about.text();
  if (rule == "KP-APIV-HDR") return "";
  if (rule == under_rule) return field_cause(about, path(diagnosis.error.node));
  return field_cause(about, rule == encoding_rule ? std::string_view(mistake.kind) : "");
}

}  // namespace

Diagnoses::Diagnoses(Desk& desk) : desk_(desk) {}

void Diagnoses::select(int rule) {
  constexpr std::string_view after_notes[] = {"KP-APIV-HDR", encoding_rule, "KP-RESPONSE-VERSION", "KP-TAGBUF"};
  const auto bit = static_cast<std::size_t>(rule);
  const std::string_view id = entry_of(rule).info.id;
  selected_.set(bit);
  named_.set(bit, std::ranges::any_of(desk_.options().select, [&](const std::string& pattern) {
               return find_rule(pattern) == &entry_of(rule).info;
             }));
  const Relation relation = relation_of(id);
  symptom_rules_.set(bit, relation == Relation::symptom);
  header_rules_.set(bit, relation == Relation::header);
  consequences_.set(bit, can_be_consequence(id));
  related_ |= symptom_rules_ | consequences_;
  wants_notes_ = wants_notes_ || consequences_.test(bit) || std::ranges::count(after_notes, id) > 0;
}

bool Diagnoses::watches(int rule, const LintOptions& options) {
  const RuleEntry& entry = entry_of(rule);
  if (relation_of(entry.info.id) != Relation::symptom) return false;
  LintOptions selection;
  selection.select = options.select;
  if (!chosen(selection, entry.info.id)) return false;
  ignored_.set(static_cast<std::size_t>(rule));
  symptom_rules_.set(static_cast<std::size_t>(rule));
  related_ |= symptom_rules_;
  return true;
}

bool Diagnoses::is_selected(std::string_view rule) const noexcept {
  return !rule.empty() && selected_.test(static_cast<std::size_t>(rule_number(rule)));
}

void Diagnoses::reset() noexcept {
  message_.reset();
  batch_.reset();
  checksum_.clear();
  of_message_ = of_batch_ = {};
  reporting_ = nullptr;
  used_ = rest_is_misread_ = unframed_ = false;
}

void Diagnoses::use() noexcept {
  if (std::exchange(used_, true)) return;
  diagnoser_.begin_message();
  if (const Conn* const connection = desk_.conn()) diagnoser_.set_sender(connection->info->number);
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
  if (phase_ == Phase::sound) return none;
  // A client needs only the error code of a refusal.
  if (const Response* const r = frames.response;
      r != nullptr && r->api_key == api_key::api_versions && refuses_version(r->body))
    return none;
  use();
  const bool lossy = desk_.conn()->lost[static_cast<std::size_t>(current->from)];
  return message_.emplace(frames.request != nullptr ? diagnoser_.request(*frames.request, lossy, start_)
                                                    : diagnoser_.response(*frames.response, lossy, start_));
}

std::string_view Diagnoses::frame_rule() { return rule_of_message(message(), is_misread()); }

bool Diagnoses::is_misread() {
  const Diagnosis& diagnosis = message();
  if (diagnosis.mistakes.empty()) return false;
  // Without a decoding error, the mistake is in the size or the header, or the decoder has found an older layout.
  if (!diagnosis.error) return diagnosis.is_explained() && diagnosis.other_version < 0;
  const std::string_view rule = rule_of_message(diagnosis, false);
  return diagnosis.fields_are_doubtful || (error_ != nullptr && *error_) || rule == "KP-TAGBUF" ||
         rule == "KP-APIV-HDR";
}

bool Diagnoses::hides_symptom(Symptoms& symptoms, std::string_view reporter, int rule, Finding::Alias alias) {
  const bool ignored = ignored_.test(static_cast<std::size_t>(rule));
  (ignored ? symptoms.any_ignored : symptoms.any_wanted) = true;
  if (!is_selected(reporter)) return ignored || std::exchange(symptoms.reported, true);
  constexpr std::size_t most = 8;
  if (symptoms.hidden.size() < most) symptoms.hidden.push_back(std::move(alias));
  return true;
}

/// Whether the current records field ends before any mistake of its message, and so was read correctly.
bool Diagnoses::is_before_mistake() {
  const Frame* const current = frame();
  if (field_ == nullptr || current == nullptr || field_->via == Via::snapshot) return false;
  const std::ptrdiff_t end = field_->records.data() + field_->records.size() - current->data.data();
  return std::ranges::all_of(message().mistakes, [&](const Mistake& m) {
    return static_cast<std::ptrdiff_t>(m.offset) >= end + (start_ == diagnose::Start::size ? 4 : 0);
  });
}

bool Diagnoses::hides_in_message(int rule, const Finding::Alias& alias) {
  const auto bit = static_cast<std::size_t>(rule);
  const bool symptom = symptom_rules_.test(bit);
  // The other rules see only the header at the start, and judge more than the message at the end.
  const bool judges_fields = phase_ == Phase::body || (phase_ == Phase::end && entry_of(rule).needs <= Needs::exchange);
  if (!symptom && !judges_fields && !header_rules_.test(bit)) return false;
  if (message().mistakes.empty() || is_before_mistake()) return false;
  if (!is_misread()) {
    const bool explains = alias.rule == trail_rule && !frame_rule().empty() && message().is_explained();
    return explains && hides_symptom(of_message_, frame_rule(), rule, alias);
  }
  if (!symptom || field_ != nullptr) return true;
  // A forbidden null among shifted fields is chance, unless it is all that is wrong.
  const bool by_chance = phase_ == Phase::body && alias.rule != trail_rule && message().error.code != Code::badValue;
  const std::string_view reporter = frame_rule().empty() && by_chance ? encoding_rule : frame_rule();
  return hides_symptom(of_message_, reporter, rule, alias);
}

bool Diagnoses::follows_malformed_request(const Conn& connection) {
  return connection.responses < desk_.habits(connection).malformed_until;
}

void Diagnoses::note_malformed_request() {
  const Conn& c = *desk_.conn();
  const Request* const request = desk_.frames().request;
  const bool is_outstanding = request != nullptr && request->answer_expected;
  desk_.habits(c).malformed_until = c.responses + c.outstanding.size() + (is_outstanding ? 0 : 1);
}

bool Diagnoses::is_ignored(std::string_view rule) const {
  LintOptions ignoring;
  ignoring.ignore = desk_.options().ignore;
  return !chosen(ignoring, rule);
}

bool Diagnoses::hides_malformed(int rule, const Place& place, const Conn* connection, std::string_view api) {
  const auto bit = static_cast<std::size_t>(rule);
  if (reporting_ != nullptr) return false;
  if (rest_is_misread_) return true;
  const bool symptom = symptom_rules_.test(bit);
  Finding::Alias alias;
  if (symptom)
    alias = {std::string(entry_of(rule).info.id), std::string(api),
             std::string(place.stable_cause.value_or(place.cause))};
  if (unframed_) return !symptom || hides_symptom(of_message_, rule_of_message(message_.value(), true), rule, alias);
  if (batch_ && !rule_of_batch(*batch_).empty() && !(crc_is_separate_ && alias.rule == "KP-CRC"))
    return !symptom || hides_symptom(of_batch_, rule_of_batch(*batch_), rule, alias);
  if (consequences_.test(bit) && connection != nullptr && follows_malformed_request(*connection)) return true;
  return hides_in_message(rule, alias) || ignored_.test(bit);
}

std::vector<Mistake> Diagnoses::mistakes_for(int rule, std::string& sentence) {
  if (reporting_ != nullptr) return reporting_->located_mistakes();
  if (!checksum_.empty()) return std::exchange(checksum_, {});
  const std::string_view id = entry_of(rule).info.id;
  if (!symptom_rules_.test(static_cast<std::size_t>(rule)) && id != "KP-FRAME-TRUNC") return {};
  const Diagnosis* const diagnosis = unframed_           ? &message_.value()
                                     : field_ == nullptr ? &message()
                                     : batch_            ? &*batch_
                                                         : nullptr;
  if (diagnosis == nullptr) return {};
  if (diagnosis->is_explained()) sentence += " Likely cause: " + diagnosis->text();
  return diagnosis->located_mistakes();
}

std::vector<Finding::Alias> Diagnoses::aliases() const {
  return reporting_ != nullptr ? reporting_symptoms_->hidden : std::vector<Finding::Alias>();
}

void Diagnoses::report(std::string_view rule, const Diagnosis& diagnosis, Symptoms& symptoms, Place place,
                       const std::string& subject) {
  const int number = rule_number(rule);
  if (symptoms.any_ignored && !symptoms.any_wanted && replaces_symptom(rule) &&
      !named_.test(static_cast<std::size_t>(number)))
    return;
  reporting_ = &diagnosis;
  reporting_symptoms_ = &symptoms;
  // The rules that could take the place of this one have been held back.
  static constexpr std::span<const std::string_view> no_rules;
  place.instead = &no_rules;
  if (desk_.found(entry_of(number).info, number, place)) {
    Text message;
    message << subject << ": " << diagnosis.text();
    // The diagnosis has only the bytes that the size field counts, and the rest of the message may follow them.
    if (rule == under_rule && diagnosis.is_explained() && diagnoser_.is_followed() && !unframed_)
      message << " Or the size field is too small.";
    desk_.say(std::move(message));
  }
  reporting_ = nullptr;
}

void Diagnoses::report(const Diagnosis& diagnosis, std::string_view rule, const Stamp* at) {
  const std::string api(subject_of(diagnosis).api->name);
  const Mistake& first = diagnosis.mistakes.front();
  // Another release may have ranked the mistakes differently, or have known none of them.
  for (const Mistake& mistake : diagnosis.mistakes)
    of_message_.hidden.push_back({std::string(encoding_rule), api, stable_cause(encoding_rule, diagnosis, mistake)});
  if (runs_past_the_end(diagnosis.error)) {
    of_message_.hidden.push_back({std::string(under_rule), api, stable_cause(under_rule, diagnosis, first)});
    of_message_.any_wanted = of_message_.any_wanted || is_selected(under_rule);
  }
  const std::string stable = stable_cause(rule, diagnosis, first);
  const bool of_server = rule == "KP-APIV-HDR";
  const std::string cause =
      of_server ? std::string(desk_.conn()->server()) : diagnosis.subject() + ' ' + stable + ' ' + first.kind;
  report(rule, diagnosis, of_message_,
         {.api = api, .cause = cause, .at = at, .any_client = of_server, .stable_cause = stable}, diagnosis.subject());
}

void Diagnoses::report_message() {
  const Diagnosis& diagnosis = message();
  if (diagnosis.message == nullptr || diagnosis.mistakes.empty()) return;
  std::string_view rule = frame_rule();
  if (diagnosis.message->kind == Kind::request && rule != trail_rule && (!rule.empty() || !diagnosis.only_surplus))
    note_malformed_request();
  if (of_message_.reported) return;
  if (rule.empty() && is_misread()) rule = encoding_rule;
  // Earlier releases took surplus bytes for an error even if Kafka accepts them.
  if (const std::string_view former = rule_of_message(diagnosis, true); rule == trail_rule && former == "KP-TAGBUF") {
    if (is_ignored(former)) return;
    const std::string api(subject_of(diagnosis).api->name);
    of_message_.hidden.push_back({std::string(former), api, stable_cause(former, diagnosis, {})});
    if (!is_selected(rule) && !is_ignored(rule)) rule = former;
  }
  if (!is_selected(rule) && !is_ignored(rule) && runs_past_the_end(diagnosis.error)) rule = under_rule;
  if (is_selected(rule)) report(diagnosis, rule, nullptr);
}

void Diagnoses::report_unframed(const Diagnosis& diagnosis, const Stamp& at) {
  const std::string_view rule = rule_of_message(diagnosis, true);
  const std::string_view used = rule.empty() ? encoding_rule : rule;
  if (!is_selected(used)) return;
  of_message_ = {};
  if (!rule.empty() && diagnose::api_of(*diagnosis.message) != nullptr)
    report(diagnosis, rule, &at);
  else
    report(used, diagnosis, of_message_, {.at = &at}, diagnosis.message != nullptr ? diagnosis.subject() : "Message");
  of_message_ = {};
}

void Diagnoses::report_impossible_header(const Request& request) {
  // Smaller values may belong to a newer Kafka.
  constexpr std::uint16_t impossible = 256;
  const Frame& sent = request.frame;
  if (static_cast<std::uint16_t>(request.api_key | request.version) < impossible || !sent.whole()) return;
  if (desk_.conn()->lost[static_cast<std::size_t>(Side::client)]) return;
  use();
  std::vector<std::uint8_t> bytes;
  for (const int shift : {24, 16, 8, 0}) bytes.push_back(static_cast<std::uint8_t>(sent.size >> shift));
  bytes.insert(bytes.end(), sent.data.begin(), sent.data.end());
  const Diagnosis diagnosis = diagnoser_.message({.bytes = bytes});
  if (!diagnosis.is_explained()) return;
  report_unframed(diagnosis, sent.first);
  note_malformed_request();
}

void Diagnoses::diagnose_unframed(const NotAFrame& bytes) {
  const Conn& c = *desk_.conn();
  const bool is_kafka = bytes.kafka || (bytes.first && (desk_.traffic().brokers().is_kafka(c.server()) ||
                                                        only_brokers(desk_.options()) || is_api_versions(bytes)));
  if (!is_kafka || c.lost[static_cast<std::size_t>(bytes.from)] || name_foreign(bytes.bytes).sure) return;
  // After a wrong size, later requests are read from the wrong place.
  if (bytes.from == Side::client && follows_malformed_request(c)) return;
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
  unframed_ = !rule_of_message(message_.emplace(diagnoser_.unframed(bytes, due)), true).empty();
}

void Diagnoses::end_unframed(const NotAFrame& bytes) {
  if (unframed_) {
    const std::string_view rule = rule_of_message(message_.value(), true);
    if (is_selected(rule)) report(message_.value(), rule, &bytes.at);
    if (bytes.from == Side::client) note_malformed_request();
  }
  leave_message();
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
  if (is_misread() && !is_before_mistake()) return;
  use();
  crc_is_separate_ = false;
  diagnose::BatchBytes input = bytes_of_batch(position, index);
  input.locates_later = true;
  batch_.emplace(diagnoser_.batch(input, batch, error));
  // What follows a batch with a wrong length or header is no batch.
  batch_ends_field_ = batch == nullptr || !batch->readable || (batch->crc_checked && !batch->crc_valid);
  if (batch_ends_field_ && batch != nullptr && batch->readable && batch->magic == 2 && !batch_->is_explained())
    diagnose_with_right_crc(*batch, index, error);
}

// The search trusts only a reading that the CRC confirms. If the CRC is wrong through a known mistake of its own, the
// bytes are still what the encoder wrote.
void Diagnoses::diagnose_with_right_crc(const Batch& batch, std::int32_t index, const Error& error) {
  constexpr std::size_t largest_message = 1U << 20U;
  diagnose::BatchBytes input = bytes_of_batch(batch.position, index);
  if (input.message.size() > largest_message || batch.draft) return;
  diagnose::CrcExplanation crc(input.records, log_overhead + static_cast<std::size_t>(batch.batch_length), batch,
                               batch.max_timestamp);
  if (!crc.cause().data_is_right) return;
  std::vector<std::uint8_t> copy(input.message.begin(), input.message.end());
  const auto offset_of = [&input](Bytes part) { return static_cast<std::size_t>(part.data() - input.message.data()); };
  const auto in_copy = [&](Bytes part) { return Bytes(copy).subspan(offset_of(part), part.size()); };
  const std::uint32_t right = crc.computed();
  const std::size_t crc_at = offset_of(input.records) + batch_format::crc.at;
  for (std::size_t n = 0; n < sizeof right; ++n) copy[crc_at + n] = static_cast<std::uint8_t>(right >> (24 - 8 * n));
  Batch sealed = batch;
  sealed.crc = right;
  sealed.crc_valid = true;
  sealed.payload = in_copy(batch.payload);
  if (batch.codec == Codec::none) sealed.opened = sealed.payload;
  input.records = in_copy(input.records);
  input.message = copy;
  Diagnosis diagnosis = diagnoser_.batch(input, &sealed, error);
  if (!diagnosis.is_explained()) return;
  batch_ = std::move(diagnosis);
  crc_is_separate_ = true;
  batch_ends_field_ = false;
}

void Diagnoses::report_batch() {
  const std::string_view rule = batch_ ? rule_of_batch(*batch_) : "";
  if (is_selected(rule)) report_batch(batch_.value(), rule);
  if (!rule.empty()) rest_is_misread_ = batch_ends_field_;
  if (batch_ && !batch_->mistakes.empty() && desk_.frames().request != nullptr) note_malformed_request();
  batch_.reset();
  checksum_.clear();
  of_batch_ = {};
}

void Diagnoses::report_batch(const Diagnosis& diagnosis, std::string_view rule) {
  const Subject about = subject(desk_.frames());
  for (const Mistake& mistake : diagnosis.mistakes)
    of_batch_.hidden.push_back({std::string(encoding_rule), api_text(about.api, about.api_key), mistake.kind});
  const std::string topic = desk_.name_of(field_->topic);
  std::string cause = diagnosis.mistakes.front().kind + ' ' + diagnosis.mistakes.front().field;
  std::erase_if(cause, [](char c) { return c >= '0' && c <= '9'; });
  const std::string_view kind = rule == encoding_rule ? std::string_view(diagnosis.mistakes.front().kind) : "";
  Text start;
  start << "Batch at " << Partition{topic, field_->partition};
  if (field_->via == Via::fetch && rule == "KP-BATCH-LEN" && desk_.frames().response->known)
    start << " in the response from " << desk_.conn()->server();
  report(rule, diagnosis, of_batch_,
         {.topic = topic, .partition = field_->partition, .cause = cause, .stable_cause = kind},
         std::move(start).take());
}

Mistake Diagnoses::diagnose_checksum(std::int32_t index, const Batch& batch, std::int64_t largest_time) {
  use();
  Diagnosis checksum = diagnoser_.checksum(bytes_of_batch(batch.position, index), batch, largest_time);
  Mistake mistake = checksum.mistakes.front();
  checksum_ = std::move(checksum.mistakes);
  return mistake;
}

}  // namespace kparse::lint
