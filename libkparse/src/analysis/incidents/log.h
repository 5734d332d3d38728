// SPDX-License-Identifier: MIT
// Records episodes within fixed bounds.
#pragma once

#include <unordered_map>

#include "analysis/incidents/rows.h"
#include "model/cluster/brokers.h"

namespace kparse::analysis::incidents {

/// A condition that a tracker watches. `T` has the members of its episodes: see adapter.h.
template <class T>
struct SignalType {
  std::string_view name;     ///< Part of the saved format.
  std::int64_t join_ns = 0;  ///< Closer episodes are one. Choose a little more than the time between two events.
  /// A full track drops the episode with the smallest Adapter::sum(), and reports that if the sum is at least this.
  /// It is no threshold for incidents. If it is negative, as for normal activity, episodes are joined instead.
  std::int64_t notable = -1;
};

/// The episodes of one signal and subject, for callers that record often. The track does not expire meanwhile.
struct AnyTrack {
  Signal* signal = nullptr;  ///< Null: not looked up yet.
  Track* track = nullptr;    ///< Null: the signal had no room for it.
  std::shared_ptr<const void> hold = nullptr;

  /// False if it should be looked up, also again, since there may be room by now.
  explicit operator bool() const noexcept { return track != nullptr; }
  [[nodiscard]] bool empty() const noexcept { return track == nullptr || track->episodes.empty(); }
};
template <class T>
struct TrackOf : AnyTrack {
  /// The track must not be empty.
  [[nodiscard]] Edit<T> newest() const { return Edit<T>(track->episodes.back()); }
};

/// Adds `later` to `episode`.
void join(Episode& episode, const Episode& later);

/// For Subject::cluster, which needs one if it has no server. The id of the model's first cluster may come late, so
/// this stands for it until Log::name_clusters().
[[nodiscard]] inline std::string in_cluster(std::uint32_t cluster) { return std::to_string(cluster); }

class Log {
 public:
  /// Beyond this many episodes in all, no track grows any more.
  static constexpr std::size_t max_episodes = 400'000;

  /// `expires`: expire() will be called.
  explicit Log(const model::Budget& budget = {}, bool expires = false)
      : track_limit_(budget.rows(Signal::max_tracks)), episode_limit_(budget.rows(max_episodes)), expires_(expires) {}

  template <class T>
  [[nodiscard]] TrackOf<T> track(const SignalType<T>& type, Subject subject) {
    return {find_track(type.name, std::move(subject), {type.join_ns, type.notable, {}})};
  }
  /// Extends the track's newest episode to `to` if it is close enough to `from`, and else begins one.
  template <class T>
  Edit<T> extend(const TrackOf<T>& track, const Stamp& from, const Stamp& to) {
    return Edit<T>(extend_episode(track, from, to));
  }
  template <class T>
  Edit<T> extend(const SignalType<T>& type, Subject subject, const Stamp& from, const Stamp& to) {
    return extend(track(type, std::move(subject)), from, to);
  }
  /// Begins an episode even if the newest one is close.
  template <class T>
  Edit<T> begin(const TrackOf<T>& track, const Stamp& from, const Stamp& to) {
    return Edit<T>(begin_episode(track, from, to));
  }
  /// Joins a finished episode to the track.
  template <class T>
  void add(const SignalType<T>& type, Subject subject, Row<T> row) {
    Episode episode{.first = row.first, .last = row.last, .peak_at = {}, .note = {}, .open = row.open};
    row.map(Adapter<Direction::store>{episode});
    join(extend_episode(track(type, std::move(subject)), row.first, row.last), episode);
  }

  /// A log for further episodes that leaves this one unchanged. It has only the signals that it has had to copy and
  /// change, and refers to this log for the others.
  [[nodiscard]] Log draft() const;

  /// Call it once, after the last episode.
  void name_clusters(const model::Brokers& brokers);

  [[nodiscard]] bool is_filling() const noexcept;
  /// Drops old episodes, and the tracks that have no others.
  void expire(model::Expiry& expiry);

  Observations observations;
  bool may_be_merged = true;  ///< Otherwise it needs nothing that matters only beside other captures.

 private:
  AnyTrack find_track(std::string_view name, Subject&& subject, Track&& empty);
  Episode& extend_episode(const AnyTrack& slot, const Stamp& from, const Stamp& to);
  Episode& begin_episode(const AnyTrack& slot, const Stamp& from, const Stamp& to);

  const Log* base_ = nullptr;  ///< Of a draft.
  std::size_t track_limit_, episode_limit_;
  bool expires_;
  std::unordered_map<const Track*, std::shared_ptr<const void>> holds_;
  std::int64_t left_out_ns_ = 0;  ///< When a signal last had no room.
  std::size_t episodes_ = 0;
  Episode discarded_;
};

}  // namespace kparse::analysis::incidents
