// SPDX-License-Identifier: MIT
// Runs the rules on the events and the records of a model. A Linter has a model of its own, and a Pipeline shares one.
#pragma once

#include <array>
#include <bitset>
#include <functional>
#include <memory>
#include <optional>
#include <utility>

#include "base/support/extract_comments.h"
#include "checks/lint/connections/header_tags.h"
#include "checks/lint/engine/audience.h"
#include "checks/lint/engine/finding_table.h"
#include "checks/lint/engine/registry.h"
#include "checks/lint/engine/trust.h"
#include "checks/lint/passes/body_pass.h"
#include "checks/lint/passes/diagnoses.h"
#include "checks/lint/passes/record_pass.h"
#include "checks/lint/records/compaction.h"
#include "model/network/proxy_notes.h"

namespace kparse::lint {

struct Engine final : Observer, Desk {
  /// A rule's values live here, since rules only see a pointer.
  struct Loaded {
    std::vector<double> options;
    std::unique_ptr<Rule> rule;
    std::bitset<max_rules> instead;  ///< RuleInfo::instead, as numbers
  };

  Engine(model::Model& m, const LintOptions& o, FindingListener* listener, Needs available = Needs::packets);
  ~Engine() override;

  // As in Linter.
  [[nodiscard]] bool opens_records() const noexcept;
  [[nodiscard]] RecordListener* record_listener() noexcept;
  [[nodiscard]] std::uint64_t findings_left_out() const noexcept;
  [[nodiscard]] std::vector<LintLimit> limits() const;
  [[nodiscard]] Error error() const noexcept;
  [[nodiscard]] std::vector<Finding> finish(Stamp end, bool two_clocks = false);
  [[nodiscard]] std::vector<Finding> findings_so_far(bool two_clocks = false) const;
  /// While `two_clocks()` holds, the listener gets no finding of a rule that needs one clock.
  void watch_clocks(std::function<bool()> two_clocks) { two_clocks_ = std::move(two_clocks); }
  /// Between messages: removes the findings so far, and returns them.
  [[nodiscard]] std::vector<Finding> take_findings() { return findings_.take(); }
  [[nodiscard]] bool follows_history() const noexcept { return message_trust_.history() != nullptr; }
  /// All 0 if no rule compares messages, and for a selection by `kparse extract`.
  [[nodiscard]] model::RecordCounts record_counts() const noexcept;

  Wants wants() const noexcept override;
  void on_conversation(const ConversationInfo& c) override { marks_ |= {c.selected, c.redacted}; }
  void begin_request(const ConversationInfo&, const Request&) override;
  void end_request(const ConversationInfo&, const Request&, const Error&) override;
  void begin_response(const ConversationInfo&, const Response&) override;
  void end_response(const ConversationInfo&, const Response&, const Error&) override;
  void on_error(const ErrorSeen&) override;
  void on_acks(std::int16_t) override;
  void on_transactional_id(std::string_view) override;
  void on_records(const RecordsSeen&) override;
  void on_produce_answered(const ProduceAnswered&) override;
  void on_partition(const PartitionSeen&) override;
  void on_topic_id(const TopicIdSeen&) override;
  void on_broker(const BrokerSeen&) override;
  void on_principal(const PrincipalSeen&) override;
  void on_throttle(std::int32_t ms) override;
  void on_routine_body(std::span<const PartitionData>) override;
  void on_unanswered(const ConversationInfo&, std::uint64_t serial) override;
  void on_sasl(const ConversationInfo&, const SaslToken&) override;
  void on_gap(const ConversationInfo&, const Gap&) override;
  void on_resync(const ConversationInfo&, Side, std::uint64_t skipped) override;
  void on_other(const ConversationInfo&, Side, std::string_view what, Stamp) override;
  void on_not_a_frame(const ConversationInfo&, const NotAFrame&) override;
  void on_close(const ConversationInfo&, Stamp) override;
  void on_failure(const ConversationInfo&, const Error&) override;
  void on_group_call(const GroupCall&) override;
  void on_group_answer(const GroupCall&, const GroupAnswer&) override;
  void on_offset_commit(const OffsetCommit&) override;
  void on_fetch_asked(const FetchAsked&) override;
  void on_fetch_answered(const FetchAnswered&) override;
  void on_txn_answer(const TxnCall&, const TxnAnswer&) override;
  void on_leader(const LeaderTold&) override;
  void on_coordinator(const CoordinatorTold&) override;
  void on_versions(const VersionsTold&) override;
  void on_segment(const ConversationInfo&, const SegmentSeen&) override;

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
  [[gnu::always_inline]] void each_of(Habits& habits, Next next, Hook h, Routine routine, F f, const M& m) {
    const Conn& c = current();
    for (Rule* r : rules_.of(h, routine, std::exchange(habits.attending[static_cast<std::size_t>(next)], 0)))
      (r->*f)(c, m);
  }
  void header_tags(Bytes tags) {
    if (tags.size() > 1) each(Hook::on_header_tags, &Rule::on_header_tags, tags);
  }

