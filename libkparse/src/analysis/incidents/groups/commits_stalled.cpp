// SPDX-License-Identifier: MIT
#include "analysis/incidents/lag/backlog.h"
#include "analysis/incidents/lag/reader.h"
#include "analysis/incidents/lines.h"
#include "model/consumers/offsets.h"

namespace kparse::analysis::incidents::commits_stalled {
namespace {

using readers::least_change, readers::least_lag, readers::longest_silence;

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
    as.counter(growth).length(length_ns).newest(offset).maximum(lag).label(is_overdue, {"", "overdue"});
  }
};
constexpr SignalType<Standstill> standstills{"commits-stalled", 0, failing_time};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_lag, &Watcher::on_doubted, &Watcher::on_committed, &Watcher::on_end_moved>(this);
  }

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
    Stamp shown;  ///< The newest message with that offset.
    std::int64_t shown_lag = 0;
    std::int64_t advanced_ns = 0, longest_interval_ns = 0;
    std::int64_t repeated_ns = model::never_ns;  ///< Of the newest commit that changed nothing.
    int advances = 0;
    bool same_members = false;  ///< Since its last advance, until least_time into the standstill.
  };

  /// For each topic of a group whose commits the capture has: when one of them last advanced.
  using Advances = std::map<model::Ref<model::Topic>, std::int64_t>;

  void on_end_moved(const model::EndMoved& moved) {
    if (model::SeenOffset& first = first_ends_[moved.partition]; first.offset < 0 || moved.end < first.offset)
      first = {moved.end, seen_.now};
  }

  /// Records that were in the log before an offset was first looked up have waited all that time.
  void begin_earlier(const model::Progress& progress, State& state) const {
    const model::SeenOffset* const first = first_ends_.find(*progress.partition);
    if (first == nullptr || first->offset - state.offset < least_lag) return;
    state.since = first->at;
    state.first_lag = first->offset - state.offset;
  }

  void on_lag(const model::LagMeasured& m) {
    State& state = states_[m.progress];
    const model::SeenOffset& committed = m.progress.committed;
    if (committed.offset != state.offset) {
      add(log_, m.progress, state, false);
      if (state.offset >= 0 && m.progress.by_commit) {
        state.longest_interval_ns = std::max(state.longest_interval_ns, committed.at.time_ns - state.advanced_ns);
        state.advances = std::min(state.advances + 1, least_advances);
      }
      const bool is_first = std::exchange(state.offset, committed.offset) < 0;
      state.advanced_ns = committed.at.time_ns;
      state.since = {};
      if (is_first && !m.progress.by_commit) begin_earlier(m.progress, state);
    }
    if (state.shown != committed.at) state.shown_lag = m.lag;
    state.shown = committed.at;
    state.lag = m.lag;
    if (state.since.packet == 0 || m.at.time_ns - state.since.time_ns < least_time)
      state.same_members = m.progress.group->changed_ns < state.advanced_ns;
    if (m.lag < least_lag) state.since = {};
    if (m.lag < least_lag || state.since.packet != 0) return;
    state.since = m.at;
    state.first_lag = m.lag;
  }

  void on_doubted(const model::OffsetDoubted& doubted) { states_.erase(doubted.progress); }

  void on_committed(const model::Committed& c) {
    Advances& advances = commits_here_[*c.progress.group];
    if (c.commit.answered && c.commit.error == 0 && c.previous >= 0 && c.commit.offset > c.previous)
      advances[c.progress.partition->topic] = c.at.time_ns;
    State* const state = c.commit.answered && c.commit.error == 0 ? states_.find(c.progress) : nullptr;
    if (state != nullptr && c.commit.offset == c.previous) state->repeated_ns = c.at.time_ns;
  }

  void add(Log& log, const model::Progress& progress, const State& state, bool open) const {
    // If the capture lacks the group's commits, only a lookup shows that the offset has not moved.
    const Advances* const advances = commits_here_.find(*progress.group);
    const bool is_watched = advances != nullptr;
    const Stamp& until = is_watched ? seen_.now : state.shown;
    const std::int64_t length_ns = until.time_ns - state.since.time_ns, lag = is_watched ? state.lag : state.shown_lag;
    if (state.since.packet == 0 || length_ns < least_time) return;
    Subject subject =
        in_partition(progress.client != nullptr ? about(*progress.client) : Subject(), *progress.partition);
    subject.name = offsets_.label_of(*progress.group);
    subject.cluster = in_cluster(progress.group->cluster);
    auto e = log.begin(log.track(standstills, std::move(subject)), state.since, until);
    e.growth = std::max<std::int64_t>(lag - state.first_lag, 0);
    e.length_ns = length_ns;
    e.offset = state.offset;
    e.lag = {lag, state.since};
    e.open = open;
    const bool is_confirmed = state.repeated_ns - state.since.time_ns >= least_time ||
                              state.shown.time_ns - state.since.time_ns >= longest_silence;
    const bool was_regular =
        state.advances >= least_advances && length_ns / interval_factor >= state.longest_interval_ns;
    const auto in_topic = is_watched ? advances->find(progress.partition->topic) : Advances::const_iterator();
    const bool is_left_out = progress.commits == 0 && progress.group->rebalances == 0 && is_watched &&
                             in_topic != advances->end() && in_topic->second - state.since.time_ns >= least_time;
    e.is_overdue = is_confirmed || is_left_out || (was_regular && state.same_members);
  }

  const model::Offsets& offsets_ = model_.part<model::Offsets>();
  model::Slot<model::Progress, State> states_{model_};
  model::Slot<model::Group, Advances> commits_here_{model_};
  model::Slot<model::Partition, model::SeenOffset> first_ends_{model_};
};

