// SPDX-License-Identifier: MIT
#include <algorithm>
#include <new>
#include <tuple>
#include <utility>

#include "checks/lint/engine/engine.h"

#include "base/support/sort_rows.h"
#include "checks/lint/engine/injected.h"
#include "checks/lint/engine/tallies.h"
#include "kparse/api_key.h"
#include "model/cluster/brokers.h"

namespace kparse::lint {

namespace {

/// Of a Request or Response: API and version in the low 24 bits, or 0 where it can't be routine.
template <class M>
std::uint32_t likeness(const M& m) noexcept {
  if (m.api_key < 0 || m.api_key > api_key::fetch || !m.known || !m.header_whole || !m.frame.whole() ||
      m.frame.size > routine_frame)
    return 0;
  return static_cast<std::uint32_t>(m.api_key + 1) << 16 | static_cast<std::uint16_t>(m.version);
}
Routine routine_of_api(std::int16_t key) noexcept { return key == api_key::fetch ? Routine::fetch : Routine::produce; }

Routine classify(Habits& h, const Conn& c, const Request& r) noexcept {
  std::uint32_t like = r.client_id.size() <= max_name ? likeness(r) : 0;
  if (like != 0) like |= std::uint32_t{r.answer_expected} << 24 | std::uint32_t{r.client_id_null} << 25;
  const bool usual = std::exchange(h.usual_request, like) == like && like != 0;
  return usual && (c.highest_id || !r.answer_expected) ? routine_of_api(r.api_key) : Routine::no;
}

Routine classify(Habits& h, const Conn& c, const Response& r) noexcept {
  const std::uint32_t like = r.matched && r.expected && r.version == r.request_version ? likeness(r) : 0;
  if (like == 0) h.break_routine();
  const bool in_turn = c.outstanding.empty() || c.outstanding.front().serial > r.serial;
  return std::exchange(h.usual_response, like) == like && like != 0 && in_turn ? routine_of_api(r.api_key)
                                                                               : Routine::no;
}

constexpr std::string_view filler = "xxxx";

/// Replaces each run of filler with a word. Returns whether there was one.
bool name_filler(std::string& sentence) {
  bool any = false;
  for (std::size_t at = 0; (at = sentence.find(filler, at)) != std::string::npos; any = true)
    sentence.replace(at, sentence.find_first_not_of('x', at) - at, "(redacted)");
  return any;
}

}  // namespace

Engine::Engine(model::Model& m, const LintOptions& o, FindingListener* listener, Needs available)
    : Desk(m),
      options_(o),
      listener_(listener),
      message_trust_(*this, available),
      findings_(max_findings()),
      compaction_(*this),
      body_pass_(body_rules_),
      record_pass_(rules_, o, *this) {
  diagnoses_ = &mistakes_;
  trust_ = &message_trust_;
  for (const std::string& t : o.compacted) compaction_.add(t);
  for (const int n : calling_order()) {
    const RuleEntry& e = *entries()[static_cast<std::size_t>(n)];
    if (e.needs > available) continue;
    const bool selected = chosen(o, e.info.id);
    if (!selected && !mistakes_.watches(n, o)) continue;
    Loaded& l = loaded_[static_cast<std::size_t>(n)];
    l.options = values_of(o, e.info);
    l.rule = e.make(*this, e.info, l.options.data());
    l.rule->set_number(n);
    if (selected) mistakes_.select(n);
    rules_.add(*l.rule, e.hooks, o.short_cuts);
    for (const std::string_view id : e.info.instead)
      if (const int other = rule_number(id); other >= 0) l.instead.set(static_cast<std::size_t>(other));
  }
  record_pass_.set_crc_rule(loaded_[static_cast<std::size_t>(rule_number("KP-CRC"))].rule.get());
  body_rules_ = {list(Hook::on_note), list(Hook::on_unknown_tag), list(Hook::on_overlong)};
  wants_ = wanted_events();
  m.events().add(*this);
}

Engine::~Engine() = default;

bool Engine::opens_records() const noexcept { return rules_.any(record_hooks); }

RecordListener* Engine::record_listener() noexcept {
  if (!opens_records()) return nullptr;
  records_lent_ = true;
  return &record_pass_;
}

std::uint64_t Engine::findings_left_out() const noexcept { return findings_.left_out(); }

std::vector<LintLimit> Engine::limits() const {
  std::vector<LintLimit> all;
  for (const Room* r : rooms())
    if (r->left_out() > 0) all.push_back({r->rule(), r->what(), r->most(), r->left_out()});
  for (const auto& [name, quota] : model_.limits())
    if (quota->left_out() > 0) all.push_back({{}, name, quota->limit(), quota->left_out()});
  if (const std::uint64_t cut = diagnoses_->diagnoser().cut_short(); cut > 0)
    all.push_back({"KP-ENCODING", "search steps", diagnose::Diagnoser::steps_of_message, cut});
  if (const LintLimit batches = record_pass_.skipped_batches(); batches.left_out > 0) all.push_back(batches);
  sort_rows(all, {}, [](const LintLimit& l) { return std::tuple(l.rule, l.what); });
  return all;
}

model::RecordCounts Engine::record_counts() const noexcept {
  const model::History* const history = message_trust_.history();
  return history != nullptr && !marks_.selected && !failed_ ? history->records : model::RecordCounts();
}

Error Engine::error() const noexcept { return {.code = record_pass_.failed() ? Code::noMemory : Code::none}; }

void Engine::on_failure(const ConversationInfo&, const Error&) { fail(); }

std::vector<Finding> Engine::finish(Stamp end, bool two_clocks) try {
  if (error()) return {};
  end_ = end;
  finishing_ = true;
  two_clocks_ = [two_clocks] { return two_clocks; };
  leave();
  model_.part<Usages>().finish();
  each(Hook::on_finish, &Rule::on_finish, end);
  if (!listener_ || options_.streams) findings_.name_topics(names_);  // who has heard of each must find it again
  return findings_.take(two_clocks);
} catch (const std::bad_alloc&) {
  fail();
  throw_no_memory();
}

std::vector<Finding> Engine::findings_so_far(bool two_clocks) const {
  const auto copy = std::make_unique<FindingTable>(findings_);
  copy->name_topics(names_);
  return copy->take(two_clocks);
}

Audience Engine::audience_of(const Finding& finding) {
  const Conn* const c = finding.in_conversation ? conn(finding.conversation) : nullptr;
  Audience audience{.library = library_of(c != nullptr ? c->software : std::string_view(), finding.client_id)};
  if (const Offered* const offered = c != nullptr ? offered_.find(*c) : nullptr) audience.ranges = offered->ranges;
  if (c != nullptr) audience.cluster_id = traffic().brokers().cluster_id_at(c->to);
  if (frames_.response != nullptr && frames_.response->api_key == api_key::produce)
    audience.produce_version = frames_.response->version;
  return audience;
}

bool Engine::lacks_evidence(int n, const Place& p) const noexcept {
  const Conn* const c = p.conn ? p.conn : conn();
  extract_mark::Marks marks;
  if (p.witness) {
    marks = {p.witness->selected, p.witness->redacted};
  } else if (c) {
    marks = {c->info->selected, c->info->redacted};
  }
  if (p.any_client || (!p.witness && !c)) marks |= marks_;
  const RuleEntry& rule = *entries()[static_cast<std::size_t>(n)];
  if (marks.selected && rule.needs > Needs::exchange) return true;
  // Of an incomplete message, a redacted copy may keep only the first fields.
  const bool incomplete = (frames_.request || frames_.response) && !traffic_.whole;
  const bool judges_fields = (rule.hooks >> static_cast<unsigned>(Hook::on_note) & 1) != 0;
  return marks.content && (rule.needs_content || (incomplete && judges_fields));
}

bool Engine::add(FindingTable& table, const RuleInfo& rule, int n, const Place& p, const Conn* c, std::string_view api,
                 const Stamp& at) {
  if (!notes_.any()) [[likely]]
    return table.add(rule, n, p, c, api, at);
  Place marked = p;
  const std::uint64_t connection = p.witness ? p.witness->conversation : c ? c->number : UINT64_MAX;
  marked.injected = is_injected(notes_, rule.id, at, connection, p.error_code);
  return table.add(rule, n, marked, c, api, at);
}

void Engine::hide_filler(std::string& sentence, std::vector<Mistake>& mistakes) const {
  const Frame* const frame = frames_.request    ? &frames_.request->frame
                             : frames_.response ? &frames_.response->frame
                                                : nullptr;
  const Finding* const found = findings_.last();
  if (!found) return;
  if ((notes_.of_packet(frame ? frame->completed : found_at_).kinds & model::ProxyEffects::overwritten) == 0) {
    if (marks_.content && name_filler(sentence)) mistakes.clear();
    return;
  }
  if (mistakes.empty() && sentence.find(filler) == std::string::npos) return;
  mistakes.clear();
  sentence = (found->api.empty() ? "A" : "The " + found->api) +
             " message does not decode. It may hold a secret, so kparse proxy has overwritten it: run the proxy with "
             "--secrets show to see the mistake.";
}

Wants Engine::wants() const noexcept { return wants_; }

Wants Engine::wanted_events() const noexcept {
  Wants w = Wants::segments;
  const auto add = [&](Hook h, Wants what) {
    if (wanted(h)) w = w | what;
  };
  add(Hook::on_group_call, Wants::groups);
  add(Hook::on_group_answer, Wants::groups);
  add(Hook::on_offset_commit, Wants::offsets);
  add(Hook::on_fetch_asked, Wants::fetches);
  add(Hook::on_fetch_answered, Wants::fetches);
  add(Hook::on_txn_answer, Wants::transactions);
  add(Hook::on_leader, Wants::cluster);
  add(Hook::on_coordinator, Wants::cluster);
  add(Hook::on_versions, Wants::cluster);
  return w;
}

void Engine::begin_request(const ConversationInfo&, const Request& r) {
  Habits& h = enter_frame();
  frames_.request = &r;
  if (traffic_.new_client) h.usual_request = 0;
  routine_ = classify(h, current(), r);
  if (!r.known) [[unlikely]]
    mistakes_.report_impossible_header(r);
  header_tags(lint::header_tags(r));
  each_of(h, Next::request, Hook::begin_request, routine_, &Rule::begin_request, r);
  mistakes_.begin_body();
}

void Engine::end_request(const ConversationInfo&, const Request& r, const Error& e) {
  pass_on_failure_of_records();
  mistakes_.end_events(e);
  if (routine_ == Routine::no && !(e && r.frame.whole())) compaction_.request(r);
  const bool noted =
      r.known && r.header_whole && r.api && r.api->request && pass_body(*r.api->request, r.body_version(), r.body);
  const bool suspect = e || noted || !r.header_whole || !r.frame.whole();
  mistakes_.end_body(suspect);
  each(Hook::end_request, e ? Routine::no : routine_, &Rule::end_request, current(), r, e);
  if (suspect) [[unlikely]]
    mistakes_.report_message();
  if (!failed_) message_trust_.end_message(suspect, marks_.selected);
  if (here_tells_ && r.answer_expected) said_of_[*traffic_.exchange] = here_ & ~stored_here_;
  leave();
}

void Engine::begin_response(const ConversationInfo&, const Response& r) {
  Habits& h = enter_frame();
  ++responses_;
  routine_ = classify(h, current(), r);
  frames_.response = &r;
  frames_.asked = traffic_.exchange;
  if (frames_.asked)
    asked_said_ = said_of_.find(*frames_.asked);
  else
    not_routine();
  header_tags(lint::header_tags(r));
  each_of(h, Next::response, Hook::begin_response, routine_, &Rule::begin_response, r);
  mistakes_.begin_body();
}

void Engine::end_response(const ConversationInfo&, const Response& r, const Error& e) {
  pass_on_failure_of_records();
  mistakes_.end_events(e);
  if (routine_ == Routine::no && !(e && r.frame.whole())) compaction_.response(r);
  const bool noted = r.matched && r.known && r.header_whole && r.api && r.api->response &&
                     pass_body(*r.api->response, r.version, r.body);
  const bool suspect = e || noted || !r.header_whole || !r.frame.whole();
  mistakes_.end_body(suspect);
  outcomes_.end_response();
  if (!errors_.empty() || throttle_ms_) tell_answered(r, e, noted);
  each(Hook::end_response, e ? Routine::no : routine_, &Rule::end_response, current(), r, e);
  if (suspect) [[unlikely]]
    mistakes_.report_message();
  if (!failed_) message_trust_.end_message(suspect, marks_.selected);
  leave();
}

void Engine::on_error(const ErrorSeen& e) {
  not_routine();
  outcomes_.note_error(e.code);
  if (wanted(Hook::on_error)) errors_.push_back({e, std::string(e.topic.name), std::string(e.group)});
}

void Engine::on_acks(std::int16_t acks) {
  if (acks != 1 && acks != -1) not_routine();
  each(Hook::on_acks, routine_, &Rule::on_acks, acks);
}

void Engine::on_transactional_id(std::string_view t) { frames_.transactional = !t.empty(); }

void Engine::on_records(const RecordsSeen& r) {
  frames_.has_records = true;
  each(Hook::on_records, routine_of(r.via), &Rule::on_records, r);
  if (!rules_.any(record_hooks)) return;
  mistakes_.begin_field(r);
  record_pass_.begin(r);
  if (!records_lent_) record_pass_.read();
}

void Engine::on_produce_answered(const ProduceAnswered& p) {
  outcomes_.note_response(p);
  each(Hook::on_produce_answered, p.error == 0 ? Routine::produce : Routine::no, &Rule::on_produce_answered, p);
}
void Engine::on_partition(const PartitionSeen& p) {
  ++frames_.partitions;
  if (!frames_.has_records && frames_.request && routine_ == Routine::produce) not_routine();
  each(Hook::on_partition, p.topic.name.empty() ? Routine::no : routine_, &Rule::on_partition, p);
  if (p.partition >= 0) frames_.has_records = false;
}
void Engine::on_topic_id(const TopicIdSeen& t) { each(Hook::on_topic_id, &Rule::on_topic_id, t); }
void Engine::on_broker(const BrokerSeen& b) { each(Hook::on_broker, &Rule::on_broker, b); }

void Engine::on_principal(const PrincipalSeen& p) { each(Hook::on_principal, &Rule::on_principal, p); }

void Engine::on_throttle(std::int32_t ms) { throttle_ms_ = ms; }

void Engine::on_routine_body(std::span<const PartitionData> partitions) {
  if (options_.short_cuts && BodyPass::is_clean(partitions)) frames_.parts = partitions;
}

void Engine::on_unanswered(const ConversationInfo&, std::uint64_t) {
  const Conn& c = interrupt();
  if (!traffic_.exchange) return;
  asked_said_ = said_of_.find(*traffic_.exchange);
  each(Hook::on_unanswered, &Rule::on_unanswered, c, *traffic_.exchange);
  asked_said_ = nullptr;
}

void Engine::on_sasl(const ConversationInfo&, const SaslToken& t) {
  each(Hook::on_sasl, &Rule::on_sasl, interrupt(), t);
}

void Engine::on_gap(const ConversationInfo&, const Gap& g) { each(Hook::on_gap, &Rule::on_gap, interrupt(), g); }

void Engine::on_resync(const ConversationInfo&, Side side, std::uint64_t skipped) {
  each(Hook::on_resync, &Rule::on_resync, interrupt(), side, skipped);
}

void Engine::on_other(const ConversationInfo&, Side side, std::string_view what, Stamp at) {
  each(Hook::on_other, &Rule::on_other, interrupt(), side, what, at);
}

void Engine::on_not_a_frame(const ConversationInfo&, const NotAFrame& n) {
  mistakes_.diagnose_unframed(n);
  each(Hook::on_not_a_frame, &Rule::on_not_a_frame, interrupt(), n);
  mistakes_.end_unframed(n);
}

void Engine::on_close(const ConversationInfo&, Stamp at) {
  each(Hook::on_close, &Rule::on_close, current(), at);
  here_.reset();
}

void Engine::on_group_call(const GroupCall& g) { each(Hook::on_group_call, &Rule::on_group_call, g); }
void Engine::on_group_answer(const GroupCall& g, const GroupAnswer& a) {
  each(Hook::on_group_answer, &Rule::on_group_answer, g, a);
}
void Engine::on_offset_commit(const OffsetCommit& o) { each(Hook::on_offset_commit, &Rule::on_offset_commit, o); }
void Engine::on_fetch_asked(const FetchAsked& f) { each(Hook::on_fetch_asked, &Rule::on_fetch_asked, f); }
void Engine::on_fetch_answered(const FetchAnswered& f) { each(Hook::on_fetch_answered, &Rule::on_fetch_answered, f); }
void Engine::on_txn_answer(const TxnCall& t, const TxnAnswer& a) {
  each(Hook::on_txn_answer, &Rule::on_txn_answer, t, a);
}
void Engine::on_leader(const LeaderTold& l) { each(Hook::on_leader, &Rule::on_leader, l); }
void Engine::on_coordinator(const CoordinatorTold& c) { each(Hook::on_coordinator, &Rule::on_coordinator, c); }
void Engine::on_versions(const VersionsTold& v) {
  if (!failed_ && conn() != nullptr) {
    Offered& offered = offered_[*conn()];
    if (std::exchange(offered.response, responses_) != responses_) offered.ranges.clear();
    if (offered.ranges.size() < Offered::max_ranges) offered.ranges.push_back(v);
  }
  each(Hook::on_versions, &Rule::on_versions, v);
}

void Engine::on_segment(const ConversationInfo&, const SegmentSeen& s) {
  if (s.at.time_ns >= next_check_ns_) [[unlikely]]
    advance(s.at.time_ns);
}

}  // namespace kparse::lint
