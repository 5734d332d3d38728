// SPDX-License-Identifier: MIT
#include "report/record_workers.h"

#include <pthread.h>
#include <sched.h>

#include <array>
#include <chrono>
#include <cstring>
#include <system_error>
#include <utility>

#include "kparse/frame_memory.h"
#include "report/report_observer.h"

namespace kparse::report {
namespace {

constexpr std::size_t pack_bytes = 48u << 10;
constexpr std::size_t least_plain = 2048;  // uncompressed records: fewer bytes are counted faster than handed on
constexpr std::size_t most_kept = 1u << 20;     // a larger frame's fields are copied: one would hold on to all
constexpr std::size_t most_field = 4u << 20;    // a larger one isn't copied: the reader counts it
constexpr std::size_t most_memory = 12u << 20;  // of the packs that are handed on, and of the threads' open batches
constexpr std::chrono::microseconds vigil{500};

/// Linux may start a thread on the processor of the one that made it, and take ten milliseconds to see that another is
/// idle. It is moved once, not pinned.
void send_away([[maybe_unused]] std::thread& t) noexcept {
#ifdef __linux__
  cpu_set_t allowed;
  const int here = sched_getcpu();
  if (here < 0 || sched_getaffinity(0, sizeof allowed, &allowed) != 0) return;
  cpu_set_t others = allowed;
  CPU_CLR(here, &others);
  if (pthread_setaffinity_np(t.native_handle(), sizeof others, &others) == 0)
    pthread_setaffinity_np(t.native_handle(), sizeof allowed, &allowed);
#endif
}

bool begins_compressed(Bytes records) noexcept {
  return records.size() > 22 && (records[records[16] == 2 ? 22 : 17] & 7) != 0;  // the attributes, by the magic
}

}  // namespace

/// Records fields with what belongs to them: in the buffers of their frames, or copied into memory that is used again.
struct RecordWorkers::Pack {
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
  std::size_t work = 0, memory = 0;  ///< bytes

  void add(const RecordsSeen& r) {
    FrameMemory frame = keep_frame(r.records);
    if (frame.capacity > most_kept) frame = {};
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
    work += sizeof(Item) + i.name_size + i.size;
    if (!frame.owner) {
      bytes.insert(bytes.end(), r.records.begin(), r.records.end());
      memory += i.size;
    } else if (frames.empty() || frames.back() != frame.owner) {
      frames.push_back(std::move(frame.owner));
      memory += frame.capacity;
    }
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
    work = memory = 0;
    bytes.clear();
    if (bytes.capacity() > most_kept / 4) bytes.shrink_to_fit();
  }
};

/// What one thread has counted.
struct RecordWorkers::Counts {
  Counts(const RecordOptions& options, const HeaderRegister& names) : counter(options, names) {}

  void count(const Pack& p) {
    for (const Pack::Item& i : p.items) {
      const RecordsSeen seen = p.seen(i);
      TopicTable::Slot* const slot = i.via == Via::snapshot ? nullptr : topics.find(data.topics, seen.topic, 0);
      counter.count(seen, slot ? &slot->row : nullptr, data.headers, data.seen);
    }
  }

  RecordCounter counter;
  TopicFinder topics;
  ReportData data;
};

RecordWorkers::RecordWorkers(unsigned threads, const RecordOptions& options, const HeaderRegister& names)
    : most_threads_(threads),
      options_(options),
      names_(names),
      own_(std::make_unique<Counts>(options, names)),
      filling_(std::make_unique<Pack>()) {
  start_one();
}

void RecordWorkers::start_one() {
  Counts& counts = *counts_.emplace_back(std::make_unique<Counts>(options_, names_));
  try {
    send_away(threads_.emplace_back([this, &counts] { work(counts); }));
  } catch (const std::system_error&) {  // it only saves time
    most_threads_ = 0;
  }
}

RecordWorkers::~RecordWorkers() { stop(); }

void RecordWorkers::stop() {
  {
    const std::lock_guard lock(mutex_);
    over_ = true;
    awaited_ = false;
  }
  more_.notify_all();
  for (std::thread& t : threads_) t.join();
  threads_.clear();
}

bool RecordWorkers::add(const RecordsSeen& r) {
  if (r.records.size() < least_plain && !begins_compressed(r.records)) return false;
  if (r.records.size() > most_field) return false;
  filling_->add(r);
  if (filling_->work >= pack_bytes || filling_->memory > most_kept) hand_on();
  return true;
}

void RecordWorkers::hand_on() {
  const std::size_t were_spare = spare_.size();
  {
    const std::lock_guard lock(mutex_);
    for (std::unique_ptr<Pack>& p : done_) handed_ -= spare_.emplace_back(std::move(p))->memory;
    done_.clear();
    if (waiting_.size() < 2 * threads_.size() + 2 && handed_ + filling_->memory <= most_memory) {
      handed_ += waiting_.emplace_back(std::move(filling_))->memory;
      awaited_ = false;
    }
  }
  for (std::size_t n = were_spare; n < spare_.size(); ++n) spare_[n]->clear();  // here: this thread needs the buffers
  if (filling_) {  // all are busy: so is this thread, then
    own_->count(*filling_);
    filling_->clear();
    const std::uint64_t each = own_->counter.largest() + (256u << 10);  // with the codecs' own
    if (threads_.size() < most_threads_ && (threads_.size() + 2) * each <= most_memory) start_one();
    return;
  }
  more_.notify_one();
  if (spare_.empty()) spare_.push_back(std::make_unique<Pack>());
  filling_ = std::move(spare_.back());
  spare_.pop_back();
}

std::unique_ptr<RecordWorkers::Pack> RecordWorkers::take(bool wait) {
  std::unique_lock lock(mutex_);
  // Waking a thread for each pack would hold up the reader, whom all wait for: one stays awake a while.
  if (wait && !over_ && waiting_.empty() && !awaited_.exchange(true)) {
    lock.unlock();
    const auto until = std::chrono::steady_clock::now() + vigil;
    while (awaited_ && std::chrono::steady_clock::now() < until) std::this_thread::yield();
    lock.lock();
  }
  if (wait) more_.wait(lock, [this] { return over_ || !waiting_.empty(); });
  if (waiting_.empty()) return nullptr;
  std::unique_ptr<Pack> p = std::move(waiting_.front());
  waiting_.pop_front();
  return p;
}

void RecordWorkers::work(Counts& counts) {
  while (std::unique_ptr<Pack> p = take(true)) {
    counts.count(*p);
    const std::lock_guard lock(mutex_);
    done_.push_back(std::move(p));
  }
}

void RecordWorkers::finish(ReportData& data) {
  own_->count(*filling_);
  filling_->clear();
  while (std::unique_ptr<Pack> p = take(false)) own_->count(*p);
  stop();
  data.merge(std::move(own_->data));
  for (auto& c : counts_) data.merge(std::move(c->data));
}

}  // namespace kparse::report
