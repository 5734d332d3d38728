// SPDX-License-Identifier: MIT
#include "analysis/pipeline/filter.h"

#include "kparse/api_key.h"

namespace kparse::analysis {

Filter::Filter(const PipelineOptions& options, const Cluster& cluster, Observer& next, bool completes_fetches)
    : ForwardingObserver(next),
      matcher_(options, cluster),
      completes_fetches_(completes_fetches && !options.filter.topics.empty()) {}

void Filter::hide(const ConversationInfo& c, const Request& r) {
  // A request in a session lists only the partitions that changed, and this is room for 2,000.
  constexpr std::size_t max_bytes = 65'536;
  if (!completes_fetches_ || (r.api_key != api_key::fetch && r.api_key != api_key::share_fetch)) return;
  if (!r.known || r.body.empty() || r.frame.data.size() > max_bytes || !criteria_.time(r.frame.completed)) return;
  hiding_ = &hidden_[c];
  hiding_->request = r;
  hiding_->client_id = r.client_id;
  hiding_->data.assign(r.frame.data.begin(), r.frame.data.end());
  hiding_->body_at = r.frame.data.size() - r.body.size();
  hiding_->asked.reset();
}

bool Filter::admits(const FetchAsked& fetch) {
  if (hiding_ == nullptr) return passes_;
  FetchAsked& kept = hiding_->asked.emplace(fetch);
  kept.rack = hiding_->rack = fetch.rack;
  // Its partitions are all of other topics.
  kept.whole = fetch.whole && fetch.named.empty() && fetch.forgotten.empty();
  kept.named = {};
  kept.forgotten = {};
  kept.session = nullptr;
  return false;
}

void Filter::pass_request_of(const ConversationInfo& c, const Response& r) {
  const HiddenFetch* const hidden = hidden_.find(c);
  if (hidden == nullptr || !r.matched || hidden->request.serial != r.serial) return;
  passing_ = hidden->request;
  passing_.same_client = false;
  passing_.client_id = hidden->client_id;
  passing_.frame.data = hidden->data;
  passing_.body = passing_.frame.data.subspan(hidden->body_at);
  next().begin_request(c, passing_);
  if (hidden->asked) next().on_fetch_asked(*hidden->asked);
  next().end_request(c, passing_, passing_.frame.error);
}

void Filter::begin_request(const ConversationInfo& c, const Request& r) {
  passes_ = matcher_.request(c, r);
  if (!passes_ && later_ != nullptr) (void)later_->request(c, r);
  if (!passes_) return hide(c, r);
  passing_ = r;
  passing_.same_client = false;  // the request before may not have passed
  next().begin_request(c, passing_);
}

void Filter::end_request(const ConversationInfo& c, const Request&, const Error& e) {
  if (passes_) next().end_request(c, passing_, e);
  hiding_ = nullptr;
  passes_ = false;
}

void Filter::begin_response(const ConversationInfo& c, const Response& r) {
  passes_ = matcher_.response(c, r);
  if (!passes_ && later_ != nullptr) (void)later_->response(c, r);
  if (!passes_) return;
  pass_request_of(c, r);
  next().begin_response(c, r);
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
  hiding_ = nullptr;
  hidden_.erase(c);
  if (criteria_.connection(c)) next().on_close(c, at);
}

}  // namespace kparse::analysis
