// SPDX-License-Identifier: MIT
#include "checks/lint/engine/checker.h"

#include <algorithm>
#include <chrono>
#include <functional>
#include <map>

#include "base/support/sort_rows.h"
#include "base/wire/batch_header.h"
#include "checks/lint/engine/engine.h"
#include "checks/lint/engine/strictness.h"
#include "kparse/api_key.h"
#include "kparse/check.h"
#include "kparse/convert.h"
#include "stream/frame/fit.h"
#include "stream/frame/produce_acks.h"

namespace kparse::lint {
namespace {

using diagnose::MessageBytes;
using diagnose::Start;

constexpr std::size_t size_key_and_version = 8;
constexpr std::string_view correlation_rule = "KP-CORR";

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

bool is_response(const MessageBytes& input) noexcept {
  return input.message != nullptr && input.message->kind == Kind::response;
}

/// Plays messages to the rules as one connection. Message n is in packet n + 1, which tells whose a finding is.
class Playback {  // NOLINT(clang-analyzer-optin.performance.Padding): later members are built from earlier ones
 public:
  Playback(const LintOptions& options, Needs available, InterpreterPrograms& programs)
      : engine_(model_, strictly(options), nullptr, available),
        interpreter_(info_, cluster_, programs, model_.events(), {}) {
    engine_.diagnoses().search_every_partial_batch();
  }

  // Each of these adds one message.
  void message(const MessageBytes& input) {
    played_.emplace_back();
    play(input);
    collect(true);
  }
  void unknown(Bytes bytes, int api_key, int version) {
    played_.emplace_back();
    report_unknown(bytes, api_key, version);
    collect(true);
  }
  void records(Bytes bytes, Via via);

  std::vector<std::vector<Finding>> finish();

 private:
  static constexpr std::uint32_t stand_in_file = 1;

  struct Played {
    std::vector<Finding> findings;
    std::optional<std::size_t> partner;  ///< The other message of its exchange.
  };

  [[nodiscard]] Stamp now() const noexcept { return {.time_ns = time_ns_, .packet = played_.size()}; }

  [[nodiscard]] Frame frame_of(Side from, Bytes content) const noexcept {
    return {.from = from,
            .size = static_cast<std::uint32_t>(content.size()),
            .data = content,
            .error = {},
            .first = now(),
            .last = now(),
            .completed = now()};
  }

  /// One whose body is not read.
  Request request_of(const Api& api, int version, Bytes content) {
    Request request;
    request.frame = frame_of(Side::client, content);
    request.api = &api;
    request.api_key = api.key;
    request.version = static_cast<std::int16_t>(version);
    request.serial = requests_++;
    return request;
  }

  /// Sends a request for a response that came without one. Findings about it are dropped.
  Request stand_in(const Api& api, int version) {
    Request request = request_of(api, version, {});
    request.frame.first.file = request.frame.last.file = request.frame.completed.file = stand_in_file;
    interpreter_.on_request(request);
    return request;
  }

  /// One whose body is not read.
  [[nodiscard]] Response response_to(const Request& request, Bytes content) const noexcept {
    Response response;
    response.frame = frame_of(Side::server, content);
    response.matched = true;
    response.expected = request.answer_expected;
    response.request_whole = request.frame.first.file != stand_in_file;  // Rules must not compare it with a stand-in.
    response.api = request.api;
    response.api_key = request.api_key;
    response.version = response.request_version = request.version;
    response.serial = request.serial;
    response.request_first = response.request_last = response.request_completed = request.frame.first;
    return response;
  }

  void play(const MessageBytes& input);
  // False if the header does not decode.
  bool send_request(const Api& api, int version, Bytes content, bool has_header);
  bool send_response(const Api& api, int version, Bytes content, bool has_header,
                     std::optional<std::int32_t> expected_id);
  void report_other_id(const Api& api, std::int32_t found, std::int32_t expected);
  std::optional<Request> take_request(const Api& api, std::int32_t correlation_id);
  void report(const diagnose::Diagnosis& diagnosis);
  void report_unknown(Bytes bytes, int api_key, int version);
  void collect(bool adds_counts);
  [[nodiscard]] bool is_superseded(const Finding& finding, const Played& message) const;

