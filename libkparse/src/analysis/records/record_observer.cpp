// SPDX-License-Identifier: MIT
#include "analysis/records/record_observer.h"

#include <algorithm>
#include <span>
#include <utility>

#include "protocol/decode/unmatched_response.h"
#include "kparse/api_key.h"
#include "kparse/prefetch.h"
#include "kparse/record_walk.h"
#include "base/support/saturate.h"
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

struct RecordObserver::Sink : RecordSink {
  RecordObserver& self;
  const RecordsPlace& place;
  const std::int64_t base;               ///< negative: not known
  std::int64_t index = 0;                ///< in the field: the answer counts from its first record
  const Bytes records;

  Sink(RecordObserver& s, const RecordsPlace& p, std::int64_t b, Bytes r) : self(s), place(p), base(b), records(r) {}

  bool begin_batch(const Batch& b) {
    self.out_.begin_batch(b);
    if (b.transactional && place.via == Via::fetch) self.out_.set_aborted(self.aborted_.contains(records.data() + b.position));
    return true;
  }
  void record(const Batch& b, const Record& r) {
    std::optional<std::int64_t> offset;
    if (place.via != Via::produce) {
      offset = r.offset;
    } else if (base >= 0) {
      offset = saturated_sum(base, index);
    }
    ++index;
    ++self.records_;
    if (place.via == Via::share_fetch) [[unlikely]] return self.give_shared(b, r, records);
    self.out_.record(b, r, offset);
  }
  [[gnu::always_inline]] void end_batch(const Batch& b, const Error& e) {
    if (b.transactional) self.out_.set_aborted(false);
    if (e) return e.code == Code::redacted ? skip_filler(b) : unreadable(e);
    if (((b.crc_checked && !b.crc_valid) || b.inner_crc_bad > 0) && self.unread_.wrong_crcs++ == 0)
      self.unread_.wrong_crc_at = place.at;
  }
  void partial(std::uint64_t bytes, std::uint64_t need) {
    // Only a Fetch may be cut at its size limit.
    const Response* const response = self.response_;
    const bool must_be_whole = response != nullptr && records.data() == self.first_field_ && bytes == records.size() &&
                               sends_first_batch_whole(response->api_key, response->version) && !is_conversion_padding(records);
    if (must_be_whole || (place.via != Via::fetch && place.via != Via::share_fetch))
      unreadable({.code = Code::truncated, .limit = Limit::batch, .need = need, .have = bytes});
  }

 private:
  void skip_filler(const Batch& b) noexcept {
    ++self.unread_.redacted;
    index += b.count;
  }
  void unreadable(const Error& e) {
    throw_if_no_memory(e);
    if (self.unread_.batches++ > 0) return;
    self.unread_.error = e;
    self.unread_.at = place.at;
  }
};

/// Counts the records of a cut batch, and gives them if they are wanted.
struct RecordObserver::CutSink : RecordSink {
  RecordObserver& self;
  const RecordsPlace& place;
  Bytes records;
  std::int64_t base;  ///< of the batch, if it is produced; negative: not known
  std::uint64_t count = 0;

  bool begin_batch(const Batch& b) {
    if (!self.unverified_) return true;
    self.out_.begin_batch(b);
    self.out_.set_unverified(true);
    self.out_.set_aborted(b.transactional && place.via == Via::fetch && self.aborted_.contains(&records[b.position]));
    return true;
  }
  void record(const Batch& b, const Record& r) {
    ++count;
    if (!self.unverified_) return;
    if (place.via == Via::share_fetch) return self.give_shared(b, r, records);
    std::optional<std::int64_t> offset;
    if (place.via != Via::produce) {
      offset = r.offset;
    } else if (base >= 0) {
      offset = saturated_sum(base, std::int64_t{r.index});
    }
    self.out_.record(b, r, offset);
  }
  void end_batch(const Batch&, const Error& e) {
    throw_if_no_memory(e);
    self.out_.set_aborted(false);
    self.out_.set_unverified(false);
  }
};

RecordObserver::RecordObserver(const Cluster& cluster, const RecordOptions& options, RecordOut& out,
                               std::uint64_t hold_limit, capture::MemoryHook memory_hook)
    : cluster_(cluster),
      options_(options),
      out_(out),
      hold_(hold_limit, memory_hook) {}

void RecordObserver::prefetch(const ConversationInfo& c, int step) const noexcept {
  const Conversation* const state = conversations_.prefetch(c, step);
  if (state) step == 1 ? prefetch_object(state) : state->waiting.prefetch();
}

void RecordObserver::begin_request(const ConversationInfo& c, const Request& r) {
  conversation_ = &state_of(c);
  request_ = &r;
  if (!r.same_client) conversation_->clients.request(r.serial, r.client_id, r.client_id_null);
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
  while (ProduceHold::Queue* const q = hold_.surplus()) give_held(*q, q->oldest()->serial);
}

void RecordObserver::begin_response(const ConversationInfo& c, const Response& r) {
  conversation_ = &state_of(c);
  response_ = &r;
  first_field_ = nullptr;
  fits_ = false;
  aborted_.begin_message(r.api ? r.api->response : nullptr, r.version, r.body);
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
    for (const Bytes set : found.sets) give(place, set, -1);
  if (f.whole() && (gives ? !found.has_others : !found.has_records())) return;
  if (unread_.unmatched++ == 0) unread_.unmatched_at = f.first;
  unread_.unmatched_has_batches |= !found.sets.empty();
}

