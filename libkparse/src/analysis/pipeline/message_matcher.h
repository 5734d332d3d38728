// SPDX-License-Identifier: MIT
// Which requests and responses the filters of PipelineOptions select.
#pragma once

#include <cstdint>
#include <optional>

#include "analysis/pipeline/matching.h"
#include "stream/frame/connection_map.h"
#include "stream/frame/request_map.h"

namespace kparse::analysis {

[[nodiscard]] inline bool selects_messages(const FilterOptions& filter) noexcept {
  return !filter.apis.empty() || !filter.topics.empty() || !filter.groups.empty() || !filter.clients.empty();
}

[[nodiscard]] inline bool has_filters(const PipelineOptions& options) noexcept {
  return options.filter.any() || options.from_ns || options.to_ns;
}

/// A response is selected if its request was, apart from the time, or if its own body names the topic or group.
/// Call it once for each request, response, unanswered request and closed connection.
class MessageMatcher {
 public:
  MessageMatcher(const PipelineOptions& options, const Cluster& cluster);

  [[nodiscard]] bool request(const ConversationInfo& connection, const Request& request);
  [[nodiscard]] bool response(const ConversationInfo& connection, const Response& response);
  [[nodiscard]] bool unanswered(const ConversationInfo& connection, std::uint64_t serial);
  void close(const ConversationInfo& connection) { awaited_.erase(connection); }
  /// What is not a request or response has no API, topic or client, so a filter on those never selects it.
  [[nodiscard]] bool other(const ConversationInfo& connection, const Stamp& at) const {
    return !by_message_ && criteria_.time(at) && criteria_.connection(connection);
  }

  [[nodiscard]] const Criteria& criteria() const noexcept { return criteria_; }
  /// See selects_messages().
  [[nodiscard]] bool by_message() const noexcept { return by_message_; }
  /// Whether any request or response has been selected.
  [[nodiscard]] bool selected_any() const noexcept { return selected_any_; }

 private:
  /// Whether a request had the topic and group; nothing if another option ruled it out. Forgets the request.
  [[nodiscard]] std::optional<bool> take_awaited(const ConversationInfo& connection, std::uint64_t serial);
  [[nodiscard]] bool names_wanted(const Message* message, int version, Bytes body);
  [[nodiscard]] bool note(bool selected) noexcept {
    selected_any_ = selected_any_ || selected;
    return selected;
  }

  const Criteria criteria_;
  NameWalker names_;
  bool by_topic_, by_group_, by_message_;
  bool selected_any_ = false;
  ConnectionMap<RequestMap<bool>> awaited_;
};

}  // namespace kparse::analysis
