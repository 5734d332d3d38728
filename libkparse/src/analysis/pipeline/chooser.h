// SPDX-License-Identifier: MIT
// Filters for observers that list things: they see every message, and ask which ones to show.
#pragma once

#include "analysis/pipeline/message_matcher.h"
#include "stream/session/forwarding_observer.h"

namespace kparse::analysis {

/// The options with which to read for a Chooser: without the filters that it applies.
[[nodiscard]] PipelineOptions without_filters(PipelineOptions options);

/// Forwards every event, so that no filter changes what the observer learns.
class Chooser final : public ForwardingObserver {
 public:
  /// During a message, token, gap or other protocol, `chosen` says whether the filters select it. It must outlive this
  /// object.
  Chooser(const PipelineOptions& options, const Cluster& cluster, Observer& next, bool& chosen);

  [[nodiscard]] bool chose_any() const noexcept { return matcher_.selected_any(); }

  void begin_request(const ConversationInfo& c, const Request& request) override;
  void begin_response(const ConversationInfo& c, const Response& response) override;
  void on_unanswered(const ConversationInfo& c, std::uint64_t serial) override;
  void on_sasl(const ConversationInfo& c, const SaslToken& token) override;
  void on_gap(const ConversationInfo& c, const Gap& gap) override;
  void on_other(const ConversationInfo& c, Side from, std::string_view what, Stamp at) override;
  void on_not_a_frame(const ConversationInfo& c, const NotAFrame& bytes) override;
  void on_close(const ConversationInfo& c, Stamp at) override;

 private:
  MessageMatcher matcher_;
  bool& chosen_;
};

}  // namespace kparse::analysis
