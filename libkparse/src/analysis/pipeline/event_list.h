// SPDX-License-Identifier: MIT
// The events of one turn at a capture, on their way to the later stages.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <utility>
#include <vector>

#include "analysis/pipeline/connection_event.h"
#include "stream/frame/frame_memory.h"

namespace kparse::analysis {

struct Route;

/// Owns the bytes that its events refer to, and keeps its memory from one use to the next. Not thread-safe.
class EventList {
 public:
  /// A piece of ordinary traffic with small messages has about 3,000 events.
  static constexpr std::size_t max_entries = 4096;
  static constexpr std::size_t max_copied = 2U << 20;  ///< bytes
  static constexpr std::size_t max_kept = 4U << 20;    ///< bytes of frames whose buffers were taken over

  struct Entry {
    template <class E>
    Entry(Route& of, const E& what) : route(&of), event(what) {}
    Route* route;
    ConnectionEvent event;
  };

  /// Reserved pages take no memory until they are used, and growing would leave the smaller buffers on the heap.
  EventList() {
    entries_.reserve(max_entries);
    copies_.reserve(max_copied);
  }

  /// False: there is no room for it.
  template <class E>
  [[nodiscard]] bool add(Route& route, const E& event) {
    if (entries_.size() == max_entries) return false;
    bool frame_stays = false;
    if constexpr (requires { event.frame; }) frame_stays = keep(event.frame.data);
    if (EventCopier::room_for(event, frame_stays) > max_copied - copies_.size()) return false;
    EventCopier(copies_, frame_stays)(std::get<E>(entries_.emplace_back(route, event).event));
    return true;
  }
  void clear() noexcept {
    entries_.clear();
    copies_.clear();
    frames_.clear();
    kept_ = 0;
  }

  [[nodiscard]] std::span<const Entry> entries() const noexcept { return entries_; }
  /// The memory that its events take.
  [[nodiscard]] std::size_t bytes() const noexcept { return entries_.size() * sizeof(Entry) + copies_.size() + kept_; }

 private:
  bool keep(Bytes frame) {
    if (kept_ + frame.size() > max_kept) return false;
    FrameMemory memory = keep_frame(frame);
    if (!memory.owner) return false;
    frames_.push_back(std::move(memory.owner));
    kept_ += memory.capacity;
    return true;
  }

  std::vector<Entry> entries_;
  std::vector<std::uint8_t> copies_;  ///< never moves, because the events point into it
  std::vector<std::shared_ptr<const void>> frames_;
  std::size_t kept_ = 0;
};

}  // namespace kparse::analysis
