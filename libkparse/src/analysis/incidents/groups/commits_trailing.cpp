// SPDX-License-Identifier: MIT
#include "analysis/incidents/lines.h"
#include "analysis/incidents/readers/runs.h"
#include "model/consumers/offsets.h"

namespace kparse::analysis::incidents::commits_trailing {
namespace {

using readers::least_change, readers::least_lag, readers::step_time;

constexpr std::int64_t least_time = 8 * second;  ///< Three automatic commits span more, and a rebalance less.

/// The subject has the group as name.
constexpr SignalType<Run> runs{"commits-trailing", 0, least_time};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) { model.listen<&Watcher::on_committed>(this); }

 private:
  struct State {
    RunRecorder run;
    std::int64_t time_ns = model::never_ns, offset = -1, end = -1;  ///< At the previous commit that counted.
  };

  void on_committed(const model::Committed& c) {
    if (!c.commit.answered || c.commit.error != 0 || c.commit.offset < 0) return;
    State& state = states_[c.progress];
    if (c.at.time_ns - state.time_ns < step_time || c.commit.offset == state.offset) return;
    const model::Partition& partition = *c.progress.partition;
    const bool trails = c.commit.offset > state.offset && state.end - c.commit.offset >= least_lag;
    // Without a newer end, the distance would seem to shrink.
    if (trails && partition.end.at.time_ns >= state.time_ns && partition.end.offset >= state.end) {
      const auto subject = [&] {
        Subject of_group = in_partition(c.consumer != nullptr ? about(*c.consumer) : Subject(), partition);
        of_group.name = offsets_.label_of(*c.progress.group);
        of_group.cluster = in_cluster(c.progress.group->cluster);
        return of_group;
      };
      state.run.add(log_, runs, subject, c.at, partition.end.offset - c.commit.offset, least_time, c.commit.offset);
    } else if (!trails) {
      state.run.end();
    }
    std::tie(state.time_ns, state.offset, state.end) = std::tuple(c.at.time_ns, c.commit.offset, partition.end.offset);
  }

  const model::Offsets& offsets_ = model_.part<model::Offsets>();
  model::Slot<model::Progress, State> states_{model_};
};

void list(Facts& facts, Lines& lines) {
  const auto is_failure = [&](const Run& run) {
    return run.has_grown(least_change) || run.stays_behind(facts.max_lag_ns());
  };
  list_runs(facts, runs, is_failure, [&](const Participants& who, const Row<Run>& worst, bool failure) {
    lines.add(who, failure,
              format_text("For {}, the commits of {} trailed the end of {}: by at least {} at first, and {} at last.{}",
                          time_text(worst.length_ns), who.groups_text(), partition_text(facts, *worst.subject),
                          count_text(worst.at_first, "offset"), count_text(worst.at_last, "offset"),
                          other_partitions_text(who)),
              "The first of these commits is accepted.");
  });
}

Definition define() {
  return {
      format_text(
          "For {}, a group's accepted commits in a partition advance, but each is {} offsets or more below the end "
          "that the log had at the commit before. Commits count if they change the offset and are {} apart. Such times "
          "of one group that "
          "overlap are one line, with the figures of the partition that is furthest behind. Failures and other "
          "times are joined separately.",
          threshold_text(least_time), least_lag, threshold_text(step_time)),
      format_text("The distance has grown by a quarter and by {} offsets. Or it has shrunk by at most a quarter of the "
                  "offsets that were read meanwhile, and reading it at that rate would take --max-lag.",
                  least_change)};
}

}  // namespace

const TrackerType tracker{start<Watcher>, Scope::cluster, {runs.name}};
const Kind kind{
    "commits-trailing",
    Basis::timing,
    list,
    define,
    {{{"The group is slower than the writers.", "The distance grows in all its partitions."},
      {"One member or one partition is the limit.", "The other partitions keep up. See kparse groups."},
      {"The group catches up, or delays records on purpose.", "The distance shrinks, or stays the same."}}}};

}  // namespace kparse::analysis::incidents::commits_trailing
