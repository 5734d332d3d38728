// SPDX-License-Identifier: MIT
#include <algorithm>
#include <array>
#include <bitset>
#include <new>
#include <optional>
#include <tuple>
#include <utility>

#include "kparse/api_key.h"
#include "lint/body_pass.h"
#include "lint/compaction.h"
#include "lint/conversations.h"
#include "lint/finding_table.h"
#include "lint/header_tags.h"
#include "lint/record_pass.h"
#include "lint/registry.h"

namespace kparse {

using lint::Asked;
using lint::Conn;
using lint::Held;
using lint::Hook;
using lint::Next;
using lint::Place;
using lint::Routine;
using lint::Rule;

struct Linter::Impl final : lint::Desk {
  /// A rule's values live here, since rules only see a pointer.
  struct Loaded {
    std::vector<double> options;
    std::unique_ptr<Rule> rule;
    std::bitset<lint::max_rules> instead;  ///< RuleInfo::instead, as numbers
  };

  Impl(const LintOptions& o, const Cluster& c, FindingListener* listener)
      : options_(o),
        cluster_(c),
        listener_(listener),
        findings_(o.max_findings),
        compaction_(*this),
        body_pass_(body_rules_, o.short_cuts),
        record_pass_(rules_, o, *this) {
    for (const std::string& t : o.compacted) compaction_.add(t);
    for (const int n : lint::calling_order()) {
      const lint::RuleEntry& e = *lint::entries()[static_cast<std::size_t>(n)];
      if (!lint::chosen(o, e.info.id)) continue;
      Loaded& l = loaded_[static_cast<std::size_t>(n)];
      l.options = lint::values_of(o, e.info);
      l.rule = e.make(*this, e.info, l.options.data());
      l.rule->set_number(n);
      rules_.add(*l.rule, e.hooks, o.short_cuts);
      for (const std::string_view id : e.info.instead)
        if (const int other = lint::rule_number(id); other >= 0) l.instead.set(static_cast<std::size_t>(other));
    }
    for (const std::string_view id : {"KP-APIV-HDR", "KP-TAGBUF"})
      if (const int n = lint::rule_number(id); n >= 0) misreading_.set(static_cast<std::size_t>(n));
    body_rules_ = {list(Hook::on_note), list(Hook::on_unknown_tag), list(Hook::on_overlong)};
  }

  const std::vector<Rule*>& list(Hook h) const noexcept { return rules_.of(h); }
  [[nodiscard]] bool wanted(Hook h) const noexcept { return !list(h).empty(); }

  template <class F, class... A>
  [[gnu::always_inline]] void each(Hook h, F f, const A&... args) {
    for (Rule* r : list(h)) (r->*f)(args...);
  }
  template <class F, class... A>
  [[gnu::always_inline]] void each(Hook h, Routine routine, F f, const A&... args) {
    for (Rule* r : rules_.of(h, routine)) (r->*f)(args...);
  }
  /// Of what rules may attend.
  template <class F, class M>
  [[gnu::always_inline]] void each_of(Next next, Hook h, Routine routine, F f, const M& m) {
    const Conn& c = *conn_;
    for (Rule* r : rules_.of(h, routine, std::exchange(c.attending[static_cast<std::size_t>(next)], 0))) (r->*f)(c, m);
  }
  void header_tags(Bytes tags) {
    if (tags.size() > 1) each(Hook::on_header_tags, &Rule::on_header_tags, tags);
  }

  Held& enter(const ConversationInfo& info) {
    held_ = &conversations_.of(info);
    conn_ = &held_->conn;
    return *held_;
  }
  Held& enter_frame(const ConversationInfo& info) {
    Held& h = enter(info);
    leave();
    if (std::exchange(h.epoch, epoch_) != epoch_) h.break_routine();
    return h;
  }
  /// For what comes between frames.
  Held& interrupt(const ConversationInfo& info) {
    enter(info).break_routine();
    return *held_;
  }
  /// What rules said of the request whose answer is at hand.
  void recall(Held& h, std::uint64_t serial) {
    if (h.said_of.empty()) return;
    h.said_of.each(serial, [this](const auto& said) {
      asked_bits_ = said;
      asked_said_ = &asked_bits_;
    });
    h.said_of.erase(serial);
  }
  void leave() noexcept {
    frames_ = {};
    not_routine();
    here_.reset();
    here_tells_ = false;
    asked_said_ = nullptr;
  }

  /// Any rule may have been interrupted halfway, so none is called again.
  [[gnu::cold]] void fail() noexcept {
    failed_ = true;
    rules_.clear();
    body_rules_ = {};
    record_pass_.fail();
    errors_.clear();
    leave();
  }
  void pass_on_failure_of_records() {
    if (!record_pass_.failed() || failed_) [[likely]]
      return;
    fail();
    throw_no_memory();
  }

