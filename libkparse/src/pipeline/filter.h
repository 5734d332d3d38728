// SPDX-License-Identifier: MIT
// --api, --topic, --group, --client, --host, --conversation, --from, --to: which frames an observer gets to see.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <type_traits>

#include "kparse/cluster.h"
#include "kparse/connection_map.h"
#include "kparse/decode.h"
#include "kparse/forwarding_observer.h"
#include "kparse/request_map.h"
#include "pipeline/matching.h"

namespace kparse::analysis {

[[nodiscard]] inline bool selects_messages(const FilterOptions& filter) noexcept {
  return !filter.apis.empty() || !filter.topics.empty() || !filter.groups.empty() || !filter.clients.empty();
}

/// Stands between the interpreter and an observer. A response passes if its request did, or if its own body names
/// the topic or group asked for.
class Filter final : public ForwardingObserver {
 public:
  Filter(const PipelineOptions&, const Cluster&, Observer& next);

  /// Whether any request or response has passed.
  [[nodiscard]] bool passed_any() const noexcept { return passed_any_; }

#define KPARSE_CONNECTION_EVENT(name, parameters, arguments) void name parameters override;
#define KPARSE_EVENT(name, parameters, arguments) \
  void name parameters override {                 \
    if (admits arguments) next().name arguments;  \
  }
#include "kparse/events.def"

 private:
  /// An event within a frame passes with its frame, unless it names another topic or group.
  template <class E, class... More>
  [[nodiscard]] bool admits(const E& event, const More&...) const {
    bool admitted = passes_;
    if constexpr (requires { event.topic; }) admitted = admitted && criteria_.topic(event.topic);
    if constexpr (requires { event.group; } && !std::is_same_v<E, TxnCall>)
      admitted = admitted && criteria_.group(event.group);
    return admitted;
  }
  [[nodiscard]] bool admits(const ErrorSeen& e) const {
    return passes_ && ((!e.topic.id && e.topic.name.empty()) || criteria_.topic(e.topic));
  }
  [[nodiscard]] static bool admits(const LimitReached&) noexcept { return true; }
  /// Whether a request passed; nothing if it was not asked for. Forgets the request.
  [[nodiscard]] std::optional<bool> take_awaited(const ConversationInfo&, std::uint64_t serial);
  /// Does the body name a topic or group that is asked for?
  [[nodiscard]] bool names_wanted(const Message*, int version, Bytes body);

  const Criteria criteria_;
  NameWalker names_;
  bool by_topic_, by_group_;
  bool by_frame_;  ///< something is asked of each frame, not just of the conversation
  bool passed_any_ = false;
  bool passes_ = false;
  Request passing_;  ///< observers may point to it until its end
  ConnectionMap<RequestMap<bool>> awaited_;
};

}  // namespace kparse::analysis
