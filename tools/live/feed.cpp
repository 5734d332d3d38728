// SPDX-License-Identifier: MIT
#include "live/feed.h"

#include <algorithm>
#include <chrono>
#include <cstring>
#include <utility>

#include "analysis/render/human.h"

namespace kparse::cli {
namespace {

/// Precedes each packet or note in the queue.
struct QueueEntry {
  std::int64_t time_ns;
  std::uint32_t size;
  std::uint32_t wire_length;
  std::uint32_t link_type;
  std::uint16_t is_note;
  std::uint16_t comment_size;  ///< The comment follows the packet.

  [[nodiscard]] std::string_view bytes() const noexcept { return {reinterpret_cast<const char*>(this), sizeof *this}; }
};

/// How long a packet may take from its time stamp to the queue.
constexpr std::int64_t longest_delay_ns = 250'000'000;
/// Notes have room even when packets do not.
constexpr std::size_t limit_for_notes = ByteQueue::default_limit + (std::size_t{1} << 20);

}  // namespace

LiveFeed::LiveFeed(PacketProducer& producer, Diagnostics& diagnostics, const std::atomic<bool>* stop,
                   std::optional<std::int64_t> duration_ns)
    : producer_(producer), diagnostics_(diagnostics), stop_(stop), duration_ns_(duration_ns) {}

LiveFeed::~LiveFeed() { join(); }

bool LiveFeed::record(const RecordingOptions& options, std::string_view comment) {
  return options.path.empty() ||
         recorder_.emplace(options, diagnostics_).open(recording_header(comment, producer_.link_type()));
}

void LiveFeed::add(const capture::Packet& packet, std::string_view comment) {
  if (recorder_) recorder_->add(packet, comment);
  const QueueEntry entry{packet.stamp.time_ns,
                         static_cast<std::uint32_t>(packet.data.size()),
                         packet.wire_length,
                         packet.link_type,
                         0,
                         static_cast<std::uint16_t>(std::min<std::size_t>(comment.size(), UINT16_MAX))};
  if (!queue_.push({entry.bytes(), text(packet.data), comment.substr(0, entry.comment_size)})) ++dropped_;
}

void LiveFeed::note(std::string_view message) {
  const QueueEntry entry{0, static_cast<std::uint32_t>(message.size()), 0, 0, 1, 0};
  if (!queue_.push({entry.bytes(), message}, limit_for_notes)) ++notes_dropped_;
}

void LiveFeed::start() {
  started_ = true;
  failure_ = producer_.prepare();
  if (!failure_.empty()) return queue_.close();
  if (recorder_) recorder_->start();
  thread_ = std::thread([this] { produce(); });
}

void LiveFeed::produce() noexcept {
  const auto began = std::chrono::steady_clock::now();
  try {
    failure_ = producer_.run(*this, [&] {
      return ending_ || (stop_ != nullptr && *stop_) ||
             (duration_ns_ && std::chrono::steady_clock::now() - began >= std::chrono::nanoseconds(*duration_ns_));
    });
  } catch (...) {
    exception_ = std::current_exception();
  }
  queue_.close();
}

LiveFeed::Next LiveFeed::next(capture::Packet& packet) {
  if (!started_) start();
  for (;;) {
    if (unread_.empty()) {
      if (std::exchange(idle_is_due_, false)) {
        packet.stamp.time_ns = complete_until_ns_;
        return Next::idle;
      }
      complete_until_ns_ = wall_clock_ns() - longest_delay_ns;
      ended_ = !queue_.take(batch_);
      if (ended_) return Next::end;
      unread_ = batch_;
      idle_is_due_ = true;
      continue;
    }
    QueueEntry entry{};
    std::memcpy(&entry, unread_.data(), sizeof entry);
    const std::string_view bytes = unread_.substr(sizeof entry, entry.size);
    const std::string_view comment = unread_.substr(sizeof entry + entry.size, entry.comment_size);
    unread_.remove_prefix(sizeof entry + entry.size + entry.comment_size);
    if (entry.is_note == 0) {
      packet = {.data = {reinterpret_cast<const std::uint8_t*>(bytes.data()), bytes.size()},
                .wire_length = entry.wire_length,
                .link_type = static_cast<std::uint16_t>(entry.link_type),
                .stamp = {.time_ns = entry.time_ns},
                .comment = comment};
      return Next::packet;
    }
    on_note ? on_note(bytes) : diagnostics_.warning("", bytes);
  }
}

analysis::Drops LiveFeed::drops() const { return {.by_kernel = producer_.kernel_drops(), .by_analysis = dropped_}; }

void LiveFeed::join() noexcept {
  ending_ = true;
  if (thread_.joinable()) thread_.join();
}

bool LiveFeed::finish() {
  join();
  const bool recorded = !recorder_ || recorder_->finish();
  if (exception_) std::rethrow_exception(exception_);
  if (notes_dropped_ > 0)
    diagnostics_.warning("", analysis::plural(notes_dropped_, "message was", "messages were") +
                                 " not printed, because the output was too slow");
  if (!failure_.empty()) diagnostics_.error("", failure_);
  return recorded && failure_.empty();
}

}  // namespace kparse::cli