  // Desk.
  bool found(const RuleInfo& rule, int n, const Place& p) override {
    if (p.instead) {
      for (const std::string_view id : *p.instead)
        if (said_here(id)) return false;
    } else if (const auto& others = loaded_[static_cast<std::size_t>(n)].instead;
               !rule.instead.empty() && ((here_ & others).any() || (asked_said_ && (*asked_said_ & others).any()))) {
      return false;
    }
    const Conn* const c = p.conn ? p.conn : conn_;
    here_.set(static_cast<std::size_t>(n));
    here_tells_ = here_tells_ || rule.severity > Severity::info;
    Stamp at = end_;
    std::string_view api;
    if (frames_.request) {
      at = frames_.request->frame.first;
      api = frames_.request->api ? frames_.request->api->name : unknown_api_ = lint::api_text(nullptr, frames_.request->api_key);
    } else if (frames_.response) {
      at = frames_.response->frame.first;
      if (frames_.response->matched)
        api = frames_.response->api ? frames_.response->api->name
                                    : unknown_api_ = lint::api_text(nullptr, frames_.response->api_key);
    } else if (c) {
      at = c->last;
    }
    if (p.witness) at = p.witness->at;
    found_at_ = p.at ? *p.at : at;
    const bool first = findings_.add(rule, n, p, c, api, found_at_);
    if (listener_ && !first) tell();
    return first;
  }
  void say(lint::Text&& t) override {
    findings_.say(std::move(t).take());
    if (listener_) tell();
  }
  void tell() noexcept {
    if (const Finding* const f = findings_.last()) listener_->on_finding(*f, found_at_);
  }

  bool said_here(std::string_view id) const override {
    const int n = lint::rule_number(id);
    if (n < 0) return false;
    const auto bit = static_cast<std::size_t>(n);
    return here_.test(bit) || (asked_said_ && asked_said_->test(bit));
  }
  const Conn* conn(std::uint64_t number) const noexcept override {
    const Held* const h = conversations_.find(number);
    return h ? &h->conn : nullptr;
  }
  const Cluster& cluster() const noexcept override { return cluster_; }
  const LintOptions& options() const noexcept override { return options_; }
  std::string name_of(const TopicRef& t) const override { return names_.of(t); }
  bool compacted(std::string_view topic) const override { return compaction_.has(topic); }

  LintOptions options_;
  const Cluster& cluster_;
  FindingListener* const listener_;
  Stamp found_at_;
  std::string unknown_api_;
  mutable lint::TopicNames names_{cluster_};
  lint::FindingTable findings_;
  lint::Compaction compaction_;
  lint::Conversations conversations_;
  lint::Room room_for_waiting_{*this, "a connection's pending requests", Conn::max_outstanding};
  lint::BodyRules body_rules_;
  lint::Roster rules_;
  lint::BodyPass body_pass_;
  lint::RecordPass record_pass_;
  bool failed_ = false;
  bool records_lent_ = false;   ///< somebody else opens them
  std::array<Loaded, lint::max_rules> loaded_;

  std::bitset<lint::max_rules> misreading_;   ///< where these speak of it an answer says something else than was read

  /// What an answer says: told of once it is clear that it was read as it was meant.
  struct Answered {
    ErrorSeen error;
    std::string topic, group;   ///< copies: what the event shows may be gone by then
  };
  void tell_answered(const Response& r, const Error& e) {
    const bool misread = r.frame.whole() && (e || (here_ & misreading_).any());
    if (!misread) {
      for (Answered& a : errors_) {
        a.error.topic.name = a.topic;
        a.error.group = a.group;
        each(Hook::on_error, &Rule::on_error, a.error);
      }
      if (throttle_ms_) each(Hook::on_throttle, &Rule::on_throttle, *throttle_ms_);
    }
    errors_.clear();
    throttle_ms_.reset();
  }
  std::vector<Answered> errors_;
  std::optional<std::int32_t> throttle_ms_;

  Held* held_ = nullptr;
  using Desk::frames_, Desk::conn_, Desk::spot_, Desk::routine_, Desk::responses_;
  Asked asked_;
  std::bitset<lint::max_rules> here_;                    ///< rules that spoke of the frame at hand
  bool here_tells_ = false;   ///< ... more than an info: only then it counts for the answer
  std::bitset<lint::max_rules> asked_bits_;
  const std::bitset<lint::max_rules>* asked_said_ = nullptr;   ///< ... of its request
  Stamp end_;
};

Linter::Linter(const LintOptions& options, const Cluster& cluster, FindingListener* listener)
    : impl_(std::make_unique<Impl>(options, cluster, listener)) {}
Linter::~Linter() = default;

RecordListener* Linter::record_listener() noexcept {
  if (!impl_->rules_.any(lint::record_hooks)) return nullptr;
  impl_->records_lent_ = true;
  return &impl_->record_pass_;
}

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
  if (!i.listener_) i.findings_.name_topics(i.names_);  // who has heard of each must find it again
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

Wants Linter::wants() const noexcept {
  const Impl& i = *impl_;
  Wants w = Wants::segments;
  const auto add = [&](Hook h, Wants what) {
    if (i.wanted(h)) w = w | what;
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
  if (i.body_rules_.any() && r.known && r.header_whole && r.api && r.api->request)
    if (const RoutineBody* body = i.body_pass_.body(*r.api->request, r.version, r.body))
      i.frames_.parts = body->parts();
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
  if (i.body_rules_.any() && r.matched && r.known && r.header_whole && r.api && r.api->response)
    if (const RoutineBody* body = i.body_pass_.body(*r.api->response, r.version, r.body))
      i.frames_.parts = body->parts();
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
} catch (const std::bad_alloc&) {
  impl_->fail();
  throw_no_memory();
}

}  // namespace kparse
