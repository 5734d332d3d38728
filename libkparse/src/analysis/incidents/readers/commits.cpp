// SPDX-License-Identifier: MIT
// Measures groups by how far their committed offsets are from the end of the log. judge_readers.cpp draws conclusions.
#include "analysis/common/group_partitions.h"
#include "analysis/incidents/detector.h"
#include "analysis/incidents/readers/backlog.h"
#include "model/offsets.h"

namespace kparse::analysis::incidents::lagging_groups {
namespace {

using namespace readers;

constexpr int overdue_factor = 2;  ///< Times the longest interval between commits, so that jitter does not count.

class CommitWatcher final : public Tracker {
 public:
  CommitWatcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen(this, &CommitWatcher::on_committed, &CommitWatcher::on_lag);
  }

  void add_unfinished(Log& copy) const override {
    const model::Offsets& offsets = model_.part<model::Offsets>();
    std::map<std::uint32_t, std::vector<const model::Progress*>> by_group;
    offsets.all().each([&](const model::Progress& progress) {
      if (offsets.is_current(progress) && progress.committed.offset >= 0)
        by_group[progress.group->index].push_back(&progress);
    });
    auto totals = count_group_partitions(offsets, model_.part<model::Partitions>());
    for (const auto& [index, partitions] : by_group) {
      const model::Group& group = *partitions.front()->group;
      auto e = copy.extend(group_lag, {.name = offsets.label_of(group), .cluster = in_cluster(group.cluster)},
                           seen_.now, seen_.now);
      e.records = saturated_sum(e.records, offsets.lag_of(group).value_or(0));
      e.measured += static_cast<std::uint64_t>(
          std::ranges::count_if(partitions, [](const model::Progress* p) { return p->lag >= 0; }));
      e.listed += std::ranges::count_if(
          partitions, [](const model::Progress* p) { return p->lag >= 0 && p->partition->leader >= 0; });
      e.partitions = std::max<std::int64_t>(e.partitions, 0) + totals[&group];
      const OfGroup* const state = groups_.find(group);
      if (state != nullptr && state->compared &&
          (seen_.now.time_ns - state->commit_ns) / overdue_factor <= std::max(state->interval_ns, least_wait))
        e.committing = true;
    }
    groups_.each([&](const model::Group& group, const OfGroup& state) {
      if (!state.backlog) return;
      Backlog backlog = *state.backlog;
      const bool deserted = group.count_members(seen_.now.time_ns) == 0;
      for (const model::Progress* progress : by_group[group.index]) {
        const Place* const place = places_.find(*progress);
        if (place == nullptr) continue;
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
    std::optional<Backlog> backlog;
  };

  void on_committed(const model::Committed& c) {
    if (!c.commit.answered || c.commit.error != 0) return;
    OfGroup& group = groups_[*c.progress.group];
    if (c.progress.commits > 1) group.interval_ns = std::max(group.interval_ns, c.at.time_ns - group.commit_ns);
    group.commit_ns = c.at.time_ns;
    if (seen_.sample_ns == 0) sample(c.progress, seen_.now, c.progress.partition->end.offset);
  }

  // Between two commits the lag always grows, so it counts only when a commit is overdue, and only as a standstill.
  void on_lag(const model::LagMeasured& m) {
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

  model::Slot<model::Group, OfGroup> groups_{model_};
  model::Slot<model::Progress, Place> places_{model_};
  model::Slot<model::Progress, std::int64_t> sampled_ends_{model_};
};

}  // namespace

const Detector detector{start<CommitWatcher>,
                        nullptr,
                        Fault::none,
                        Scope::cluster,
                        {by_commits.behind.name, by_commits.catching_up.name, by_commits.still.name,
                         by_commits.backlog.name, group_lag.name}};

}  // namespace kparse::analysis::incidents::lagging_groups
