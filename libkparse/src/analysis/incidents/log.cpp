// SPDX-License-Identifier: MIT
#include "analysis/incidents/log.h"

#include "analysis/common/merge_limits.h"
#include "base/support/saturate.h"
#include "base/support/sort_rows.h"

namespace kparse::analysis::incidents {
namespace {

std::int64_t distance_ns(const Episode& earlier, const Stamp& later) noexcept {
  return later.time_ns - earlier.last.time_ns;
}

/// Removes one of at least two episodes, but never the newest.
void shrink(Signal& signal, Track& track) {
  std::vector<Episode>& all = track.episodes;
  if (track.notable >= 0) {
    const auto least = std::ranges::min_element(all.begin(), all.end() - 1, {}, &Episode::total);
    if (least->total >= track.notable) ++signal.dropped;
    all.erase(least);
    return;
  }
  std::size_t closest = 0;
  for (std::size_t i = 1; i + 1 < all.size(); ++i)
    if (distance_ns(all[i], all[i + 1].first) < distance_ns(all[closest], all[closest + 1].first)) closest = i;
  join(all[closest], all[closest + 1]);
  all.erase(all.begin() + static_cast<std::ptrdiff_t>(closest) + 1);
}

void merge_track(Signal& signal, Track& to, Track& from) {
  std::vector<Episode> all = std::exchange(to.episodes, {});
  std::ranges::move(from.episodes, std::back_inserter(all));
  sort_rows(all, {}, [](const Episode& e) { return e.first.time_ns; });
  for (Episode& episode : all) {
    if (!to.episodes.empty() && distance_ns(to.episodes.back(), episode.first) <= to.join_ns) {
      join(to.episodes.back(), episode);
    } else {
      to.episodes.push_back(std::move(episode));
    }
  }
  while (to.episodes.size() > Track::max_episodes) shrink(signal, to);
}

}  // namespace

void join(Episode& episode, const Episode& later) {
  if (later.first.time_ns < episode.first.time_ns) episode.first = later.first;
  if (later.last.time_ns >= episode.last.time_ns) {
    episode.last = later.last;
    episode.open = later.open;
    episode.value = later.value;
    if (!later.note.empty()) episode.note = later.note;
  }
  episode.count += later.count;
  episode.total = saturated_sum(episode.total, later.total);
  Peak peak{episode.peak, episode.peak_at};
  if (later.peak_at.packet != 0) peak.raise(later.peak, later.peak_at);
  Adapter<Direction::store>{episode}.maximum(peak);
  episode.clients.merge(later.clients);
}

AnyTrack Log::find_track(std::string_view name, Subject&& subject, Track&& empty) {
  auto named = observations.signals.find(name);
  if (named == observations.signals.end()) {
    named = observations.signals.emplace(name, Signal()).first;
    if (base_ != nullptr)
      if (const auto old = base_->observations.signals.find(name); old != base_->observations.signals.end())
        named->second = old->second;
  }
  Signal& signal = named->second;
  auto found = signal.tracks.lower_bound(subject);
  if (found == signal.tracks.end() || found->first != subject) {
    if (signal.tracks.size() >= track_limit_) return {&signal, nullptr};
    found = signal.tracks.emplace_hint(found, std::move(subject), std::move(empty));
  }
  if (!expires_) return {&signal, &found->second};
  std::shared_ptr<const void>& hold = holds_[&found->second];
  if (hold == nullptr) hold = std::make_shared<char>();
  return {&signal, &found->second, hold};
}

Log Log::draft() const {
  Log log;
  log.observations = {{}, observations.last, observations.filtered, observations.limits, observations.max_lag_ns};
  log.base_ = this;
  log.track_limit_ = track_limit_;
  log.episode_limit_ = episode_limit_;
  log.episodes_ = episodes_;
  return log;
}

void Log::name_clusters(const model::Brokers& brokers) {
  const auto has_clusters = [](const Signal& signal) {
    return std::ranges::any_of(signal.tracks, [](const auto& track) { return !track.first.cluster.empty(); });
  };
  if (base_ != nullptr)
    for (const auto& [name, signal] : base_->observations.signals)
      if (has_clusters(signal)) observations.signals.try_emplace(name, signal);
  for (auto& [name, signal] : observations.signals) {
    if (!has_clusters(signal)) continue;
    for (auto unnamed = std::exchange(signal.tracks, {}); !unnamed.empty();) {
      auto track = unnamed.extract(unnamed.begin());
      if (std::string& cluster = track.key().cluster; !cluster.empty())
        cluster = brokers.id_of(static_cast<std::uint32_t>(std::stoul(cluster)));
      signal.tracks.insert(signal.tracks.end(), std::move(track));
    }
  }
}

bool Log::is_filling() const noexcept {
  return model::Expiry::is_filling(episodes_, episode_limit_) ||
         std::ranges::any_of(observations.signals, [this](const auto& named) {
           return model::Expiry::is_filling(named.second.tracks.size(), track_limit_);
         });
}

// The table of readers compares signals, and would take what one of them has forgotten for silence. So all expire
// together.
void Log::expire(model::Expiry& expiry) {
  std::erase_if(holds_, [](const auto& hold) { return hold.second.use_count() == 1; });
  const auto is_recent = [&expiry](const Episode& e) { return e.last.time_ns >= expiry.before_ns(); };
  for (auto& [name, signal] : observations.signals) {
    if (left_out_ns_ < expiry.before_ns()) signal.left_out = 0;
    for (auto entry = signal.tracks.begin(); entry != signal.tracks.end();) {
      std::vector<Episode>& all = entry->second.episodes;
      auto first_kept = std::ranges::find_if(all, is_recent);
      const bool stays = first_kept != all.end() || holds_.contains(&entry->second);
      if (stays && first_kept != all.begin()) --first_kept;  // It shows when a pause began.
      const auto dropped = static_cast<std::size_t>(first_kept - all.begin());
      episodes_ -= std::min(episodes_, dropped);
      expiry.dropped += dropped;
      all.erase(all.begin(), first_kept);
      entry = stays ? std::next(entry) : signal.tracks.erase(entry);
    }
  }
}

Episode& Log::begin_episode(const AnyTrack& slot, const Stamp& from, const Stamp& to) {
  if (slot.track == nullptr) {
    ++slot.signal->left_out;
    left_out_ns_ = to.time_ns;
    return discarded_ = Episode();
  }
  std::vector<Episode>& all = slot.track->episodes;
  all.reserve(all.size() + 1);  // Tracks are many and short, so doubling would waste much.
  Episode& added = all.emplace_back();
  added.first = from;
  added.last = to.time_ns >= from.time_ns ? to : from;
  if (all.size() > Track::max_episodes || (episodes_ >= episode_limit_ && all.size() > 2)) {
    shrink(*slot.signal, *slot.track);
  } else {
    ++episodes_;
  }
  return all.back();
}

Episode& Log::extend_episode(const AnyTrack& slot, const Stamp& from, const Stamp& to) {
  if (slot.empty()) return begin_episode(slot, from, to);
  std::vector<Episode>& all = slot.track->episodes;
  const bool clock_set_back = all.back().first.time_ns - to.time_ns > second;
  if (clock_set_back || distance_ns(all.back(), from) > slot.track->join_ns) return begin_episode(slot, from, to);
  if (to.time_ns >= all.back().last.time_ns) all.back().last = to;
  if (from.time_ns >= all.back().first.time_ns) return all.back();
  // A request that waited long may reach back over earlier episodes.
  all.back().first = from;
  for (; all.size() > 1 && all[all.size() - 2].last.time_ns <= to.time_ns &&
         distance_ns(all[all.size() - 2], from) <= slot.track->join_ns;
       --episodes_) {
    join(all[all.size() - 2], all.back());
    all.pop_back();
  }
  return all.back();
}

void Observations::merge(Observations&& other, std::uint64_t memory_budget) {
  const std::size_t limit = model::Budget::of_bytes(memory_budget).rows(Signal::max_tracks);
  for (auto& [name, from] : other.signals) {
    Signal& to = signals[name];
    to.left_out += from.left_out;
    to.dropped += from.dropped;
    for (auto& [subject, track] : from.tracks) {
      if (const auto known = to.tracks.find(subject); known != to.tracks.end()) {
        merge_track(to, known->second, track);
      } else if (to.tracks.size() < limit) {
        to.tracks.emplace(subject, std::move(track));
      } else {
        ++to.left_out;
      }
    }
  }
  if (last.packet == 0 || (other.last.packet != 0 && other.last.time_ns > last.time_ns)) last = other.last;
  max_lag_ns = std::max(max_lag_ns, other.max_lag_ns);
  filtered = filtered || other.filtered;
  merge_limits(limits, other.limits);
}

}  // namespace kparse::analysis::incidents