void RecordObserver::end_response(const ConversationInfo& c, const Response& r, const Error& error) {
  response_ = nullptr;
  if (error) end_undecoded(c, r.frame, r.api_key, error);
  if (!r.matched) return take_unmatched(c, r);
  if ((r.api_key == api_key::fetch || r.api_key == api_key::share_fetch) && !fits_ && r.known && !error)
    check_surplus(c, r.frame, *r.api->response, r.version, r.body);
  if (answers_.size() > 1) sort_answers();
  give_held(conversation_->waiting, r.serial);
  sole_ = nullptr;
  sole_offset_.reset();
  answers_.clear();
  answer_topics_.clear();
}

[[gnu::always_inline]] inline RecordsPlace RecordObserver::place_of(const RecordsSeen& r) const {
  const Frame& f = request_ ? request_->frame : response_->frame;
  const ClientIds::Found client = request_ ? ClientIds::Found{request_->client_id, request_->client_id_null}
                                           : conversation_->clients.of(response_->serial);
  return {conversation_->waiting.conversation, stamp_of(f), client.client_id, client.null, r.via, r.topic.name,
          r.topic.id, r.partition};
}

[[gnu::always_inline]] inline void RecordObserver::take_field(const RecordsSeen& r) {
  if (r.records.empty()) return;
  if (request_ && request_->answer_expected) return hold(r.topic, r.partition, r.records);
  if (first_field_ == nullptr) first_field_ = r.records.data();
  give(place_of(r), r.records, -1);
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
    while (ProduceHold::Queue* const q = hold_.surplus()) give_held(*q, q->oldest()->serial);
  } else {
    give_cut(place_of(r), bytes, -1);
  }
  return true;
}

void RecordObserver::on_produce_answered(const ProduceAnswered& p) {
  const std::int64_t base_offset = p.error == 0 ? p.base_offset : -1;
  if (sole_) {
    if (!sole_offset_ && p.partition == sole_->partition && same_name(wire_form(p.topic), wire_form(sole_->topic())))
      std::tie(sole_offset_, sole_error_) = std::pair(base_offset, p.error);
    return;
  }
  const std::string_view topic = wire_form(p.topic);
  if (!answer_topics_.ends_with(topic)) answer_topics_ += topic;
  answers_.push_back({p.partition, static_cast<std::uint32_t>(topic.size()), answer_topics_.size() - topic.size(),
                      base_offset, answers_.size(), p.error});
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
  give_held(state_of(c).waiting, serial);
}

void RecordObserver::on_close(const ConversationInfo& c, Stamp) {
  ProduceHold::Queue& q = state_of(c).waiting;
  while (q.oldest()) give_held(q, q.oldest()->serial);
  hold_.forget(q);
  conversations_.erase(c);
}

void RecordObserver::sort_answers() {
  const auto order = answer_order(answer_topics_);
  // Not stable_sort: it allocates.
  std::ranges::sort(answers_, {}, [&order](const Answer& a) { return std::pair(order(a), a.place); });
}

std::pair<std::int64_t, std::int16_t> RecordObserver::answer_for(const HeldField& f) const {
  const std::pair wanted(f.partition, wire_form(f.topic()));
  const auto order = answer_order(answer_topics_);
  const auto it = std::ranges::lower_bound(answers_, wanted, {}, order);
  if (it == answers_.end() || order(*it) != wanted) return {-1, 0};
  return {it->base_offset, it->error};
}

void RecordObserver::give_held(ProduceHold::Queue& q, std::uint64_t serial) {
  hold_.take(q, serial, [&](const HeldField& f, std::string_view client_id) {
    const TopicRef t = named(f.topic());  // the name of an id may have become known meanwhile
    RecordsPlace place{q.conversation, f.at, client_id, f.client_id_null, Via::produce, t.name, t.id, f.partition};
    std::int64_t base_offset = sole_offset_.value_or(-1);
    if (sole_offset_) place.error = sole_error_;
    if (!answers_.empty()) std::tie(base_offset, place.error) = answer_for(f);
    f.cut ? give_cut(place, f.records(), base_offset) : give(place, f.records(), base_offset);
  });
}

void RecordObserver::give(const RecordsPlace& place, Bytes records, std::int64_t base_offset) {
  if (selects_ && !selects_(place)) return;
  out_.begin_field(place);
  Sink sink(*this, place, base_offset, records);
  read_records(records, options_, scratch_, sink);
}

void RecordObserver::give_shared(const Batch& b, const Record& r, Bytes records) {
  acquired_.select(records);
  out_.set_acquired(true, acquired_.contains(r.offset));
  out_.record(b, r, r.offset);
  out_.set_acquired(false, std::nullopt);
}

void RecordObserver::give_cut(const RecordsPlace& place, Bytes records, std::int64_t base_offset) {
  if (has_stopped() || (selects_ && !selects_(place))) return;
  const Bytes whole = CutRecords{records}.whole_batches();
  const std::uint64_t before = records_;
  give(place, whole, base_offset);
  const CutBatch batch(records, records.size() - whole.size());
  const auto given = static_cast<std::int64_t>(records_ - before);
  CutSink sink{{}, *this, place, records, base_offset < 0 ? base_offset : saturated_sum(base_offset, given)};
  batch.read(options_, scratch_, sink);
  if (unread_.cut_batches++ == 0) unread_.cut_at = place.at;
  unread_.cut_records += sink.count;
  if (!batch.remark(sink.count).empty()) ++unread_.cut_and_compressed;
}

}  // namespace kparse::analysis