  [[nodiscard]] const Conn& current() const noexcept { return *traffic_.connection; }
  Habits& enter_frame() {
    Habits& h = habits(current());
    leave();
    if (std::exchange(h.epoch, epoch_) != epoch_) h.break_routine();
    return h;
  }
  /// For what comes between frames.
  const Conn& interrupt() {
    habits(current()).break_routine();
    return current();
  }
  /// Returns whether the walk had a note.
  bool pass_body(const Message& m, int version, Bytes body) {
    return !frames_.parts.data() && (body_rules_.any() || mistakes_.wants_notes() || message_trust_.history()) &&
           body_pass_.body(m, version, body);
  }
  void leave() noexcept {
    mistakes_.leave_message();
    frames_ = {};
    not_routine();
    here_.reset();
    stored_here_.reset();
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
    if (time_ns < next_check_ns_ || failed_) return;
    next_check_ns_ = time_ns + interval_ns;
    if (!overdue_) overdue_ = std::make_unique<FindingTable>(max_findings());
    checks_overdue_ = true;
    traffic_.open().each([&](const Conn& c) {
      if (!c.outstanding.empty()) each(Hook::on_waiting, &Rule::on_waiting, c, Stamp{.time_ns = time_ns});
    });
    checks_overdue_ = false;
  }

  [[nodiscard]] std::size_t max_findings() const noexcept {
    return model_.budget().rows(std::min<std::size_t>(options_.max_findings, INT32_MAX));
  }
  void expire() {
    findings_.expire(model_.expiry());
    if (overdue_) overdue_->expire(model_.expiry());
  }

  /// Empty between messages, and for a response without its request.
  std::string_view current_api() {
    if (frames_.request == nullptr && (frames_.response == nullptr || !frames_.response->matched)) return {};
    const Api* const api = frames_.request ? frames_.request->api : frames_.response->api;
    if (api != nullptr) return api->name;
    return unknown_api_ = api_text(nullptr, frames_.request ? frames_.request->api_key : frames_.response->api_key);
  }

  // Desk.
  bool found(const RuleInfo& rule, int n, const Place& p) override {
    if (lacks_evidence(n, p)) return false;
    if (checks_overdue_) return add(*overdue_, rule, n, p, p.conn, p.api, *p.at);
    const Conn* const c = p.conn ? p.conn : conn();
    const std::string_view api = current_api();
    if (mistakes_.hides(n, p, c, p.api.empty() ? api : p.api)) return false;
    found_rule_ = n;
    if (p.instead) {
      for (const std::string_view id : *p.instead)
        if (said_here(id)) return false;
    } else if (const auto& others = loaded_[static_cast<std::size_t>(n)].instead;
               !rule.instead.empty() && ((here_ & others).any() || (asked_said_ && (*asked_said_ & others).any()))) {
      return false;
    }
    here_.set(static_cast<std::size_t>(n));
    here_tells_ = here_tells_ || rule.severity > Severity::info || rule.scope == RuleScope::batch;
    Stamp at = end_;
    if (frames_.request) {
      at = frames_.request->frame.first;
    } else if (frames_.response) {
      at = frames_.response->frame.first;
    } else if (c) {
      at = c->last;
    }
    if (p.witness) at = p.witness->at;
    found_at_ = p.at ? *p.at : at;
    const bool first = add(findings_, rule, n, p, c, api, found_at_);
    if (!first) outcomes_.add_repeat(record_pass_.current());
    if (!first) note_stored();
    if (listener_ && !first) tell();
    return first;
  }
  void say(Text&& t) override {
    if (checks_overdue_) {
      overdue_->say(fitted(t.without_content(), audience_of(*overdue_->last())), {}, {});
      if (!has_two_clocks()) listener_->on_overdue(*overdue_->last());
      return;
    }
    const Audience audience = audience_of(*findings_.last());
    std::string cause;
    std::vector<Mistake> mistakes = mistakes_.mistakes_for(found_rule_, cause);
    std::string for_reports = t.has_content() ? fitted(t.without_content(), audience) + cause : "";
    std::string sentence = fitted(std::move(t), audience) + cause;
    if (notes_.any() || marks_.content) {
      if (std::vector<Mistake> same = mistakes; !for_reports.empty()) hide_filler(for_reports, same);
      hide_filler(sentence, mistakes);
    }
    findings_.say(std::move(sentence), std::move(for_reports), std::move(mistakes), mistakes_.aliases());
    if (!marks_.content) outcomes_.add(found_rule_, record_pass_.current());
    note_stored();
    if (listener_) tell();
  }
  /// Only the finding's own connection counts, so that the message is the same however the traffic is divided.
  [[nodiscard]] Audience audience_of(const Finding& finding);
  /// Whether `kparse extract` has removed or replaced something that rule `n` needs at this place.
  [[nodiscard]] bool lacks_evidence(int n, const Place& p) const noexcept;
  /// FindingTable::add(), with Place::injected set.
  bool add(FindingTable& table, const RuleInfo& rule, int n, const Place& p, const Conn* c, std::string_view api,
           const Stamp& at);
  /// Replaces a message that describes the filler of `kparse proxy` or `kparse extract`.
  void hide_filler(std::string& sentence, std::vector<Mistake>& mistakes) const;
  void note_stored() {
    if (findings_.last_may_be_stored()) stored_here_.set(static_cast<std::size_t>(found_rule_));
  }
  [[nodiscard]] bool has_two_clocks() const { return two_clocks_ && two_clocks_(); }
  void tell() noexcept {
    if (has_two_clocks() && needs_one_clock(found_rule_)) return;
    if (const Finding* const f = findings_.last()) listener_->on_finding(*f, found_at_);
  }

