// SPDX-License-Identifier: MIT
#include "analysis/report/records_aside.h"

#include <algorithm>
#include <cstring>
#include <mutex>
#include <utility>
#include <vector>

#include "kparse/frame_memory.h"
#include "analysis/report/tables.h"

namespace kparse::analysis::report {
namespace {

constexpr std::size_t most_pack = 4u << 20;      // bytes copied; bytes kept, but for the last frame
constexpr std::size_t most_memory = 32u << 20;   // of all threads, if they are more than two
constexpr std::size_t thread_memory = 3u << 19;  // its piece of the file, its codecs, its spare buffers
constexpr std::size_t row_memory = 1024;         // roughly

bool begins_compressed(Bytes records) noexcept {
  return records.size() > 22 && (records[records[16] == 2 ? 22 : 17] & 7) != 0;  // the attributes, by the magic
}

}  // namespace

/// Records fields with what belongs to them: in the buffers of their frames, or copied into memory that is used again.
struct RecordsAside::Pack {
  struct Item {
    Via via;
    bool has_id;
    std::int32_t partition;
    std::array<std::uint8_t, 16> id;
    std::uint64_t unread;
    std::size_t name, name_size;  ///< in `bytes`
    const std::uint8_t* records;  ///< nullptr: behind the name
    std::size_t size;
  };
  std::vector<Item> items;
  std::vector<std::uint8_t> bytes;
  std::vector<std::shared_ptr<const void>> frames;
  std::size_t work = 0, copied = 0, kept = 0;  ///< bytes

  bool add(const RecordsSeen& r) {
    FrameMemory frame = keep_frame(r.records);
    const bool held = frame.owner && !frames.empty() && frames.back() == frame.owner;
    if (copied + (frame.owner ? 0 : r.records.size()) > most_pack || (!held && kept > most_pack)) return false;
    Item& i = items.emplace_back(Item{.via = r.via,
                                      .has_id = r.topic.id != nullptr,
                                      .partition = r.partition,
                                      .id = {},
                                      .unread = r.unread,
                                      .name = bytes.size(),
                                      .name_size = r.topic.name.size(),
                                      .records = frame.owner ? r.records.data() : nullptr,
                                      .size = r.records.size()});
    if (i.has_id) std::memcpy(i.id.data(), r.topic.id, i.id.size());
    bytes.insert(bytes.end(), r.topic.name.begin(), r.topic.name.end());
    work += i.size;
    copied += sizeof(Item) + i.name_size;
    if (!frame.owner) {
      bytes.insert(bytes.end(), r.records.begin(), r.records.end());
      copied += i.size;
    } else if (!held) {
      frames.push_back(std::move(frame.owner));
      kept += frame.capacity;
    }
    return true;
  }
  [[nodiscard]] RecordsSeen seen(const Item& i) const noexcept {
    const std::uint8_t* const name = bytes.data() + i.name;
    return {.via = i.via,
            .topic = {.name = text({name, i.name_size}), .id = i.has_id ? i.id.data() : nullptr},
            .partition = i.partition,
            .records = {i.records ? i.records : name + i.name_size, i.size},
            .unread = i.unread};
  }
  void clear() {
    items.clear();
    frames.clear();
    work = copied = kept = 0;
    bytes.clear();
    if (bytes.capacity() > thread_memory / 3) bytes.shrink_to_fit();
  }
};

/// What one thread is to count, and has counted.
struct alignas(64) RecordsAside::Desk {
  Desk(const RecordCounter& like, LargeOutputs& large) : counter(like.another()) { counter.share(large); }
  void count_pack() {
    if (std::exchange(interrupted, true)) throw_no_memory();
    for (const Pack::Item& i : pack.items) {
      const RecordsSeen seen = pack.seen(i);
      TopicTable::Slot* const slot = i.via == Via::snapshot ? nullptr : topics.find(data.topics, seen.topic, 0);
      counter.count(seen, slot ? &slot->row : nullptr, data.headers, data.seen);
    }
    pack.clear();
    interrupted = false;
  }

  std::mutex mutex;  ///< between work() and a snapshot in another thread's turn
  bool interrupted = false;  ///< a snapshot ran out of memory in the middle of a pack, so the counts are wrong
  Pack pack;
  RecordCounter counter;
  TopicFinder topics;
  ReportData data;
};

RecordsAside::RecordsAside(RecordCounter& callers) : callers_(callers) { callers.share(large_); }
RecordsAside::~RecordsAside() = default;

void RecordsAside::begin_turn(unsigned thread) {
  if (!desks_[thread]) desks_[thread] = std::make_unique<Desk>(callers_, large_);
  desk_ = desks_[thread].get();
}

bool RecordsAside::add(const RecordsSeen& r) {
  return (r.records.size() >= least_plain || begins_compressed(r.records)) && desk_ && desk_->pack.add(r);
}

std::size_t RecordsAside::end_turn() {
  const Desk& d = *std::exchange(desk_, nullptr);
  const std::size_t tables = (d.data.topics.size() + d.data.headers.size()) * row_memory;
  dearest_ = std::max<std::uint64_t>(dearest_, tables + d.pack.copied + d.pack.kept + d.counter.largest());
  opened_any_ = opened_any_ || d.data.seen.batches > 0;
  return d.pack.work;
}

void RecordsAside::work(unsigned thread) {
  if (!desks_[thread]) return;
  Desk& d = *desks_[thread];
  const std::lock_guard lock(d.mutex);
  d.count_pack();
}

unsigned RecordsAside::affordable_threads() const noexcept {
  return opened_any_ ? std::max(2u, static_cast<unsigned>(most_memory / (thread_memory + dearest_))) : 2;
}

void RecordsAside::snapshot(Traffic& traffic) const {
  for (const auto& d : desks_) {
    if (!d) continue;
    const std::lock_guard lock(d->mutex);
    d->count_pack();
    traffic.merge(d->data.copy());
  }
}

void RecordsAside::finish(Traffic& traffic) {
  for (auto& d : desks_) {
    if (!d) continue;
    d->count_pack();
    traffic.merge(std::exchange(d, nullptr)->data.take());
  }
}

}  // namespace kparse::analysis::report
