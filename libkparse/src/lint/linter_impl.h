// SPDX-License-Identifier: MIT
// The state of a Linter, and what it does for its rules.
#pragma once

#include <array>
#include <bitset>
#include <memory>
#include <optional>
#include <utility>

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
        body_pass_(body_rules_),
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
    wants_ = wanted_events();
  }

  const std::vector<Rule*>& list(Hook h) const noexcept { return rules_.of(h); }
  [[nodiscard]] bool wanted(Hook h) const noexcept { return !list(h).empty(); }
  [[nodiscard]] Wants wanted_events() const noexcept;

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

  void advance(std::int64_t time_ns) {
    constexpr std::int64_t interval_ns = 1'000'000'000;
    if (time_ns < next_check_ns_) return;
    next_check_ns_ = time_ns + interval_ns;
    if (!overdue_) overdue_ = std::make_unique<lint::FindingTable>(options_.max_findings);
    checks_overdue_ = true;
    for (const Conn* c : conversations_.waiting())
      each(Hook::on_waiting, &Rule::on_waiting, *c, Stamp{.time_ns = time_ns});
    checks_overdue_ = false;
  }

  // Desk.
  bool found(const RuleInfo& rule, int n, const Place& p) override {
    if (checks_overdue_) return overdue_->add(rule, n, p, p.conn, p.api, *p.at);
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
      api = frames_.request->api ? frames_.request->api->name
                                 : unknown_api_ = lint::api_text(nullptr, frames_.request->api_key);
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
    if (checks_overdue_) {
      overdue_->say(std::move(t).take());
      return listener_->on_overdue(*overdue_->last());
    }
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
  std::unique_ptr<lint::FindingTable> overdue_;
  bool checks_overdue_ = false;
  std::int64_t next_check_ns_ = listener_ != nullptr && options_.streams ? INT64_MIN : INT64_MAX;
  lint::Compaction compaction_;
  lint::Conversations conversations_;
  lint::Room room_for_waiting_{*this, "a connection's pending requests", Conn::max_outstanding};
  lint::BodyRules body_rules_;
  lint::Roster rules_;
  Wants wants_ = Wants::basics;  ///< stays when a failure removes the rules: another thread may be asking
  lint::BodyPass body_pass_;
  lint::RecordPass record_pass_;
  bool failed_ = false;
  bool records_lent_ = false;  ///< somebody else opens them
  std::array<Loaded, lint::max_rules> loaded_;

  std::bitset<lint::max_rules> misreading_;  ///< where these speak of it an answer says something else than was read

  /// What an answer says: told of once it is clear that it was read as it was meant.
  struct Answered {
    ErrorSeen error;
    std::string topic, group;  ///< copies: what the event shows may be gone by then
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
  std::bitset<lint::max_rules> here_;  ///< rules that spoke of the frame at hand
  bool here_tells_ = false;            ///< ... more than an info: only then it counts for the answer
  std::bitset<lint::max_rules> asked_bits_;
  const std::bitset<lint::max_rules>* asked_said_ = nullptr;  ///< ... of its request
  Stamp end_;
};

}  // namespace kparse
