// SPDX-License-Identifier: MIT
// --api, --topic, --group, --client, --host, --conversation, --from, --to: which frames an observer gets to see.
#pragma once

#include <optional>
#include <string>
#include <type_traits>
#include <vector>

#include "analysis/pipeline/message_matcher.h"
#include "kparse/cluster.h"
#include "stream/session/forwarding_observer.h"

namespace kparse::analysis {

/// Hides what is not selected from an observer that counts or copies messages. For one that lists them, see Chooser.
class Filter final : public ForwardingObserver {
 public:
  /// In a fetch session, often only the response names the topic, and only the request says who reads it.
  /// With `completes_fetches`, such a request passes too, just before its response.
  Filter(const PipelineOptions&, const Cluster&, Observer& next, bool completes_fetches = false);

  /// Whether any request or response has passed.
  [[nodiscard]] bool passed_any() const noexcept { return matcher_.selected_any(); }
  /// Whether the current message's records of this topic pass.
  [[nodiscard]] bool selects(const TopicRef& topic) const { return passes_ && criteria_.topic(topic); }
  /// `later` is behind this filter, and has all of its options and more. It must match the hidden messages too, because
  /// it selects a response by its request, which may precede --from.
  void precede(Filter& later) noexcept { later_ = &later.matcher_; }

#define KPARSE_CONNECTION_EVENT(name, parameters, arguments) void name parameters override;
#define KPARSE_EVENT(name, parameters, arguments) \
  void name parameters override {                 \
    if (admits arguments) next().name arguments;  \
  }
#include "kparse/events.def"

 private:
  /// The last fetch of a connection, if it did not pass. Clients have one in flight.
  struct HiddenFetch {
    Request request;
    std::string client_id, rack;
    std::vector<std::uint8_t> data;
    std::size_t body_at = 0;
    std::optional<FetchAsked> asked;
  };
  void hide(const ConversationInfo&, const Request&);
  void pass_request_of(const ConversationInfo&, const Response&);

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
  [[nodiscard]] bool admits(const FetchAsked& fetch);
  [[nodiscard]] static bool admits(const LimitReached&) noexcept { return true; }

  MessageMatcher matcher_;
  const Criteria& criteria_ = matcher_.criteria();
  MessageMatcher* later_ = nullptr;
  const bool completes_fetches_;
  ConnectionMap<HiddenFetch> hidden_;
  HiddenFetch* hiding_ = nullptr;  ///< The current request.
  bool passes_ = false;
  Request passing_;  ///< observers may point to it until its end
};

}  // namespace kparse::analysis
