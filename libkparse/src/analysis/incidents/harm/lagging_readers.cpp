// SPDX-License-Identifier: MIT
// consumer-lag: a reader falls further and further behind, by its fetches or by its commits. One that does not advance
// at all is consumer-stopped, and a follower is slow-replication.
#include <algorithm>
#include <string>
#include <vector>

#include "analysis/incidents/detector.h"
#include "analysis/incidents/harm/lag_trend.h"
#include "analysis/incidents/signals.h"
#include "kparse/saturate.h"
#include "model/offsets.h"
#include "model/readers.h"
#include "model/tcp.h"
#include "render/human.h"

namespace kparse::analysis::incidents {

namespace lagging_readers_detail {
namespace {

/// Subject as in signals::catching_up. count: steps. total: the growth in records. peak: the lag at the end. value: the
/// broker id of a follower. note: "advancing", "troughs", "still", "pausing" if only its pauses show it, or "left".
constexpr SignalType fetches_behind{"fetches-behind", 0, 1'000};
constexpr SignalType commits_behind{"commits-behind", 0, 1'000};
constexpr SignalType commits_catching_up{"commits-catching-up", 0, INT64_MAX};
/// A consumer advertises a zero window. Subject: client_id, host. count: times. total: ns.
constexpr SignalType not_reading{"not-reading", 5 * second, 10 * second};

Episode& record(Log& log, const SignalType& type, Subject subject, const Client* client,
                const model::Partition& partition, const LagTrend::Run& run) {
  if (client != nullptr) {
    subject.client_id = client->id;
    subject.host = client->host;
  }
  subject.topic = partition.topic->kept();
  subject.number = partition.number;
  Episode& e = log.begin(log.slot(type, std::move(subject)), run.first.at, run.last.at);
  e.count = run.steps;
  e.total = std::abs(run.growth());
  e.note = run.of_troughs ? "troughs" : !run.overdue ? "pausing" : run.still_steps < 3 ? "advancing" : "still";
  raise_peak(e, LagTrend::lag_of(run.last), run.last.at);
  return e;
}

class FetchWatcher final : public Tracker {
 public:
  FetchWatcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen(this, &FetchWatcher::on_served, &FetchWatcher::on_window);
  }

  void add_unfinished(Log& copy) const override {
    states_.each([&](const model::Reader& reader, const State& state) {
      state.trend.each_current([&](const LagTrend::Run& run) { add(copy, reader, state, run).open = true; });
    });
  }

 private:
  struct State {
    LagTrends trend;
    std::int32_t follower = -1;
  };

  void on_served(const model::ReaderServed& r) {
    if (r.result.high_watermark < 0 || r.reader.server == nullptr || r.connection.purpose == Purpose::controller)
      return;
    const LagTrend::Sample sample{r.at, r.result.asked_offset, r.result.high_watermark, r.pause_ns};
    if (LagTrend::lag_of(sample) < LagTrend::least_lag && states_.find(r.reader) == nullptr) return;
    State& state = states_[r.reader];
    state.follower = r.connection.replica_id;
    state.trend.add(sample, [&](const LagTrend::Run& run) { add(log_, r.reader, state, run); });
  }

  static Episode& add(Log& log, const model::Reader& reader, const State& state, const LagTrend::Run& run) {
    Episode& e = record(log, run.growth() > 0 ? fetches_behind : signals::catching_up,
                        {.server = reader.server->address}, reader.client, *reader.partition, run);
    e.value = state.follower;
    return e;
  }

  void on_window(const model::WindowChanged& r) {
    if (r.closed || r.side != Side::client || r.client == nullptr || !r.connection.fetched) return;
    Stamp since = r.at;
    since.time_ns = std::min(r.connection.flow(Side::client).troubles->window_closed_ns, r.at.time_ns);
    Episode& e = log_.extend(not_reading, {.client_id = r.client->id, .host = r.client->host}, since, r.at);
    ++e.count;
    e.total = saturated_sum(e.total, r.at.time_ns - since.time_ns);
  }

  model::Slot<model::Reader, State> states_{model_};
};

class CommitWatcher final : public Tracker {
 public:
  CommitWatcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen(this, &CommitWatcher::on_committed, &CommitWatcher::on_lag);
  }

  void add_unfinished(Log& copy) const override {
    const model::Offsets& offsets = model_.part<model::Offsets>();
    std::map<const model::Group*, bool> abandoned;
    trends_.each([&](const model::Progress& progress, const LagTrends& trend) {
      if (!offsets.is_current(progress)) return;
      trend.each_current([&](const LagTrend::Run& run) {
        const auto [group, added] = abandoned.try_emplace(progress.group);
        if (added) group->second = progress.group->count_members(seen_.now.time_ns) == 0;
        Episode& e = add(copy, progress, run);
        e.open = true;
        if (group->second) e.note = "left";
      });
    });
  }

 private:
  struct Rhythm {
    std::int64_t last_ns = 0, interval_ns = 0;  ///< The interval is the longest so far.
  };

  void on_committed(const model::Committed& c) {
    if (!c.commit.answered || c.commit.error != 0) return;
    Rhythm& rhythm = rhythms_[*c.progress.group];
    if (c.progress.commits > 1) rhythm.interval_ns = std::max(rhythm.interval_ns, c.at.time_ns - rhythm.last_ns);
    rhythm.last_ns = c.at.time_ns;
    if (seen_.sample_ns == 0) sample(c.progress);
  }

  // Between two commits the lag always grows, so it counts only when a commit is overdue.
  void on_lag(const model::LagMeasured& m) {
    if (seen_.sample_ns != 0 && estimate_at_commit(m.progress)) return;
    const std::int64_t age_ns = m.at.time_ns - m.progress.committed.at.time_ns;
    const Rhythm* const rhythm =
        age_ns >= 6 * second && m.progress.by_commit ? rhythms_.find(*m.progress.group) : nullptr;
    if (rhythm != nullptr && m.progress.commits > 1 && age_ns / 2 >= rhythm->interval_ns) sample(m.progress);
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

  void sample(const model::Progress& progress) { sample(progress, seen_.now, progress.partition->end.offset); }
  void sample(const model::Progress& progress, const Stamp& at, std::int64_t end) {
    if (progress.lag < 0 || (progress.lag < LagTrend::least_lag && trends_.find(progress) == nullptr)) return;
    trends_[progress].add({at, progress.committed.offset, end},
                          [&](const LagTrend::Run& run) { add(log_, progress, run); });
  }

  static Episode& add(Log& log, const model::Progress& progress, const LagTrend::Run& run) {
    return record(log, run.growth() > 0 ? commits_behind : commits_catching_up, {.name = progress.group->name},
                  progress.client, *progress.partition, run);
  }

  model::Slot<model::Progress, LagTrends> trends_{model_};
  model::Slot<model::Group, Rhythm> rhythms_{model_};
  model::Slot<model::Progress, std::int64_t> sampled_ends_{model_};
};

/// A group, or a client whose group is not known.
struct Consumer {
  RowList behind, catching_up, not_reading;
};

std::uint64_t records(std::int64_t n) { return static_cast<std::uint64_t>(std::max<std::int64_t>(n, 0)); }

/// The change of lag during `period`. Commits and fetches may show the same partitions, so the larger sum counts.
double change_in(const RowList& rows, const Period& period) {
  std::array<double, 2> sums{};
  for (const Row* row : rows)
    sums[row->subject->name.empty() ? 0 : 1] += part_in(*row, static_cast<double>(row->total), period);
  return std::max(sums[0], sums[1]);
}

bool all_are(const RowList& rows, std::string_view note) {
  return std::ranges::all_of(rows, [&](const Row* row) { return row->note == note; });
}

Candidate begin(Facts& facts, const RowList& rows, std::string_view cause) {
  Candidate incident = about_clients(cause, rows);
  const Row& any = *rows.front();
  incident.culprit.group = any.subject->name.empty() ? facts.group_of(*any.subject) : any.subject->name;
  incident.summary = fmt::format("{} {}{}", incident.affected.size() == 1 ? "Consumer" : "The", clients_text(incident),
                                 incident.culprit.group.empty() ? "" : " of group " + incident.culprit.group);
  if (any.value < 0) return incident;
  incident.cause = "slow-replication";
  incident.culprit = facts.broker(static_cast<std::int32_t>(any.value), any.subject->host);
  incident.summary = facts.name_of(incident.culprit, true) + ", as a follower,";
  return incident;
}

Candidate describe(Facts& facts, const Consumer& consumer, const RowList& rows) {
  const Row& worst = **std::ranges::max_element(
      rows, {}, [](const Row* row) { return std::pair(!row->subject->name.empty(), row->total); });
  const bool left = all_are(rows, "left"), still = left || all_are(rows, "still");
  Candidate incident = begin(facts, rows, still ? "consumer-stopped" : "consumer-lag");
  for (const Row* row : rows) incident.topics.insert(facts.topic(*row->subject).shown());
  incident.culprit.topic = facts.topic(*worst.subject).shown();
  incident.summary += fmt::format(" {}: its lag on {}-{} grew from {} to {} in {}.",
                                  left    ? "left, and nobody took over"
                                  : still ? "did not advance"
                                          : "fell behind",
                                  incident.culprit.topic, worst.subject->number,
                                  human_count(records(saturated_difference(worst.peak, worst.total))),
                                  plural(records(worst.peak), "record"), duration_text(worst.period().length()));
  incident.evidence = {{worst.first, "The lag begins to grow."}, {worst.last, "Its highest value."}};
  incident.next = worst.value >= 0 ? "Look at that broker's disk and network, and at replication quotas."
                  : still          ? "Check that the application is running, and take a thread dump."
                                   : "Find what the application spends its time on for each record, or add consumers.";
  const Period period = incident.period();
  if (covered(consumer.not_reading, period) >= period.length() / 4)
    incident.summary += " It advertised zero TCP windows, so it reads its sockets too slowly.";
  const bool recovered_before =
      std::ranges::any_of(consumer.catching_up, [&](const Row* row) { return row->last.time_ns < period.from; });
  const double least_length = std::clamp(facts.captured_around(period.from).length() / 4, 25.0, 120.0);
  if (still) {
    incident.doubt =
        "It may have been stopped on purpose, commit rarely, or wait for a transaction or for replication. Its log "
        "would settle it.";
  } else if (all_are(rows, "pausing")) {
    incident.doubt =
        "Only its ever longer pauses between fetches show it. A capture with its commits and its topics' names would "
        "settle it.";
  } else if (period.length() < (incident.ongoing && !recovered_before ? least_length : 300)) {
    incident.doubt = "It may be working off a burst of records. A longer capture would settle it.";
  }
  return incident;
}

/// The periods in which the consumer as a whole fell behind, unless it regularly does and catches up.
std::vector<RowList> setbacks_of(const Consumer& consumer) {
  std::vector<RowList> setbacks = bursts(consumer.behind, 2 * second);
  std::vector<double> ended;
  for (const RowList& rows : setbacks)
    if (const Row all = joined(rows); !all.open) ended.push_back(all.period().length());
  std::ranges::sort(ended, std::greater());
  const double usual = ended.size() >= 2 ? ended[1] : 0;
  std::erase_if(setbacks, [&](const RowList& rows) {
    const Row all = joined(rows);
    if (all.period().length() < 2 * usual && (all.open || ended.size() >= 3)) return true;
    if (all.count < 3 || (all_are(rows, "pausing") && !all.open)) return true;
    if (std::ranges::count(rows, "troughs", &Row::note) > 0) return false;
    // Some clients drain one partition after the other.
    return change_in(consumer.catching_up, all.period()) >= change_in(rows, all.period());
  });
  return setbacks;
}

void add_backfills(Facts& facts, const Consumer& consumer) {
  for (const RowList& rows : bursts(consumer.catching_up, 10 * second)) {
    const Row all = joined(rows);
    const double drained = std::clamp(change_in(rows, all.period()), 0.0, 1e18);
    if (drained < 100) continue;
    facts.operations.push_back({all.value >= 0 ? "replica-catch-up" : "backfill", all.first, all.last.time_ns,
                                fmt::format("{} caught up by {}.", begin(facts, rows, "").summary,
                                            plural(static_cast<std::uint64_t>(drained), "record"))});
  }
}

Candidate describe_windows(Facts& facts, const Row& row) {
  Candidate incident = begin(facts, {&row}, "consumer-lag");
  incident.ongoing = facts.near_end(row.last.time_ns, 5 * second);
  incident.summary +=
      fmt::format(" read its sockets too slowly: its Fetch responses waited {} for a zero TCP window to open.",
                  plural(row.count, "time"));
  incident.evidence = {{row.first, "The first zero window ends."}};
  incident.next = "Find what keeps that application from reading: slow processing, a lack of CPU, or pauses.";
  incident.doubt = "Its lag was not seen to grow steadily. A longer capture, with its commits, would settle it.";
  return incident;
}

/// Where many consumers fall behind and recover, each in its own time, that is the workload.
void drop_usual_bursts(std::vector<Candidate>& found) {
  std::vector<double> lengths, starts;
  for (const Candidate& c : found) {
    if (c.ongoing) continue;
    lengths.push_back(c.period().length());
    starts.push_back(seconds(c.start_ns));
  }
  if (lengths.size() < 10) return;
  std::ranges::sort(lengths);
  std::ranges::sort(starts);
  const double usual = lengths[lengths.size() * 3 / 4];
  if (starts[starts.size() * 3 / 4] - starts[starts.size() / 4] < usual) return;
  std::erase_if(found, [usual](const Candidate& c) { return c.period().length() < 3 * usual; });
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  std::map<std::tuple<std::string, std::string_view, std::string_view>, Consumer> consumers;
  const std::pair<const SignalType&, RowList Consumer::*> parts[] = {{commits_behind, &Consumer::behind},
                                                                     {fetches_behind, &Consumer::behind},
                                                                     {commits_catching_up, &Consumer::catching_up},
                                                                     {signals::catching_up, &Consumer::catching_up},
                                                                     {not_reading, &Consumer::not_reading}};
  for (const auto& [type, list] : parts) {
    for (const Row* row : facts.rows(type)) {
      const Subject& who = *row->subject;
      const std::string group = who.name.empty() ? facts.group_of(who) : who.name;
      ((group.empty() ? consumers[{"", who.client_id, who.host}] : consumers[{group, "", ""}]).*list).push_back(row);
    }
  }
  for (const auto& [key, consumer] : consumers) {
    const std::vector<RowList> setbacks = setbacks_of(consumer);
    for (const RowList& rows : setbacks) found.push_back(describe(facts, consumer, rows));
    if (consumer.behind.empty()) add_backfills(facts, consumer);
    if (!setbacks.empty() || !consumer.catching_up.empty()) continue;
    for (const Row* row : consumer.not_reading)
      if (row->count >= 3 && row->period().length() >= 10 && seconds(row->total) >= row->period().length() / 2)
        found.push_back(describe_windows(facts, *row));
  }
  drop_usual_bursts(found);
  facts.keep_largest(found, [](const Candidate& c) { return std::pair(c.high_confidence(), c.period().length()); });
}

}  // namespace
}  // namespace lagging_readers_detail

const Detector lagging_readers{start<lagging_readers_detail::FetchWatcher>, lagging_readers_detail::judge, harm::lag};
const Detector lagging_groups{
    start<lagging_readers_detail::CommitWatcher>,
    nullptr,
    0,
    0,
    Detector::Scope::cluster,
    {lagging_readers_detail::commits_behind.name, lagging_readers_detail::commits_catching_up.name}};

}  // namespace kparse::analysis::incidents
