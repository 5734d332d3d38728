// SPDX-License-Identifier: MIT
// --api, --topic, --group, --client, --host, --conversation, --from, --to: which frames an observer gets to see.
#pragma once

#include <type_traits>

#include "kparse/cluster.h"
#include "kparse/forwarding_observer.h"
#include "pipeline/message_matcher.h"

namespace kparse::analysis {

/// Hides what is not selected from an observer that counts or copies messages. For one that lists them, see Chooser.
class Filter final : public ForwardingObserver {
 public:
  Filter(const PipelineOptions&, const Cluster&, Observer& next);

  /// Whether any request or response has passed.
  [[nodiscard]] bool passed_any() const noexcept { return matcher_.selected_any(); }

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

  MessageMatcher matcher_;
  const Criteria& criteria_ = matcher_.criteria();
  bool passes_ = false;
  Request passing_;  ///< observers may point to it until its end
};

}  // namespace kparse::analysis
