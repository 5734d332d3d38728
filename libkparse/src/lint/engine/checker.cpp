// SPDX-License-Identifier: MIT
#include "lint/engine/checker.h"

#include <algorithm>
#include <chrono>

#include "kparse/api_key.h"
#include "kparse/check.h"
#include "kparse/convert.h"
#include "kparse/interpreter.h"
#include "lint/engine/engine.h"

namespace kparse::lint {
namespace {

using diagnose::Start;

/// The rules that need nothing but one message.
constexpr const char* single_message_rules[] = {
    "KP-ACKS-INVALID",  "KP-APIV-HDR",    "KP-BATCH-*",       "KP-CODEC-*",          "KP-COMPRESSED-TWICE",
    "KP-CRC",           "KP-CTRL-CLIENT", "KP-ENCODING",      "KP-FRAME-TRAIL",      "KP-FRAME-UNDER",
    "KP-GROUP-PAYLOAD", "KP-LEGACY-*",    "KP-LZ4-*",         "KP-NULL-ARRAY",       "KP-NULL-RECORDS",
    "KP-NULL-STRING",   "KP-PRODUCE-*",   "KP-REC-*",         "KP-RESPONSE-VERSION", "KP-SEQ-NEG",
    "KP-SW-INVALID",    "KP-TAG*",        "KP-TOPIC-ID-ZERO", "KP-TXN-NOPID",        "KP-UTF8",
    "KP-VARINT-*",      "KP-ZSTD-*"};

LintOptions for_single_messages(const LintOptions& given) {
  LintOptions options = given, usable;
  usable.select.assign(std::begin(single_message_rules), std::end(single_message_rules));
  for (const RuleInfo* rule : rule_catalogue())
    if (!chosen(usable, rule->id)) options.ignore.emplace_back(rule->id);
  return options;
}

constexpr std::size_t size_key_and_version = 8;

/// Its excerpt ends before anything that can be secret.
diagnose::Diagnosis unexplained(Bytes bytes, const char* field, std::size_t offset, std::string message) {
  diagnose::Diagnosis diagnosis;
  Mistake& stop = diagnosis.mistakes.emplace_back();
  stop.kind = "unexplained";
  stop.field = field;
  stop.excerpt = to_hex(bytes.first(std::min(bytes.size(), size_key_and_version)));
  stop.offset = std::min(bytes.size(), offset);
  stop.message = std::move(message);
  return diagnosis;
}

}  // namespace

struct Checker::Impl {
  explicit Impl(const LintOptions& options)
      : model(cluster),
        engine(model, for_single_messages(options), nullptr),
        interpreter(info, cluster, programs, model.events(), {}) {}

  Frame frame_of(Side from, Bytes content) {
    const auto now = std::chrono::system_clock::now().time_since_epoch();
    const Stamp at{.time_ns = std::chrono::nanoseconds(now).count(), .packet = ++packets};
    return {.from = from,
            .size = static_cast<std::uint32_t>(content.size()),
            .data = content,
            .error = {},
            .first = at,
            .last = at,
            .completed = at};
  }

  /// One whose body is not read.
  Request request_of(const Api& api, int version, Bytes content) {
    Request request;
    request.frame = frame_of(Side::client, content);
    request.api = &api;
    request.api_key = api.key;
    request.version = static_cast<std::int16_t>(version);
    request.serial = requests++;
    return request;
  }

  /// Likewise. Its request is sent first.
  Response response_of(const Api& api, int version, Bytes content) {
    const Request request = request_of(api, version, {});
    interpreter.on_request(request);
    Response response;
    response.frame = frame_of(Side::server, content);
    response.matched = true;
    response.api = &api;
    response.api_key = api.key;
    response.version = response.request_version = request.version;
    response.serial = request.serial;
    response.request_first = response.request_last = response.request_completed = request.frame.first;
    return response;
  }

  /// False if the header does not decode.
  bool send_request(const Api& api, int version, Bytes content, bool has_header) {
    const RequestHeader header = has_header ? decode_request_header(content) : RequestHeader();
    if (header.error) return false;
    Request request = request_of(api, version, content);
    request.known = true;
    request.answer_expected = false;
    request.header_version = header.header_version;
    request.client_id = header.client_id;
    request.client_id_null = header.client_id_null;
    request.body = content.subspan(header.size);
    request.draft_produce =
        engine.options().records.draft != nullptr && draft_body_version(*api.request, version, request.body) != version;
    interpreter.on_request(request);
    return true;
  }

  bool send_response(const Api& api, int version, Bytes content, bool has_header) {
    const int header_version = has_header ? response_header_version(api, version) : 0;
    const ResponseHeader header = has_header ? decode_response_header(content, header_version) : ResponseHeader();
    if (header.error) return false;
    Response response = response_of(api, version, content);
    response.known = true;
    response.header_version = static_cast<std::int8_t>(header_version);
    response.correlation_id = header.correlation_id;
    response.body = content.subspan(header.size);
    interpreter.on_response(response);
    return true;
  }

  std::vector<Finding> report(const diagnose::Diagnosis& diagnosis) {
    model.events().on_conversation(info);
    engine.diagnoses().report_unframed(diagnosis, frame_of(Side::client, {}).first);
    return take();
  }

