// SPDX-License-Identifier: MIT
// Enters acknowledged and fetched batches in their log, and compares them with those that are there.
#include "base/wire/batch_header.h"
#include "checks/guarantees/logs.h"
#include "kparse/crc.h"
#include "model/fate/fate_evidence.h"

namespace kparse::model {
namespace {

constexpr std::int64_t max_logged_offset = INT64_MAX / 2;  ///< So that no sum overflows.

/// The batch's own checksum includes its producer epoch and sequence.
std::uint32_t fingerprint_of(const Batch& batch) noexcept {
  constexpr std::size_t sampled = 256;
  const Bytes records = batch.payload;
  if (batch.producer_id < 0) return batch.crc;
  const std::uint32_t sum = records.size() <= 2 * sampled
                                ? crc32c(records)
                                : crc32c(records.first(sampled)) * 3 + crc32c(records.last(sampled));
  return sum ^ static_cast<std::uint32_t>(batch.base_timestamp) ^ static_cast<std::uint32_t>(records.size() << 16U);
}

bool has_sound_count(const Batch& batch) noexcept {
  const std::int64_t ratio = batch.codec == Codec::none ? 1 : RecordOptions().max_ratio;
  return batch.count > 0 && batch.last_offset_delta == batch.count - 1 &&
         batch.count <= std::ssize(batch.payload) * ratio;
}

void copy_header(const Batch& from, LoggedBatch& to) noexcept {
  const bool legacy = from.magic < 2;
  to.producer_id = from.producer_id;
  to.sequence = from.base_sequence;
  to.producer_epoch = from.producer_epoch;
  to.transactional = from.transactional;
  to.control = from.control;
  to.fingerprint = fingerprint_of(from);
  to.encoding = {from.base_timestamp,
                 from.max_timestamp,
                 from.crc,
                 legacy ? 1 : std::max(from.count, 0),
                 from.partition_leader_epoch,
                 from.attributes,
                 legacy,
                 from.codec != Codec::none,
                 from.timestamp_type == TimestampType::LogAppendTime};
}

bool is_same_write(const LoggedBatch& a, const LoggedBatch& b) noexcept {
  return has_same_offsets(a, b) && a.producer_id == b.producer_id && a.sequence == b.sequence &&
         (a.producer_id >= 0 || a.fingerprint == b.fingerprint);
}

}  // namespace

// The first batches of a log show whether its server encodes batches anew. If not, checksums suffice.
void Logs::keep(Log& log, LoggedBatch& batch, Bytes bytes) {
  constexpr std::uint32_t first_produced = 256, first_fetched = 8;
  const bool wanted = log.rewritten || log.kept < (log.produced ? first_produced : first_fetched);
  if (!wanted || content_bytes_ + bytes.size() > Contents::max_total) return batch.contents.reset();
  ++log.kept;
  if (!batch.contents) batch.contents.emplace(bytes, !batch.fetched(), content_bytes_);
}

// Before format 2, only its records show the length of a compressed message.
bool Logs::measure(LoggedBatch& batch, Bytes bytes) {
  if (bytes.size() > Contents::max_total) return false;
  batch.contents.emplace(bytes, !batch.fetched(), content_bytes_);
  const auto records = batch.contents->records(scratch_);
  if (records.empty()) return false;
  batch.encoding.count = static_cast<std::int32_t>(records.size());
  if (batch.fetched()) {
    batch.base -= records.back().delta;
  } else {
    batch.end = batch.encoding.count;
  }
  return batch.base >= 0;
}

void Logs::on_sent(const BatchSent& sent) {
  Log* const log = sent.write != nullptr && sent.write->index < max_batches_ && sent.batch.position == 0
                       ? of(&sent.partition)
                       : nullptr;
  if (log == nullptr) return;
  LoggedBatch& batch = in_flight_[*sent.write];
  const bool again = batch.end > 0;
  copy_header(sent.batch, batch);
  batch.end = batch.encoding.count;
  const bool alone =
      !batch.encoding.legacy && field_.size() == log_overhead + static_cast<std::size_t>(sent.batch.batch_length);
  const bool sound = alone ? has_sound_count(sent.batch) : measure(batch, field_);
  if (again || !sound || sent.batch.draft || has_wrong_crc(sent.batch)) return in_flight_.erase(*sent.write);
  batch.encoding.legacy = !alone;
  batch.is_new = batch.producer_id < 0;
  log->produced = true;
  keep(*log, batch, field_);
  emit(BatchOffered{{*log, batch}, sent});
}

// Appended lacks the log append time, so on_produce_answered() continues.
void Logs::on_appended(const Appended& appended) {
  appended_ = &appended.partition;
  write_ = appended.write;
  if (history_.awaits_ids() && appended.error == 0) confirm_id(appended.partition);
}

void Logs::on_produce_answered(const ProduceAnswered& answer) {
  const Write* const write = std::exchange(write_, nullptr);
  if (write == nullptr || traffic_.connection->info->proxy_leg) return;
  LoggedBatch* const batch = in_flight_.find(*write);
  Log* const log = batch != nullptr ? of(appended_) : nullptr;
  if (answer.error != 0) {
    if (log != nullptr) emit(BatchFailed{{*log, *batch}, answer.error, history_.here()});
  } else if (log == nullptr || answer.base_offset < 0 || answer.base_offset > max_logged_offset) {
    const auto records = static_cast<std::uint64_t>(write->may_be_resent || write->undercounted ? 0 : write->records);
    const bool no_room = log_count_ >= max_logs_ || write->index >= max_batches_;
    if (no_room || batch != nullptr) history_.records.acknowledged += records;
    if (no_room) history_.records.forgotten += records;
  } else {
    if (log->server != traffic_.connection->to) {
      begin_term(*log);
      log->server = traffic_.connection->to;
    }
    batch->seen_to = batch->base = answer.base_offset;
    batch->end += batch->base;
    batch->acknowledged_at = history_.here();
    batch->append_time = answer.log_append_time;
    batch->replicated = traffic_.exchange->acks == -1;
    place_acknowledged(*log, *batch);
    trim(*log, max_batches_);
  }
  in_flight_.erase(*write);
}

void Logs::on_no_response(const NoResponse& missing) {
  for (const Write* write : partitions_.writes_of(missing.exchange)) {
    LoggedBatch* const batch = in_flight_.find(*write);
    const auto* const log = batch != nullptr ? by_partition_.find(*write->partition) : nullptr;
    if (log != nullptr && missing.sure) emit(BatchFailed{{**log, *batch}, 0, missing.exchange.first});
  }
}

void Logs::check_append(Log& log, const LoggedBatch& batch) {
  const auto fails = [&](const SeenOffset end, bool written = false) {
    if (batch.base >= end.offset || !history_.precedes(end.at)) return false;
    go_back(log, batch.base,
            {.guarantee = &log_guarantee::append_order,
             .claim = "acknowledges a new batch at " + batch.offsets(),
             .evidence = end.at,
             .fact = written ? phrase("had acknowledged offset ", end.offset - 1)
                             : phrase("had shown that the log ends at or after ", end.offset)});
    return true;
  };
  if (!fails(log.written.highest(), true) && !fails(log.committed.highest()) && !fails(log.bounds.stable.newest))
    fails(log.bounds.epoch_end.newest);
}

// A former leader may still take writes with acks=1. Either they or the new leader's are lost, so only the offsets that
// both have used count.
bool Logs::competes(Log& log, const LoggedBatch& batch) {
  if (batch.base == 0 || batch.base >= log.written.highest().offset) return false;
  const LoggedBatch* rival = nullptr;
  std::int64_t lost = 0;
  for (auto place = log.batches.upper_bound(batch.base); place != log.batches.end() && place->second.base < batch.end;
       ++place) {
    LoggedBatch& known = place->second;
    if (known.term == log.term || !known.acknowledged()) continue;
    if (rival == nullptr && is_leader(log) && !known.replicated && !known.fetched() && !known.disputed) return false;
    lost += std::min(known.end, batch.end) - std::max(known.base, batch.base);
    known.disputed = true;
    rival = &known;
  }
  if (rival == nullptr) return false;
  report(log, {.guarantee = &log_guarantee::durable_write,
               .claim = "acknowledges a batch at " + batch.offsets(),
               .evidence = rival->at(),
               .fact = "had acknowledged another at " + rival->offsets(),
               .remark = "One of them is lost, as acks=1 allows when the leader changes.",
               .lost = lost});
  return true;
}

void Logs::place_acknowledged(Log& log, LoggedBatch& batch) {
  const LoggedBatch* const twin = log.at(batch.base);
  if (twin != nullptr && twin->acknowledged() && is_same_write(*twin, batch)) return;
  // Another server has acknowledged these offsets while this one had the request: it has forwarded it.
  if (twin != nullptr && twin->acknowledged() && twin->term != log.term && has_same_offsets(*twin, batch) &&
      twin->encoding.first_time == batch.encoding.first_time && !history_.precedes(twin->at())) {
    log.relayed = true;
    return;
  }
  history_.records.acknowledged += static_cast<std::uint64_t>(batch.end - batch.base);
  if (!batch.replicated && competes(log, batch)) return;
  const bool leads =
      batch.replicated || is_leader(log) || log.term == 0 || log.written.highest().at.time_ns >= log.term_ns;
  if (leads && batch.is_new && (twin == nullptr || !is_same_write(*twin, batch))) check_append(log, batch);

  for (auto place = log.batches.upper_bound(batch.base);
       place != log.batches.end() && place->second.base < batch.end;) {
    LoggedBatch& known = place->second;
    if (known.acknowledged()) {
      go_back(log, batch.base,
              {.guarantee = &log_guarantee::append_order,
               .claim = "acknowledges a batch at " + batch.offsets(),
               .evidence = known.at(),
               .fact = "had acknowledged another at " + known.offsets()});
      break;
    }
    const Comparison result = match(log, known, batch);
    if (result.differing > 0 && dispute(log, known, batch, result)) break;
    if (result.differing == 0 && has_same_offsets(known, batch)) {
      batch.encoding = known.encoding;
      batch.fetched_at = known.fetched_at;
      batch.read_committed_at = known.read_committed_at;
      batch.listed_as_aborted = known.listed_as_aborted;
    }
    batch.disputed = batch.disputed || known.disputed;
    place = erase(log, place);
  }
  Origin origin = traffic_.origin();
  origin.at = history_.here();
  if (batch.base >= log.written.highest().offset) log.written.follow(origin, *traffic_.exchange, batch.base, batch.end);
  if (batch.replicated) log.bounds.replicated.raise(batch.end, origin.at);
  insert(log, batch, false);
}

void Logs::insert(Log& log, LoggedBatch& batch, bool by_fetch) {
  batch.term = log.term;
  const std::int64_t end = batch.end;
  LoggedBatch& placed = log.batches.emplace_hint(log.batches.end(), end, std::move(batch))->second;
  ++batch_count_;
  emit(BatchPlaced{{log, placed}, by_fetch});
}

// Compares the two, and counts the acknowledged records that are seen again.
Comparison Logs::match(Log& log, LoggedBatch& known, LoggedBatch& batch) {
  const std::int64_t from = std::max(known.base, batch.base), to = std::min(known.end, batch.end);
  Comparison result{.same = std::min<std::int64_t>({to - from, known.encoding.count, batch.encoding.count})};
  if (!traffic_.connection->info->redacted && !log.relayed) {
    if (is_verbatim(known, batch)) {
      result.decided = log.verbatim = true;
    } else {
      result = compare(log, known, batch, scratch_);
      log.rewritten = log.rewritten || result.differing == 0;
    }
  }
  const bool survives = known.producer_id == batch.producer_id && known.producer_epoch == batch.producer_epoch &&
                        (known.producer_id >= 0 ? known.base - known.sequence == batch.base - batch.sequence
                                                : result.decided && result.same > 0);
  if (survives && (log.survived_in != history_.here() || known.at().time_ns < log.survived_since.time_ns)) {
    log.survived_in = history_.here();
    log.survived_since = known.at();
    if (history_.has_pending()) history_.rule_out_recreation(log.partition, known.at());
  }
  if (known.skipped > 0 && result.same == known.end - known.base)
    history_.records.lost -=
        std::min(history_.records.lost, static_cast<std::uint64_t>(std::exchange(known.skipped, 0)));
  LoggedBatch& written = known.acknowledged() ? known : batch;
  if (!written.acknowledged() || written.seen_to >= to) return result;
  const auto fresh = static_cast<std::uint64_t>(
      std::max<std::int64_t>(0, result.same - std::max<std::int64_t>(0, written.seen_to - from)));
  history_.records.seen_again += fresh;
  if (!result.decided) history_.records.uncompared += fresh;
  written.seen_to = to;
  return result;
}

// Returns whether the log has gone back, so that `known` is gone.
bool Logs::dispute(Log& log, LoggedBatch& known, const LoggedBatch& batch, const Comparison& result) {
  const bool written = known.acknowledged() || batch.acknowledged();
  // Two servers that deliver different records at the same moment are the two sides of a proxy.
  log.relayed = log.relayed || (!written && !is_bound(log) && !history_.precedes(known.at()));
  if (log.relayed) return false;
  Violation violation{
      .guarantee = &log_guarantee::same_records,
      .claim = phrase(batch.fetched() ? "delivers " : "acknowledges ", result.difference, " at offset ", result.offset),
      .evidence = known.at(),
      .fact = phrase("had ", known.verb(), " a different record there"),
      .changed = written && !known.disputed ? result.differing : 0};
  const std::int32_t epoch = known.fetched() ? known.encoding.leader_epoch : log.leader_epoch;
  const bool has_epochs = batch.fetched() && epoch >= 0 && batch.encoding.leader_epoch >= 0;
  const bool new_epoch = has_epochs && batch.encoding.leader_epoch > epoch;
  if (new_epoch) begin_term(log);
  // Another leader has other records. A difference in a detail is the server's own doing.
  if (known.term != log.term && (result.same == 0 || new_epoch) && result.difference != "other headers") {
    if (new_epoch || batch.acknowledged() || result.offset == 0) {
      go_back(log, result.offset, std::move(violation));
      return true;
    }
    violation.guarantee = &log_guarantee::durable_write;
    violation.lost = std::exchange(violation.changed, 0);
  }
  known.disputed = true;
  report(log, std::move(violation));
  return false;
}

// Returns Comparison::absent.
std::int64_t Logs::place_fetched(Log& log, LoggedBatch& batch, Bytes bytes) {
  std::int64_t absent = -1;
  int visited = 0;
  for (auto place = log.batches.upper_bound(batch.base);
       place != log.batches.end() && place->second.base < batch.end && visited++ < max_visited; ++place) {
    LoggedBatch& known = place->second;
    if (known.contents && !batch.contents && !is_verbatim(known, batch) && bytes.size() <= Contents::max_total)
      batch.contents.emplace(bytes, false, content_bytes_);
    const Comparison result = match(log, known, batch);
    if (result.differing > 0 && dispute(log, known, batch, result)) return -1;
    if (absent < 0) absent = result.absent;
    if (result.differing > 0 || !has_same_offsets(known, batch) || batch.encoding.legacy) continue;
    const std::int32_t epoch = known.encoding.leader_epoch;
    if (known.fetched() && known.term == log.term && epoch >= 0 && epoch != batch.encoding.leader_epoch)
      report(log, log_guarantee::epoch_order,
             phrase("gives ", batch.offsets(), " the leader epoch ", batch.encoding.leader_epoch), known.fetched_at,
             phrase("had ", epoch, " there"));
    if (known.fetched()) continue;
    known.encoding = batch.encoding;
    known.fetched_at = batch.fetched_at;
    emit(BatchPlaced{{log, known}, true});
  }
  if (visited > 0) return absent;
  keep(log, batch, bytes);
  insert(log, batch, true);
  return -1;
}

void Logs::on_batch(const BatchSeen& seen) {
  if (seen.via != Via::fetch && seen.via != Via::share_fetch) return;
  const Batch& header = seen.batch;
  const bool continues = header.position > 0 && !fields_.empty() && fields_.back().partition->number == seen.partition;
  const Partition* const partition = partitions_.of(seen.topic, seen.partition);
  Log* const log = of(partition);
  if (log == nullptr) return;
  if (!continues || fields_.back().partition != partition)
    fields_.push_back({partition, ranges_.size(), ranges_.size(), header.position == 0});
  Field& part = fields_.back();
  const std::size_t size = log_overhead + static_cast<std::uint32_t>(header.batch_length);
  part.complete = part.complete && header.base_offset >= 0 && header.base_offset <= max_logged_offset &&
                  header.last_offset_delta >= 0 && !header.draft && header.position + size <= field_.size();
  if (has_wrong_crc(header)) part.complete = false;
  if (!part.complete) return;
  const Bytes bytes = field_.subspan(header.position, size);
  LoggedBatch batch;
  copy_header(header, batch);
  batch.base = header.base_offset;
  batch.end = batch.base + 1 + (batch.encoding.legacy ? 0 : header.last_offset_delta);
  batch.marker = seen.control_type;
  batch.fetched_at = history_.here();
  if (batch.encoding.legacy && batch.encoding.compressed) part.complete = log->produced && measure(batch, bytes);
  // KP-RESPONSE-IMPOSSIBLE checks the order within one Fetch response.
  if (seen.via == Via::fetch && part.end > part.begin && batch.base < ranges_.back().end) part.complete = false;
  if (!part.complete) return;
  ranges_.push_back({batch.base, batch.end, -1, batch.encoding.count == batch.end - batch.base});
  ++part.end;
  ranges_.back().absent = place_fetched(*log, batch, bytes);
  trim(*log, max_batches_ + max_batches_ / 4);  // The checks of this response need its batches.
}

// All batches of a response come before its partitions, and in the same order.
void Logs::on_fetched(const Fetched& fetched) {
  std::span<const FetchedRange> batches;
  if (next_field_ < fields_.size() && fields_[next_field_].partition == &fetched.partition) {
    const Field& part = fields_[next_field_++];
    batches = std::span(ranges_).subspan(part.begin, part.end - part.begin);
  }
  // The response to a follower shows the id too.
  if (history_.awaits_ids() && fetched.result.error == 0) confirm_id(fetched.partition);
  Log* const log = fetched.result.preferred_read_replica < 0 ? of(&fetched.partition) : nullptr;
  if (log == nullptr) return;
  // A request that the capture lacks may have moved the offsets of the session.
  const bool certain = !fetched.connection.lost[static_cast<int>(Side::client)];
  emit(LogFetched{*log, fetched.result, batches, certain ? fetched.result.asked_offset : -1,
                  fetched.exchange->read_committed});
  trim(*log, max_batches_);
}

}  // namespace kparse::model