void list(Facts& facts, Lines& lines) {
  const auto holds = readers::times_held(facts);
  const auto is_failure = [&](const Row<Standstill>& row) {
    const auto held = holds.find({facts.topic(*row.subject).shown(), row.subject->number});
    const bool is_readable = held == holds.end() || !held->second.any_touches(row.period());
    return row.is_overdue && row.length_ns >= failing_time && row.growth >= least_change && is_readable;
  };
  const auto key = [&](const Row<Standstill>& row) { return std::pair(row.subject->name, is_failure(row)); };
  // One that spans a gap between two capture files has been shortened, and its lag is from after that.
  const auto is_whole = [](const Row<Standstill>& row) { return row.length_ns == length_ns(row); };
  for (const auto& rows : bursts_by(facts.rows(standstills, is_whole), 0, key)) {
    const auto& worst = largest(rows, &Standstill::lag);
    const Participants who(facts, rows);
    lines.add(
        who, is_failure(worst),
        format_text(
            "For {}, no commit of {} beyond offset {} of {} was accepted here. The log ended at least {} later.{}",
            time_text(worst.length_ns), who.groups_text(), worst.offset, partition_text(facts, *worst.subject),
            count_text(worst.lag, "offset"), other_partitions_text(who)),
        "The log is beyond the committed offset from here on.");
  }
}

Definition define() {
  return {format_text(
              "A group's offset in a partition, from an accepted commit or from OffsetFetch, does not change for {} "
              "while the log ends {} offsets or more after it. If OffsetFetch shows it first, and the first end of the "
              "log in the capture was already that far, the time begins there. If the capture has no commit of the "
              "group, the time ends with the last OffsetFetch response with that offset. It also ends at "
              "NOT_COORDINATOR. Such times of one group that "
              "overlap are one line, with the figures of the partition that is furthest behind. Failures and other "
              "times are joined separately.",
              threshold_text(least_time), least_lag),
          format_text(
              "{}, in which the log grew by {} offsets and no long transaction held the partition, and one of four "
              "signs. The group commits the same offset again after {}. Or OffsetFetch still shows it after {}. Or the "
              "group had advanced there {} times, at intervals of at most a third of that time, and its members did not"
              " change in the first {}. Or it never commits there and never rebalances, but advances in another "
              "partition of the topic after {}.",
              threshold_text(failing_time), least_change, threshold_text(least_time), threshold_text(longest_silence),
              least_advances, threshold_text(least_time), threshold_text(least_time))};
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
                   "A rebalance comes first. kafka-consumer-groups --describe --group GROUP shows a higher offset."}}}};

}  // namespace kparse::analysis::incidents::commits_stalled
