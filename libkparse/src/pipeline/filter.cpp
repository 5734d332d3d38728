// SPDX-License-Identifier: MIT
#include "pipeline/filter.h"

namespace kparse::analysis {

Filter::Filter(const PipelineOptions& options, const Cluster& cluster, Observer& next)
    : ForwardingObserver(next),
      criteria_(options, cluster),
      by_topic_(!options.filter.topics.empty()),
      by_group_(!options.filter.groups.empty()),
      by_frame_(by_topic_ || by_group_ || !options.filter.apis.empty() || !options.filter.clients.empty()) {}

bool Filter::names_wanted(const Message* m, int version, Bytes body) {
  if (!m) return false;
  bool topic = !by_topic_, group = !by_group_;
  names_.each(
      *m, version, body, [&](const TopicRef& t) { topic = topic || criteria_.topic(t); },
      [&](std::string_view g) { group = group || criteria_.group(g); });
  return topic && group;
}

std::optional<bool> Filter::take_awaited(const ConversationInfo& c, std::uint64_t serial) {
  RequestMap<bool>* const requests = awaited_.find(c);
  return requests ? requests->take(serial) : std::nullopt;
}

void Filter::begin_request(const ConversationInfo& c, const Request& r) {
  const bool asked = criteria_.connection(c) && criteria_.api(r.api, r.api_key) && criteria_.client(r.client_id);
  passes_ = asked && (!(by_topic_ || by_group_) || (r.known && names_wanted(r.api->request, r.body_version(), r.body)));
  // A request that doesn't name the topic may have an answer that does: a Fetch in a session, a Metadata for all
  // topics.
  if (by_frame_ && r.answer_expected && asked) awaited_[c].add(r.serial, passes_);
  passes_ = passes_ && criteria_.time(r.frame.completed);
  if (!passes_) return;
  passed_any_ = true;
  passing_ = r;
  passing_.same_client = false;  // the request before may not have passed
  next().begin_request(c, passing_);
}

void Filter::end_request(const ConversationInfo& c, const Request&, const Error& e) {
  if (passes_) next().end_request(c, passing_, e);
  passes_ = false;
}

void Filter::begin_response(const ConversationInfo& c, const Response& r) {
  passes_ = criteria_.connection(c);
  if (passes_ && by_frame_) {
    const std::optional<bool> passed = r.matched ? take_awaited(c, r.serial) : std::nullopt;
    passes_ = passed && (*passed || (r.known && names_wanted(r.api->response, r.version, r.body)));
  }
  passes_ = passes_ && criteria_.time(r.frame.completed);
  passed_any_ = passed_any_ || passes_;
  if (passes_) next().begin_response(c, r);
}

void Filter::end_response(const ConversationInfo& c, const Response& r, const Error& e) {
  if (passes_) next().end_response(c, r, e);
  passes_ = false;
}

// What follows an unanswered request belongs to it.
void Filter::on_unanswered(const ConversationInfo& c, std::uint64_t serial) {
  passes_ = criteria_.connection(c);
  if (by_frame_) passes_ = take_awaited(c, serial).value_or(false) && passes_;
  if (passes_) next().on_unanswered(c, serial);
}

// What isn't a request or response has no API, topic or client: it passes only where nothing is asked of frames.
void Filter::on_conversation(const ConversationInfo& c) {
  if (criteria_.connection(c)) next().on_conversation(c);
}
void Filter::on_sasl(const ConversationInfo& c, const SaslToken& s) {
  if (!by_frame_ && criteria_.connection(c) && criteria_.time(s.frame.completed)) next().on_sasl(c, s);
}
void Filter::on_gap(const ConversationInfo& c, const Gap& g) {
  if (!by_frame_ && criteria_.connection(c) && criteria_.time(g.at)) next().on_gap(c, g);
}
void Filter::on_resync(const ConversationInfo& c, Side s, std::uint64_t n) {
  if (!by_frame_ && criteria_.connection(c)) next().on_resync(c, s, n);
}
void Filter::on_other(const ConversationInfo& c, Side s, std::string_view what, Stamp at) {
  if (!by_frame_ && criteria_.connection(c) && criteria_.time(at)) next().on_other(c, s, what, at);
}
void Filter::on_not_a_frame(const ConversationInfo& c, const NotAFrame& n) {
  if (!by_frame_ && criteria_.connection(c) && criteria_.time(n.at)) next().on_not_a_frame(c, n);
}
void Filter::on_segment(const ConversationInfo& c, const SegmentSeen& s) {
  if (!by_frame_ && criteria_.time(s.at) && criteria_.connection(c)) next().on_segment(c, s);
}
void Filter::on_tls_record(const ConversationInfo& c, const TlsRecordSeen& r) {
  if (!by_frame_ && criteria_.time(r.at) && criteria_.connection(c)) next().on_tls_record(c, r);
}
void Filter::on_comment(const ConversationInfo& c, const CommentSeen& comment) {
  if (criteria_.time(comment.at) && criteria_.connection(c)) next().on_comment(c, comment);
}
void Filter::on_failure(const ConversationInfo& c, const Error& e) { next().on_failure(c, e); }
void Filter::on_close(const ConversationInfo& c, Stamp at) {
  awaited_.erase(c);
  if (criteria_.connection(c)) next().on_close(c, at);
}

}  // namespace kparse::analysis