  const ConversationInfo info_{.client = "the client", .server = "the broker", .proxied = {}, .client_direction = 0};
  const std::int64_t time_ns_ = std::chrono::nanoseconds(std::chrono::system_clock::now().time_since_epoch()).count();
  Cluster cluster_;
  model::Model model_{cluster_};
  Engine engine_;
  Interpreter interpreter_;
  std::vector<Played> played_;
  std::map<std::int32_t, Request> awaiting_;  ///< By correlation id.
  std::uint64_t requests_ = 0;
};

void Playback::play(const MessageBytes& input) {
  Diagnoses& diagnoses = engine_.diagnoses();
  diagnoses.set_start(input.start);
  diagnoses.diagnoser().set_followed(input.followed);
  const bool sized = input.start == Start::size;
  const Bytes content = input.bytes.subspan(std::min<std::size_t>(sized ? 4 : 0, input.bytes.size()));
  const RequestHeader header = decode_request_header(content);
  const Message* const message = input.message != nullptr ? input.message
                                 : header.known           ? header.api->request
                                                          : nullptr;
  const int version = input.message != nullptr ? input.version : header.version;
  if (sized && input.bytes.size() < 4) return report_unknown(input.bytes, -1, -1);
  const std::int64_t size = sized ? load_be<std::int32_t>(input.bytes.data()) : std::ssize(content);
  const Api* const api = message != nullptr ? diagnose::api_of(*message) : nullptr;
  if (api != nullptr && size == std::ssize(content)) {
    const bool has_header = input.start != Start::body;
    if (message->kind == Kind::request ? send_request(*api, version, content, has_header)
                                       : send_response(*api, version, content, has_header, input.correlation_id))
      return;
  }
  diagnoses.diagnoser().begin_message();
  const diagnose::Diagnosis diagnosis = diagnoses.diagnoser().message(input);
  if (!diagnosis.is_explained() && size != std::ssize(content))
    return report(unexplained(
        input.bytes, "size", 0,
        "the size field says " + std::to_string(size) + " bytes, but " + std::to_string(content.size()) + " follow"));
  if (!diagnosis.mistakes.empty()) return report(diagnosis);
  if (message == nullptr) report_unknown(input.bytes, header.api_key, header.version);
}

bool Playback::send_request(const Api& api, int version, Bytes content, bool has_header) {
  const RequestHeader header = has_header ? decode_request_header(content) : RequestHeader();
  if (header.error) return false;
  Request request = request_of(api, version, content);
  request.known = true;
  request.header_version = header.header_version;
  request.correlation_id = header.correlation_id;
  request.client_id = header.client_id;
  request.client_id_null = header.client_id_null;
  request.body = content.subspan(header.size);
  request.draft_produce =
      engine_.options().records.draft != nullptr && draft_body_version(*api.request, version, request.body) != version;
  request.answer_expected = api.key != api_key::produce ||
                            acks_of(request.body_version(), api.request->flexible.has(version), request.body) != 0;
  interpreter_.on_request(request);
  if (has_header) awaiting_.insert_or_assign(header.correlation_id, request);
  return true;
}

std::optional<Request> Playback::take_request(const Api& api, std::int32_t correlation_id) {
  const auto found = awaiting_.find(correlation_id);
  if (found == awaiting_.end() || found->second.api != &api) return std::nullopt;
  const std::size_t index = found->second.frame.first.packet - 1;
  played_[index].partner = played_.size() - 1;
  played_.back().partner = index;
  return awaiting_.extract(found).mapped();
}

/// The rule itself needs a whole connection to know which response is due. Here the caller has said so.
void Playback::report_other_id(const Api& api, std::int32_t found, std::int32_t expected) {
  if (!chosen(engine_.options(), correlation_rule)) return;
  Finding& finding = played_.back().findings.emplace_back();
  finding.rule = find_rule(correlation_rule);
  finding.message = "Response has correlation id " + std::to_string(found) + ", but its request has " +
                    std::to_string(expected) + ".";
  finding.count = 1;
  finding.places = {now()};
  finding.api = api.name;
}

bool Playback::send_response(const Api& api, int version, Bytes content, bool has_header,
                             std::optional<std::int32_t> expected_id) {
  const int header_version = has_header ? response_header_version(api, version) : 0;
  const ResponseHeader header = has_header ? decode_response_header(content, header_version) : ResponseHeader();
  if (header.error) return false;
  const std::int32_t id = expected_id.value_or(header.correlation_id);
  const std::optional<Request> request = has_header ? take_request(api, id) : std::nullopt;
  if (request && id != header.correlation_id) report_other_id(api, header.correlation_id, id);
  Response response = response_to(request ? *request : stand_in(api, version), content);
  response.known = true;
  response.header_version = static_cast<std::int8_t>(header_version);
  response.correlation_id = id;
  response.body = content.subspan(header.size);
  // The caller may know better than the request, as with `decode --version`.
  const int asked = api.key == api_key::api_versions ? response.request_version : version;
  response.version = frame::response_layout(api, asked, response.body, response.body.size());
  interpreter_.on_response(response);
  return true;
}

void Playback::report(const diagnose::Diagnosis& diagnosis) {
  model_.events().on_conversation(info_);
  engine_.diagnoses().report_unframed(diagnosis, now());
}

void Playback::report_unknown(Bytes bytes, int api_key, int version) {
  report(unexplained(bytes, "header", 4,
                     bytes.size() < size_key_and_version
                         ? "the bytes are too few for a size field and a header"
                         : api_text(find_api(api_key), static_cast<std::int16_t>(api_key)) + " v" +
                               std::to_string(version) + " is not in kparse's schema, so it cannot be checked"));
}

void Playback::records(Bytes bytes, Via via) {
  using namespace message_format;
  // The last versions that allow the older formats, and versions that allow zstd and still name their topics.
  const bool legacy = bytes.size() >= magic.end && magic.read(bytes) < 2 &&
                      static_cast<std::uint32_t>(message_size.read(bytes)) <= bytes.size();
  const int version = via != Via::produce ? 12 : legacy ? 2 : 9;
  Observer& events = model_.events();
  const RecordsSeen field{.via = via, .topic = {.name = "input"}, .partition = 0, .records = bytes};
  played_.emplace_back();
  engine_.diagnoses().set_start(Start::body);
  events.on_conversation(info_);
  if (via == Via::produce) {
    Request request = request_of(*find_api(api_key::produce), version, bytes);
    request.answer_expected = false;
    events.begin_request(info_, request);
    events.on_transactional_id("any");
    events.on_records(field);
    events.end_request(info_, request, {});
  } else {
    const Response response = response_to(stand_in(*find_api(api_key::fetch), version), bytes);
    events.begin_response(info_, response);
    events.on_records(field);
    events.end_response(info_, response, {});
  }
  collect(true);
}

/// Called after each message, because the engine would fold equal findings of several messages into one. Rules that
/// report at the end state their counts themselves.
void Playback::collect(bool adds_counts) {
  throw_if_no_memory(engine_.error());
  for (Finding& finding : adds_counts ? engine_.take_findings() : engine_.finish(now())) {
    const Stamp& at = finding.places.front();
    if (at.file == stand_in_file || played_.empty()) continue;
    if (adds_counts && finding.count > 1)
      finding.message += " This occurs " + std::to_string(finding.count) + " times.";
    played_[std::clamp<std::uint64_t>(at.packet, 1, played_.size()) - 1].findings.push_back(std::move(finding));
  }
}

/// Applies RuleInfo::instead to findings that the engine did not have at the same time.
bool Playback::is_superseded(const Finding& finding, const Played& message) const {
  if (finding.folding.settled || !finding.mistakes.empty()) return false;
  const auto is_better = [&finding](const Finding& other) {
    return std::ranges::count(finding.rule->instead, other.rule->id) > 0 &&
           (other.topic.empty() || finding.topic.empty() || other.topic == finding.topic);
  };
  return std::ranges::any_of(message.findings, is_better) ||
         (message.partner && std::ranges::any_of(played_[*message.partner].findings, is_better));
}

std::vector<std::vector<Finding>> Playback::finish() {
  if (!played_.empty()) interpreter_.on_close(now());
  collect(false);
  std::vector<std::vector<Finding>> lists;
  for (const Played& message : played_) {
    std::vector<Finding>& list = lists.emplace_back();
    for (const Finding& finding : message.findings)
      if (finding.severity() >= Severity::warning && !is_superseded(finding, message)) list.push_back(finding);
    sort_rows(list, std::greater{}, &Finding::severity);
  }
  return lists;
}

}  // namespace

std::vector<std::vector<Finding>> Checker::messages(std::span<const MessageBytes> inputs) {
  const bool has_exchange = std::ranges::any_of(inputs, is_response) && !std::ranges::all_of(inputs, is_response);
  const auto playback =
      std::make_unique<Playback>(options_, has_exchange ? Needs::exchange : Needs::message, programs_);
  for (const MessageBytes& input : inputs) playback->message(input);
  return playback->finish();
}

std::vector<Finding> Checker::message(const MessageBytes& input) { return std::move(messages({&input, 1}).front()); }

std::vector<Finding> Checker::records(Bytes bytes, Via via) {
  const auto playback = std::make_unique<Playback>(options_, Needs::message, programs_);
  playback->records(bytes, via);
  return std::move(playback->finish().front());
}

std::vector<Finding> Checker::unknown(Bytes bytes, int api_key, int version) {
  const auto playback = std::make_unique<Playback>(options_, Needs::message, programs_);
  playback->unknown(bytes, api_key, version);
  return std::move(playback->finish().front());
}

bool is_fault_of_bytes(const Finding& finding) noexcept {
  const RuleInfo& rule = *finding.rule;
  if (rule.id == correlation_rule) return true;
  if (entries()[static_cast<std::size_t>(rule_number(rule.id))]->needs == Needs::message)
    return !rule.healthy || rule.scope != RuleScope::client;
  // With a wider scope, the finding is about the state of a connection, a client or a group.
  return finding.error_code == 0 && (rule.scope == RuleScope::frame || rule.scope == RuleScope::batch);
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
