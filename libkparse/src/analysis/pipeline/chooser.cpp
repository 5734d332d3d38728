// SPDX-License-Identifier: MIT
#include "analysis/pipeline/chooser.h"

namespace kparse::analysis {

PipelineOptions without_filters(PipelineOptions options) {
  options.names_first = options.names_first || !options.filter.topics.empty();
  options.filter = {};
  options.from_ns = options.to_ns = std::nullopt;
  return options;
}

Chooser::Chooser(const PipelineOptions& options, const Cluster& cluster, Observer& next, bool& chosen)
    : ForwardingObserver(next), matcher_(options, cluster), chosen_(chosen) {}

void Chooser::begin_request(const ConversationInfo& c, const Request& request) {
  chosen_ = matcher_.request(c, request);
  next().begin_request(c, request);
}

void Chooser::begin_response(const ConversationInfo& c, const Response& response) {
  chosen_ = matcher_.response(c, response);
  next().begin_response(c, response);
}

// This event has no time, and the request has had its turn.
void Chooser::on_unanswered(const ConversationInfo& c, std::uint64_t serial) {
  (void)matcher_.unanswered(c, serial);
  chosen_ = false;
  next().on_unanswered(c, serial);
}

void Chooser::on_sasl(const ConversationInfo& c, const SaslToken& token) {
  chosen_ = matcher_.other(c, token.frame.completed);
  next().on_sasl(c, token);
}

void Chooser::on_gap(const ConversationInfo& c, const Gap& gap) {
  chosen_ = matcher_.other(c, gap.at);
  next().on_gap(c, gap);
}

void Chooser::on_other(const ConversationInfo& c, Side from, std::string_view what, Stamp at) {
  chosen_ = matcher_.other(c, at);
  next().on_other(c, from, what, at);
}

void Chooser::on_not_a_frame(const ConversationInfo& c, const NotAFrame& bytes) {
  chosen_ = matcher_.other(c, bytes.at);
  next().on_not_a_frame(c, bytes);
}

void Chooser::on_close(const ConversationInfo& c, Stamp at) {
  chosen_ = false;
  next().on_close(c, at);
  matcher_.close(c);
}

}  // namespace kparse::analysis
