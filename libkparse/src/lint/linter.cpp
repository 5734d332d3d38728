// SPDX-License-Identifier: MIT
#include <algorithm>
#include <new>
#include <tuple>
#include <utility>

#include "kparse/api_key.h"
#include "lint/linter_impl.h"

namespace kparse {

Linter::Linter(const LintOptions& options, const Cluster& cluster, FindingListener* listener)
    : impl_(std::make_unique<Impl>(options, cluster, listener)) {}
Linter::~Linter() = default;

bool Linter::opens_records() const noexcept { return impl_->rules_.any(lint::record_hooks); }

RecordListener* Linter::record_listener() noexcept {
  if (!opens_records()) return nullptr;
  impl_->records_lent_ = true;
  return &impl_->record_pass_;
}

void Linter::advance(std::int64_t time_ns) { impl_->advance(time_ns); }

std::uint64_t Linter::findings_left_out() const noexcept { return impl_->findings_.left_out(); }

const std::vector<StuckFetch>& Linter::stuck_fetches() const noexcept { return impl_->stuck_fetches(); }

std::uint64_t Linter::topics_in_two_parts() const { return impl_->client_topics().with_two_numbers(impl_->cluster_); }

std::vector<LintLimit> Linter::limits() const {
  std::vector<LintLimit> all;
  for (const lint::Room* r : impl_->rooms())
    if (r->left_out() > 0) all.push_back({r->rule(), r->what(), r->most(), r->left_out()});
  std::ranges::sort(all, {}, [](const LintLimit& l) { return std::tuple(l.rule, l.what); });
  return all;
}

Error Linter::error() const noexcept { return {.code = impl_->record_pass_.failed() ? Code::noMemory : Code::none}; }

void Linter::on_failure(const ConversationInfo&, const Error&) { impl_->fail(); }

std::vector<Finding> Linter::finish(Stamp end) try {
  Impl& i = *impl_;
  if (error()) return {};
  i.end_ = end;
  i.held_ = nullptr;
  i.conn_ = nullptr;
  i.leave();
  i.each(Hook::on_finish, &Rule::on_finish, end);
  if (!i.listener_ || i.options_.streams) i.findings_.name_topics(i.names_);  // who has heard of each must find it again
  return i.findings_.take();
} catch (const std::bad_alloc&) {
  impl_->fail();
  throw_no_memory();
}

std::vector<Finding> Linter::findings_so_far() const {
  const auto copy = std::make_unique<lint::FindingTable>(impl_->findings_);
  copy->name_topics(impl_->names_);
  return copy->take();
}

Wants Linter::wants() const noexcept { return impl_->wants_; }

Wants Linter::Impl::wanted_events() const noexcept {
  Wants w = Wants::segments;
  const auto add = [&](Hook h, Wants what) {
    if (wanted(h)) w = w | what;
  };
  add(Hook::on_group_call, Wants::groups);
  add(Hook::on_group_answer, Wants::groups);
  add(Hook::on_offset_commit, Wants::offsets);
  add(Hook::on_fetch_asked, Wants::fetches);
  add(Hook::on_fetch_answered, Wants::fetches);
  add(Hook::on_partition_fetched, Wants::fetches);
  add(Hook::on_txn_answer, Wants::transactions);
  add(Hook::on_batch, Wants::batches);
  add(Hook::on_leader, Wants::cluster);
  add(Hook::on_coordinator, Wants::cluster);
  add(Hook::on_versions, Wants::cluster);
  return w;
}

void Linter::on_conversation(const ConversationInfo& c) {
  Held& h = impl_->enter(c);
  h.conn.kafka = true;
  h.conn.tls = h.conn.tls || c.tls != nullptr;
  impl_->each(Hook::on_conversation, &Rule::on_conversation, h.conn);
}

void Linter::begin_request(const ConversationInfo& c, const Request& r) {
  Impl& i = *impl_;
  Held& h = i.enter_frame(c);
  h.conn.tls = h.conn.tls || c.tls != nullptr;
  i.frames_.request = &r;
  // Where no answer is captured, none is missed.
  (void)i.room_for_waiting_.beside(h.conn.outstanding.size(), r.answer_expected && h.conn.responses > 0);
  i.routine_ = i.conversations_.request(h, r);
  if (i.routine_ == Routine::no) i.compaction_.request(r);
  i.header_tags(lint::header_tags(r));
  i.each_of(Next::request, Hook::begin_request, i.routine_, &Rule::begin_request, r);
}

void Linter::end_request(const ConversationInfo& c, const Request& r, const Error& e) {
  Impl& i = *impl_;
  i.pass_on_failure_of_records();
  Held& h = i.enter(c);
  if (!i.frames_.parts.data() && i.body_rules_.any() && r.known && r.header_whole && r.api && r.api->request)
    i.body_pass_.body(*r.api->request, r.body_version(), r.body);
  i.each(Hook::end_request, e ? Routine::no : i.routine_, &Rule::end_request, *i.conn_, r, e);
  if (i.here_tells_ && r.answer_expected) h.said_of.add(r.serial, i.here_);
  i.leave();
}

void Linter::begin_response(const ConversationInfo& c, const Response& r) {
  Impl& i = *impl_;
  Held& h = i.enter_frame(c);
  ++i.responses_;
  i.routine_ = i.conversations_.response(h, r);
  i.frames_.response = &r;
  if (r.matched && i.conversations_.take(h, r.serial, i.asked_)) {
    i.frames_.asked = &i.asked_;
    i.recall(h, r.serial);
  }
  h.conn.waits = !h.conn.outstanding.empty();
  if (i.routine_ == Routine::no) i.compaction_.response(r);
  i.header_tags(lint::header_tags(r));
  i.each_of(Next::response, Hook::begin_response, i.routine_, &Rule::begin_response, r);
}

void Linter::end_response(const ConversationInfo& c, const Response& r, const Error& e) {
  Impl& i = *impl_;
  i.pass_on_failure_of_records();
  i.enter(c);
  if (!i.frames_.parts.data() && i.body_rules_.any() && r.matched && r.known && r.header_whole && r.api &&
      r.api->response)
    i.body_pass_.body(*r.api->response, r.version, r.body);
  if (!i.errors_.empty() || i.throttle_ms_) i.tell_answered(r, e);
  i.each(Hook::end_response, e ? Routine::no : i.routine_, &Rule::end_response, *i.conn_, r, e);
  i.leave();
}

void Linter::on_error(const ErrorSeen& e) {
  impl_->not_routine();
  if (impl_->wanted(Hook::on_error)) impl_->errors_.push_back({e, std::string(e.topic.name), std::string(e.group)});
}

void Linter::on_acks(std::int16_t acks) {
  auto& waiting = impl_->held_->conn.outstanding;
  if (!waiting.empty() && waiting.back().api_key == api_key::produce) waiting.back().acks = acks;
  if (acks != 1 && acks != -1) impl_->not_routine();
  impl_->each(Hook::on_acks, impl_->routine_, &Rule::on_acks, acks);
}

void Linter::on_transactional_id(std::string_view t) {
  impl_->frames_.transactional = !t.empty();
  impl_->each(Hook::on_transactional_id, &Rule::on_transactional_id, t);
}

void Linter::on_records(const RecordsSeen& r) {
  impl_->spot_.reset();
  impl_->frames_.has_records = true;
  impl_->each(Hook::on_records, lint::routine_of(r.via), &Rule::on_records, r);
  if (!impl_->rules_.any(lint::record_hooks)) return;
  impl_->record_pass_.begin(r);
  if (!impl_->records_lent_) impl_->record_pass_.read();
}

void Linter::on_produce_answered(const ProduceAnswered& p) {
  impl_->each(Hook::on_produce_answered, p.error == 0 ? Routine::produce : Routine::no, &Rule::on_produce_answered, p);
}
void Linter::on_partition(const PartitionSeen& p) {
  Impl& i = *impl_;
  ++i.frames_.partitions;
  if (!i.frames_.has_records && i.frames_.request && i.routine_ == Routine::produce) i.not_routine();
  i.each(Hook::on_partition, p.topic.name.empty() ? Routine::no : i.routine_, &Rule::on_partition, p);
  if (p.partition >= 0) i.frames_.has_records = false;
}
void Linter::on_topic_id(const TopicIdSeen& t) { impl_->each(Hook::on_topic_id, &Rule::on_topic_id, t); }
void Linter::on_broker(const BrokerSeen& b) { impl_->each(Hook::on_broker, &Rule::on_broker, b); }

void Linter::on_principal(const PrincipalSeen& p) {
  Conn& c = impl_->held_->conn;
  c.mechanism = p.mechanism;
  c.user = p.user;
  impl_->each(Hook::on_principal, &Rule::on_principal, p);
}

void Linter::on_long_poll(std::int32_t ms, bool data) { impl_->each(Hook::on_long_poll, &Rule::on_long_poll, ms, data); }
void Linter::on_throttle(std::int32_t ms) { impl_->throttle_ms_ = ms; }

void Linter::on_routine_body(std::span<const PartitionData> partitions) {
  if (impl_->options_.short_cuts && lint::BodyPass::is_clean(partitions)) impl_->frames_.parts = partitions;
}

void Linter::on_unanswered(const ConversationInfo& c, std::uint64_t serial) {
  Impl& i = *impl_;
  Held& h = i.interrupt(c);
  Asked asked;
  if (!i.conversations_.take(h, serial, asked)) return;
  i.recall(h, serial);
  i.each(Hook::on_unanswered, &Rule::on_unanswered, h.conn, asked);
  i.asked_said_ = nullptr;
}

void Linter::on_sasl(const ConversationInfo& c, const SaslToken& t) {
  Held& h = impl_->interrupt(c);
  h.conn.sasl_seen = true;
  impl_->each(Hook::on_sasl, &Rule::on_sasl, h.conn, t);
}

void Linter::on_gap(const ConversationInfo& c, const Gap& g) {
  Held& h = impl_->interrupt(c);
  h.conn.lost[static_cast<std::size_t>(g.from)] = true;
  impl_->each(Hook::on_gap, &Rule::on_gap, h.conn, g);
}

void Linter::on_resync(const ConversationInfo& c, Side side, std::uint64_t skipped) {
  Held& h = impl_->interrupt(c);
  impl_->each(Hook::on_resync, &Rule::on_resync, h.conn, side, skipped);
}

void Linter::on_other(const ConversationInfo& c, Side side, std::string_view what, Stamp at) {
  Held& h = impl_->interrupt(c);
  h.conn.tls = h.conn.tls || what == "TLS";
  impl_->each(Hook::on_other, &Rule::on_other, h.conn, side, what, at);
}

void Linter::on_not_a_frame(const ConversationInfo& c, const NotAFrame& n) {
  Held& h = impl_->interrupt(c);
  impl_->each(Hook::on_not_a_frame, &Rule::on_not_a_frame, h.conn, n);
}

void Linter::on_close(const ConversationInfo& c, Stamp at) try {
  Impl& i = *impl_;
  Held& h = i.enter(c);
  i.each(Hook::on_close, &Rule::on_close, h.conn, at);
  i.held_ = nullptr;
  i.conn_ = nullptr;
  i.here_.reset();
  i.conversations_.drop(c.number);
} catch (const std::bad_alloc&) {
  impl_->fail();
  throw_no_memory();
}

void Linter::on_group_call(const GroupCall& g) { impl_->each(Hook::on_group_call, &Rule::on_group_call, g); }
void Linter::on_group_answer(const GroupCall& g, const GroupAnswer& a) {
  impl_->each(Hook::on_group_answer, &Rule::on_group_answer, g, a);
}
void Linter::on_offset_commit(const OffsetCommit& o) { impl_->each(Hook::on_offset_commit, &Rule::on_offset_commit, o); }
void Linter::on_fetch_asked(const FetchAsked& f) { impl_->each(Hook::on_fetch_asked, &Rule::on_fetch_asked, f); }
void Linter::on_fetch_answered(const FetchAnswered& f) {
  impl_->each(Hook::on_fetch_answered, &Rule::on_fetch_answered, f);
}
void Linter::on_partition_fetched(const PartitionFetched& p) {
  impl_->each(Hook::on_partition_fetched, &Rule::on_partition_fetched, p);
}
void Linter::on_txn_answer(const TxnCall& t, const TxnAnswer& a) {
  impl_->each(Hook::on_txn_answer, &Rule::on_txn_answer, t, a);
}
void Linter::on_batch(const BatchSeen& b) { impl_->each(Hook::on_batch, lint::routine_of(b.via), &Rule::on_batch, b); }
void Linter::on_leader(const LeaderTold& l) { impl_->each(Hook::on_leader, &Rule::on_leader, l); }
void Linter::on_coordinator(const CoordinatorTold& c) { impl_->each(Hook::on_coordinator, &Rule::on_coordinator, c); }
void Linter::on_versions(const VersionsTold& v) { impl_->each(Hook::on_versions, &Rule::on_versions, v); }

void Linter::prefetch(const ConversationInfo& c, int step) const noexcept { impl_->conversations_.prefetch(c, step); }

void Linter::on_segment(const ConversationInfo& c, const SegmentSeen& s) try {
  Impl& i = *impl_;
  Held& h = i.enter(c);
  i.each_of(Next::segment, Hook::on_segment, i.conversations_.segment(h, s), &Rule::on_segment, s);
  if (s.at.time_ns >= i.next_check_ns_) [[unlikely]]
    i.advance(s.at.time_ns);
} catch (const std::bad_alloc&) {
  impl_->fail();
  throw_no_memory();
}

}  // namespace kparse
