// SPDX-License-Identifier: MIT
// Measures groups by how far their committed offsets are from the end of the log.
#include "analysis/common/group_partitions.h"
#include "analysis/incidents/lag/backlog.h"
#include "analysis/incidents/lag/positions.h"
#include "analysis/incidents/tracker.h"

namespace kparse::analysis::incidents::lagging_groups {
namespace {

using namespace readers;

constexpr int overdue_factor = 2;  ///< Times the longest interval between commits, so that jitter does not count.

class CommitWatcher final : public Tracker {
 public:
  CommitWatcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&CommitWatcher::on_committed, &CommitWatcher::on_lag>(this);
  }

  void add_unfinished(Log& copy) const override {
    const model::Offsets& offsets = model_.part<model::Offsets>();
    std::map<std::uint32_t, std::vector<const model::Progress*>> by_group;
    offsets.all().each([&](const model::Progress& progress) {
      // A partition whose newest commit may be missing has no lag, but its earlier commits were work.
      if ((offsets.is_current(progress) || (progress.outdated && progress.by_commit)) && progress.committed.offset >= 0)
        by_group[progress.group->index].push_back(&progress);
    });
    auto totals = count_group_partitions(offsets, model_.part<model::Partitions>());
    for (const auto& [index, partitions] : by_group) {
      const model::Group& group = *partitions.front()->group;
      const Subject subject{.name = offsets.label_of(group), .cluster = in_cluster(group.cluster)};
      auto e = copy.extend(group_lag, subject, seen_.now, seen_.now);
      e.records = saturated_sum(e.records, offsets.lag_of(group).value_or(0));
      e.measured += static_cast<std::uint64_t>(
          std::ranges::count_if(partitions, [](const model::Progress* p) { return p->lag >= 0; }));
      e.listed += std::ranges::count_if(
          partitions, [](const model::Progress* p) { return p->lag >= 0 && p->partition->leader >= 0; });
      e.partitions = std::max<std::int64_t>(e.partitions, 0) + totals[&group];
      const OfGroup* const state = groups_.find(group);
      const std::int64_t interval_ns = std::max(state != nullptr ? state->interval_ns : 0, least_wait);
      const std::int64_t allowed_ns = std::min(interval_ns, INT64_MAX / overdue_factor) * overdue_factor;
      const bool regular = state != nullptr && state->compared && seen_.now.time_ns - state->commit_ns <= allowed_ns;
      const bool committing = std::ranges::all_of(partitions, [&](const model::Progress* p) {
        return p->lag < 0 || (positions_.is_up_to_date(*p, allowed_ns) &&
                              (p->lag == 0 || (regular && (p->by_commit || p->lag < least_lag))));
      });
      if (committing) e.evidence = GroupLag::committing;
      const auto may_be_higher = [this](const model::Progress* p) {
        return has_stale_end(p) || (p->lag >= 0 && seen_.defects.may_lack_newer(p->partition->end.at));
      };
      if (std::ranges::any_of(partitions, may_be_higher)) e.evidence = GroupLag::stale;
      for (const model::Progress* progress : positions_.read_elsewhere(partitions, allowed_ns)) {
        e.records -= std::min(e.records, progress->lag);
        e.evidence = GroupLag::stale;
      }
      positions_.add_unread(copy, subject, partitions, allowed_ns);
    }
    groups_.each([&](const model::Group& group, const OfGroup& state) {
      if (!state.backlog) return;
      Backlog backlog = *state.backlog;
      const bool deserted = state.has_members && group.count_members(seen_.now.time_ns) == 0;
      for (const model::Progress* progress : by_group[group.index]) {
        const Place* const place = places_.find(*progress);
        if (place == nullptr || progress->outdated) continue;
        backlog.include(*place);
        backlog.add_standstill(copy, *place,
                               {place->seen, place->position, place->end, *progress->partition, progress->client},
                               {.open = true, .deserted = deserted, .last_commit = &progress->committed.at});
      }
      backlog.finish(copy);
    });
  }

 private:
  struct OfGroup {
    std::int64_t commit_ns = 0, interval_ns = 0;  ///< The interval is the longest so far.
    bool compared = false;                        ///< Some partition has had two samples.
    bool has_members = false;                     ///< False for consumers that assign partitions to themselves.
    std::optional<Backlog> backlog;
  };

