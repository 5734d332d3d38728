// SPDX-License-Identifier: MIT
#include "analysis/pipeline/later_stages.h"

#include <algorithm>
#include <new>
#include <utility>
#include <vector>

#include "analysis/pipeline/tcp_connection.h"
#include "kparse/api_key.h"
#include "kparse/prefetch.h"
#include "kparse/record_walk.h"
#include "protocol/compress/decompressed_ahead.h"
#include "stream/session/routine_body.h"

namespace kparse::analysis {
namespace {

constexpr std::size_t memory_of_all_threads = 32U << 20;  // if they are more than two
constexpr std::size_t memory_of_thread = 3U << 19;        // its piece of the file, its codecs and its spare buffers
constexpr std::size_t max_retired = 256;                  // connections in one job, of a few kilobytes each
constexpr std::size_t entries_ahead = 4;  // of the analysis, to prefetch: another processor may have written them

/// Reads the headers of a record set's batches, and decompresses those of magic 2.
struct CompressedBatches : RecordSink {
  DecompressedAhead& ahead;
  bool goes_on = true;

  bool begin_batch(const Batch& batch) {
    if (goes_on && batch.readable && batch.magic == 2 && batch.codec != Codec::none && batch.count > 0)
      goes_on = ahead.add(batch.codec, batch.payload);
    return false;
  }
};

/// Whether the event is a routine Produce request or Fetch response, which `body` then holds.
bool read_records_body(const EventList::Entry& entry, RoutineBody& body) noexcept {
  if (const auto* request = std::get_if<Request>(&entry.event))
    return request->api_key == api_key::produce && request->known &&
           body.read_produce<false>(request->body_version(), request->body);
  const auto* response = std::get_if<Response>(&entry.event);
  return response != nullptr && response->api_key == api_key::fetch && response->matched && response->known &&
         body.read(*response->api->response, response->version, response->body);
}

}  // namespace

/// The work that one turn leaves. It is used again when that is done.
struct alignas(64) LaterStages::Job {
  explicit Job(const RecordOptions& options)
      : ahead({.max_out = options.max_batch, .max_ratio = options.max_ratio}, options.lz4_header) {
    retired.reserve(max_retired);  // so that retire() cannot fail to keep a connection that a list points to
  }

