// SPDX-License-Identifier: MIT
// Records episodes within fixed bounds.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string_view>
#include <unordered_map>

#include "kparse/analysis/incidents.h"
#include "model/budget.h"

namespace kparse::analysis::incidents {

inline constexpr std::int64_t millisecond = 1'000'000;
inline constexpr std::int64_t second = 1'000 * millisecond;

/// Something that a detector watches. The name is part of the saved format. See Track for the rest.
struct SignalType {
  std::string_view name;
  std::int64_t join_ns = 0;
  std::int64_t notable = -1;
};

/// A track of a Log, for callers that record often. The track does not expire while a Slot refers to it.
struct Slot {
  Signal* signal = nullptr;  ///< Null: not looked up yet.
  Track* track = nullptr;    ///< Null: the signal had no room for it.
  std::shared_ptr<const void> hold = nullptr;

  /// False if it should be looked up, also again, since there may be room by now.
  explicit operator bool() const noexcept { return track != nullptr; }
};

class Log {
 public:
  /// Beyond this many episodes in all, no track grows any more.
  static constexpr std::size_t max_episodes = 400'000;

  /// `expires`: expire() will be called.
  explicit Log(const model::Budget& budget = {}, bool expires = false)
      : track_limit_(budget.rows(Signal::max_tracks)), episode_limit_(budget.rows(max_episodes)), expires_(expires) {}

  [[nodiscard]] Slot slot(const SignalType& type, Subject subject);
  /// Extends the track's newest episode to `to` if it is close enough to `from`, and else begins one. The caller then
  /// adds its numbers. The reference is valid until the next call.
  Episode& extend(const Slot& slot, const Stamp& from, const Stamp& to);
  /// Begins an episode even if the newest one is close.
  Episode& begin(const Slot& slot, const Stamp& from, const Stamp& to);
  Episode& extend(const SignalType& type, Subject subject, const Stamp& from, const Stamp& to) {
    return extend(slot(type, std::move(subject)), from, to);
  }
  /// Joins a finished episode to the track.
  void add(const SignalType& type, Subject subject, const Episode& episode);

  [[nodiscard]] bool is_filling() const noexcept;
  /// Drops old episodes, and the tracks that have no others.
  void expire(model::Expiry& expiry);

  Observations observations;

 private:
  std::size_t track_limit_, episode_limit_;
  bool expires_;
  std::unordered_map<const Track*, std::shared_ptr<const void>> holds_;
  std::int64_t left_out_ns_ = 0;  ///< When a signal last had no room.
  std::size_t episodes_ = 0;
  Episode discarded_;
};

/// Raises the episode's peak to `value`, if that is higher.
inline void raise_peak(Episode& episode, std::int64_t value, const Stamp& at) noexcept {
  if (value <= episode.peak && episode.peak_at.packet != 0) return;
  episode.peak = value;
  episode.peak_at = at;
}

/// Sets the note of an episode whose subject names its client, and keeps every distinct note in `clients`.
inline void add_note(Episode& episode, std::string_view note) {
  if (episode.note == note) return;
  episode.note = note;
  episode.clients.add(episode.note);
}

/// Adds `later` to `episode`.
void join(Episode& episode, const Episode& later);

}  // namespace kparse::analysis::incidents
