// SPDX-License-Identifier: MIT
#include "checks/diagnose/diagnoser.h"

#include <algorithm>
#include <bit>
#include <initializer_list>
#include <tuple>
#include <utility>

#include "checks/diagnose/containers.h"
#include "checks/diagnose/crc_explanation.h"
#include "checks/diagnose/excerpt.h"
#include "checks/diagnose/memory.h"
#include "checks/diagnose/secret_bytes.h"
#include "checks/diagnose/snappy_elements.h"
#include "checks/diagnose/verify.h"
#include "checks/diagnose/wording.h"
#include "kparse/api_key.h"
#include "kparse/convert.h"
#include "kparse/framing.h"

namespace kparse::diagnose {
namespace {

constexpr std::size_t size_field = 4, max_other_fields = 8;

/// Reading again with paths costs no more than the search did, so it has steps of its own.
Reading trace(Subject& subject, const Assumption& assumption) {
  std::uint64_t steps = 2 * Diagnoser::steps_of_message;
  return read_with(subject, assumption, steps, {.trace = true});
}

Reading trace_failure(Subject& subject, bool lenient) {
  std::uint64_t steps = 2 * Diagnoser::steps_of_message;
  return read_with(subject, {}, steps, {.trace = true, .traces_stop = true, .lenient = lenient});
}

/// Traces the candidate's best fit last, so that the subject is left with that reading.
Mistake mistake_of(Subject& subject, Candidate& candidate) {
  Mistake mistake;
  std::vector<std::uint32_t> keys = {field_key(candidate.front().reading.first.site)};
  for (const Fit& fit : candidate) {
    const std::uint32_t key = field_key(fit.reading.first.site);
    if (fit.assumption.form == Form::other_version || keys.size() > max_other_fields ||
        std::ranges::count(keys, key) > 0)
      continue;
    keys.push_back(key);
    std::string other = field_of(trace(subject, fit.assumption).first);
    if (std::ranges::count(mistake.other_fields, other) == 0) mistake.other_fields.push_back(std::move(other));
  }
  Reading& best = candidate.front().reading = trace(subject, candidate.front().assumption);
  mistake.kind = kind_of(candidate.front());
  mistake.field = field_of(best.first);
  mistake.count = best.edits;
  mistake.decompressed = best.first.decompressed;
  std::erase(mistake.other_fields, mistake.field);
  return mistake;
}

Mistake unexplained(const Edit& stop, const Error& error, bool secret, bool searched) {
  Mistake mistake;
  mistake.kind = "unexplained";
  mistake.field = field_of(stop);
  mistake.decompressed = stop.decompressed;
  mistake.message =
      clause_of_stop(stop, error, secret) + (searched ? "" : "; the search for its cause reached its limit");
  return mistake;
}

/// For a batch whose codec has failed with `error`. The offset counts from the start of the batch.
Mistake where_codec_stops(const BatchBytes& input, const Batch& batch, const Error& error, bool searched) {
  Edit stop;
  stop.path = "batches[" + std::to_string(input.index) + "].records";
  Mistake mistake = unexplained(stop, {}, input.secret, searched);
  const auto payload_at = static_cast<std::uint64_t>(batch.payload.data() - input.records.data());
  mistake.offset = payload_at;
  // A decompressor may read ahead before it refuses the start of another format.
  if (framing_of(batch.codec, batch.payload) == Framing::unknown) return mistake;
  mistake.offset = std::clamp(error.offset - batch.position, payload_at, payload_at + batch.payload.size());
  if (batch.codec != Codec::snappy || error.code != Code::corrupt) return mistake;
  if (const auto fault = find_snappy_fault(batch.payload)) {
    mistake.message.replace(0, mistake.message.find(';'), "the snappy data is corrupt: " + fault->message);
    mistake.offset = payload_at + fault->offset;
    mistake.length = fault->length;
  }
  return mistake;
}

/// Adds the mistake, unless an earlier one has the same correction. Returns whether it did.
bool add_once(Diagnosis& diagnosis, Mistake mistake) {
  const auto same = std::ranges::find_if(diagnosis.mistakes, [&](const Mistake& m) {
    const auto correction = [](const Mistake& of) { return std::tie(of.offset, of.length, of.expected); };
    return m.decompressed == mistake.decompressed && correction(m) == correction(mistake);
  });
  if (same == diagnosis.mistakes.end()) {
    diagnosis.mistakes.push_back(std::move(mistake));
    return true;
  }
  same->message += ", or " + mistake.message;
  diagnosis.equivalent.push_back(std::move(mistake));
  return false;
}

void keep_correction(Diagnosis& diagnosis, Subject& subject, const Fit& fit) {
  std::uint64_t steps = 2 * Diagnoser::steps_of_message;
  diagnosis.corrected.push_back(corrected_by(subject, fit.assumption, steps).value_or(""));
}

/// Whether the bytes after the last field are more than padding or one number, so that fields were probably shifted.
bool holds_data(Bytes surplus) noexcept {
  return std::ranges::count_if(surplus, [](std::uint8_t byte) { return byte != 0 && byte != 0xff; }) > 4;
}

Reading read_as_it_is(Subject& subject) {
  std::uint64_t steps = 2 * Diagnoser::steps_of_message;
  return read_with(subject, {}, steps, {.lenient = true});
}

/// A request that Kafka accepts may work as intended. A correction may change what Kafka reads only if it is likelier
/// than padding, and does not make a null ("all") into an empty list ("none"). Returns whether the values stand.
bool drop_changes_of_values(std::vector<Candidate>& candidates, const Reading& as_it_is, Bytes surplus) {
  if (candidates.empty()) return true;
  const Fit& best = candidates.front().front();
  const bool padded = best.reading.magnitude > as_it_is.magnitude &&
                      std::ranges::all_of(surplus, [](std::uint8_t byte) { return byte == 0; });
  // If a likelier mistake is withheld, the bytes do not show that an extra field was appended either.
  const bool withheld = !best.only_trims && !padded;
  if (withheld && best.assumption.form != Form::classic) return false;
  for (Candidate& candidate : candidates)
    std::erase_if(candidate, [withheld](const Fit& fit) {
      return !fit.only_trims || (withheld && fit.assumption.form >= Form::missing);
    });
  std::erase_if(candidates, [](const Candidate& candidate) { return candidate.empty(); });
  return true;
}

Source source_of(const MessageBytes& input, const Message* message) noexcept {
  if (message != nullptr && !may_hold_secrets(*message, input.bytes)) return {input.bytes};
  // Where the header ends is in doubt, so only its fixed fields are shown.
  const bool request = message != nullptr && message->kind == Kind::request;
  const std::size_t header = input.start == Start::size ? size_field : 0;
  // With another API key, these bytes are no header.
  if (request && input.bytes.size() >= header + 2 && load_be<std::int16_t>(&input.bytes[header]) != message->api_key)
    return {input.bytes, 0, header};
  return {input.bytes, 0, input.start == Start::body ? 0 : header + (request ? 8 : 4)};
}

void add_message_mistake(Diagnosis& result, const MessageBytes& input, MessageSubject& subject, Candidate& candidate,
                         bool keeps_corrected) {
  Mistake mistake = mistake_of(subject, candidate);
  const Fit& fit = candidate.front();
  const Edit& edit = fit.reading.first;
  mistake.message = clause_of(candidate, subject.message(), subject.version());
  locate(mistake, source_of(input, subject.message()), edit.offset, edit.length, edit.right);
  if (result.only_surplus && fit.assumption.form == Form::extra_bytes && edit.offset == result.error.offset) {
    // Several structures may end there. The outermost is the one that people think of.
    mistake.field = "body";
    mistake.message = clause_of_stop({}, result.error, false);
    std::erase(mistake.other_fields, mistake.field);
  }
  if (fit.assumption.form == Form::other_version) result.other_version = fit.assumption.parameter;
  if (result.mistakes.empty()) {
    result.message = subject.message();
    result.version = subject.version();
    result.size = fit.reading.end;
  }
  if (add_once(result, std::move(mistake)) && keeps_corrected) keep_correction(result, subject, fit);
}

/// Empty if the bytes are no known message, or a right one.
Diagnosis unexplained_message(Diagnosis result, const MessageBytes& input, MessageSubject& subject, bool searched) {
  // The decoder reads past a null that is not allowed, and then only the strict reading stops there.
  Reading reading = trace_failure(subject, result.error.code != Code::badValue);
  if (subject.message() == nullptr || (reading.fits && input.message == nullptr)) return {};
  result.message = subject.message();
  result.version = subject.version();
  if (result.error.code == Code::surplus) {
    reading.stop = {};
    reading.stop.offset = static_cast<std::size_t>(result.error.offset);
    reading.stop.length = static_cast<std::size_t>(result.error.have);
  }
  const Source source = source_of(input, subject.message());
  // A misread length would show the bytes of a credential as a number.
  const bool secret = source.secret_from != SIZE_MAX ||
                      std::ranges::count(secret_bytes(source.bytes, reading.stop.offset, size_field), true) > 0;
  Mistake& stop = result.mistakes.emplace_back(unexplained(reading.stop, result.error, secret, searched));
  stop.message += clause_of_oddity(reading, subject.message());
  locate(stop, source, reading.stop.offset, reading.stop.length, {});
  return result;
}

std::uint64_t hash_of(std::initializer_list<std::uint64_t> values) noexcept {
  std::uint64_t hash = 0;
  for (const std::uint64_t value : values) hash = (std::rotl(hash, 23) ^ value) * 0x9e3779b97f4a7c15U + 1;
  return hash;
}

template <class... Numbers>
std::uint64_t symptom_of(Subject& subject, Numbers... failure) {
  std::uint64_t steps = 2 * Diagnoser::steps_of_message;
  const Reading as_it_is = read_with(subject, {}, steps);
  // An encoder's mistake usually shows in the first record, and damage in any.
  return hash_of({as_it_is.last_field, as_it_is.decodes, as_it_is.records > 1, static_cast<std::uint64_t>(failure)...});
}

std::uint64_t symptom_of_message(MessageSubject& subject, const MessageBytes& input, const Error& error) {
  constexpr std::uint64_t longest_field = 16;
  const std::uint64_t surplus =
      error.code == Code::surplus ? std::min<std::uint64_t>(error.have, longest_field + 1) : 0;
  return symptom_of(subject, input.message->root, input.version, input.start, error.code, error.node, surplus);
}

std::uint64_t symptom_of_batch(BatchSubject& subject, const Batch* batch, const Error& error) {
  if (batch == nullptr) return symptom_of(subject);
  // Wrong framing shows in the first bytes of a payload.
  const bool fails_at_start = error.limit == Limit::payload && error.offset < 32;
  return symptom_of(subject, batch->magic, batch->codec, batch->readable, batch->crc_valid, error.code, error.limit,
                    fails_at_start);
}

}  // namespace

/// One diagnosis: it asks the memory, lends the search the steps that it may have, and reports back to the memory.
class Diagnoser::Inquiry {
 public:
  /// Without a symptom, the memory is not used.
  Inquiry(Diagnoser& of, std::optional<std::uint64_t> symptom, bool is_malformed = true)
      : of_(of), is_malformed_(is_malformed) {
    if (!symptom || !of.sender_) return;
    if (!of.memory_) of.memory_ = std::make_unique<Memory>();
    key_ = {*symptom, *of.sender_};
  }

