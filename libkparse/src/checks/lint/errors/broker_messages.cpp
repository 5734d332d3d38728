// SPDX-License-Identifier: MIT
#include "checks/lint/errors/broker_messages.h"

#include <algorithm>
#include <optional>
#include <unordered_map>
#include <vector>

#include "base/support/ascii.h"
#include "base/support/computed_once.h"
#include "checks/lint/engine/keys.h"
#include "kparse/api_key.h"
#include "kparse/node.h"
#include "kparse/walker.h"
#include "protocol/decode/message_secrets.h"
#include "protocol/decode/misread.h"
#include "protocol/schema/secrets.h"

namespace kparse::lint {
namespace {

constexpr std::size_t max_quoted_bytes = 400;
constexpr std::size_t uuid_bytes = 16;

/// errorMessage explains errorCode, and acknowledgeErrorMessage explains acknowledgeErrorCode.
bool is_message_of(NodeId message, NodeId code) noexcept {
  const std::string_view name = field(message).name;
  return field(code).name.starts_with(name.substr(0, name.rfind("Message")));
}

template <bool (*is_wanted)(const Field&)>
Interest interest_where() {
  Interest interest = Interest::nothing();
  for (std::size_t n = 0; n < fields().size(); ++n)
    if (is_wanted(fields()[n])) interest.add(static_cast<NodeId>(n));
  return interest;
}

bool is_key_of_coordinator(const Field& f) noexcept {
  return &f == &field(node::find_coordinator_response::coordinators::key);
}

bool belongs_to_error(const Field& f) noexcept {
  const bool is_place =
      f.mark == Mark::topic || f.mark == Mark::topic_id || f.mark == Mark::partition || f.mark == Mark::group;
  return (is_place && !f.array) || f.mark == Mark::error || is_free_text(f) || f.name == "batchIndex" ||
         is_key_of_coordinator(f);
}

/// Strings and bytes are all wanted, because only a wanted field shows a forbidden null.
bool may_show_secret(const Field& f) noexcept { return f.type == Type::string || f.type == Type::bytes; }

std::string error_key(std::int16_t code, std::string_view topic, std::int32_t partition, std::string_view group) {
  return joined({std::to_string(code), std::to_string(partition), topic, group});
}

}  // namespace

struct ExplainedError {
  NodeId node = no_node;
  std::string_view message;
  std::string_view record_message;  ///< Of the first entry of Produce's recordErrors.
  std::int64_t record = -1;
};
using ExplainedErrors = std::unordered_map<std::string, std::vector<ExplainedError>>;

namespace {

/// Pairs each error code with its message. It keeps the first of each key and field, as a finding does.
class ErrorMessageSink : public Sink {
 public:
  explicit ErrorMessageSink(ExplainedErrors& errors) : errors_(errors) {}

  void begin_struct(NodeId /*node*/, const std::uint8_t* /*at*/) {
    const Subject inherited = levels_.back().subject;
    levels_.emplace_back().subject = inherited;
  }

  void integer(NodeId node, std::int64_t value, Bytes /*span*/) {
    Level& level = levels_.back();
    if (field(node).mark == Mark::error)
      level.codes.emplace_back(node, static_cast<std::int16_t>(value));
    else if (field(node).mark == Mark::partition)
      level.subject.partition = static_cast<std::int32_t>(value);
    else
      level.batch_index = value;
  }

  void uuid(NodeId /*node*/, Bytes id) {
    Subject& subject = levels_.back().subject;
    if (subject.topic.empty() && std::ranges::any_of(id, [](std::uint8_t byte) { return byte != 0; }))
      subject.topic = text(id);
  }

  void string(NodeId node, std::string_view value, Bytes /*span*/) {
    Level& level = levels_.back();
    if (value.empty()) return;
    if (is_free_text(field(node)))
      level.messages.emplace_back(node, value);
    else
      (field(node).mark == Mark::topic ? level.subject.topic : level.subject.group) = value;
  }

  void end_struct(NodeId /*node*/, const std::uint8_t* /*at*/) {
    const Level level = std::move(levels_.back());
    levels_.pop_back();
    for (const auto& [node, code] : level.codes)
      if (code != 0) add(level, node, code);
    // The text about one record has no code of its own, and is a detail of the error around it.
    Level& outer = levels_.back();
    if (!level.batch_index || level.messages.empty() || !outer.record_message.empty()) return;
    outer.record_message = level.messages.front().second;
    outer.record = *level.batch_index;
  }

 private:
  struct Subject {
    std::string_view topic;  ///< Its name, or else its id.
    std::string_view group;
    std::int32_t partition = -1;
  };
  struct Level {
    Subject subject;
    std::vector<std::pair<NodeId, std::int16_t>> codes;
    std::vector<std::pair<NodeId, std::string_view>> messages;
    std::optional<std::int64_t> batch_index;
    std::string_view record_message;
    std::int64_t record = -1;
  };

  void add(const Level& level, NodeId node, std::int16_t code) {
    ExplainedError error{.node = node, .message = {}, .record_message = level.record_message, .record = level.record};
    for (const auto& [message_node, message] : level.messages)
      if (is_message_of(message_node, node)) error.message = message;
    if (error.message.empty() && error.record_message.empty()) return;
    auto& same_key = errors_[error_key(code, level.subject.topic, level.subject.partition, level.subject.group)];
    if (std::ranges::count(same_key, node, &ExplainedError::node) == 0) same_key.push_back(error);
  }

