// SPDX-License-Identifier: MIT
#include "pipeline/filter.h"

namespace kparse::analysis {

Filter::Filter(const PipelineOptions& options, const Cluster& cluster, Observer& next)
    : ForwardingObserver(next), matcher_(options, cluster) {}

void Filter::begin_request(const ConversationInfo& c, const Request& r) {
  passes_ = matcher_.request(c, r);
  if (!passes_) return;
  passing_ = r;
  passing_.same_client = false;  // the request before may not have passed
  next().begin_request(c, passing_);
}

void Filter::end_request(const ConversationInfo& c, const Request&, const Error& e) {
  if (passes_) next().end_request(c, passing_, e);
  passes_ = false;
}

void Filter::begin_response(const ConversationInfo& c, const Response& r) {
  passes_ = matcher_.response(c, r);
  if (passes_) next().begin_response(c, r);
}

void Filter::end_response(const ConversationInfo& c, const Response& r, const Error& e) {
  if (passes_) next().end_response(c, r, e);
  passes_ = false;
}

// What follows an unanswered request belongs to it.
void Filter::on_unanswered(const ConversationInfo& c, std::uint64_t serial) {
  passes_ = matcher_.unanswered(c, serial);
  if (passes_) next().on_unanswered(c, serial);
}

void Filter::on_conversation(const ConversationInfo& c) {
  if (criteria_.connection(c)) next().on_conversation(c);
}
void Filter::on_sasl(const ConversationInfo& c, const SaslToken& s) {
  if (matcher_.other(c, s.frame.completed)) next().on_sasl(c, s);
}
void Filter::on_gap(const ConversationInfo& c, const Gap& g) {
  if (matcher_.other(c, g.at)) next().on_gap(c, g);
}
void Filter::on_resync(const ConversationInfo& c, Side s, std::uint64_t n) {
  if (!matcher_.by_message() && criteria_.connection(c)) next().on_resync(c, s, n);
}
void Filter::on_other(const ConversationInfo& c, Side s, std::string_view what, Stamp at) {
  if (matcher_.other(c, at)) next().on_other(c, s, what, at);
}
void Filter::on_not_a_frame(const ConversationInfo& c, const NotAFrame& n) {
  if (matcher_.other(c, n.at)) next().on_not_a_frame(c, n);
}
void Filter::on_segment(const ConversationInfo& c, const SegmentSeen& s) {
  if (matcher_.other(c, s.at)) next().on_segment(c, s);
}
void Filter::on_tls_record(const ConversationInfo& c, const TlsRecordSeen& r) {
  if (matcher_.other(c, r.at)) next().on_tls_record(c, r);
}
void Filter::on_comment(const ConversationInfo& c, const CommentSeen& comment) {
  if (criteria_.time(comment.at) && criteria_.connection(c)) next().on_comment(c, comment);
}
void Filter::on_failure(const ConversationInfo& c, const Error& e) { next().on_failure(c, e); }
void Filter::on_close(const ConversationInfo& c, Stamp at) {
  matcher_.close(c);
  if (criteria_.connection(c)) next().on_close(c, at);
}

}  // namespace kparse::analysis
