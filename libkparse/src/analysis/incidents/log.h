// SPDX-License-Identifier: MIT
// Records episodes within fixed bounds.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "kparse/analysis/incidents.h"

namespace kparse::analysis::incidents {

inline constexpr std::int64_t millisecond = 1'000'000;
inline constexpr std::int64_t second = 1'000 * millisecond;

/// Something that a detector watches. The name is part of the saved format. See Track for the rest.
struct SignalType {
  std::string_view name;
  std::int64_t join_ns = 0;
  std::int64_t notable = -1;
};

/// A track of a Log, for callers that record often. It lives as long as the Log.
struct Slot {
  Signal* signal = nullptr;  ///< Null: not looked up yet.
  Track* track = nullptr;    ///< Null: the signal had no room for it.

  explicit operator bool() const noexcept { return signal != nullptr; }
};

class Log {
 public:
  /// Beyond this many episodes in all, no track grows any more.
  static constexpr std::size_t max_episodes = 200'000;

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

  Observations observations;

 private:
  std::size_t episodes_ = 0;
  Episode discarded_;
};

/// Raises the episode's peak to `value`, if that is higher.
inline void raise_peak(Episode& episode, std::int64_t value, const Stamp& at) noexcept {
  if (value <= episode.peak && episode.peak_at.packet != 0) return;
  episode.peak = value;
  episode.peak_at = at;
}

/// Adds `later` to `episode`.
void join(Episode& episode, const Episode& later);

}  // namespace kparse::analysis::incidents
