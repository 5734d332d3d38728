// SPDX-License-Identifier: MIT
#include "analysis/records/record_observer.h"

#include <algorithm>
#include <span>
#include <utility>

#include "protocol/decode/unmatched_response.h"
#include "kparse/api_key.h"
#include "kparse/prefetch.h"
#include "protocol/records/cut_batch.h"
#include "stream/session/cluster_state.h"
#include "protocol/records/first_batch.h"
#include "protocol/schema/secrets.h"
#include "base/wire/batch_header.h"

namespace kparse::analysis {
namespace {

/// `topics`: RecordObserver::answer_topics_.
auto answer_order(std::string_view topics) {
  return [topics](const auto& a) { return std::pair(a.partition, topics.substr(a.topic_at, a.topic_size)); };
}

}  // namespace

RecordObserver::RecordObserver(Cluster& cluster, const RecordOptions& options, RecordOut& out, std::uint64_t hold_limit,
                               capture::MemoryHook memory_hook, std::size_t most_streams)
    : cluster_(cluster), reader_(options, out), queue_(reader_, most_streams), hold_(hold_limit, memory_hook) {}

void RecordObserver::prefetch(const ConversationInfo& c, int step) const noexcept {
  const Conversation* const state = conversations_.prefetch(c, step);
  if (state) step == 1 ? prefetch_object(state) : state->waiting.prefetch();
}

void RecordObserver::begin_request(const ConversationInfo& c, const Request& r) {
  conversation_ = &state_of(c);
  request_ = &r;
  if (r.same_client) return;
  conversation_->clients.request(r.serial, r.client_id, r.client_id_null);
  conversation_->route.reset();
}

void RecordObserver::end_undecoded(const ConversationInfo& c, const Frame& f, int key, const Error& error) {
  cut_.reset();
  const bool may_have_records = f.from == Side::client
                                    ? key == api_key::produce
                                    : key == api_key::fetch || key == api_key::share_fetch || key == api_key::fetch_snapshot;
  // The pipeline reports the bytes that the capture lacks.
  if (!may_have_records || !f.whole() || (selects_undecoded_ && !selects_undecoded_(c, stamp_of(f), key))) return;
  if (unread_.undecoded++ > 0) return;
  unread_.undecoded_error = error;
  unread_.undecoded_at = f.first;
}

void RecordObserver::check_surplus(const ConversationInfo& c, const Frame& f, const Message& message, int version, Bytes body) {
  constexpr std::size_t smallest_record = log_overhead + smallest_length(0);
  if (body.size() < smallest_record) return;
  struct Surplus : kparse::Sink {
    std::uint64_t size = 0;
    void note(const Note& n) noexcept { size = n.rule == Note::Rule::surplusBytes ? n.have : size; }
  } surplus;
  (void)walk(programs_.require(layout_for(message, version, body)), body, surplus);
  if (surplus.size >= smallest_record) end_undecoded(c, f, message.api_key, {.code = Code::surplus, .have = surplus.size});
}

void RecordObserver::end_request(const ConversationInfo& c, const Request& r, const Error& error) {
  request_ = nullptr;
  if (error) return end_undecoded(c, r.frame, r.api_key, error);
  if (r.api_key == api_key::produce && r.known) check_surplus(c, r.frame, *r.api->request, r.body_version(), r.body);
}

// The limit holds within a request too: each of its partitions has a copy of the topic's name.
void RecordObserver::hold(const TopicRef& topic, std::int32_t partition, Bytes records) {
  hold_.add(conversation_->waiting, *request_, topic, partition, records);
  if (hold_.is_over_limit()) give_surplus();
}

void RecordObserver::give_surplus() {
  while (ProduceHold::Queue* const q = hold_.surplus()) give_held(state_of(q->conversation), q->oldest()->serial);
}

void RecordObserver::begin_response(const ConversationInfo& c, const Response& r) {
  conversation_ = &state_of(c);
  response_ = &r;
  fits_ = false;
  acquired_.begin_response(r);
  sole_ = r.matched ? conversation_->waiting.sole(r.serial) : nullptr;
}

void RecordObserver::take_unmatched(const ConversationInfo& c, const Response& r) {
  constexpr std::size_t id_size = 4, smallest_with_a_record = 59;  // Fetch v0, with an empty message of format 0
  const Frame& f = r.frame;
  if (f.size < smallest_with_a_record || has_stopped() || (selects_unmatched_ && !selects_unmatched_(c, r))) return;
  const UnmatchedBatches found = find_unmatched_batches(f.data.subspan(std::min(id_size, f.data.size())), f.size - id_size);
  const Via via = found.api_key == api_key::share_fetch      ? Via::share_fetch
                  : found.api_key == api_key::fetch_snapshot ? Via::snapshot
                                                             : Via::fetch;
  const std::string_view topic = found.is_metadata_log ? metadata_log_name : "";
  const RecordsPlace place{c, stamp_of(f), {}, true, via, topic, nullptr, -1, false, true};
  const bool gives = unmatched_ && (!selects_ || selects_(place));
  if (gives)
    for (const Bytes set : found.sets) give({place, set, false, {.source = model::FateEvidence::Source::unmatched}});
  if (f.whole() && (gives ? !found.has_others : !found.has_records())) return;
  if (unread_.unmatched++ == 0) unread_.unmatched_at = f.first;
  unread_.unmatched_has_batches |= !found.sets.empty();
}

void RecordObserver::end_response(const ConversationInfo& c, const Response& r, const Error& error) {
  while (next_fetched_ < fetched_.size()) give_fetched(nullptr);
  fetched_.clear();
  next_fetched_ = 0;
  response_ = nullptr;
  if (error) end_undecoded(c, r.frame, r.api_key, error);
  if (!r.matched) return take_unmatched(c, r);
  if ((r.api_key == api_key::fetch || r.api_key == api_key::share_fetch) && !fits_ && r.known && !error)
    check_surplus(c, r.frame, *r.api->response, r.version, r.body);
  if (answers_.size() > 1) sort_answers();
  give_held(*conversation_, r.serial);
  sole_ = nullptr;
  sole_answer_.reset();
  answers_.clear();
  answer_topics_.clear();
}

RecordField RecordObserver::field_of(Via via, const TopicRef& topic, std::int32_t partition, Bytes records, bool cut) const {
  const Frame& f = request_ ? request_->frame : response_->frame;
  const ClientIds::Found client = request_ ? ClientIds::Found{request_->client_id, request_->client_id_null}
                                           : conversation_->clients.of(response_->serial);
  return {{conversation_->waiting.conversation, stamp_of(f), client.client_id, client.null, via, topic.name, topic.id, partition},
          records, cut};
}

inline void RecordObserver::take_field(const RecordsSeen& r, bool cut) {
  using enum model::FateEvidence::Source;
  if (r.records.empty()) return;
  if (request_ && request_->answer_expected) return hold(r.topic, r.partition, r.records);
  if (r.via == Via::fetch && response_) return fetched_.push_back({r.topic, r.partition, r.records, cut});
  RecordField field = field_of(r.via, r.topic, r.partition, r.records, cut);
  if (r.via == Via::share_fetch) {
    acquired_.select(r.records);
    field.acquired = acquired_.ranges();
  }
  // Only replicas of the metadata log fetch snapshots.
  if (r.via != Via::produce) field.place.follower = r.via == Via::snapshot;
  field.evidence.source = r.via == Via::produce ? produce : r.via == Via::share_fetch ? share_fetch : fetch;
  give(std::move(field));
}

// Partitions are reported in the order of their records fields.
void RecordObserver::on_partition_fetched(const PartitionFetched& p) {
  if (next_fetched_ == fetched_.size() || p.record_bytes == 0) return;
  const Fetched& next = fetched_[next_fetched_];
  if (next.partition == p.partition && same_topic(next.topic, p.topic)) give_fetched(&p);
}

void RecordObserver::give_fetched(const PartitionFetched* p) {
  using enum model::FateEvidence::Source;
  const Fetched& next = fetched_[next_fetched_++];
  RecordField field = field_of(Via::fetch, next.topic, next.partition, next.records, next.cut);
  field.needs_whole_batch = next_fetched_ == 1 && sends_first_batch_whole(response_->api_key, response_->version);
  field.evidence.source = p ? fetch : unmatched;
  if (p) {
    field.place.follower = conversation_->fetches.follower();
    field.evidence.fetch_offset = conversation_->fetches.fetch_offset(*p);
    field.aborted = p->aborted;
  }
  give(std::move(field));
}

void RecordObserver::on_records(const RecordsSeen& r) {
  unread_.snapshot_bytes += r.unread;
  if (!(request_ || response_)) return;
  if ((request_ ? request_->frame : response_->frame).whole() || !take_cut_field(r)) take_field(r);
}

bool RecordObserver::take_cut_field(const RecordsSeen& r) {
  if (r.via == Via::snapshot) return false;
  if (!cut_) {
    const Frame& f = request_ ? request_->frame : response_->frame;
    const std::uint64_t missing = f.size - f.data.size();
    cut_ = request_ ? find_cut_records(programs_, *request_->api->request, request_->body_version(), request_->body, missing)
                    : find_cut_records(programs_, *response_->api->response, response_->version, response_->body, missing);
  }
  const Bytes bytes = cut_->bytes;
  if (!*cut_ || bytes.data() != r.records.data()) return false;
  const CutBatch batch(bytes, bytes.size() - r.records.size(), cut_->size);
  if (!batch.readable() && !batch.is_old_wrapper()) return false;
  if (request_ && request_->answer_expected) {
    hold_.add(conversation_->waiting, *request_, r.topic, r.partition, bytes);
    ProduceHold::mark_cut(conversation_->waiting);
    if (hold_.is_over_limit()) give_surplus();
  } else {
    take_field({r.via, r.topic, r.partition, bytes}, true);
  }
  return true;
}

void RecordObserver::on_produce_answered(const ProduceAnswered& p) {
  if (sole_) {
    if (!sole_answer_ && p.partition == sole_->partition && same_name(wire_form(p.topic), wire_form(sole_->topic())))
      sole_answer_ = {p.partition, 0, 0, p.base_offset, 0, p.error};
    return;
  }
  const std::string_view topic = wire_form(p.topic);
  if (!answer_topics_.ends_with(topic)) answer_topics_ += topic;
  answers_.push_back({p.partition, static_cast<std::uint32_t>(topic.size()), answer_topics_.size() - topic.size(),
                      p.base_offset, answers_.size(), p.error});
}

[[gnu::flatten]] void RecordObserver::on_produce_request(const ConversationInfo& c, const Request& r,
                                                         std::span<const PartitionData> partitions) {
  begin_request(c, r);
  for (const PartitionData& p : partitions) {
    if (!r.answer_expected) [[unlikely]] {
      take_field({Via::produce, named(p.topic), p.partition, p.records});
    } else if (!p.records.empty()) {
      hold(p.topic, p.partition, p.records);
    }
  }
  request_ = nullptr;
}

[[gnu::flatten]] void RecordObserver::on_produce_response(const ConversationInfo& c, const Response& r,
                                                          std::span<const PartitionData> partitions) {
  begin_response(c, r);
  for (const PartitionData& p : partitions)
    on_produce_answered({r.serial, p.topic, p.partition, 0, p.base_offset, p.log_append_time});
  end_response(c, r, {});
}

void RecordObserver::on_fetch_partitions(std::span<const PartitionData> partitions) {
  fits_ = true;
  for (const PartitionData& p : partitions)
    if (!p.records.empty() && (request_ || response_)) take_field({Via::fetch, named(p.topic), p.partition, p.records});
}

void RecordObserver::on_unanswered(const ConversationInfo& c, std::uint64_t serial) {
  give_held(state_of(c), serial);
}

void RecordObserver::on_close(const ConversationInfo& c, Stamp) {
  ProduceHold::Queue& q = state_of(c).waiting;
  while (q.oldest()) give_held(state_of(c), q.oldest()->serial);
  hold_.forget(q);
  conversations_.erase(c);
}

void RecordObserver::sort_answers() {
  const auto order = answer_order(answer_topics_);
  // Not stable_sort: it allocates.
  std::ranges::sort(answers_, {}, [&order](const Answer& a) { return std::pair(order(a), a.place); });
}

const RecordObserver::Answer* RecordObserver::answer_for(const HeldField& f) const {
  if (sole_answer_) return &*sole_answer_;
  const std::pair wanted(f.partition, wire_form(f.topic()));
  const auto order = answer_order(answer_topics_);
  const auto it = std::ranges::lower_bound(answers_, wanted, {}, order);
  return it == answers_.end() || order(*it) != wanted ? nullptr : &*it;
}

void RecordObserver::give_held(Conversation& on, std::uint64_t serial) {
  const ConversationInfo& c = on.waiting.conversation;
  hold_.take(on.waiting, serial, [&](const HeldField& f, std::string_view client_id) {
    const TopicRef t = named(f.topic());  // the name of an id may have become known meanwhile
    RecordField field{{c, f.at, client_id, f.client_id_null, Via::produce, t.name, t.id, f.partition}, f.records(), f.cut};
    if (const Answer* const answer = answer_for(f)) {
      field.base_offset = answer->base_offset;
      field.evidence.has_offset = answer->base_offset >= 0;
      field.evidence.error = field.place.error = answer->error;
    }
    if (!on.route) on.route = model::IdempotentBatch::Route::of(c.proxied.empty() ? c.client : c.proxied, client_id, c.server);
    const auto batch = c.proxy_leg ? std::nullopt : model::IdempotentBatch::of(*on.route, t, f.partition, field.records, f.at.time_ns);
    if (!batch) return give(std::move(field));
    const bool selected = admit(field);
    queue_.add_idempotent(field, *batch, selected);
  });
}

// A first reading has inferred them, before this observer's first event.
bool RecordObserver::is_inferred(const std::uint8_t* topic_id) {
  if (inferred_.empty())
    for (const auto& id : cluster_.state().inferred) inferred_.emplace(text(id));
  return inferred_.contains(text({topic_id, 16}));
}

inline bool RecordObserver::admit(RecordField& field) {
  RecordsPlace& place = field.place;
  if ((field.cut && has_stopped()) || (selects_ && !selects_(place))) return false;
  place.name_inferred = place.topic_id != nullptr && !cluster_.state().inferred.empty() && is_inferred(place.topic_id);
  field.evidence.follower = place.follower == true;
  field.evidence.repeated = place.conversation.proxy_leg;
  return true;
}

void RecordObserver::give(RecordField&& field) {
  if (admit(field)) queue_.add(field);
}

}  // namespace kparse::analysis