  [[nodiscard]] std::vector<Candidate> recall(Subject& subject) {
    return key_ ? of_.memory_->recall(*key_, subject, of_.learns_, is_scarce()) : std::vector<Candidate>();
  }

  /// Call it before any search, with the size of the subject in bytes.
  void begin_search(Subject& subject, std::size_t size) {
    if (key_ && of_.learns_) {
      // This keeps the cost of damage in proportion to that of decoding it.
      const std::uint64_t earned = 32 + size / 128;
      of_.run_steps_ = std::min(steps_of_run, of_.run_steps_ + earned);
      if (!of_.memory_->allows_search(*key_, earned, is_scarce()) && !is_promising(subject)) return;
    }
    const bool is_known = key_ && of_.memory_->knows_container(*key_);
    left_ = lent_ = is_known ? of_.message_steps_ : std::min(of_.run_steps_, of_.message_steps_);
  }

  [[nodiscard]] std::optional<ContainerMistake> find_container(const Batch& batch, Bytes bytes) {
    if (left_ == 0) return std::nullopt;
    std::optional<ContainerMistake> found = find_container_mistake(batch, bytes, of_.scratch_, left_);
    if (!found) return found;
    // This search is a few decompressions, so repeating it must not use up the run's steps.
    if (key_ && of_.learns_) of_.memory_->add_container(*key_);
    end_search(!key_);
    return found;
  }

