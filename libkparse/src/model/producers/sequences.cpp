// SPDX-License-Identifier: MIT
#include "model/producers/sequences.h"

#include <algorithm>

#include "kparse/api_key.h"
#include "kparse/schema.h"
#include "model/error_code.h"
#include "model/fate/fate_evidence.h"
#include "model/network/proxy_notes.h"

namespace kparse::model {
namespace {

constexpr std::size_t loss_counters = 4'096;

std::size_t hash_text(std::string_view text) noexcept { return std::hash<std::string_view>()(text); }

/// Sequence numbers wrap from the largest int32 to 0.
std::int32_t sequence_sum(std::int64_t a, std::int64_t b) noexcept {
  return static_cast<std::int32_t>((a + b) & INT32_MAX);
}
bool is_not_after(std::int64_t a, std::int64_t b) noexcept { return sequence_sum(b, -a) <= INT32_MAX / 2; }

/// After such an error, the batch's sequence numbers are free again.
bool is_final_rejection(std::int16_t code) noexcept {
  if (code == 0 || code == error_code::duplicate_sequence_number) return false;
  const auto known = std::ranges::find(errors(), code, &ErrorName::code);
  return known != errors().end() && !known->retriable;
}

}  // namespace

Sequences::Sequences(Model& model)
    : traffic_(model.part<Connections>()),
      partitions_(model.part<Partitions>()),
      producers_(model.part<Producers>()),
      notes_(model.part<ProxyNotes>()),
      senders_(model),
      in_flight_(model),
      first_attempts_(model),
      doubts_(model),
      unanswered_(model),
      stream_quota_(model.budget().rows(200'000)) {
  model.add_limit("producers of a partition", stream_quota_);
  model.add_limit("doubtful sequences of a connection", doubt_quota_);
  model.listen<&Sequences::on_granted, &Sequences::on_sent, &Sequences::on_appended>(this);
}

// A producer that nothing holds has no batch in flight.
void Sequences::expire(std::int64_t before_ns) {
  senders_.each([&](const Producer& producer, Sender& sender) {
    if (producer.holders > 0) return;
    const std::size_t removed = std::erase_if(
        sender.streams, [&](const auto& entry) { return std::min(producer.seen_ns, entry.second.at_ns) < before_ns; });
    stream_quota_.give_back(removed);
    if (removed > 0) sender.epoch = -1;  // A stream that returns does not start at 0.
  });
}

std::uint64_t Sequences::losses() const noexcept {
  return losses_.empty() ? 0 : losses_[hash_text(traffic_.connection->client_host()) % loss_counters];
}

void Sequences::count_loss() {
  const Connection& on = *traffic_.connection;
  losses_.resize(loss_counters);
  ++losses_[hash_text(on.client_host()) % loss_counters];
  if (!on.kafka) ++losses_[hash_text(without_port(on.server())) % loss_counters];  // Either side may be the client.
}

void Sequences::end_request(const ConversationInfo& /*c*/, const Request& request, const Error& error) {
  if (request.api_key == api_key::produce && (error || !request.frame.whole())) count_loss();
}

void Sequences::on_granted(const TxnResponded& response) {
  if (response.granted == nullptr || response.client == nullptr) return;
  Sender& sender = senders_[*response.granted];
  sender.epoch = response.answer.producer_epoch;
  sender.client = response.client->number;
  sender.losses = losses();
  sender.at_ns = traffic_.first.time_ns;
}

// A producer keeps counting when its topic is recreated, so a stream belongs to the topic's name.
Sequences::Stream* Sequences::stream_of(const Producer& producer, const BatchSent& sent) {
  if (sent.sequence == Sequence::none || sent.client == nullptr) return nullptr;
  Sender& sender = senders_[producer];
  const TopicRef topic = sent.partition.topic->ref();
  const auto key_of = [&sent](std::string_view form) {
    return std::tuple(sent.partition.number, hash_text(form), sent.client->number);
  };
  const auto key = key_of(topic.name.empty() ? wire_form(topic) : topic.name);
  if (const auto known = sender.streams.find(key); known != sender.streams.end()) return &known->second;
  if (auto unnamed = sender.streams.extract(key_of(wire_form(topic)))) {
    unnamed.key() = key;
    return &sender.streams.insert(std::move(unnamed)).position->second;
  }
  if (stream_quota_.take()) return &sender.streams[key];
  sender.epoch = -1;
  return nullptr;
}

void Sequences::on_sent(const BatchSent& sent) {
  if (!sent.exchange.answer_expected) emit(Stored{sent, sent.partition, sent.records, sent.bytes(), false});
  // Its producer and sequence may be wrong, so it counts as lost both for itself and for the next batch.
  const bool damaged = has_wrong_crc(sent.batch);
  if (damaged) count_loss();
  const Producer* const producer = sent.batch.magic == 2 ? producers_.of(sent) : nullptr;
  if (producer == nullptr) return;
  InFlight flight{.producer = producer,
                  .stream = stream_of(*producer, sent),
                  .key = {sent.batch.producer_epoch, {sent.batch.base_sequence, sent.batch.count}},
                  .duplicate = sent.sequence == Sequence::repeated || sent.sequence == Sequence::changed};
  if (flight.stream != nullptr) add_attempt(flight, sent);
  if (damaged) count_loss();
  if (sent.write != nullptr) in_flight_[*sent.write] = flight;
  emit(ProducerSent{sent, *producer, flight.duplicate, flight.complete && sent.sequence == Sequence::gap});
}

void Sequences::add_attempt(InFlight& flight, const BatchSent& sent) {
  std::vector<Unacknowledged>& batches = flight.stream->unacknowledged;
  auto batch = std::ranges::find(batches, flight.key, &Unacknowledged::key);
  const bool is_new = batch == batches.end();
  if (is_new) {
    if (batches.size() == remembered) batches.erase(batches.begin());
    batch = batches.insert(
        batches.end(),
        Unacknowledged{.key = flight.key, .copies = flight.duplicate ? 1U : 0U, .acknowledged = flight.duplicate});
  }
  check(flight, sent, *batch, is_new);
  flight.duplicate = batch->copies++ > 0;
  flight.order = batch->order = ++flight.stream->batches;
  batch->error = 0;
  if (is_new || !flight.duplicate || sent.sequence != Sequence::repeated) {
    batch->first = {traffic_.first, traffic_.at, traffic_.whole};
  } else if (sent.write != nullptr) {
    first_attempts_[*sent.write] = batch->first;
  }
}

void Sequences::check(InFlight& flight, const BatchSent& sent, Unacknowledged& batch, bool acknowledged) {
  constexpr std::int64_t long_pause_ns = 10'000'000'000;
  Stream& s = *flight.stream;
  const auto& [epoch, range] = flight.key;
  const Stamp& at = traffic_.first;
  const bool known = epoch == s.epoch && std::ranges::find(s.recent, range) != s.recent.end();
  const bool elsewhere = s.batches > 0 && s.connection != sent.connection.number;
  // The messages of a connection that began before the capture may be reported late.
  if (epoch < s.epoch || (elsewhere && at.time_ns < s.at_ns && !known)) return;
  const bool moved = s.server != sent.server, after_error = s.unsettled > 0;
  const bool complete = flight.complete = std::exchange(s.losses, losses()) == losses() && !moved;
  const bool repeated = sent.sequence == Sequence::repeated, freed = is_final_rejection(batch.error);
  const bool changed =
      sent.sequence == Sequence::changed && known && range.base != s.next && !freed && !(moved && acknowledged);
  const bool new_epoch = s.epoch < 0 || epoch > s.epoch, resent = !new_epoch && (repeated || changed);
  const std::int32_t expected = new_epoch ? begin_epoch(s, senders_[*flight.producer], sent, complete)
                                          : advance(s, range, known || repeated, complete);
  // The batches in between may have gone to another leader, or been lost with a connection. The broker knows.
  // A rejection frees sequence numbers, and only a response shows it.
  const bool maybe_freed = !sent.connection.server_seen && is_not_after(range.base, expected);
  const bool doubtful = resent || elsewhere || after_error || maybe_freed || at.time_ns - s.at_ns > long_pause_ns;
  if (!known) s.recent[s.next_place++ % remembered] = range;
  if (moved) s.server = sent.server;
  s.connection = sent.connection.number;
  s.at_ns = std::max(s.at_ns, at.time_ns);

  const bool damaged = has_wrong_crc(sent.batch), after_damage = std::exchange(batch.damaged, damaged);
  if (damaged) return;
  if (resent && !after_damage && (changed || may_be_written(batch.error)))
    emit(BatchResent{sent, batch.copies == 0 && !batch.written ? batch.error : std::int16_t{0}});
  if (!resent || freed) batch.expected = expected;
  if (batch.expected < 0) return;
  const OutOfSequence wrong{&sent.partition, flight.producer->id, epoch, range.base, batch.expected, at};
  if (!doubtful) {
    batch.expected = -1;
    emit(wrong);
  } else if (sent.write != nullptr) {
    doubts_[*sent.write] = {wrong, resent ? std::nullopt : std::optional(s.losses)};
  }
}

std::int32_t Sequences::begin_epoch(Stream& stream, const Sender& sender, const BatchSent& sent, bool complete) {
  if (stream.epoch < 0) {
    const bool granted = sender.epoch >= 0 && sender.client == sent.client->number;
    // A topic that has only an id may have got earlier batches by its name.
    complete = granted && sender.epoch == sent.batch.producer_epoch && sender.losses == losses() &&
               !sent.partition.topic->name.empty();
    if (granted) stream.at_ns = sender.at_ns;
  }
  stream.epoch = sent.batch.producer_epoch;
  stream.next = sequence_sum(sent.batch.base_sequence, sent.batch.count);
  stream.after_acknowledged = -1;
  stream.unsettled = 0;
  stream.recent = {};
  return complete && sent.batch.base_sequence != 0 ? 0 : -1;
}

std::int32_t Sequences::advance(Stream& stream, const Range& range, bool known, bool complete) {
  const std::int32_t expected = stream.next;
  if (known && range.base != expected) return -1;
  const bool plausible =
      range.base == expected || !complete || stream.unsettled > 0 || range.base == stream.after_acknowledged;
  const bool restarted = range.base == 0 && stream.after_acknowledged >= 0;
  const auto is_later = [&range](const Range& other) { return is_not_after(range.base, other.base); };
  if (!plausible && !restarted && stream.batches >= remembered && is_not_after(range.base, expected) &&
      std::ranges::all_of(stream.recent, is_later))
    return -1;  // A late retry.
  stream.next = sequence_sum(range.base, range.count);
  return plausible ? -1 : expected;
}

void Sequences::on_appended(const Appended& appended) {
  acknowledged_before_ = false;
  if (appended.write == nullptr) return;
  settle(appended);
  if (appended.error == 0 && appended.write->batches_seen && !acknowledged_before_)
    emit(Stored{appended, appended.partition, appended.records, appended.write->bytes, true});
}

void Sequences::settle(const Appended& appended) {
  const InFlight* const flight = in_flight_.find(*appended.write);
  if (flight == nullptr) return;
  if (const Doubt* const doubt = doubts_.find(*appended.write); doubt != nullptr && is_final_rejection(appended.error))
    emit(doubt->wrong);
  const bool rejected = !may_be_written(appended.error);
  bool other_copies = flight->duplicate;
  if (Stream* const s = flight->stream) {
    const auto batch = std::ranges::find(s->unacknowledged, flight->key, &Unacknowledged::key);
    const bool found = batch != s->unacknowledged.end();
    // A batch leaves the list when it is acknowledged, or when the list is full.
    acknowledged_before_ = found ? batch->acknowledged : s->unacknowledged.size() < remembered;
    if (appended.error != 0) s->unsettled = s->batches;
    if (flight->order > s->unsettled) s->unsettled = 0;
    if (found && appended.error == 0) {
      const auto& [epoch, range] = flight->key;
      if (epoch == s->epoch) s->after_acknowledged = sequence_sum(range.base, range.count);
      s->unacknowledged.erase(batch);
    } else if (found) {
      if (batch->order == flight->order) batch->error = appended.error;
      batch->written = batch->written || notes_.of_packet(traffic_.first).forwarded;
      if (rejected && batch->copies > 0) other_copies = --batch->copies > 0;
    }
  }
  if (rejected && !other_copies) emit(BatchRejected{appended});
  in_flight_.erase(*appended.write);
}

void Sequences::keep_doubts(const Exchange* request) {
  if (request == nullptr) return;
  for (const Write* write : partitions_.writes_of(*request)) {
    const Doubt* const doubt = doubts_.find(*write);
    if (doubt == nullptr) continue;
    std::vector<Doubt>& kept = unanswered_[*traffic_.connection];
    if (doubt_quota_.has_room(kept.size())) kept.push_back(*doubt);
  }
}

void Sequences::on_close(const ConversationInfo& /*c*/, Stamp /*at*/) {
  const Connection& on = *traffic_.connection;
  if (!on.is_ended()) return;
  for (const Exchange* request : on.outstanding.all()) keep_doubts(request);
  const std::vector<Doubt>* const doubts = unanswered_.find(on);
  if (doubts == nullptr) return;
  for (const Doubt& doubt : *doubts)
    if (doubt.losses == losses()) emit(doubt.wrong);
}

}  // namespace kparse::model