  std::vector<Finding> take() {
    throw_if_no_memory(engine.error());
    std::vector<Finding> findings = engine.take_findings();
    std::erase_if(findings, [](const Finding& f) { return f.severity() < Severity::warning; });
    for (Finding& finding : findings)
      if (finding.count > 1) finding.message += " This occurs " + std::to_string(finding.count) + " times.";
    return findings;
  }

  const ConversationInfo info{.client = "the client", .server = "the broker", .proxied = {}, .client_direction = 0};
  Cluster cluster;
  model::Model model;
  Engine engine;
  InterpreterPrograms programs;
  Interpreter interpreter;
  std::uint64_t packets = 0, requests = 0;
};

Checker::Checker(const LintOptions& options) : impl_(std::make_unique<Impl>(options)) {
  impl_->engine.diagnoses().search_every_partial_batch();
}

Checker::~Checker() = default;

std::vector<Finding> Checker::message(const diagnose::MessageBytes& input) {
  Diagnoses& diagnoses = impl_->engine.diagnoses();
  diagnoses.set_start(input.start);
  diagnoses.diagnoser().set_followed(input.followed);
  const bool sized = input.start == Start::size;
  const Bytes content = input.bytes.subspan(std::min<std::size_t>(sized ? 4 : 0, input.bytes.size()));
  const RequestHeader header = decode_request_header(content);
  const Message* const message = input.message != nullptr ? input.message
                                 : header.known           ? header.api->request
                                                          : nullptr;
  const int version = input.message != nullptr ? input.version : header.version;
  if (sized && input.bytes.size() < 4) return unknown(input.bytes, -1, -1);
  const std::int64_t size = sized ? load_be<std::int32_t>(input.bytes.data()) : std::ssize(content);
  const Api* const api = message != nullptr ? diagnose::api_of(*message) : nullptr;
  if (api != nullptr && size == std::ssize(content)) {
    const auto send = message->kind == Kind::request ? &Impl::send_request : &Impl::send_response;
    if ((*impl_.*send)(*api, version, content, input.start != Start::body)) return impl_->take();
  }
  diagnoses.diagnoser().begin_message();
  const diagnose::Diagnosis diagnosis = diagnoses.diagnoser().message(input);
  if (!diagnosis.is_explained() && size != std::ssize(content))
    return impl_->report(unexplained(
        input.bytes, "size", 0,
        "the size field says " + std::to_string(size) + " bytes, but " + std::to_string(content.size()) + " follow"));
  if (!diagnosis.mistakes.empty()) return impl_->report(diagnosis);
  return message == nullptr ? unknown(input.bytes, header.api_key, header.version) : std::vector<Finding>();
}

std::vector<Finding> Checker::unknown(Bytes bytes, int api_key, int version) {
  return impl_->report(unexplained(bytes, "header", 4,
                                   bytes.size() < size_key_and_version
                                       ? "the bytes are too few for a size field and a header"
                                       : api_text(find_api(api_key), static_cast<std::int16_t>(api_key)) + " v" +
                                             std::to_string(version) +
                                             " is not in kparse's schema, so it cannot be checked"));
}

std::vector<Finding> Checker::records(Bytes bytes, Via via) {
  constexpr std::size_t magic_at = 16;
  // The last versions that allow the older formats, and versions that allow zstd and still name their topics.
  const bool legacy =
      bytes.size() > magic_at && bytes[magic_at] < 2 && load_be<std::uint32_t>(&bytes[8]) <= bytes.size();
  const int version = via != Via::produce ? 12 : legacy ? 2 : 9;
  Observer& events = impl_->model.events();
  const ConversationInfo& info = impl_->info;
  const RecordsSeen field{.via = via, .topic = {.name = "input"}, .partition = 0, .records = bytes};
  impl_->engine.diagnoses().set_start(Start::body);
  events.on_conversation(info);
  if (via == Via::produce) {
    Request request = impl_->request_of(*find_api(api_key::produce), version, bytes);
    request.answer_expected = false;
    events.begin_request(info, request);
    events.on_transactional_id("any");
    events.on_records(field);
    events.end_request(info, request, {});
  } else {
    const Response response = impl_->response_of(*find_api(api_key::fetch), version, bytes);
    events.begin_response(info, response);
    events.on_records(field);
    events.end_response(info, response, {});
  }
  return impl_->take();
}

void write_findings(JsonWriter& out, const std::vector<Finding>& findings) {
  const auto member = [&out](std::string_view name, std::string_view value) {
    out.key(name);
    out.string(value);
  };
  out.begin_array();
  for (const Finding& finding : findings) {
    out.begin_object();
    member("rule", finding.rule->id);
    member("severity", name_of(finding.severity()));
    member("message", finding.message);
    if (!finding.mistakes.empty()) {
      member("field", finding.mistakes.front().field);
      out.key("offset");
      out.unsigned_integer(finding.mistakes.front().offset);
      out.key("mistakes");
      diagnose::write_mistakes(out, finding.mistakes);
    }
    member("text", to_string(finding));
    out.end_object();
  }
  out.end_array();
}

}  // namespace kparse::lint