  ExplainedErrors& errors_;
  std::vector<Level> levels_{1};
};

std::string in_quotation_marks(std::string_view message) {
  Text quoted;
  quoted << "\"";
  for (const char& c : message) quoted << (c == '"' ? "\\" : "") << Quoted{std::string_view(&c, 1)};
  quoted << (message.ends_with('.') ? "\"" : "\".");
  return std::move(quoted).take();
}

std::string sentences_of(const ExplainedError& error, std::span<const std::string> secrets) {
  const std::string message = without_secrets(error.message, secrets, max_quoted_bytes);
  const std::string detail = without_secrets(error.record_message, secrets, max_quoted_bytes);
  std::string result = message.empty() ? "" : " The broker says " + in_quotation_marks(message);
  // Recent brokers repeat the first record errors in the message.
  if (message.find(detail) == std::string::npos)
    result += " Of record " + std::to_string(error.record) + " the broker says " + in_quotation_marks(detail);
  return result;
}

/// A message about a record may quote it, so a report repeats only a fixed wording of Kafka's LogValidator.
std::string_view sentence_for_reports(std::string_view sentences) noexcept {
  if (contains(sentences, "Compacted topic cannot accept message without key"))
    return R"( The broker says "Compacted topic cannot accept message without key".)";
  return " `kparse lint` shows the broker's message.";
}

}  // namespace

class BrokerMessages::Reader {
 public:
  explicit Reader(Desk& desk) : desk_(desk), secrets_(desk.model()) {}

  void remember_secrets(const Request& request) {
    const Asked* const exchange = desk_.traffic().exchange;
    if (exchange == nullptr || !request.known || !request.header_whole || !carries_secrets(*request.api)) return;
    if (secrets_.find(*exchange) != nullptr) return;
    if (auto words = secret_words_of(request_programs_, *request.api->request, request.version, request.body))
      secrets_[*exchange] = std::move(*words);
  }

  Text quote(const ErrorSeen& seen) {
    const Response* const response = desk_.frames().response;
    if (response == nullptr || !response->matched || !response->known || !response->header_whole) return {};
    if (desk_.conn()->info->redacted) return {};
    if (read_ != desk_.responses()) read(*response);
    const ExplainedError* const error = find(seen);
    if (error == nullptr) return {};
    const Asked* const exchange = desk_.traffic().exchange;
    const std::vector<std::string>* const words = exchange != nullptr ? secrets_.find(*exchange) : nullptr;
    Text said;
    if (misplaces_secret_ || (words == nullptr && carries_secrets(*response->api)))
      return said << " The broker's message is withheld because it may repeat a secret.";
    const std::string sentences = sentences_of(*error, words != nullptr ? *words : std::span<const std::string>{});
    if (response->api_key != api_key::produce) return said << sentences;
    return said << Content{.before = sentences, .otherwise = sentence_for_reports(sentences)};
  }

 private:
  bool carries_secrets(const Api& api) {
    const auto [entry, is_new] = carries_secrets_.try_emplace(api.key);
    if (is_new) entry->second = may_hold_secrets(*api.request);
    return entry->second;
  }

  void read(const Response& response) {
    read_ = desk_.responses();
    errors_ = {};
    const Message& message = *response.api->response;
    if (std::ranges::none_of(fields().subspan(message.root, field(message.root).below + 1U), is_free_text)) return;
    misplaces_secret_ = may_misplace_secret(response_programs_, message, response.version, response.body);
    ErrorMessageSink sink(errors_);
    (void)walk(response_programs_.require(layout_for(message, response.version, response.body)), response.body, sink);
  }

  /// The event may have taken its group from the request, and its topic's name from an id.
  [[nodiscard]] const ExplainedError* find(const ErrorSeen& seen) const {
    if (errors_.empty()) return nullptr;
    const std::string_view id = seen.topic.id != nullptr ? text(Bytes(seen.topic.id, uuid_bytes)) : seen.topic.name;
    for (const std::string_view group : {seen.group, std::string_view{}}) {
      for (const std::string_view topic : {seen.topic.name, id}) {
        const auto found = errors_.find(error_key(seen.code, topic, seen.partition, group));
        if (found == errors_.end()) continue;
        for (const ExplainedError& error : found->second)
          if (seen.node == no_node || error.node == seen.node) return &error;
      }
    }
    return nullptr;
  }

  Desk& desk_;
  ProgramSet request_programs_{computed_once<interest_where<may_show_secret>>()};
  ProgramSet response_programs_{computed_once<interest_where<belongs_to_error>>()};
  std::unordered_map<std::int16_t, bool> carries_secrets_;
  PerRequest<std::vector<std::string>> secrets_;
  std::uint64_t read_ = 0;  ///< The number of the response that the next two describe. `errors_` points into its body.
  ExplainedErrors errors_;
  bool misplaces_secret_ = false;
};

BrokerMessages::BrokerMessages(Desk& desk) {
  auto& shared = desk.shared<std::shared_ptr<Reader>>();
  if (!shared) shared = std::make_shared<Reader>(desk);
  reader_ = shared;
}

void BrokerMessages::remember_secrets(const Request& request) { reader_->remember_secrets(request); }

Text BrokerMessages::quote(const ErrorSeen& error) { return reader_->quote(error); }

}  // namespace kparse::lint
