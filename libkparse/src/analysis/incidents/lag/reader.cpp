// SPDX-License-Identifier: MIT
#include "analysis/incidents/lag/reader.h"

#include "analysis/incidents/lag/backlog.h"
#include "analysis/incidents/signals.h"
#include "base/support/saturate.h"
#include "base/support/sort_rows.h"
#include "kparse/convert.h"
#include "model/consumers/offsets.h"

namespace kparse::analysis::incidents::readers {
namespace {

constexpr double rate_tolerance = 2;  ///< Rates vary by this factor. Timestamps that claim more are not write times.
constexpr double burst_factor =
    10;  ///< A reader that is this many times as fast as the writers fell behind in a burst.
constexpr double least_wait_growth = 0.25;  ///< Waits that grow by a smaller share of the time are a job's jitter.
constexpr std::int64_t drift_divisor = 10;  ///< One broker's share of a backlog changes by a tenth by chance.
constexpr std::int64_t starvation_ends = 2 * step_time;  ///< A consumer that gets nothing is checked every step_time.

/// A group, a follower, or a client whose group is not known.
struct Reader {
  ReaderState state;
  RowList<LagChange> behind, still, catching_up;
  RowList<FinalBacklog> backlogs;
  RowList<GroupLag> lags;
  RowList<Delivery> delivered;
  RowList<LateRead> late_reads;
  RowList<Rereading> returns;
  RowList<Starvation> starved;
  RowList<Unread> unread;
  RowList<Presence> heartbeats;
  bool all_commits_seen = false;  ///< The capture was taken on its coordinator.

  std::vector<RowList<LagChange>> setbacks;  ///< The periods in which it lost ground or left a partition unread.
  RowList<LateRead> longer_waits;   ///< Late reads, each later than the one before, up to the end. Mostly empty.
  double arrivals = 0, change = 0;  ///< Of its overdue records, per second.
  bool overstated = false;          ///< Cut responses hide the records that it gets again, which then seem a gain.
  bool dated = false;               ///< Timestamps confirm state.behind_ns.

