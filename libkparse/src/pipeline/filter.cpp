// SPDX-License-Identifier: MIT
#include "pipeline/filter.h"

namespace kparse::cli {

Filter::Filter(const CommonOptions& options, const Cluster& cluster, Observer& next)
    : criteria_(options, cluster),
      next_(next),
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

void Filter::begin_request(const ConversationInfo& c, const Request& r) {
  const bool asked = criteria_.connection(c) && criteria_.api(r.api, r.api_key) && criteria_.client(r.client_id);
  passes_ = asked && (!(by_topic_ || by_group_) || (r.known && names_wanted(r.api->request, r.version, r.body)));
  // A request that doesn't name the topic may have an answer that does: a Fetch in a session, a Metadata for all
  // topics.
  if (by_frame_ && r.answer_expected && asked) awaited_[c.number].insert(r.serial * 2 + (passes_ ? 1 : 0));
  passes_ = passes_ && criteria_.time(r.frame.completed);
  if (!passes_) return;
  passed_any_ = true;
  passing_ = r;
  passing_.same_client = false;  // the request before may not have passed
  next_.begin_request(c, passing_);
}

void Filter::end_request(const ConversationInfo& c, const Request&, const Error& e) {
  if (passes_) next_.end_request(c, passing_, e);
  passes_ = false;
}

void Filter::begin_response(const ConversationInfo& c, const Response& r) {
  passes_ = criteria_.connection(c);
  if (passes_ && by_frame_) {
    passes_ = false;
    if (auto it = awaited_.find(c.number); r.matched && it != awaited_.end()) {
      passes_ = it->second.erase(r.serial * 2 + 1) > 0;
      if (!passes_ && it->second.erase(r.serial * 2) > 0)
        passes_ = r.known && names_wanted(r.api->response, r.version, r.body);
    }
  }
  passes_ = passes_ && criteria_.time(r.frame.completed);
  passed_any_ = passed_any_ || passes_;
  if (passes_) next_.begin_response(c, r);
}

void Filter::end_response(const ConversationInfo& c, const Response& r, const Error& e) {
  if (passes_) next_.end_response(c, r, e);
  passes_ = false;
}

void Filter::on_error(const ErrorSeen& e) {
  if (passes_ && ((!e.topic.id && e.topic.name.empty()) || criteria_.topic(e.topic))) next_.on_error(e);
}
void Filter::on_acks(std::int16_t acks) {
  if (passes_) next_.on_acks(acks);
}
void Filter::on_transactional_id(std::string_view id) {
  if (passes_) next_.on_transactional_id(id);
}
void Filter::on_records(const RecordsSeen& r) {
  if (passes_ && criteria_.topic(r.topic)) next_.on_records(r);
}
void Filter::on_produce_answered(const ProduceAnswered& p) {
  if (passes_ && criteria_.topic(p.topic)) next_.on_produce_answered(p);
}
void Filter::on_partition(const PartitionSeen& p) {
  if (passes_ && criteria_.topic(p.topic)) next_.on_partition(p);
}
void Filter::on_topic_id(const TopicIdSeen& t) {
  if (passes_) next_.on_topic_id(t);
}
void Filter::on_group(const GroupSeen& g) {
  if (passes_ && criteria_.group(g.group)) next_.on_group(g);
}
void Filter::on_broker(const BrokerSeen& b) {
  if (passes_) next_.on_broker(b);
}
void Filter::on_client_software(const ClientSoftwareSeen& s) {
  if (passes_) next_.on_client_software(s);
}
void Filter::on_principal(const PrincipalSeen& p) {
  if (passes_) next_.on_principal(p);
}
void Filter::on_long_poll(std::int32_t ms, bool data) {
  if (passes_) next_.on_long_poll(ms, data);
}
void Filter::on_throttle(std::int32_t ms) {
  if (passes_) next_.on_throttle(ms);
}

void Filter::on_group_call(const GroupCall& c) {
  if (passes_ && criteria_.group(c.group)) next_.on_group_call(c);
}
void Filter::on_group_answer(const GroupCall& c, const GroupAnswer& a) {
  if (passes_ && criteria_.group(c.group)) next_.on_group_answer(c, a);
}
void Filter::on_offset_commit(const OffsetCommit& o) {
  if (passes_ && criteria_.group(o.group) && criteria_.topic(o.topic)) next_.on_offset_commit(o);
}
void Filter::on_offset_fetched(const OffsetFetched& o) {
  if (passes_ && criteria_.group(o.group) && criteria_.topic(o.topic)) next_.on_offset_fetched(o);
}
void Filter::on_offset_listed(const OffsetListed& o) {
  if (passes_ && criteria_.topic(o.topic)) next_.on_offset_listed(o);
}
void Filter::on_fetch_asked(const FetchAsked& f) {
  if (passes_) next_.on_fetch_asked(f);
}
void Filter::on_fetch_answered(const FetchAnswered& f) {
  if (passes_) next_.on_fetch_answered(f);
}
void Filter::on_partition_fetched(const PartitionFetched& p) {
  if (passes_ && criteria_.topic(p.topic)) next_.on_partition_fetched(p);
}
void Filter::on_share_acquired(const ShareAcquired& s) {
  if (passes_ && criteria_.group(s.group) && criteria_.topic(s.topic)) next_.on_share_acquired(s);
}
void Filter::on_share_acknowledged(const ShareAcknowledged& s) {
  if (passes_ && criteria_.group(s.group) && criteria_.topic(s.topic)) next_.on_share_acknowledged(s);
}
void Filter::on_txn_call(const TxnCall& c) {
  if (passes_) next_.on_txn_call(c);
}
void Filter::on_txn_answer(const TxnCall& c, const TxnAnswer& a) {
  if (passes_) next_.on_txn_answer(c, a);
}
void Filter::on_batch(const BatchSeen& b) {
  if (passes_ && criteria_.topic(b.topic)) next_.on_batch(b);
}
void Filter::on_leader(const LeaderTold& l) {
  if (passes_ && criteria_.topic(l.topic)) next_.on_leader(l);
}
void Filter::on_coordinator(const CoordinatorTold& c) {
  if (passes_) next_.on_coordinator(c);
}
void Filter::on_versions(const VersionsTold& v) {
  if (passes_) next_.on_versions(v);
}

void Filter::on_limit(const LimitReached& l) { next_.on_limit(l); }

// What follows an unanswered request belongs to it.
void Filter::on_unanswered(const ConversationInfo& c, std::uint64_t serial) {
  passes_ = criteria_.connection(c);
  if (by_frame_) {
    auto it = awaited_.find(c.number);
    if (it == awaited_.end()) {
      passes_ = false;
      return;
    }
    const bool passed = it->second.erase(serial * 2 + 1) > 0;
    it->second.erase(serial * 2);
    passes_ = passes_ && passed;
  }
  if (passes_) next_.on_unanswered(c, serial);
}

// What isn't a request or response has no API, topic or client: it passes only where nothing is asked of frames.
void Filter::on_conversation(const ConversationInfo& c) {
  if (criteria_.connection(c)) next_.on_conversation(c);
}
void Filter::on_sasl(const ConversationInfo& c, const SaslToken& s) {
  if (!by_frame_ && criteria_.connection(c) && criteria_.time(s.frame.completed)) next_.on_sasl(c, s);
}
void Filter::on_gap(const ConversationInfo& c, const Gap& g) {
  if (!by_frame_ && criteria_.connection(c) && criteria_.time(g.at)) next_.on_gap(c, g);
}
void Filter::on_resync(const ConversationInfo& c, Side s, std::uint64_t n) {
  if (!by_frame_ && criteria_.connection(c)) next_.on_resync(c, s, n);
}
void Filter::on_other(const ConversationInfo& c, Side s, std::string_view what, Stamp at) {
  if (!by_frame_ && criteria_.connection(c) && criteria_.time(at)) next_.on_other(c, s, what, at);
}
void Filter::on_not_a_frame(const ConversationInfo& c, const NotAFrame& n) {
  if (!by_frame_ && criteria_.connection(c) && criteria_.time(n.at)) next_.on_not_a_frame(c, n);
}
void Filter::on_segment(const ConversationInfo& c, const SegmentSeen& s) {
  if (!by_frame_ && criteria_.time(s.at) && criteria_.connection(c)) next_.on_segment(c, s);
}
void Filter::on_close(const ConversationInfo& c, Stamp at) {
  awaited_.erase(c.number);
  if (criteria_.connection(c)) next_.on_close(c, at);
}

}  // namespace kparse::cli