  std::uint64_t turn = 0;  ///< guarded by the mutex
  bool ready = false;      ///< for the analysis; guarded by the mutex
  EventList list;
  DecompressedAhead ahead;
  std::vector<std::unique_ptr<TcpConnection>> retired;
  RoutineBody body;
  Scratch unused;  ///< read_records() needs one
};

LaterStages::LaterStages(const std::optional<RecordOptions>& opens, unsigned lanes) : opens_(opens), lanes_(lanes) {}
LaterStages::~LaterStages() = default;

void LaterStages::retire(std::unique_ptr<TcpConnection> connection) {
  if (job_ == nullptr) return;
  job_->retired.push_back(std::move(connection));
  if (job_->retired.size() == max_retired) catch_up();
}

void LaterStages::catch_up() {
  if (job_ == nullptr) return;
  std::unique_lock lock(mutex_);
  complete_before(job_->turn, 0, lock);
  for (unsigned lane = 0; lane < lanes_.size(); ++lane) analyse(*job_, lane, lock);
  job_->list.clear();
  job_->retired.clear();
  if (failure_) std::rethrow_exception(failure_);
}

void LaterStages::stop() {
  std::unique_lock lock(mutex_);
  complete_before(turns_, 0, lock);
  if (failure_) std::rethrow_exception(failure_);
  job_ = nullptr;
  list_ = nullptr;
  idle_.clear();
  jobs_.clear();
}

void LaterStages::begin_turn(unsigned thread) {
  {
    const std::lock_guard lock(mutex_);
    if (idle_.empty()) {
      idle_.reserve(jobs_.size() + 1);  // so that work() cannot fail to put one back
      idle_.push_back(jobs_.emplace_back(std::make_unique<Job>(opens_.value_or(RecordOptions()))).get());
    }
    job_ = unfinished_[thread] = due_.emplace_back(idle_.back());
    idle_.pop_back();
    job_->turn = turns_++;
    job_->ready = false;
  }
  list_ = &job_->list;
  // The output of a codec is held twice: in its scratch, and in the job.
  largest_job_ = std::max(largest_job_, list_->bytes() + 2 * job_->ahead.bytes());
  // Cleared here, so that freed buffers return to the reading thread's pool.
  list_->clear();
  job_->retired.clear();
  job_->ahead.clear();
}

std::size_t LaterStages::end_turn() { return list_->bytes(); }

bool LaterStages::work(unsigned thread) {
  Job* const job = std::exchange(unfinished_[thread], nullptr);
  if (job == nullptr) return false;
  decompress(*job);

  std::unique_lock lock(mutex_);
  job->ready = true;
  changed_.notify_all();
  const std::uint64_t turn = job->turn;
  const unsigned own_lane = thread % static_cast<unsigned>(lanes_.size());
  while (run_lane(own_lane, lock)) {
  }
  // A few lists in reserve keep the lanes busy. More would only take memory.
  const std::uint64_t reserve = lanes_.size() == 1 ? 1 : 4;
  const bool waited = complete_before(turn - std::min(turn, reserve), own_lane, lock);
  if (failure_) std::rethrow_exception(failure_);
  return waited;
}

bool LaterStages::run_lane(unsigned lane, std::unique_lock<std::mutex>& lock) noexcept {
  Progress& progress = lanes_[lane];
  if (progress.busy || due_.empty() || progress.next_turn > due_.back()->turn) return false;
  Job& job = *due_[progress.next_turn - due_.front()->turn];
  if (!job.ready) return false;
  progress.busy = true;
  analyse(job, lane, lock);
  progress = {.next_turn = job.turn + 1};
  if (std::ranges::min(lanes_, {}, &Progress::next_turn).next_turn > job.turn) {
    idle_.push_back(&job);
    due_.pop_front();
  }
  changed_.notify_all();
  return true;
}

bool LaterStages::complete_before(std::uint64_t turn, unsigned own_lane, std::unique_lock<std::mutex>& lock) {
  const auto other_lane = (own_lane + 1) % static_cast<unsigned>(lanes_.size());
  bool waited = false;
  while (!due_.empty() && due_.front()->turn < turn) {
    if (run_lane(own_lane, lock) || run_lane(other_lane, lock)) continue;
    changed_.wait(lock);
    waited = true;
  }
  return waited;
}

unsigned LaterStages::affordable_threads() const noexcept {
  return std::max(2U, static_cast<unsigned>(memory_of_all_threads / (memory_of_thread + largest_job_)));
}

// Batches that this misses are decompressed when they are analysed.
void LaterStages::decompress(Job& job) const noexcept try {
  if (!opens_) return;
  CompressedBatches batches{{}, job.ahead};
  for (const EventList::Entry& entry : job.list.entries()) {
    if (!batches.goes_on || !read_records_body(entry, job.body)) continue;
    for (const PartitionData& partition : job.body.parts())
      read_records(partition.records, {.verify_crc = false, .open = false}, job.unused, batches);
  }
  job.ahead.finish();
} catch (const std::bad_alloc&) {
  job.ahead.clear();
}

void LaterStages::analyse(Job& job, unsigned lane, std::unique_lock<std::mutex>& lock) noexcept {
  if (failure_) return;
  lock.unlock();
  std::exception_ptr failure;
  try {
    const DecompressedAhead::InUse in_use(job.ahead);
    const std::span entries = job.list.entries();
    for (std::size_t i = 0; i < entries.size(); ++i) {
      if (i + entries_ahead < entries.size()) prefetch_object(&entries[i + entries_ahead]);
      Route& route = *entries[i].route;
      std::visit(lane == 0 ? route.first_lane : *route.second_lane, entries[i].event);
    }
  } catch (...) {
    failure = std::current_exception();
  }
  lock.lock();
  if (failure) failure_ = failure;
}

}  // namespace kparse::analysis
