// SPDX-License-Identifier: MIT
#include "analysis/frames/frame_info.h"

#include <utility>

#include "kparse/api_key.h"
#include "protocol/decode/misread.h"
#include "protocol/schema/secrets.h"

namespace kparse::analysis {
namespace {

/// The listing says more about Produce and Fetch than one message shows, such as the offsets of a fetch session.
template <class RequestOrResponse>
bool has_info(const RequestOrResponse& m) noexcept {
  const bool is_readable = m.api != nullptr && m.known && m.header_whole && m.frame.whole();
  return is_readable && m.api_key != api_key::produce && m.api_key != api_key::fetch;
}

}  // namespace

bool FrameInfo::hides_secrets_of(const Api& api) const noexcept {
  return !show_secrets_ && may_hold_secrets(*api.request);
}

std::string_view FrameInfo::describe(const ConversationInfo& connection, const Request& request) {
  if (!has_info(request)) return {};
  Context& context = contexts_[connection];
  const Message& message = *request.api->request;
  if (hides_secrets_of(*request.api)) {
    if (auto words = secret_words_of(programs_, message, request.version, request.body))
      context.secrets.add(request.serial, std::move(*words));
  }
  return describe_body(context, message, request.version, request.body, SecretWords());
}

std::string_view FrameInfo::describe(const ConversationInfo& connection, const Response& response) {
  if (!response.matched || !has_info(response)) return {};
  Context& context = contexts_[connection];
  return describe_body(context, *response.api->response, response.version, response.body,
                       hides_secrets_of(*response.api) ? context.secrets.take(response.serial) : SecretWords());
}

std::string_view FrameInfo::describe_body(Context& context, const Message& message, int version, Bytes body,
                                          const std::optional<SecretWords>& words) {
  // With a wrong length, any field may hold the secret.
  if (!show_secrets_ && may_hold_secrets(message, body) && is_malformed(programs_, message, version, body)) return {};
  throw_if_no_memory(tree_.fill(programs_, layout_for(message, version, body), body));
  InfoSource source{.rows = tree_.nodes(), .bytes = body, .with = &cluster_};
  for (const TreeNode& row : source.rows) {
    if (row.what == TreeNode::What::integer && field(row.node).mark == Mark::error && row.integer != 0)
      source.has_error = message.kind == Kind::response;
    if (row.what != TreeNode::What::string || row.value_length == 0) continue;
    const std::string_view value = kept_name(text(body.subspan(row.value_offset, row.value_length)));
    if (field(row.node).mark == Mark::mechanism) context.mechanism = value;
    if (field(row.node).mark == Mark::protocol_type && message.kind == Kind::request) context.protocol_type = value;
  }
  source.topic_name = [](const void* cluster, const std::uint8_t* id) noexcept {
    return static_cast<const Cluster*>(cluster)->topic_name(id);
  };
  source.omits_topics = source.has_error;  // The listing then names more topics, so as to include the one that failed.
  source.protocol_type = context.protocol_type;
  source.mechanism = context.mechanism;
  source.secret_words = show_secrets_ ? nullptr : &words;
  text_.clear();
  append_info(text_, message, source);
  return text_;
}

}  // namespace kparse::analysis