  /// `subject` is null if there is nothing to search but the container. It ends the search.
  [[nodiscard]] std::vector<Candidate> search(Subject* subject) {
    Found found = subject != nullptr && left_ > 0 ? diagnose::search(*subject, left_) : Found();
    if (key_ && of_.learns_ && lent_ > 0) {
      if (found.candidates.empty()) {
        of_.memory_->add_failure(*key_, lent_ - left_);
      } else {
        of_.memory_->add_explanation(*key_, found.explanation, lent_ - left_);
      }
    }
    end_search(true);
    return std::move(found.candidates);
  }

  [[nodiscard]] bool was_thorough() const noexcept { return left_ > 0; }

 private:
  [[nodiscard]] bool is_scarce() const noexcept { return of_.run_steps_ < steps_of_run / 2; }

  /// Earlier damage with the same symptom must not hide an encoder's mistake.
  [[nodiscard]] bool is_promising(Subject& subject) {
    if (is_scarce()) return false;
    std::uint64_t steps = of_.message_steps_;
    const bool has_habit = may_have_habit(subject, steps);
    of_.run_steps_ -= of_.message_steps_ - steps;
    return has_habit;
  }

  void end_search(bool charges_run) noexcept {
    if (charges_run) of_.run_steps_ -= std::min(of_.run_steps_, lent_ - left_);
    of_.message_steps_ -= lent_ - left_;
    of_.cut_short_ += left_ == 0 && is_malformed_ ? 1 : 0;
  }