  /// Under a sticky partitioner, one broker's partitions gain or lose a third of what arrives by chance.
  [[nodiscard]] bool gains() const noexcept { return change < -arrivals / 2; }
};

bool by_commit(const AnyRow* row) { return !row->subject->name.empty(); }

/// Commits and fetches may show the same records, so they are added up apart.
struct Sums {
  double commits = 0, fetches = 0;
  void add(const AnyRow* row, double records) { (by_commit(row) ? commits : fetches) += records; }
};

/// The change of lag during `period`. Commits and fetches may show the same partitions, so the larger sum counts.
double change_in(const RowList<LagChange>& rows, const Period& period) {
  Sums sums;
  for (const auto* row : rows) sums.add(row, part_in(*row, static_cast<double>(row->records), period));
  return std::max(sums.fetches, sums.commits);
}

bool all_are(const RowList<LagChange>& rows, LagChange::Kind kind) {
  return std::ranges::all_of(rows, [&](const auto* row) { return row->kind == kind; });
}

/// Whether the owner, or else any member, got records in the later half of the time.
bool is_being_read(Facts& facts, const Reader& reader, const Row<Unread>& row) {
  const AnyRows members = row.subject->host.empty() ? AnyRows(reader.heartbeats) : AnyRows{&row};
  return std::ranges::any_of(members, [&](const AnyRow* member) {
    return facts.client_has(signals::receiving.name, *member->subject, row.period().later_half());
  });
}

/// The rebalances of the groups whose captured members are all on one host.
std::map<std::string_view, AnyRows> rebalances_on_one_host(Facts& facts) {
  std::map<std::string_view, std::set<std::string_view>> hosts;
  for (const auto* row : facts.rows(signals::heartbeats))
    if (!row->subject->host.empty()) hosts[row->subject->name].insert(row->subject->host);
  std::map<std::string_view, AnyRows> rebalances;
  for (const auto* row : facts.rows(signals::rebalancing))
    if (hosts[row->subject->name].size() == 1) rebalances[row->subject->name].push_back(row);
  return rebalances;
}

/// Whether a rebalance gave the partition to another host. In a capture on a consumer's host, its commits then end.
bool has_moved_away(const std::map<std::string_view, AnyRows>& rebalances, const Row<LagChange>& still) {
  const auto of_group = rebalances.find(still.subject->name);
  if (!by_commit(&still) || still.kind == LagChange::left || of_group == rebalances.end()) return false;
  const Period last_commit = instant(still.final_lag.at.time_ns).widened(least_wait, least_wait);
  return still.last.time_ns > last_commit.to &&
         std::ranges::any_of(of_group->second, [&](const auto* row) { return row->period().touches(last_commit); });
}

/// Whether the reader gained as much elsewhere, as when it drains one broker after the other.
/// A trend already includes the gains of its own source.
bool is_made_up_elsewhere(const Reader& reader, const RowList<LagChange>& setback) {
  bool has_all_gains = false;
  std::set<std::string_view> servers;
  for (const auto* row : setback) {
    const bool trend = row->kind == LagChange::advancing;
    has_all_gains = has_all_gains || row->kind == LagChange::troughs || (trend && by_commit(row));
    if (trend) servers.insert(row->subject->server);
  }
  auto gains = has_all_gains ? RowList<LagChange>() : reader.catching_up;
  std::erase_if(gains, [&](const auto* gain) { return servers.contains(gain->subject->server); });
  const Period period = joined(setback).period();
  return change_in(gains, period) >= change_in(setback, period);
}

/// The periods in which the reader lost ground, without those that it regularly has and recovers from.
std::vector<RowList<LagChange>> setbacks_of(Facts& facts, const Reader& reader) {
  auto both = reader.behind;
  both.insert(both.end(), reader.still.begin(), reader.still.end());
  auto setbacks = bursts(both, step_time);
  std::vector<double> ended;
  for (const auto& rows : setbacks)
    if (const auto all = joined(rows); !all.open) ended.push_back(all.length());
  sort_rows(ended, std::greater());
  const double usual = ended.size() > 1 ? ended[1] : 0;
  std::erase_if(setbacks, [&](const auto& rows) {
    const auto all = joined(rows);
    if (all.length() < rate_tolerance * usual && (all.open || ended.size() >= least_steps)) return true;
    return all.steps < least_steps || (all_are(rows, LagChange::pausing) && !all.open);
  });
  facts.keep_largest(setbacks, [](const auto& rows) {
    const auto all = joined(rows);
    return std::pair(all.open, all.length());
  });
  sort_rows(setbacks, {}, [](const auto& rows) { return rows.front()->first.time_ns; });
  std::erase_if(setbacks, [&](const auto& rows) { return is_made_up_elsewhere(reader, rows); });
  return setbacks;
}

/// A client that fetches all there is, and then works through it, shows its lag only by ever longer waits.
RowList<LateRead> longer_waits_of(const Facts& facts, const RowList<LateRead>& reads) {
  RowList<LateRead> highs;
  const Row<LateRead>* previous = nullptr;
  const auto is_trend = [&] {
    if (highs.size() < least_steps) return false;
    const auto &first = *highs.front(), &last = *highs.back();
    const double growth = seconds(last.wait_ns) - seconds(first.wait_ns),
                 length = Period{first.first.time_ns, last.first.time_ns}.length();
    return length >= seconds(least_trend) && growth >= std::max(seconds(least_wait), least_wait_growth * length) &&
           facts.near_end(last.first.time_ns, saturated_sum(last.wait_ns, last.wait_ns));
  };
  for (const auto* row : reads) {
    const bool same_client = previous != nullptr && row->subject == previous->subject;
    if (!same_client && is_trend()) return highs;
    // Start again if the wait is shorter than the time since the previous read: the reader had caught up.
    if (!same_client || row->first.time_ns - previous->first.time_ns - step_time > row->wait_ns) highs.clear();
    previous = row;
    if (!highs.empty() && row->first.time_ns - highs.back()->first.time_ns < step_time) {
      if (row->wait_ns > highs.back()->wait_ns) highs.back() = row;
    } else if (highs.empty() || seconds(row->wait_ns) >= seconds(highs.back()->wait_ns) + seconds(step_time / 2)) {
      highs.push_back(row);
    }
  }
  return is_trend() ? highs : RowList<LateRead>();
}

std::int64_t whole(double value) { return static_cast<std::int64_t>(std::clamp(value, 0.0, 1e18)); }

/// Takes the commits' figures if they show more, since a client may have fetched what it has not processed.
void add_backlog(Reader& reader) {
  Sums sums, current;
  for (const auto* row : reader.backlogs) {
    sums.add(row, static_cast<double>(row->overdue));
    if (!row->outdated) current.add(row, static_cast<double>(row->overdue));
  }
  std::erase_if(reader.backlogs, [&](const auto* row) { return by_commit(row) != (sums.commits >= sums.fetches); });
  if (reader.backlogs.empty()) return;
  const double overdue = std::max(sums.fetches, sums.commits),
               waited = seconds(joined(reader.backlogs).longest_wait_ns);
  const std::int64_t known = whole(std::max(current.fetches, current.commits));
  if (known > 0 && (!reader.state.lag || whole(current.fetches) > *reader.state.lag)) {
    reader.state.lag = known;
    reader.state.partial = true;
    reader.state.lag_by_fetches = current.fetches > current.commits;
  }
  for (const auto* row : reader.backlogs) {
    if (row->length() < seconds(step_time)) continue;
    reader.arrivals += static_cast<double>(row->arrived) / row->length();
    reader.change += static_cast<double>(row->change) / row->length();
  }
  // Without a measured wait, the time behind is unknown: a single sample may be a burst that is read at once.
  if (waited <= 0) return reader.state.behind_ns.reset();
  double by_rate = 0;
  for (const auto* row : reader.backlogs)
    by_rate = std::max(by_rate, Period{row->oldest_write.time_ns, row->last.time_ns}.length());
  const double by_timestamps = reader.delivered.empty() ? 0 : seconds(joined(reader.delivered).age_ns);
  // `by_rate` is too short for partitions that get bursts, since their rate leaves out the pauses.
  const double at_most = std::max(by_rate, reader.arrivals > 0 ? overdue / reader.arrivals : 0);
  reader.dated = by_timestamps <= rate_tolerance * at_most && by_timestamps > by_rate / rate_tolerance;
  // After a burst, the present rate of writes says nothing about the backlog's age. A record has not waited for longer
  // than its timestamp says, but others may be older than the fetched ones.
  const bool after_burst =
      !reader.dated && (by_timestamps > 0 ? by_timestamps < by_rate : -reader.change > burst_factor * reader.arrivals);
  const double estimate = reader.dated || after_burst ? by_timestamps : by_rate;
  reader.state.behind_ns = whole(1e9 * std::max(waited, estimate));
  reader.state.behind_at_least = after_burst || waited > estimate;
}

/// A consumer that is held back or keeps going back does not advance, so only the records that wait show its state.
void add_withheld(const Facts& facts, Reader& reader) {
  if (!reader.backlogs.empty()) return;
  std::map<std::pair<TopicKept, std::int32_t>, std::int64_t> waiting;
  for (const auto* row : reader.starved) {
    if (facts.end_ns() - row->last.time_ns > starvation_ends) continue;
    waiting[{row->subject->topic, row->subject->number}] = row->waiting_records;
    if (const std::int64_t length = whole(1e9 * row->length()); length > reader.state.behind_ns) {
      reader.state.behind_ns = length;
      reader.state.behind_at_least = true;
    }
  }
  for (const auto* row : reader.returns)
    if (is_loop(*row) && facts.end_ns() - row->last.time_ns <= starvation_ends)
      waiting[{row->subject->topic, row->subject->number}] = row->waiting_records;
  std::int64_t sum = 0;
  for (const auto& partition : waiting) sum = saturated_sum(sum, partition.second);
  if (sum <= reader.state.lag.value_or(0)) return;
  reader.state.lag = sum;
  reader.state.partial = reader.state.lag_by_fetches = true;
}

using NameSet = std::set<std::string_view>;

/// The groups of which the capture has every member's commits. Replication between the coordinator and a third host
/// shows that it was not taken on a member's host. Several client addresses do not, since containers have their own.
NameSet seen_at_coordinator(Facts& facts) {
  std::map<std::string_view, NameSet> peers;
  for (const auto* row : facts.rows(signals::following)) {
    peers[host_of(row->subject->server)].insert(row->subject->host);
    peers[row->subject->host].insert(host_of(row->subject->server));
  }
  NameSet groups;
  for (const AnyRows& rows : {AnyRows(facts.rows(signals::heartbeats)), AnyRows(facts.rows(signals::committing)),
                              AnyRows(facts.rows(looked_up))}) {
    for (const AnyRow* row : rows) {
      const NameSet& others = peers[host_of(row->subject->server)];
      if (others.size() > others.count(row->subject->host)) groups.insert(row->subject->name);
    }
  }
  return groups;
}

/// The names that groups of several clusters have.
NameSet shared_names(Facts& facts) {
  NameSet names;
  for (const auto* row : facts.rows(group_lag)) {
    const std::string_view label = row->subject->name;
    if (const std::string_view name = model::name_in_label(label); name != label) names.insert(name);
  }
  return names;
}

/// Whether the lag of every partition was measured for long enough, and changed little.
bool is_steady(const Facts& facts, const Reader& reader) {
  const ReaderState& state = reader.state;
  if (state.partial || !state.behind_ns || reader.lags.empty() ||
      reader.lags.back()->evidence != GroupLag::committing ||
      facts.captured_around(facts.end_ns()).length() < least_length_for_trends_s)
    return false;
  return reader.backlogs.empty() || (joined(reader.backlogs).length() >= seconds(least_trend) &&
                                     std::abs(reader.change) <= little * reader.arrivals);
}

void add_state(const Facts& facts, Reader& reader) {
  ReaderState& state = reader.state;
  if (!reader.lags.empty()) {
    const auto& lag = *reader.lags.back();
    state.measured = lag.measured;
    state.partitions = static_cast<std::uint64_t>(std::max<std::int64_t>(lag.partitions, 0));
    // Without Metadata, members on other hosts may have partitions that the capture never mentions.
    const bool all_known = std::cmp_greater_equal(lag.listed, lag.measured) || reader.all_commits_seen;
    // Summaries up to 0.6.0 do not say which offsets the capture may have missed.
    const bool doubts_unknown =
        (facts.drops_packets() || facts.cuts_packets()) &&
        coverage_count(facts.summary(), "summaries with missed offsets") < coverage_count(facts.summary(), "summaries");
    state.partial =
        state.measured < state.partitions || !all_known || lag.evidence == GroupLag::stale || doubts_unknown;
    if (lag.measured > 0) state.lag = std::max<std::int64_t>(lag.records, 0);
    if (lag.measured > 0 && lag.evidence == GroupLag::committing) state.behind_ns = 0;
  }
  if (!reader.delivered.empty()) state.sent_again = joined(reader.delivered).sent_again;
  std::erase_if(reader.backlogs, [&](const auto* row) { return facts.end_ns() - row->last.time_ns > longest_silence; });
  add_backlog(reader);
  for (const auto* row : reader.still)
    if (const std::int64_t length = whole(1e9 * row->length()); row->open && length > state.behind_ns)
      std::tie(state.behind_ns, state.behind_at_least) = std::pair(length, true);
  for (const auto* row : reader.unread)
    if (const std::int64_t length = whole(1e9 * row->length()); length > state.behind_ns)
      std::tie(state.behind_ns, state.behind_at_least) = std::pair(length, true);
  // A late read counts until the next one is due, but not alone: that may be an error of the producer's clock.
  // A newer one replaces it, since the first reads of a new group are as late as its topic is old.
  if (!reader.late_reads.empty()) {
    const auto& row = largest(reader.late_reads, [](const AnyRow* read) { return read->last.time_ns; });
    if (facts.end_ns() - row.last.time_ns - step_time <= row.wait_ns &&
        joined(AnyRows(reader.late_reads)).length() >= seconds(least_wait) && row.wait_ns.amount > state.behind_ns)
      std::tie(state.behind_ns, state.behind_at_least) = std::pair(row.wait_ns.amount, false);
  }

  const auto is_open = [](const auto* row) { return row->open; };
  if (!reader.longer_waits.empty() ||
      (!reader.setbacks.empty() && std::ranges::any_of(reader.setbacks.back(), is_open))) {
    state.trend = "losing";
  } else if (!reader.backlogs.empty() && (std::ranges::any_of(reader.catching_up, is_open) ||
                                          (state.behind_ns > facts.max_lag_ns() && reader.gains()))) {
    if (!reader.overstated) state.trend = "gaining";
  } else if (reader.starved.empty() && is_steady(facts, reader)) {
    state.trend = "steady";
  }
  add_withheld(facts, reader);
  state.reaches_end = state.behind_ns == 0;
  state.has_backlog =
      !reader.backlogs.empty() || (!reader.delivered.empty() && joined(reader.delivered).age_ns >= least_wait);
  if (state.reaches_end && state.partial) state.behind_ns.reset();
}

}  // namespace

std::map<std::pair<std::string, std::int32_t>, PeriodSet> times_held(Facts& facts) {
  std::map<std::pair<std::string, std::int32_t>, std::vector<Period>> periods;
  for (const auto* row : facts.rows(signals::held)) {
    if (row->held_ns < least_trend) continue;
    periods[{facts.topic(*row->subject).shown(), row->subject->number}].push_back(
        row->period().widened(2 * least_wait, least_wait));
  }
  std::map<std::pair<std::string, std::int32_t>, PeriodSet> sets;
  for (auto& [partition, times] : periods) sets.emplace(partition, std::move(times));
  return sets;
}

bool is_loop(const Row<Rereading>& row) { return row.times >= least_steps && row.length() >= seconds(least_wait); }

std::vector<ReaderState> measure(Facts& facts) {
  std::map<std::tuple<std::string, std::string, std::string, std::int64_t>, Reader> by_name;
  const NameSet ambiguous = shared_names(facts);
  const auto add = [&](const auto& rows, auto list, const auto& follower_of) {
    for (const auto* row : rows) {
      const Subject& who = *row->subject;
      const std::int64_t follower = follower_of(*row);
      EventSubject name{.group = who.name.empty() ? facts.group_of(who) : who.name};
      if (name.group.empty() || (!by_commit(row) && ambiguous.contains(name.group)))
        name = {.address = who.host, .client_id = who.client_id};
      if (follower >= 0) name = {.broker = static_cast<std::int32_t>(follower), .address = who.host};
      Reader& reader = by_name[{name.group, name.client_id, name.address, follower}];
      reader.state.who = std::move(name);
      if (!who.cluster.empty()) reader.state.cluster_id = who.cluster;
      (reader.*list).push_back(row);
    }
  };
  const auto in_episode = [](const auto& row) { return row.follower_id; };
  const auto in_subject = [](const auto& row) { return row.subject->number; };
  const auto nowhere = [](const auto& /*row*/) { return -1; };
  // A group that waits for a transaction is not at fault.
  const auto holds = times_held(facts);
  const auto is_free = [&](const auto& row) {
    const auto held = holds.find({facts.topic(*row.subject).shown(), row.subject->number});
    return !by_commit(&row) || held == holds.end() || !held->second.any_contains(row.period());
  };
  const auto rebalances = rebalances_on_one_host(facts);
  for (const LagSignals& source : {by_commits, by_fetches, by_shares}) {
    auto still = facts.rows(source.still, is_free);
    std::map<std::pair<std::string_view, std::int64_t>, bool> moved;  // One commit has many partitions.
    std::erase_if(still, [&](const auto* row) {
      // Ignore a short standstill if the capture drops packets, since two lost commits look the same.
      if (facts.drops_packets() && row->length() < least_length_for_trends_s) return true;
      const auto [known, added] = moved.try_emplace({row->subject->name, row->final_lag.at.time_ns});
      return known->second = added ? has_moved_away(rebalances, *row) : known->second;
    });
    add(still, &Reader::still, in_episode);
    add(facts.rows(source.behind, is_free), &Reader::behind, in_episode);
    add(facts.rows(source.catching_up), &Reader::catching_up, in_episode);
    add(facts.rows(source.backlog), &Reader::backlogs, in_subject);
  }
  add(facts.rows(delivered), &Reader::delivered, in_subject);
  add(facts.rows(group_lag), &Reader::lags, nowhere);
  add(facts.rows(late_reads), &Reader::late_reads, nowhere);
  add(facts.rows(returning), &Reader::returns, nowhere);
  add(facts.rows(starving), &Reader::starved, nowhere);

  const NameSet with_all_members = seen_at_coordinator(facts);
  const auto is_unread = [&](const auto& row) {
    const auto held = holds.find({facts.topic(*row.subject).shown(), static_cast<std::int32_t>(row.partition)});
    return (held == holds.end() || !held->second.any_contains(row.period())) && !facts.cuts_packets() &&
           (!facts.drops_packets() || row.length() >= least_length_for_trends_s);
  };
  add(facts.rows(unread, is_unread), &Reader::unread, nowhere);
  add(facts.rows(maybe_unread,
                 [&](const auto& row) { return with_all_members.contains(row.subject->name) && is_unread(row); }),
      &Reader::unread, nowhere);
  const auto has_unread = [&](const AnyRow& row) {
    const auto group = by_name.find({row.subject->name, "", "", -1});
    return group != by_name.end() && !group->second.unread.empty();
  };
  add(facts.rows(signals::heartbeats, has_unread), &Reader::heartbeats, nowhere);

  std::vector<ReaderState> all;
  all.reserve(by_name.size());
  for (auto& entry : by_name) {
    Reader& reader = entry.second;
    // Ignore small changes at one broker if commits show the whole backlog, since each broker's share of it drifts.
    const auto whole_backlog = std::ranges::find_if(reader.backlogs, by_commit);
    const auto drifts = [&](const auto* row) {
      return whole_backlog != reader.backlogs.end() && !by_commit(row) && (*whole_backlog)->overdue >= row->final_lag &&
             row->records < row->final_lag / drift_divisor;
    };
    std::erase_if(reader.behind, drifts);
    std::erase_if(reader.catching_up, drifts);
    reader.overstated = facts.cuts_packets() && std::ranges::none_of(reader.catching_up, by_commit);
    reader.setbacks = setbacks_of(facts, reader);
    reader.longer_waits = longer_waits_of(facts, reader.late_reads);
    // The records of one burst grow older too while a share group works through them.
    if (!reader.longer_waits.empty() && by_commit(reader.longer_waits.back()) &&
        reader.longer_waits.back()->wait_ns <= facts.max_lag_ns())
      reader.longer_waits.clear();
    // A consumer that gets the records may just commit rarely.
    std::erase_if(reader.unread, [&](const auto* row) {
      return row->context != Unread::others_advance && row->length() < seconds(longest_silence) &&
             is_being_read(facts, reader, *row);
    });
    reader.all_commits_seen = with_all_members.contains(reader.state.who.group);
    add_state(facts, reader);
    const ReaderState& state = reader.state;
    if (state.lag || state.behind_ns || state.partitions > 0 || state.sent_again > 0 || state.has_backlog)
      all.push_back(state);
  }
  return all;
}

}  // namespace kparse::analysis::incidents::readers
