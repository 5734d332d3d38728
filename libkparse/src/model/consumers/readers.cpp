// SPDX-License-Identifier: MIT
#include "model/consumers/readers.h"

#include <algorithm>
#include <utility>

#include "base/support/saturate.h"
#include "kparse/api_key.h"
#include "model/error_code.h"

namespace kparse::model {

Registry& Reader::registry(Model& model) { return model.part<Readers>().readers_; }

Readers::Readers(Model& model)
    : traffic_(model.part<Connections>()),
      topics_(model.part<Topics>()),
      partitions_(model.part<Partitions>()),
      at_server_(model, Scope::server, "clients that fetch from a server"),
      in_cluster_(model, Scope::cluster, "consumers"),
      fetchers_(model),
      lookups_(model),
      progress_(model, "readers of partitions", 300'000),
      out_of_range_(model, "offsets out of range") {
  model.add_limit("a Fetch request's partitions", listed_quota_);
  model.listen<&Readers::on_fetched, &Readers::join>(this);
}

const Reader* Readers::find(const TopicRef& topic, std::int32_t number) {
  const Partition* const partition = partitions_.of(topic, number);
  const Progress* const progress = partition != nullptr ? progress_.find(*partition, fetcher().instance) : nullptr;
  return progress != nullptr ? progress->reader.get() : nullptr;
}

Readers::Fetcher& Readers::fetcher() {
  Fetcher& from = fetchers_[*traffic_.connection];
  if (from.instance == 0) {
    from.instance = at_server_.of(*traffic_.connection);
    from.session = from.epoch = ++epochs_;
  }
  return from;
}

Readers::Progress* Readers::progress_of(const Partition& partition, const Fetcher& from) {
  Progress* const progress = progress_.get(partition, from.instance);
  if (progress == nullptr || !progress->reader) ++added_;
  if (progress == nullptr) return nullptr;
  if (!progress->reader) {
    progress->reader = {readers_.add(), Remove{&readers_}};
    progress->reader->partition = &partition;
    progress->reader->server = traffic_.connection->to;
  }
  // With --from, a response may come before the first request that names the client.
  if (progress->reader->client == nullptr) progress->reader->client = traffic_.connection->from;
  progress->reader->seen_ns = traffic_.now.time_ns;
  return progress;
}

// Nothing expires in a capture file, where short-lived consumers would otherwise fill the table.
void Readers::remove_disconnected() {
  progress_.erase_if([this](const Progress& progress) {
    return progress.reader->seen_ns < removed_ns_ && traffic_.find(progress.reader->connection) == nullptr;
  });
  removed_ns_ = traffic_.now.time_ns;
  added_ = 0;
}

void Readers::join(const PartitionsJoined& partitions) {
  progress_.each(partitions.kept, [&](const Progress& progress) { progress.reader->partition = &partitions.kept; });
}

void Readers::begin_request(const ConversationInfo& /*c*/, const Request& request) {
  if (request.api_key == api_key::fetch && (!request.known || !request.header_whole)) fetcher().limits = {};
  if (request.api_key != api_key::list_offsets && request.api_key != api_key::offset_fetch) return;
  if (const Client* const client = traffic_.connection->from) lookups_[*client] = traffic_.first.time_ns;
  if (request.api_key == api_key::list_offsets && !fetcher().answered) fetcher().starts_anew = true;
}

void Readers::on_fetch_asked(const FetchAsked& fetch) {
  if (added_ > progress_.limit() / 4) remove_disconnected();
  listed_quota_.leave_out(fetch.left_out);
  Fetcher& from = fetcher();
  from.consumer = fetch.replica_id < 0;
  from.min_bytes = fetch.min_bytes;
  from.max_wait_ms = fetch.max_wait_ms;
  if (fetch.session_epoch <= 0) from.limits = {.epoch = from.session = ++epochs_};
  if (!fetch.whole || fetch.left_out > 0) from.limits = {};
  // Consumers that are connected at the same time must be told apart before one of them gets an error.
  if (from.consumer && !out_of_range_.empty()) in_cluster_.of(*traffic_.connection);

  for (const FetchTarget& target : fetch.named) request(fetch, target, from);
  for (const PartitionRef& forgotten : fetch.forgotten) {
    const Partition* const partition = partitions_.of(forgotten.topic, forgotten.partition);
    Progress* const progress = partition != nullptr ? progress_.find(*partition, from.instance) : nullptr;
    if (progress == nullptr) continue;
    progress->times = progress->reader->session = 0;
    if (fetch.session_epoch > 0) take_from_limits(*progress, from.limits);
  }

  // The broker lowers min_bytes to max_bytes (KafkaApis.handleFetchRequest).
  const std::int32_t min_bytes = fetch.max_bytes < 0 ? fetch.min_bytes : std::min(fetch.min_bytes, fetch.max_bytes);
  const Limits& limits = from.limits;
  if (limits.epoch != 0 && limits.partitions > 0 && limits.bytes >= 0 && limits.bytes < min_bytes)
    emit(MinBytesUnreachable{traffic_.origin(), min_bytes, limits.bytes});
  if (fetch.session_epoch < 0) from.limits = {};
}

void Readers::take_from_limits(Progress& progress, Limits& limits) noexcept {
  if (std::exchange(progress.limits_epoch, 0) != limits.epoch) return;
  --limits.partitions;
  limits.bytes -= progress.reader->max_bytes;
}

void Readers::request(const FetchAsked& fetch, const FetchTarget& target, Fetcher& from) {
  const Partition* const partition = partitions_.of(target.topic, target.partition);
  Progress* const progress = partition != nullptr ? progress_of(*partition, from) : nullptr;
  if (progress == nullptr) {
    from.limits = {};
    return;
  }
  take_from_limits(*progress, from.limits);
  progress->limits_epoch = from.limits.epoch;
  ++from.limits.partitions;
  from.limits.bytes += target.max_bytes;

  Reader& reader = *progress->reader;
  reader.follower = !from.consumer;
  reader.max_bytes = target.max_bytes;
  reader.connection = traffic_.connection->number;
  reader.serial = fetch.serial;
  if (std::exchange(reader.position, target.offset) != target.offset) reader.moved_ns = traffic_.now.time_ns;

  // A client that seeks back has asked for the next offset in between.
  if (target.offset != progress->offset) progress->times = 0;
  if (progress->epoch == from.epoch && target.offset > progress->next) check_skip(*progress);
  if (from.consumer && !out_of_range_.empty()) check_reset(reader);
}

void Readers::check_skip(const Progress& progress) {
  const Reader& reader = *progress.reader;
  // Some clients step over one offset when a response is empty.
  if (progress.empty && reader.position - 1 == progress.next) return;
  // The response to an earlier request may have the records.
  const auto earlier = traffic_.connection->outstanding.all();
  constexpr std::size_t max_searched = 256;
  if (earlier.size() > max_searched) return;
  const auto oldest = std::ranges::find(earlier, api_key::fetch, &Exchange::api_key);
  if (oldest != earlier.end() && *oldest != traffic_.exchange) return;
  const Origin origin = traffic_.origin();
  const std::int64_t* const lookup = origin.client != nullptr ? lookups_.find(*origin.client) : nullptr;
  if (origin.client == nullptr || (lookup != nullptr && *lookup >= progress.requested_ns)) return;
  emit(OffsetsSkipped{origin, reader, progress.next, reader.position, progress.high_watermark,
                      traffic_.first.time_ns - progress.answered_ns});
}

void Readers::check_reset(const Reader& reader) {
  const std::uint64_t instance = in_cluster_.of(*traffic_.connection);
  const OutOfRange* const error = out_of_range_.find(*reader.partition, instance);
  if (error == nullptr) return;
  if (reader.position >= 0 && reader.position != error->offset)
    emit(PositionReset{traffic_.origin(), reader, error->offset, reader.position,
                       traffic_.first.time_ns - error->time_ns});
  out_of_range_.erase(*reader.partition, instance);
}

void Readers::begin_response(const ConversationInfo& /*c*/, const Response& response) {
  requested_ns_ = response.request_first.time_ns;
  serial_ = response.serial;
  answered_ = response.frame.last;
  batches_.clear();
  headers_.clear();
  next_batches_ = 0;
  read_committed_ = traffic_.exchange != nullptr && traffic_.exchange->read_committed;
  empty_ = false;
}

void Readers::on_batch(const BatchSeen& seen) {
  if (seen.via != Via::fetch || seen.batch.base_offset < 0) return;
  // Before format 2, a compressed message has the offset of its last record.
  const std::int64_t delta = seen.batch.magic < 2 ? 0 : std::max(seen.batch.last_offset_delta, 0);
  const std::int64_t last = saturated_sum(seen.batch.base_offset, delta);
  if (!batches_.empty() && batches_.back().partition == seen.partition &&
      batches_.back().topic == topics_.of(seen.topic)) {
    batches_.back().last = std::max(batches_.back().last, last);
  } else if (const Partition* const partition = partitions_.of(seen.topic, seen.partition)) {
    batches_.push_back({partition->topic, seen.partition, last, last, seen.batch.base_offset, seen.batch.max_timestamp,
                        headers_.size(), headers_.size()});
  } else {
    return;
  }
  if (traffic_.purpose != Purpose::application) return;
  const Batch& batch = seen.batch;
  batches_.back().leader_epoch = std::max(batches_.back().leader_epoch, batch.partition_leader_epoch);
  const bool wrapper = batch.magic < 2 && batch.codec != Codec::none;
  headers_.push_back({wrapper ? -1 : batch.base_offset, last, batch.transactional ? batch.producer_id : -1,
                      batch.magic < 2 ? 1 : batch.count, batch.control});
  ++batches_.back().end;
}

// All batches of a response come before its partitions, and in the same order.
const Readers::Batches* Readers::batches_of(const Partition& partition) noexcept {
  if (next_batches_ == batches_.size()) return nullptr;
  const Batches& next = batches_[next_batches_];
  return next.topic == partition.topic && next.partition == partition.number ? &batches_[next_batches_++] : nullptr;
}

void Readers::on_fetch_answered(const FetchAnswered& fetch) {
  to_consumer_ = fetch.asked_known && fetch.replica_id < 0;
  empty_ = to_consumer_ && fetch.error == 0;
  Fetcher& from = fetcher();
  const bool opens = fetch.asked_known && fetch.asked_session_epoch == 0 && fetch.error == 0 && fetch.session_id != 0;
  const bool adds =
      opens && fetch.asked_session_id == 0 && (from.sessions_opened == 0 || fetch.session_id != from.session_id);
  from.sessions_opened = adds ? from.sessions_opened + 1 : 0;
  from.session_id = fetch.session_id;
  if (opens || fetch.error != 0) emit(FetchSessionChanged{traffic_.origin(), fetch, from.sessions_opened});
}

void Readers::on_fetched(const Fetched& fetched) {
  const PartitionFetched& result = fetched.result;
  const Batches* const batches = batches_of(fetched.partition);
  if (result.record_bytes > 0 || result.preferred_read_replica >= 0) empty_ = false;
  if (batches != nullptr && batches->first < result.asked_offset)
    emit(EarlierBatchFetched{fetched, result, batches->first});
  if (result.error == error_code::offset_out_of_range && to_consumer_ && result.asked_offset >= 0) {
    if (OutOfRange* const error = out_of_range_.get(fetched.partition, in_cluster_.of(fetched.connection)))
      *error = {result.asked_offset, answered_.time_ns};
  }

  Fetcher& from = fetcher();
  from.answered = true;
  Progress* const progress = progress_of(fetched.partition, from);
  if (progress == nullptr) return;
  progress->reader->follower = !from.consumer;
  serve(*progress, fetched, batches, from);
  const bool served = result.error == 0 && result.asked_offset >= 0;
  // A response that is cut may never have reached the client, which then has to ask again.
  const bool has_records = served && batches != nullptr && batches->last >= result.asked_offset && traffic_.whole;
  if (has_records) {
    count_repeats(*progress, fetched, *batches, from);
  } else {
    progress->times = 0;
  }
  const std::int64_t after_records = batches != nullptr ? saturated_sum(batches->last, 1) : 0;
  progress->epoch = served && to_consumer_ && result.preferred_read_replica < 0 ? from.epoch : 0;
  progress->connection = fetched.connection.number;
  progress->offset = result.asked_offset;
  progress->next = std::max({result.asked_offset, after_records, result.log_start_offset});
  progress->high_watermark = result.high_watermark;
  progress->requested_ns = requested_ns_;
  progress->answered_ns = answered_.time_ns;
  progress->empty = result.record_bytes == 0;
}

void Readers::serve(Progress& progress, const Fetched& fetched, const Batches* batches, const Fetcher& from) {
  const PartitionFetched& result = fetched.result;
  Reader& reader = *progress.reader;
  const bool unbroken = std::exchange(reader.session, 0) == from.session;
  if (result.error != 0) return;
  if (batches != nullptr) reader.batch_epoch = std::max(reader.batch_epoch, batches->leader_epoch);
  const bool stable = read_committed_ && result.last_stable_offset >= 0;
  const std::int64_t previous_end =
      std::exchange(reader.end, stable ? result.last_stable_offset : result.high_watermark);
  reader.held = reader.end < result.high_watermark;
  const bool named = reader.connection == fetched.connection.number && reader.serial >= serial_ && reader.position >= 0;
  // A session that began before the capture has positions that no captured request names.
  std::int64_t position = result.asked_offset;
  if (position < 0 && batches != nullptr) position = batches->base;
  if (position < 0 && result.record_bytes == 0) position = unbroken ? reader.next : reader.end;
  if (position < 0 || result.preferred_read_replica >= 0 || fetched.exchange == nullptr) return;
  const std::int64_t next = batches != nullptr ? std::max(position, saturated_sum(batches->last, 1)) : position;

  // Below the end of a log that has gone back, the same offsets hold other records.
  if (position < progress.furthest &&
      (result.high_watermark < progress.high_watermark || !continues(progress, fetched, from)))
    progress.furthest = -1;
  const std::int64_t repeated = position < progress.furthest ? std::min(next, progress.furthest) - position : 0;
  Delivery delivery{next - position, next - position - repeated};
  if (batches != nullptr && batches->end > batches->begin)
    delivery = count_delivery(std::span(headers_).subspan(batches->begin, batches->end - batches->begin),
                              result.aborted, position, progress.furthest);
  if (next > position && traffic_.whole) progress.furthest = std::max(progress.furthest, next);

  std::int64_t pause_ns = -1;
  if (!named && from.responded.packet != 0) {
    pause_ns = std::max<std::int64_t>(0, requested_ns_ - from.responded.time_ns);
  } else if (previous_end >= 0 && position >= previous_end) {
    pause_ns = std::max<std::int64_t>(0, requested_ns_ - progress.answered_ns);
  }
  const bool rewound = repeated > 0 && position < reader.next;
  reader.next = next;
  reader.session = from.session;
  if (reader.position < 0) reader.connection = fetched.connection.number;
  emit(ReaderServed{fetched, reader, result, position, next, previous_end, batches != nullptr ? batches->timestamp : -1,
                    pause_ns, repeated, rewound, named, delivery});
}

std::optional<Readers::Confirmation> Readers::confirmation_of(const Reader& reader) const noexcept {
  const Connection* const on = traffic_.find(reader.connection);
  const Fetcher* const from = on != nullptr ? fetchers_.find(*on) : nullptr;
  if (from == nullptr || from->session != reader.session) return std::nullopt;
  return Confirmation{from->responded, from->empty > 0};
}

bool Readers::continues(const Progress& progress, const Fetched& fetched, const Fetcher& from) const noexcept {
  // A request that was sent before the previous response cannot have asked for anything else.
  if (requested_ns_ < progress.answered_ns) return false;
  // A program that runs several times starts at 0 each time, or looks up where to start.
  return progress.connection == fetched.connection.number || (fetched.result.asked_offset > 0 && !from.starts_anew);
}

void Readers::count_repeats(Progress& progress, const Fetched& fetched, const Batches& batches, const Fetcher& from) {
  if (progress.offset != fetched.result.asked_offset || !continues(progress, fetched, from)) progress.times = 0;
  if (++progress.times == 1) {
    progress.since = answered_;
    return;
  }
  const Reader& reader = *progress.reader;
  emit(FetchRepeated{fetched, reader, fetched.result, reader.end, progress.times, progress.since, answered_,
                     std::span(headers_).subspan(batches.begin, batches.end - batches.begin)});
}

void Readers::end_response(const ConversationInfo& /*c*/, const Response& response, const Error& error) {
  const bool complete = !error && traffic_.whole && response.matched;
  if (!complete) lose_track();
  if (!response.matched || response.api_key != api_key::fetch) return;
  Fetcher& from = fetcher();
  const Outcome& outcome = traffic_.outcome;
  from.responded = traffic_.now;
  const bool empty = complete && empty_ && outcome.error == 0 && outcome.throttle_ms == 0;
  from.empty = empty ? from.empty + 1 : 0;
  if (empty && from.consumer && response.timed())
    emit(NothingFetched{traffic_.origin(), from.empty, from.min_bytes, from.max_wait_ms, response.request_first,
                        response.latency_ns});
}

void Readers::lose_track() noexcept {
  if (Fetcher* const from = fetchers_.find(*traffic_.connection)) from->session = from->epoch = ++epochs_;
}

void Readers::on_unanswered(const ConversationInfo& /*c*/, std::uint64_t /*serial*/) { lose_track(); }

void Readers::on_gap(const ConversationInfo& /*c*/, const Gap& gap) {
  lose_track();
  Fetcher* const from = fetchers_.find(*traffic_.connection);
  if (from != nullptr && gap.from == Side::client) from->limits = {};
}

}  // namespace kparse::model
