// SPDX-License-Identifier: MIT
#include "analysis/trace/delay_join.h"

#include <algorithm>

#include "analysis/trace/origin.h"
#include "base/support/saturate.h"

namespace kparse::analysis::trace {
namespace {

constexpr std::size_t ranges_kept_per_consumer = 8;
constexpr std::uint32_t reader_mask = 0x7fffffff;

}  // namespace

void DelayJoin::Hull::add(const Hull& other) noexcept {
  from = std::min(from, other.from);
  to = std::max(to, other.to);
}

std::uint64_t DelayJoin::Hull::overlap(const Hull& other) const noexcept {
  const std::int64_t first = std::max(from, other.from);
  const std::int64_t last = std::min(to, other.to);
  return first <= last ? offsets_in(first, last) : 0;
}

DelayJoin::Partition* DelayJoin::partition_of(const PartitionKey& key) {
  if (const auto known = partitions_.find(key); known != partitions_.end()) return &known->second;
  return partitions_.size() < limits_.partitions ? &partitions_[key] : nullptr;
}

void DelayJoin::add_produced(const PartitionKey& key, const Range& r) {
  Partition* const p = partition_of(key);
  if (p == nullptr) {
    without_partition_ += offsets_in(r.from, r.to);
    return;
  }
  p->produced.push_back({r.from, r.to, r.time_ns, r.broker, produced_serial_++, 0, r.timed});
  p->all_produced.add({r.from, r.to});
  ++held_;
}

void DelayJoin::add_fetched(const PartitionKey& key, const Range& r, std::uint32_t reader) {
  Partition* const p = partition_of(key);
  if (p == nullptr) {
    without_partition_ += offsets_in(r.from, r.to);
    return;
  }
  p->fetched.push_back({r.from, r.to, r.time_ns, r.broker, fetched_serial_++, reader & reader_mask, r.timed});
  ++held_;
}

// A topic is often produced to by name and fetched by id.
void DelayJoin::merge_aliases(const TopicLabels& topics) {
  for (auto next = partitions_.begin(); next != partitions_.end();) {
    const auto entry = next++;
    const auto& [key, alias] = *entry;
    if (topics.same(key) == key) continue;
    Partition& p = partitions_[topics.same(key)];
    p.produced.insert(p.produced.end(), alias.produced.begin(), alias.produced.end());
    const auto middle = p.fetched.insert(p.fetched.end(), alias.fetched.begin(), alias.fetched.end());
    std::inplace_merge(p.fetched.begin(), middle, p.fetched.end(), [this](const Entry& a, const Entry& b) {
      return fetched_serial_ - a.serial > fetched_serial_ - b.serial;
    });
    for (const auto& [actor, offsets] : alias.received) {
      if (p.received.contains(actor)) --offset_sets_;
      p.received[actor].merge(offsets);
    }
    p.all_produced.add(alias.all_produced);
    p.forgotten.add(alias.forgotten);
    p.premature.add(alias.premature);
    p.premature_records += alias.premature_records;
    partitions_.erase(entry);
  }
}

void DelayJoin::note_unmatched(Partition& p, const Hull& offsets) {
  outside_window_ += p.forgotten.overlap(offsets);
  if (finishing_ || offsets.to <= p.all_produced.to) return;
  p.premature.add(offsets);
  p.premature_records += offsets_in(offsets.from, offsets.to);
}

void DelayJoin::measure(Partition& p, const Entry& fetched, Hull offsets, Delay& row) {
  row.records += offsets_in(offsets.from, offsets.to);
  const auto sighting = [](const Entry& e) { return Sighting{.broker = e.broker, .time_ns = e.time_ns}; };
  auto next = std::ranges::upper_bound(p.produced, offsets.from, {}, &Entry::from);
  for (;;) {
    const Entry* origin = nullptr;
    const auto searched = std::min(p.overlapping ? max_origins : 1, next - p.produced.begin());
    for (const Entry& batch : std::span(next - searched, next)) {
      if (batch.to < offsets.from) continue;
      if (origin == nullptr || is_likelier_origin(sighting(batch), sighting(*origin), sighting(fetched)))
        origin = &batch;
    }
    std::int64_t last = next == p.produced.end() ? offsets.to : std::min(offsets.to, next->from - 1);
    if (origin == nullptr) {
      note_unmatched(p, {offsets.from, last});
    } else {
      last = std::min(last, origin->to);
      const std::uint64_t records = offsets_in(offsets.from, last);
      row.matched += records;
      if (fetched.timed && origin->timed) row.ns.add(fetched.time_ns - origin->time_ns, records);
    }
    if (last == offsets.to) return;
    offsets.from = last + 1;
    while (next != p.produced.end() && next->from <= offsets.from) ++next;
  }
}

void DelayJoin::join_fetched(TopicNumber topic, Partition& p, const Entry& fetched, std::uint32_t actor) {
  if (rows_.size() >= limits_.rows && !rows_.contains({topic, actor})) {
    without_row_ += offsets_in(fetched.from, fetched.to);
    return;
  }
  if (offset_sets_ >= limits_.partitions && !p.received.contains(actor)) {
    without_partition_ += offsets_in(fetched.from, fetched.to);
    return;
  }
  const auto [received, added] = p.received.try_emplace(actor);
  if (added) ++offset_sets_;
  Delay& row = rows_[{topic, actor}];
  received->second.add(fetched.from, fetched.to,
                       [&](std::int64_t from, std::int64_t to) { measure(p, fetched, {from, to}, row); });
}

void DelayJoin::join(const TopicLabels& topics, std::span<const std::uint32_t> actors, std::size_t keep) {
  merge_aliases(topics);
  const auto overlap = [](const Entry& a, const Entry& b) { return a.to >= b.from; };
  for (auto& [key, p] : partitions_) {
    if (p.fetched.empty()) continue;
    if (!std::ranges::is_sorted(p.produced, {}, &Entry::from)) std::ranges::stable_sort(p.produced, {}, &Entry::from);
    p.overlapping = std::ranges::adjacent_find(p.produced, overlap) != p.produced.end();
    auto fetched = p.fetched.begin();
    for (; fetched != p.fetched.end() && fetched_serial_ - fetched->serial > keep; ++fetched) {
      join_fetched(key.topic, p, *fetched, actors[fetched->reader]);
      --held_;
    }
    p.fetched = std::vector<Entry>(fetched, p.fetched.end());
  }
}

// Afterwards the window is at most five eighths full.
void DelayJoin::make_room(const TopicLabels& topics, std::span<const std::uint32_t> actors) {
  join(topics, actors, limits_.window / 8);
  for (auto& entry : partitions_) {
    Partition& p = entry.second;
    held_ -= std::erase_if(p.produced, [&](const Entry& batch) {
      if (produced_serial_ - batch.serial <= limits_.window / 2) return false;
      p.forgotten.add({batch.from, batch.to});
      return true;
    });
    p.produced.shrink_to_fit();
    for (auto& [actor, offsets] : p.received) offsets.shrink_to(ranges_kept_per_consumer);
  }
}

std::vector<Delay> DelayJoin::finish(const TopicLabels& topics, std::span<const std::uint32_t> actors) {
  finishing_ = true;
  join(topics, actors, 0);
  for (const auto& [key, p] : partitions_)
    if (p.premature.overlap(p.all_produced) > 0) outside_window_ += p.premature_records;
  std::map<std::pair<TopicNumber, std::uint32_t>, Delay> merged;
  for (; !rows_.empty(); rows_.erase(rows_.begin())) {
    const auto& [key, part] = *rows_.begin();
    Delay& row = merged[{topics.same(key.first), key.second}];
    row.topic = topics.same(key.first);
    row.actor = key.second;
    row.records += part.records;
    row.matched += part.matched;
    row.ns.merge(part.ns);
  }
  std::vector<Delay> delays;
  delays.reserve(merged.size());
  for (auto& [key, row] : merged) delays.push_back(std::move(row));
  return delays;
}

std::vector<TableLimit> DelayJoin::limits() const {
  return {{"batches that wait for a reader", limits_.window, outside_window_},
          {"partitions and their readers", limits_.partitions, without_partition_},
          {"rows of delays", limits_.rows, without_row_}};
}

}  // namespace kparse::analysis::trace
