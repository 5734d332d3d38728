// SPDX-License-Identifier: MIT
#include "analysis/incidents/lag/backlog.h"
#include "analysis/incidents/lines.h"
#include "model/consumers/offsets.h"

namespace kparse::analysis::incidents::commits_stalled {
namespace {

using readers::least_change, readers::least_lag;

constexpr std::int64_t least_time = 12 * second;    ///< Over two automatic commits.
constexpr std::int64_t failing_time = 15 * second;  ///< Three of them.
constexpr int least_advances = 2;                   ///< Fewer do not show how often the group commits.
constexpr int interval_factor = 3;

/// Subject: the group as name, topic, the partition as number, and the client that committed last.
struct Standstill {
  static constexpr bool named_by_group = true, numbered_by_partition = true;
  std::int64_t growth = 0;  ///< Of the log, in offsets.
  std::int64_t length_ns = 0, offset = -1;
  Peak lag;
  bool is_overdue = false;  ///< The capture shows that the group's commits are missing, and not just rare or elsewhere.

  void map(auto as) {
    as.counter(growth).sum(length_ns).newest(offset).maximum(lag).label(is_overdue, {"", "overdue"});
  }
};
constexpr SignalType<Standstill> standstills{"commits-stalled", 0, failing_time};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) { model.listen<&Watcher::on_lag, &Watcher::on_doubted>(this); }

  void add_unfinished(Log& copy) const override {
    states_.each([&](const model::Progress& progress, const State& state) {
      if (offsets_.is_current(progress) && progress.committed.offset == state.offset) add(copy, progress, state, true);
    });
  }

 private:
  struct State {
    std::int64_t offset = -1;
    Stamp since;  ///< When the log was first seen to be least_lag beyond it.
    std::int64_t first_lag = 0, lag = 0;
    std::int64_t advanced_ns = 0, shown_ns = 0, longest_interval_ns = 0;
    int advances = 0;
  };

  void on_lag(const model::LagMeasured& m) {
    State& state = states_[m.progress];
    const model::SeenOffset& committed = m.progress.committed;
    if (committed.offset != state.offset) {
      add(log_, m.progress, state, false);
      if (state.offset >= 0 && m.progress.by_commit) {
        state.longest_interval_ns = std::max(state.longest_interval_ns, committed.at.time_ns - state.advanced_ns);
        state.advances = std::min(state.advances + 1, least_advances);
      }
      state.offset = committed.offset;
      state.advanced_ns = committed.at.time_ns;
      state.since = {};
    }
    state.shown_ns = committed.at.time_ns;
    state.lag = m.lag;
    if (m.lag < least_lag) state.since = {};
    if (m.lag < least_lag || state.since.packet != 0) return;
    state.since = m.at;
    state.first_lag = m.lag;
  }

  void on_doubted(const model::OffsetDoubted& doubted) { states_.erase(doubted.progress); }

  void add(Log& log, const model::Progress& progress, const State& state, bool open) const {
    const std::int64_t length_ns = seen_.now.time_ns - state.since.time_ns;
    if (state.since.packet == 0 || length_ns < least_time) return;
    Subject subject =
        in_partition(progress.client != nullptr ? about(*progress.client) : Subject(), *progress.partition);
    subject.name = offsets_.label_of(*progress.group);
    subject.cluster = in_cluster(progress.group->cluster);
    auto e = log.begin(log.track(standstills, std::move(subject)), state.since, seen_.now);
    e.growth = std::max<std::int64_t>(state.lag - state.first_lag, 0);
    e.length_ns = length_ns;
    e.offset = state.offset;
    e.lag = {state.lag, state.since};
    e.open = open;
    const bool is_confirmed = state.shown_ns - state.since.time_ns >= least_time;
    const bool was_regular =
        state.advances >= least_advances && length_ns / interval_factor >= state.longest_interval_ns;
    e.is_overdue = is_confirmed || (was_regular && progress.group->changed_ns < state.advanced_ns);
  }

  const model::Offsets& offsets_ = model_.part<model::Offsets>();
  model::Slot<model::Progress, State> states_{model_};
};

bool is_failure(const Standstill& row) {
  return row.is_overdue && row.length_ns >= failing_time && row.growth >= least_change;
}

void list(Facts& facts, Lines& lines) {
  const auto key = [](const Row<Standstill>& row) { return std::pair(row.subject->name, is_failure(row)); };
  for (const auto& rows : fold(facts, facts.rows(standstills), 0, key)) {
    const auto& worst = largest(rows, &Standstill::lag);
    const Participants who(facts, rows);
    lines.add(
        who, is_failure(worst),
        fmt::format(
            "For {}, no commit of {} beyond offset {} of {} was accepted here. The log ended at least {} later.{}",
            time_text(worst.length_ns), who.groups_text(), worst.offset, partition_text(facts, *worst.subject),
            count_text(worst.lag, "offset"), other_partitions_text(who)),
        "The log is beyond the committed offset from here on.");
  }
}

Definition define() {
  return {fmt::format(
              "A group's offset in a partition, from an accepted commit or from OffsetFetch, does not change for {} "
              "while the log ends {} offsets or more after it. Such times of one group that overlap are one line, which"
              " has the figures of the partition that is furthest behind.",
              threshold_text(least_time), least_lag),
          fmt::format(
              "{}, in which the log grew by {} offsets. A message must also show the same offset again after {}. Or "
              "else the group had advanced there {} times, at intervals of at most a third of that time, and its "
              "members have not changed since.",
              threshold_text(failing_time), least_change, threshold_text(least_time), least_advances)};
}

}  // namespace

const TrackerType tracker{start<Watcher>, Scope::cluster, {standstills.name}};
const Kind kind{"commits-stalled",
                Basis::timing,
                list,
                define,
                {{{"The consumer has stopped, or is stuck on a record.",
                   "It does not fetch either, or fetches the same offset again."},
                  {"The application commits rarely.", "It keeps fetching. Kafka Connect commits once a minute."},
                  {"The partition has moved to a member outside the capture.",
                   "A rebalance comes first. kafka-consumer-groups --describe shows a higher offset."}}}};

}  // namespace kparse::analysis::incidents::commits_stalled