  Diagnoser& of_;
  bool is_malformed_;
  std::optional<Memory::Key> key_;
  std::uint64_t lent_ = 0, left_ = 0;
};

Habit habit_of(const Message& message, int version, Bytes body, std::size_t surplus) noexcept {
  if (message.kind != Kind::request || surplus > body.size()) return Habit::none;
  const Bytes rest = body.last(surplus);
  // librdkafka 0.11
  if (message.api_key == api_key::api_versions && version == 0 && surplus == 4 &&
      load_be<std::int32_t>(rest.data()) == 0)
    return Habit::api_versions_zeros;
  // To ask for all topics, librdkafka writes four zero bytes where a flexible version has a one-byte array length.
  // Its flags and an empty tag buffer follow. In v9 and v10 the first flag is read as the number of tagged fields, so
  // the number of surplus bytes varies. Source: rd_kafka_MetadataRequest0 in rdkafka_request.c.
  const std::size_t flags = version <= 10 ? 3 : 2;
  const bool all_topics = message.api_key == api_key::metadata && message.flexible.has(version) &&
                          body.size() == 4 + flags + 1 && load_be<std::int32_t>(body.data()) == 0 && body.back() == 0 &&
                          std::ranges::all_of(body.subspan(4, flags), [](std::uint8_t flag) { return flag <= 1; });
  return all_topics ? Habit::all_topics : Habit::none;
}

Diagnoser::Diagnoser() : programs_(Interest::everything()) {}
Diagnoser::~Diagnoser() = default;

void Diagnoser::begin_message() noexcept { message_steps_ = steps_of_message; }

bool Diagnoser::fails(const Message& message, int version, Bytes body, Diagnosis& result) {
  const Verdict verdict = verdict_on(programs_, message, version, body);
  const Error& error = result.error = verdict.error;
  result.only_surplus = verdict.only_surplus;
  if (error.code == Code::surplus && habit_of(message, version, body, error.have) != Habit::none) return false;
  return error || verdict.other_layout;
}

Diagnosis Diagnoser::message(const MessageBytes& input) {
  Diagnosis result{.mistakes = {}, .message = input.message, .version = input.version};
  const std::size_t header_at = input.start == Start::size ? size_field : 0;
  bool decodes = false, sized = false;
  if (input.extent == Extent::whole && input.message != nullptr && input.bytes.size() >= header_at) {
    const Bytes content = input.bytes.subspan(header_at);
    const auto header = input.start == Start::body ? 0 : header_size(*input.message, input.version, content);
    sized = header_at == 0 || load_be<std::uint32_t>(input.bytes.data()) == content.size();
    if (header && !fails(*input.message, input.version, content.subspan(*header), result) && sized) return {};
    if (header) result.error.offset += header_at + *header;
    decodes = header && !result.error;
  }
  MessageSubject subject(input, programs_);
  // Other bytes may be no message at all, so their failures say nothing about later ones.
  const bool is_remembered = sender_ && input.extent == Extent::whole && input.message != nullptr;
  // A message that the end of its stream cuts off counts as malformed only once a mistake is found.
  Inquiry inquiry(*this, is_remembered ? std::optional(symptom_of_message(subject, input, result.error)) : std::nullopt,
                  input.extent != Extent::cut);
  const Reading as_it_is = result.only_surplus ? read_as_it_is(subject) : Reading();
  const Bytes surplus = input.bytes.last(result.only_surplus ? static_cast<std::size_t>(result.error.have) : 0);
  const bool plausible = result.only_surplus && as_it_is.oddities == 0;
  const bool merely_padded = plausible && !holds_data(surplus);
  std::vector<Candidate> candidates = inquiry.recall(subject);
  const bool is_recalled = !candidates.empty();
  if (!is_recalled) {
    inquiry.begin_search(subject, input.bytes.size());
    candidates = inquiry.search(&subject);
  }
  const bool appended = candidates.empty() ? merely_padded : plausible && candidates.front().front().only_trims;
  const bool accepted = (appended || merely_padded) && sized && input.message->kind == Kind::request &&
                        drop_changes_of_values(candidates, as_it_is, surplus);
  result.fields_are_doubtful = !decodes && !appended && !accepted;
  for (Candidate& candidate : candidates) add_message_mistake(result, input, subject, candidate, keeps_corrected_);
  if (!result.mistakes.empty()) return result;
  if (input.extent != Extent::whole) return {};
  return unexplained_message(std::move(result), input, subject, is_recalled || inquiry.was_thorough());
}

Diagnosis Diagnoser::frame(const Frame& frame, MessageBytes input, Bytes body, bool header_whole, bool lossy) {
  if (frame.whole()) {
    if (Diagnosis ignored; header_whole && !fails(*input.message, input.version, body, ignored)) return {};
  } else if (frame.error.code != Code::cut || lossy) {
    return {};
  }
  input.extent = frame.whole() ? Extent::whole : Extent::cut;
  input.followed = followed_;
  input.bytes = input.start == Start::body ? body : frame.data;
  if (input.start != Start::size) return message(input);
  const std::string size = encoded(frame.size, {});
  std::vector<std::uint8_t> whole(size.begin(), size.end());
  whole.insert(whole.end(), frame.data.begin(), frame.data.end());
  input.bytes = whole;
  return message(input);
}

Diagnosis Diagnoser::request(const Request& request, bool lossy, Start start) {
  if (!request.known || request.api == nullptr || request.draft_produce) return {};
  return frame(request.frame,
               {.bytes = {}, .start = start, .message = request.api->request, .version = request.version}, request.body,
               request.header_whole, lossy);
}

Diagnosis Diagnoser::response(const Response& response, bool lossy, Start start) {
  if (!response.matched || !response.known || response.api == nullptr) return {};
  return frame(response.frame,
               {.bytes = {},
                .start = start,
                .message = response.api->response,
                .version = response.version,
                .correlation_id = response.correlation_id},
               response.body, response.header_whole, lossy);
}

Diagnosis Diagnoser::unframed(const NotAFrame& bytes, MessageBytes due) {
  if (bytes.from == Side::server && due.message == nullptr) return {};
  due.bytes = bytes.bytes;
  due.extent = Extent::start;
  return message(due);
}

Diagnosis Diagnoser::batch(const BatchBytes& input, const Batch* batch, const Error& error) {
  const bool unopened = error.code == Code::tooLarge || error.code == Code::tooDense || error.code == Code::redacted;
  if (unopened || (batch != nullptr && batch->draft)) return {};
  const std::size_t secret_from = input.secret ? 0 : SIZE_MAX;
  const Source outer{input.message, input.hidden, secret_from};
  const auto batch_at = static_cast<std::size_t>(input.records.data() - input.message.data());
  const bool sound = batch != nullptr && batch->readable && (batch->crc_valid || !batch->crc_checked);
  const bool is_altered = batch != nullptr && batch->readable && batch->magic == 2 && !sound;
  BatchSubject subject(input.records, input.index, scratch_, is_altered);
  Inquiry inquiry(*this, sender_ ? std::optional(symptom_of_batch(subject, batch, error)) : std::nullopt);
  Diagnosis result;
  std::vector<Candidate> candidates = inquiry.recall(subject);
  const bool is_legacy = sound && batch->magic < 2;
  const auto locate_in = [&](bool decompressed, Mistake& mistake, std::size_t offset, std::size_t length,
                             std::string_view right) {
    const Source source = decompressed ? Source{subject.decompressed(), 0, secret_from} : outer;
    if (!decompressed) offset += batch_at;
    // add_once() compares the corrections of several mistakes.
    if (!input.locates_later || candidates.size() > 1) return locate(mistake, source, offset, length, right);
    // The next search overwrites the decompressed bytes.
    std::string copy(decompressed ? text(source.bytes) : "");
    result.locate_first = [=, copy = std::move(copy), right = std::string(right)](Mistake& first) {
      locate(first, decompressed ? Source{bytes_of(copy), 0, secret_from} : source, offset, length, right);
    };
  };
  if (candidates.empty()) {
    inquiry.begin_search(subject, sound ? batch->payload.size() : 0);
    if (const auto found = sound ? inquiry.find_container(*batch, input.records) : std::nullopt) {
      Mistake& mistake = result.mistakes.emplace_back();
      mistake.kind = found->kind;
      mistake.message = found->message;
      mistake.field = "batches[" + std::to_string(input.index) + "]." + std::string(found->field);
      mistake.count = 1;
      locate_in(false, mistake, found->offset, found->length, found->right);
      if (keeps_corrected_) result.corrected.push_back(found->corrected);
      return result;
    }
    subject.forget_decompressed();
    candidates = inquiry.search(is_legacy ? nullptr : &subject);
  }
  if (is_legacy) return {};

  const auto locate_edit = [&](Mistake& mistake, const Edit& edit) {
    locate_in(edit.decompressed, mistake, edit.offset, edit.length, edit.right);
  };
  for (Candidate& candidate : candidates) {
    Mistake mistake = mistake_of(subject, candidate);
    mistake.message = clause_of(candidate, nullptr, 2);
    locate_edit(mistake, candidate.front().reading.first);
    if (add_once(result, std::move(mistake)) && keeps_corrected_) keep_correction(result, subject, candidate.front());
  }
  if (!result.mistakes.empty() || !sound) return result;
  if (error.limit == Limit::payload) {
    Mistake& stop = result.mistakes.emplace_back(where_codec_stops(input, *batch, error, inquiry.was_thorough()));
    locate_in(false, stop, static_cast<std::size_t>(stop.offset), static_cast<std::size_t>(stop.length), {});
    return result;
  }
  const Edit stop = trace_failure(subject, true).stop;
  locate_edit(result.mistakes.emplace_back(unexplained(stop, {}, input.secret, inquiry.was_thorough())), stop);
  return result;
}

Diagnosis Diagnoser::checksum(const BatchBytes& input, const Batch& batch, std::int64_t largest_time) {
  const std::size_t size = std::min(input.records.size(), static_cast<std::size_t>(batch.batch_length) + log_overhead);
  CrcExplanation explanation(input.records, size, batch, largest_time);
  Diagnosis result;
  Mistake& mistake = result.mistakes.emplace_back();
  const auto [why, data_is_right] = explanation.cause();
  std::string right;
  // Another checksum does not correct a batch whose records do not decode.
  if (std::string corrected;
      data_is_right && corrects_batch(input.records, corrected = text(input.records.first(size)))) {
    right = encoded(explanation.computed(), {});
    if (keeps_corrected_) result.corrected.push_back(std::move(corrected));
  }
  const auto hex = [](std::uint32_t crc) { return "0x" + to_hex(bytes_of(encoded(crc, {}))); };
  mistake.message = "the checksum is " + hex(batch.crc) + ", but the computed value is " + hex(explanation.computed()) +
                    (why.empty() ? "" : " (" + why + ')');
  mistake.kind = "crc";
  mistake.field = "batches[" + std::to_string(input.index) + "].crc";
  mistake.count = 1;
  const auto crc_at = static_cast<std::size_t>(input.records.data() - input.message.data()) +
                      (batch.magic < 2 ? message_format::crc.at : batch_format::crc.at);
  locate(mistake, {input.message, input.hidden, input.secret ? 0 : SIZE_MAX}, crc_at, 4, right);
  return result;
}

}  // namespace kparse::diagnose