  bool said_here(std::string_view id) const override {
    const int n = rule_number(id);
    if (n < 0) return false;
    const auto bit = static_cast<std::size_t>(n);
    return here_.test(bit) || (asked_said_ && asked_said_->test(bit));
  }
  const LintOptions& options() const noexcept override { return options_; }
  std::string name_of(const TopicRef& t) const override { return names_.of(t); }
  bool compacted(std::string_view topic) const override { return compaction_.has(topic); }

  const model::ProxyNotes& notes_ = model_.part<model::ProxyNotes>();
  extract_mark::Marks marks_;  ///< Of all Kafka connections so far.
  LintOptions options_;
  FindingListener* const listener_;
  std::function<bool()> two_clocks_;
  Stamp found_at_;
  int found_rule_ = 0;
  Diagnoses mistakes_{*this};
  Trust message_trust_;
  std::string unknown_api_;
  TopicNames names_{cluster()};
  FindingTable findings_;
  Outcomes outcomes_{*this, findings_};
  std::unique_ptr<FindingTable> overdue_;
  bool checks_overdue_ = false;
  std::int64_t next_check_ns_ = listener_ != nullptr && options_.streams ? INT64_MIN : INT64_MAX;
  Compaction compaction_;
  PerRequest<std::bitset<max_rules>> said_of_{model_};
  /// The ranges of a connection's newest ApiVersions response.
  struct Offered {
    static constexpr std::size_t max_ranges = 256;  ///< Kafka has about 100 APIs.
    std::uint64_t response = 0;
    std::vector<VersionsTold> ranges;
  };
  PerConnection<Offered> offered_{model_};
  BodyRules body_rules_;
  Roster rules_;
  Wants wants_ = Wants::basics;  ///< stays when a failure removes the rules: another thread may be asking
  BodyPass body_pass_;
  RecordPass record_pass_;
  bool failed_ = false;
  bool records_lent_ = false;  ///< somebody else opens them
  std::array<Loaded, max_rules> loaded_;

  /// What an answer says: told of once it is clear that it was read as it was meant.
  struct Answered {
    ErrorSeen error;
    std::string topic, group;  ///< copies: what the event shows may be gone by then
  };
  void tell_answered(const Response& r, const Error& e, bool noted) {
    const bool misread = r.frame.whole() && (e || (noted && mistakes_.is_misread()));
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

  std::bitset<max_rules> here_;         ///< The rules with a finding in the current message.
  std::bitset<max_rules> stored_here_;  ///< Those whose finding would not explain a refusal.
  bool here_tells_ = false;             ///< One is above an info or about a batch, so they are kept for the response.
  const std::bitset<max_rules>* asked_said_ = nullptr;  ///< The rules with a finding in its request.
  Stamp end_;
};

}  // namespace kparse::lint
