// SPDX-License-Identifier: MIT
#include "analysis/pipeline/message_matcher.h"

namespace kparse::analysis {

MessageMatcher::MessageMatcher(const PipelineOptions& options, const Cluster& cluster)
    : criteria_(options, cluster),
      by_topic_(!options.filter.topics.empty()),
      by_group_(!options.filter.groups.empty()),
      by_message_(selects_messages(options.filter)) {}

bool MessageMatcher::names_wanted(const Message* message, int version, Bytes body) {
  if (message == nullptr) return false;
  bool topic = !by_topic_, group = !by_group_;
  names_.each(
      *message, version, body, [&](const TopicRef& t) { topic = topic || criteria_.topic(t); },
      [&](std::string_view g) { group = group || criteria_.group(g); });
  return topic && group;
}

std::optional<bool> MessageMatcher::take_awaited(const ConversationInfo& connection, std::uint64_t serial) {
  RequestMap<bool>* const requests = awaited_.find(connection);
  return requests != nullptr ? requests->take(serial) : std::nullopt;
}

bool MessageMatcher::request(const ConversationInfo& connection, const Request& request) {
  if (!criteria_.connection(connection) || !criteria_.api(request.api, request.api_key) ||
      !criteria_.client(request.client_id))
    return false;
  const bool named = !(by_topic_ || by_group_) ||
                     (request.known && names_wanted(request.api->request, request.body_version(), request.body));
  // The response may name a topic that the request does not: a Fetch in a session, or a Metadata for all topics.
  if (by_message_ && request.answer_expected) awaited_[connection].add(request.serial, named);
  return note(named && criteria_.time(request.frame.completed));
}

bool MessageMatcher::response(const ConversationInfo& connection, const Response& response) {
  if (!criteria_.connection(connection)) return false;
  if (by_message_) {
    const std::optional<bool> named = response.matched ? take_awaited(connection, response.serial) : std::nullopt;
    if (!named) return false;
    if (!*named && !(response.known && names_wanted(response.api->response, response.version, response.body)))
      return false;
  }
  return note(criteria_.time(response.frame.completed));
}

bool MessageMatcher::unanswered(const ConversationInfo& connection, std::uint64_t serial) {
  return (!by_message_ || take_awaited(connection, serial).value_or(false)) && criteria_.connection(connection);
}

}  // namespace kparse::analysis