  void on_committed(const model::Committed& c) {
    if (!c.commit.answered || c.commit.error != 0) return;
    OfGroup& group = groups_[*c.progress.group];
    if (c.progress.commits > 1) group.interval_ns = std::max(group.interval_ns, c.at.time_ns - group.commit_ns);
    group.commit_ns = c.at.time_ns;
    group.has_members = group.has_members || c.member != nullptr;
    positions_.confirm(c.progress);
    if (seen_.sample_ns == 0) sample(c.progress, seen_.now, c.progress.partition->end.offset);
  }

  // Between two commits the lag always grows, so it counts only when a commit is overdue, and only as a standstill.
  void on_lag(const model::LagMeasured& m) {
    positions_.measure(m.progress);
    if (seen_.sample_ns != 0 && estimate_at_commit(m.progress)) return;
    const std::int64_t age_ns = m.at.time_ns - m.progress.committed.at.time_ns;
    if (age_ns <= least_wait || !m.progress.by_commit || m.progress.commits < 2 ||
        age_ns / overdue_factor < groups_[*m.progress.group].interval_ns)
      return;
    const std::int64_t end = m.progress.partition->end.offset;
    Place* const place = places_.find(m.progress);
    if (place == nullptr || place->lag() == 0 || place->position != m.progress.committed.offset)
      return sample(m.progress, m.at, end);
    place->seen = m.at;
    place->end = end;
  }

  /// Sampled series lack the end of the log at the time of a commit, so it is interpolated. Returns false if the
  /// interval had no commit.
  bool estimate_at_commit(const model::Progress& progress) {
    const model::SeenOffset &commit = progress.committed, &end = progress.partition->end;
    const std::int64_t before = std::exchange(sampled_ends_[progress], end.offset);
    if (!progress.by_commit || !seen_.in_one_sample(commit.at.time_ns, seen_.now.time_ns)) return false;
    if (before == 0 || before > end.offset) return true;
    const std::int64_t start_ns = commit.at.time_ns / seen_.sample_ns * seen_.sample_ns;
    const double later = commit.at.time_ns >= end.at.time_ns ? 0
                                                             : seconds(end.at.time_ns - commit.at.time_ns) /
                                                                   std::max(seconds(end.at.time_ns - start_ns), 1e-9);
    const double growth = std::min(static_cast<double>(end.offset - before) * std::min(later, 1.0), 1e18);
    sample(progress, commit.at, std::max(before, end.offset - static_cast<std::int64_t>(growth)));
    return true;
  }

  void sample(const model::Progress& progress, const Stamp& at, std::int64_t end) {
    if (progress.lag < 0) return;
    std::optional<Backlog>& backlog = groups_[*progress.group].backlog;
    if (!backlog)
      backlog.emplace(by_commits, Subject{.name = model_.part<model::Offsets>().label_of(*progress.group),
                                          .cluster = in_cluster(progress.group->cluster)});
    // Skip a commit if the end was not seen since the last sample, as without the leader. It would look like a gain.
    Place& place = places_[progress];
    const bool stale = place.counted > 0 && progress.lag > 0 && progress.partition->end.at.time_ns < place.seen.time_ns;
    if (stale && progress.committed.offset != place.position) {
      place.still_end = -1;
      return;
    }
    if (place.position >= 0) groups_[*progress.group].compared = true;
    backlog->add(log_, place, {at, progress.committed.offset, end, *progress.partition, progress.client});
  }

  Positions positions_{model_, log_};
  model::Slot<model::Group, OfGroup> groups_{model_};
  model::Slot<model::Progress, Place> places_{model_};
  model::Slot<model::Progress, std::int64_t> sampled_ends_{model_};
};

}  // namespace

const TrackerType tracker{start<CommitWatcher>,
                          Scope::cluster,
                          {by_commits.behind.name, by_commits.catching_up.name, by_commits.still.name,
                           by_commits.backlog.name, group_lag.name, unread.name, maybe_unread.name, looked_up.name}};

}  // namespace kparse::analysis::incidents::lagging_groups
