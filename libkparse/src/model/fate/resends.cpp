// SPDX-License-Identifier: MIT
#include "model/fate/resends.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "base/wire/batch_header.h"
#include "model/fate/fate_evidence.h"

namespace kparse::model {
namespace {

std::uint64_t stream_hash(std::uint64_t so_far, std::uint64_t value) noexcept {
  const std::uint64_t product = (so_far ^ value) * 0x9e3779b97f4a7c15U;
  return product ^ (product >> 29);
}

std::uint64_t stream_hash(std::string_view text) noexcept { return std::hash<std::string_view>()(text); }

}  // namespace

IdempotentBatch::Route IdempotentBatch::Route::of(std::string_view client, std::string_view client_id,
                                                  std::string_view server) noexcept {
  return {stream_hash(client_id), static_cast<std::uint32_t>(stream_hash(client)),
          static_cast<std::uint32_t>(stream_hash(server))};
}

std::optional<IdempotentBatch> IdempotentBatch::of(const Route& route, const TopicRef& topic, std::int32_t partition,
                                                   Bytes records, std::int64_t sent_ns) noexcept {
  if (!has_batch_header(records)) return std::nullopt;
  const std::int64_t producer = batch_format::producer_id.read(records);
  const std::int64_t sequence = batch_format::base_sequence.read(records);
  if (producer < 0 || sequence < 0) return std::nullopt;
  const auto epoch = static_cast<std::uint16_t>(batch_format::producer_epoch.read(records));
  std::uint64_t stream = stream_hash(stream_hash(0, route.client_id), stream_hash(wire_form(topic)));
  stream = stream_hash(stream, static_cast<std::uint64_t>(producer));
  stream = stream_hash(stream, std::uint64_t{epoch} << 32 | static_cast<std::uint32_t>(partition));
  return IdempotentBatch{stream,
                         sequence,
                         sequence + batch_format::last_offset_delta.read(records),
                         batch_format::crc.read(records),
                         route.client,
                         route.server,
                         sent_ns};
}

void Resends::Runs::add(std::int64_t first, std::int64_t last) {
  constexpr std::size_t most_runs = 32;
  if (!runs_.empty() && runs_.back().last + 1 == first) {
    runs_.back().last = last;
    return;
  }
  const auto begin = std::ranges::lower_bound(runs_, first - 1, {}, &Run::last);
  const auto end = std::ranges::upper_bound(runs_, last + 1, {}, &Run::first);
  const Run joined = begin == end ? Run{first, last} : Run{std::min(first, begin->first), std::max(last, end[-1].last)};
  runs_.insert(runs_.erase(begin, end), joined);
  if (runs_.size() > most_runs) runs_.erase(runs_.begin());
}

bool Resends::Runs::cover(std::int64_t first, std::int64_t last) const noexcept {
  const auto run = std::ranges::lower_bound(runs_, last, {}, &Run::last);
  return run != runs_.end() && run->first <= first;
}

Resends::Stream& Resends::stream_of(const IdempotentBatch& batch) {
  if (const auto known = newer_.find(batch.stream); known != newer_.end()) return known->second;
  auto older = older_.extract(batch.stream);
  if (2 * newer_.size() >= most_streams_) {
    forgotten_ += older_.size();
    older_ = std::exchange(newer_, {});
  }
  return older ? newer_.insert(std::move(older)).position->second : newer_[batch.stream];
}

// An attempt can end long after its resend was acknowledged, as on a connection that has stalled.
bool Resends::Stream::was_overtaken(const IdempotentBatch& batch) const noexcept {
  return batch.sent_ns < displaced_ns && acknowledged.cover(batch.first_sequence, batch.last_sequence);
}

bool Resends::Stream::has_acknowledged(const IdempotentBatch& batch) const noexcept {
  const auto is_same = [&batch](const Attempt& other) {
    return other.sequence == batch.first_sequence && other.crc == batch.crc;
  };
  return std::ranges::any_of(recent, is_same) || was_overtaken(batch);
}

bool Resends::add(const IdempotentBatch& batch, std::optional<std::int16_t> error, std::int64_t base_offset) {
  if (error != 0 && !is_in_doubt(error, base_offset >= 0)) return false;
  Stream& stream = stream_of(batch);
  if (error != 0) {
    if (stream.has_acknowledged(batch) || std::ranges::count(stream.in_doubt, batch.crc) > 0) return true;
    if (stream.in_doubt.size() == remembered) stream.in_doubt.erase(stream.in_doubt.begin());
    stream.in_doubt.push_back(batch.crc);
    return false;
  }
  // With another offset, the broker has stored it twice. With other records, it has dropped them as a duplicate,
  // unless this is another cluster, or a new one that has handed out the producer id again.
  const bool may_begin = batch.first_sequence == 0;
  for (const Attempt& earlier : stream.recent) {
    if (earlier.sequence != batch.first_sequence || (earlier.offset != base_offset && base_offset >= 0)) continue;
    if (earlier.crc == batch.crc) return true;
    if (earlier.server == batch.server && (!may_begin || earlier.client == batch.client)) return true;
  }
  if (stream.was_overtaken(batch)) return true;
  if (may_begin && stream.acknowledged.cover(0, 0)) stream = {};
  const Attempt attempt{base_offset, batch.sent_ns, static_cast<std::int32_t>(batch.first_sequence),
                        batch.crc,   batch.client,  batch.server};
  stream.displaced_ns = std::max(stream.displaced_ns, std::exchange(stream.recent[stream.next], attempt).sent_ns);
  stream.next = stream.next + 1 == remembered ? 0 : stream.next + 1;
  stream.acknowledged.add(batch.first_sequence, batch.last_sequence);
  return false;
}

bool Resends::is_acknowledged(const IdempotentBatch& batch) const noexcept {
  for (const auto* const streams : {&newer_, &older_})
    if (const auto known = streams->find(batch.stream); known != streams->end())
      return known->second.has_acknowledged(batch);
  return false;
}

}  // namespace kparse::model
