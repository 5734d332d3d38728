// SPDX-License-Identifier: MIT
#include <algorithm>

#include "analysis/annotate/cut_body.h"
#include "base/support/format.h"
#include "checks/diagnose/group_payload.h"
#include "command/shared/decode_command.h"
#include "command/shared/message_name.h"
#include "kparse/diagnosis.h"
#include "kparse/header_set.h"
#include "protocol/decode/misread.h"
#include "protocol/dump/internal_log.h"
#include "protocol/dump/payload.h"
#include "protocol/dump/unknown_tags.h"
#include "protocol/records/unread_bytes.h"

namespace kparse::cli {
namespace {

std::string_view topic_of(const DecodeJob& job, Bytes batches, const RecordOptions& options) {
  if (!job.topic.empty()) return job.topic;
  return InternalLogDetector().add(batches, {.max_batch = options.max_batch, .max_ratio = options.max_ratio});
}

/// Only the consumer protocol's payloads are described by the schema.
std::vector<Mistake> mistakes_in_payload(ProgramSet& programs, std::string_view kind, Bytes bytes, bool has_failed) {
  const bool is_assignment = kind == "consumer-assignment";
  if (!is_assignment && kind != "consumer-subscription") return {};
  const auto payload = is_assignment ? ConsumerProtocol::Payload::assignment : ConsumerProtocol::Payload::subscription;
  if (diagnose::is_other_group_payload(programs, payload, bytes)) {
    Mistake other;
    other.message = is_assignment ? "the bytes decode exactly as a subscription, but not as an assignment"
                                  : "the bytes decode exactly as an assignment, but not as a subscription";
    return {other};
  }
  if (!has_failed) return {};
  if (ConsumerProtocol().lacks_version(payload, bytes)) {
    Mistake missing;
    missing.message = "the two version bytes at the start are missing";
    return {missing};
  }
  diagnose::Diagnoser diagnoser;
  return diagnose::diagnose_group_payload(diagnoser, payload, bytes).mistakes;
}

}  // namespace

std::string JobDecoder::run(const DecodeJob& job, Bytes bytes, JsonWriter& out) {
  error_ = {};
  failed_ = false;
  cut_ = job.cut;
  notes_.clear();
  mistakes_.clear();
  switch (job.what) {
    case DecodeWhat::message:
      return message(job, bytes, out);
    case DecodeWhat::records: {
      const std::size_t before = out.size();
      topic_ = topic_of(job, bytes, dump_.options().record_limits);
      failed_ = static_cast<bool>(dump_.records(out, bytes, topic_));
      found_no_batch_ = !bytes.empty() && out.view().substr(before).starts_with("{\"batches\":[]");
      return "";
    }
    case DecodeWhat::header_set:
      header_set(bytes, out);
      return "";
    case DecodeWhat::payload: {
      const auto kinds = payload_kinds();
      if (std::find(kinds.begin(), kinds.end(), job.name) == kinds.end()) {
        if (job.name.empty()) return "no kind of payload was named";
        return format_text("there is no kind of payload '{}'{}", job.name,
                           did_you_mean(job.name, {kinds.begin(), kinds.end()}));
      }
      if (!dump_.payload(out, job.name, job.version, job.api_key, bytes, error_) && !error_)
        error_ = {.code = Code::badValue, .limit = Limit::payload};
      mistakes_ = mistakes_in_payload(checks_, job.name, bytes, static_cast<bool>(error_));
      return "";
    }
  }
  return "";
}

void JobDecoder::header_set(Bytes bytes, JsonWriter& out) {
  const JsonOptions& options = dump_.options();
  const auto [headers, error] = decode_header_set(bytes);
  throw_if_no_memory(error);
  error_ = error;
  out.begin_object();
  if (!error || options.show_secrets || !unread_bytes_may_be_secret(bytes)) {
    out.key("headers");
    out.begin_array();
    for (const OwnedHeader& header : headers) {
      out.begin_array();
      (void)out.string(header.name);
      const bool is_secret = !options.show_secrets && header.value && is_secret_header(header.name, *header.value);
      if (options.bytes != BytesAs::nothing)
        write_bytes(out, is_secret ? bytes_of(redacted_text) : header.value ? bytes_of(*header.value) : Bytes(),
                    is_secret ? BytesAs::text : options.bytes);
      out.end_array();
    }
    out.end_array();
  }
  if (error) {
    Owned<std::vector<Mistake>> diagnosis = diagnose_header_set(bytes);
    throw_if_no_memory(diagnosis.error);
    mistakes_ = std::move(diagnosis.data);
    out.key("mistakes");
    diagnose::write_mistakes(out, mistakes_);
  }
  out.end_object();
}

/// Keeps the secrets of a request out of the error messages of later responses.
void JobDecoder::follow_secrets(const Message& message, const DecodeJob& job, Bytes bytes) {
  std::optional<SecretWords>& words = request_secrets_.try_emplace(message.api_key, SecretWords()).first->second;
  dump_.impl().request_secrets = message.kind == Kind::response ? words : SecretWords();
  if (message.kind != Kind::request || !words) return;
  const std::size_t header = job.header ? decode_request_header(bytes).size : 0;
  const auto more = secret_words_of(checks_, message, job.version, bytes.subspan(header));
  if (more && words->size() < max_secret_words)
    words->insert(words->end(), more->begin(), more->end());
  else
    words.reset();
}

std::string JobDecoder::message(const DecodeJob& job, Bytes bytes, JsonWriter& out) {
  const Message* m = nullptr;
  if (std::string wrong = resolve_message(job.name, job.version, m); !wrong.empty()) return wrong;
  if (!dump_.options().show_secrets) follow_secrets(*m, job, bytes);
  withheld_ = job.damaged && !dump_.options().show_secrets && may_hold_secrets(*m, bytes);
  if (job.header) return with_header(*m, job.version, bytes, out);
  body(*m, job.version, bytes, out);
  return "";
}

void JobDecoder::body(const Message& m, int version, Bytes bytes, JsonWriter& out) {
  withheld_ = withheld_ || (!dump_.options().show_secrets && may_misplace_secret(checks_, m, version, bytes));
  JsonWriter unseen;
  const std::size_t before = out.size();
  error_ = dump_.body(withheld_ ? unseen : out, m, version, bytes);
  if (cut_ && !withheld_ && error_.code == Code::badCount) {
    Tree tree(1);
    const CutBody cut(checks_, layout_for(m, version, bytes), bytes, tree);
    if (cut.runs_out()) {
      out.truncate(before);
      error_ = dump_.body(out, m, version, cut.bytes());
    }
  }
  if (withheld_) out.begin_object(), out.end_object();
  notes_.assign(dump_.notes().begin(), dump_.notes().end());
  // A tag whose size is wrong makes Kafka read on at another place than we do.
  const auto refused = std::find_if(notes_.begin(), notes_.end(), [](const Note& n) {
    return n.rule == Note::Rule::nullNotAllowed || n.rule == Note::Rule::tagSize;
  });
  if (error_ || refused == notes_.end()) return;
  error_ = {.code = Code::badLength,
            .node = refused->node,
            .offset = refused->offset,
            .need = refused->need,
            .have = refused->have};
  error_.limit = refused->rule == Note::Rule::tagSize ? Limit::tag : Limit::frame;
}

// JSON (decode and encode): For a single message with both `--message` and `--version`, `kparse decode` prints the
// body, [as in `kparse dump`](#dump). If the message has a header, the line has `headerVersion`, `header` and `body`.
// For any other messages, each line has `.message`, `.version`, `body`, the header's members and `.findings`.
// JSON (decode and encode): With `--header-set`, the object has `headers`, as a record does. If the set does not decode,
// these are the headers before the error, or missing if they may hold a secret, and `mistakes` is added.
std::string JobDecoder::with_header(const Message& m, int version, Bytes bytes, JsonWriter& out) {
  HeaderOf header_of;
  if (std::string wrong = resolve_header(m, version, header_of); !wrong.empty()) return wrong;
  std::uint32_t size = 0;
  Error broken;
  bool overlong = false;  // The header has more than its usual fields, and may have taken in the body.
  if (header_of.request) {
    const RequestHeader h = decode_request_header(bytes);
    if (!h.error && (h.api_key != m.api_key || h.version != version))
      return format_text("the header says API {} version {}, not {} version {}", h.api_key, h.version, m.api_key,
                         version);
    size = h.size;
    broken = h.error;
    overlong = size > 11 + h.client_id.size();
  } else {
    const ResponseHeader h = decode_response_header(bytes, header_of.version);
    size = h.size;
    broken = h.error;
    overlong = size > 5;
  }
  const Message* header = find_message(header_of.request ? "RequestHeader" : "ResponseHeader");
  out.begin_object();
  out.key("headerVersion");
  out.integer(header_of.version);
  out.key("header");
  const bool body_withheld = withheld_ || (!dump_.options().show_secrets && may_hold_secrets(m, bytes) &&
                                           (broken || is_malformed(checks_, m, version, bytes.subspan(size))));
  withheld_ = body_withheld && (broken || overlong);
  JsonDump::Impl& shared = dump_.impl();
  shared.hides_header_tags = overlong && hides_unknown_tags(shared, m, version, bytes.subspan(size));
  body(*header, header_of.version, bytes.first(broken ? bytes.size() : size), out);
  shared.hides_header_tags = false;
  withheld_ = body_withheld;
  const Error in_header = error_ ? error_ : broken;
  const std::vector<Note> header_notes = notes_;
  if (!in_header) {
    out.key("body");
    body(m, version, bytes.subspan(size), out);
    if (error_) error_.offset += size;
    for (Note& n : notes_) n.offset += size;
    notes_.insert(notes_.begin(), header_notes.begin(), header_notes.end());
  } else {
    error_ = in_header;
  }
  out.end_object();
  return "";
}

}  // namespace kparse::cli
