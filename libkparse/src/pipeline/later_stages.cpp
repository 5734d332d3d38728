// SPDX-License-Identifier: MIT
#include "pipeline/later_stages.h"

#include <algorithm>
#include <new>
#include <utility>
#include <vector>

#include "compress/decompressed_ahead.h"
#include "kparse/api_key.h"
#include "kparse/record_walk.h"
#include "pipeline/dialog.h"
#include "session/routine_body.h"

namespace kparse::analysis {
namespace {

constexpr std::size_t memory_of_all_lanes = 32U << 20;  // if they are more than two
constexpr std::size_t memory_of_thread = 3U << 19;      // its piece of the file, its codecs and its spare buffers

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
           body.read_produce<false>(request->version, request->body);
  const auto* response = std::get_if<Response>(&entry.event);
  return response != nullptr && response->api_key == api_key::fetch && response->matched && response->known &&
         body.read(*response->api->response, response->version, response->body);
}

}  // namespace

/// What one thread has for itself.
struct alignas(64) LaterStages::Lane {
  explicit Lane(const RecordOptions& options)
      : ahead({.max_out = options.max_batch, .max_ratio = options.max_ratio}, options.lz4_header) {}

  std::optional<std::uint64_t> turn;  ///< whose work is still to be done
  EventList list;
  DecompressedAhead ahead;
  std::size_t decompressed = 0;  ///< bytes, for the turn before
  std::vector<std::unique_ptr<Dialog>> retired;
  RoutineBody body;
  Scratch unused;  ///< read_records() needs one
};

LaterStages::LaterStages(const std::optional<RecordOptions>& opens) : opens_(opens) {}
LaterStages::~LaterStages() = default;

void LaterStages::retire(std::unique_ptr<Dialog> dialog) {
  if (lane_ == nullptr) return;
  try {
    lane_->retired.push_back(std::move(dialog));
  } catch (const std::bad_alloc&) {
    catch_up();  // The lists still point to it.
  }
}

void LaterStages::catch_up() {
  if (lane_ == nullptr) return;
  analysing_.enter(turns_ - 1);
  analyse(*lane_);
  if (failure_) std::rethrow_exception(failure_);
}

void LaterStages::stop() noexcept {
  lane_ = nullptr;
  list_ = nullptr;
  for (std::unique_ptr<Lane>& lane : lanes_) lane.reset();
}

void LaterStages::begin_turn(unsigned thread) {
  if (!lanes_[thread]) lanes_[thread] = std::make_unique<Lane>(opens_.value_or(RecordOptions()));
  lane_ = lanes_[thread].get();
  list_ = &lane_->list;
  lane_->retired.clear();  // Here, because a dialog shares buffers with the others.
  lane_->turn = turns_++;
}

std::size_t LaterStages::end_turn() {
  // The output of a codec is held twice: in its scratch, and in the lane.
  largest_lane_ = std::max(largest_lane_, list_->bytes() + 2 * lane_->decompressed);
  return list_->bytes();
}

bool LaterStages::work(unsigned thread) {
  Lane* const lane = lanes_[thread].get();
  if (lane == nullptr || !lane->turn) return false;
  const std::uint64_t turn = *std::exchange(lane->turn, std::nullopt);
  decompress(*lane);
  const bool waits = !analysing_.is_at(turn);
  analysing_.enter(turn);
  analyse(*lane);
  const std::exception_ptr failure = failure_;
  analysing_.leave();
  if (failure) std::rethrow_exception(failure);
  return waits;
}

unsigned LaterStages::affordable_threads() const noexcept {
  return std::max(2U, static_cast<unsigned>(memory_of_all_lanes / (memory_of_thread + largest_lane_)));
}

// Batches that this misses are decompressed when they are analysed.
void LaterStages::decompress(Lane& lane) const noexcept try {
  if (!opens_) return;
  CompressedBatches batches{{}, lane.ahead};
  for (const EventList::Entry& entry : lane.list.entries()) {
    if (!batches.goes_on || !read_records_body(entry, lane.body)) continue;
    for (const PartitionData& partition : lane.body.parts())
      read_records(partition.records, {.verify_crc = false, .open = false}, lane.unused, batches);
  }
  lane.decompressed = lane.ahead.bytes();
} catch (const std::bad_alloc&) {
  lane.ahead.clear();
}

void LaterStages::analyse(Lane& lane) noexcept {
  try {
    const DecompressedAhead::InUse in_use(lane.ahead);
    for (const EventList::Entry& entry : failure_ ? std::span<const EventList::Entry>() : lane.list.entries())
      entry.dialog->analyse_listed(entry);
  } catch (...) {
    failure_ = std::current_exception();
  }
  lane.ahead.clear();
  lane.list.clear();
}

}  // namespace kparse::analysis
