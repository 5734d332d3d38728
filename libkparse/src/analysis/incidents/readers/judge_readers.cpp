// SPDX-License-Identifier: MIT
// consumer-lag: a reader steadily loses ground, or stays far behind. consumer-stopped: it leaves a partition unread, or
// keeps getting the same records, or none. For a follower, both are slow-replication.
#include "analysis/incidents/detector.h"
#include "analysis/incidents/readers/backlog.h"
#include "analysis/incidents/readers/reader.h"

namespace kparse::analysis::incidents::readers {
namespace {

constexpr double least_backlog = 100;        ///< Catching up by fewer records takes only a poll or two.
constexpr double longest_recovery_s = 3600;  ///< A reader that needs longer must read twice as fast as records arrive.
constexpr double still_share = 0.75;  ///< If partitions that stand still have this much of the growth, others keep up.
/// Growth may be a burst unless it lasts for a quarter of the capture, within these bounds. After a recovery, which
/// shows that the reader has spare capacity, it must last as long as the default max.poll.interval.ms.
constexpr double burst_share = 0.25, shortest_burst_s = 25, longest_burst_s = 120, longest_burst_with_recovery_s = 300;
constexpr double longest_retries_s = 30;             ///< An error handler commonly retries a record for this long.
constexpr std::int64_t longest_break = 10 * second;  ///< Closer episodes of a reader, as across a restart, are one.
constexpr std::size_t least_recoveries = 10;         ///< So many recoveries are a sample of the workload,
constexpr double unusual_factor = 3;                 ///< and a lag must last this many times as long to be unusual.
constexpr double explaining_share = 0.25;  ///< Zero windows explain a lag if they cover this share of its time.
constexpr double blocking_share = 0.5;     ///< Zero windows for this share of the time are an incident.

std::uint64_t records(double n) { return static_cast<std::uint64_t>(std::clamp(n, 0.0, 1e18)); }
std::uint64_t records(std::int64_t n) { return records(static_cast<double>(n)); }

Candidate begin(Facts& facts, const AnyRows& rows, std::string_view cause, std::int32_t follower) {
  Candidate incident = about_consumers(facts, cause, rows);
  incident.summary = (incident.affected.size() == 1 ? "Consumer " : "The ") + members_text(incident);
  if (follower < 0) return incident;
  incident.next = "See that broker's log and metrics for this time.";
  incident.cause = "slow-replication";
  incident.culprit = facts.broker(follower, rows.front()->subject->host);
  incident.summary = facts.name_of(incident.culprit, true) + ", as a follower,";
  return incident;
}

std::int32_t follower_of(const Reader& reader) { return reader.state.who.broker.value_or(-1); }

bool outlasts_burst(const Facts& facts, const Reader& reader, const Candidate& incident) {
  const Period period = incident.period();
  const bool recovered_before =
      std::ranges::any_of(reader.catching_up, [&](const auto* row) { return row->last.time_ns < period.from; });
  const double burst =
      std::clamp(burst_share * facts.captured_around(period.from).length(), shortest_burst_s, longest_burst_s);
  return period.length() >= (incident.ongoing && !recovered_before ? burst : longest_burst_with_recovery_s);
}

/// A slow consumer works through one partition after the other. It advances, and is behind there too.
bool is_slow(Facts& facts, const Reader& reader, const RowList<LagChange>& stills) {
  const auto& worst = largest(stills, &LagChange::records);
  if (reader.backlogs.empty() || worst.kind == LagChange::left ||
      !facts.client_has(signals::committing.name, *worst.subject,
                        instant(worst.last.time_ns).widened(2 * least_wait, 0)))
    return false;
  double elsewhere = static_cast<double>(joined(reader.backlogs).overdue);
  for (const auto* row : reader.still) elsewhere -= row->open ? static_cast<double>(row->final_lag) : 0;
  return elsewhere >= little * static_cast<double>(worst.final_lag);
}

Candidate describe_setback(Facts& facts, const Reader& reader, const RowList<LagChange>& rows) {
  RowList<LagChange> stills, trends;
  for (const auto* row : rows)
    (row->kind == LagChange::still || row->kind == LagChange::left ? stills : trends).push_back(row);
  const Period period = joined(rows).period();
  const bool all_open = std::ranges::all_of(stills, &AnyRow::open);
  const bool mostly_still = trends.empty() || (all_open && !stills.empty() &&
                                               change_in(stills, period) >= still_share * change_in(trends, period));
  const bool still = mostly_still && !is_slow(facts, reader, stills);
  const auto& shown = mostly_still ? stills : trends;
  const auto& worst = largest(shown, &LagChange::records);
  Candidate incident = begin(facts, rows, still ? "consumer-stopped" : "consumer-lag", follower_of(reader));
  incident.ongoing = std::ranges::any_of(rows, &AnyRow::open);
  incident.culprit.topic = facts.topic(*worst.subject).shown();
  const std::string partition = fmt::format("{}-{}", incident.culprit.topic, worst.subject->number);
  const std::string growth =
      fmt::format("its lag grew by about {} in {}", plural(records(change_in(shown, period)), "offset"),
                  duration_text(joined(shown).length()));
  incident.evidence = {{worst.first, "The lag begins to grow."}, {worst.last, "The lag is highest."}};
  if (!still) {
    incident.summary += fmt::format(" fell behind: {}. It was highest on {}.", growth, partition);
    // A trend is that of all the reader's partitions, and its episode names only the worst.
    incident.only_these_topics = false;
    const bool measured = !all_are(rows, LagChange::pausing);
    incident.prove_if(measured && outlasts_burst(facts, reader, incident), Proof::count,
                      measured ? "It did not last long enough to rule out a burst of records."
                               : "Only its ever longer pauses between fetches show it.");
  } else {
    incident.summary +=
        fmt::format(" did not advance on {}{}: {}.", partition,
                    stills.size() > 1 ? " and " + plural(stills.size() - 1, "other partition") : "", growth);
    if (all_are(stills, LagChange::left)) incident.summary += " At the end, no member of its group was seen.";
    if (follower_of(reader) >= 0) incident.summary += " It kept fetching, and was sent nothing there.";
    incident.leave_open("The capture does not show whether it was paused, busy elsewhere or held back.");
  }
  if (covered(reader.not_reading, period) >= explaining_share * period.length())
    incident.summary += " It advertised zero TCP windows.";
  return incident;
}

Candidate describe_waits(Facts& facts, const RowList<LateRead>& waits) {
  Candidate incident = begin(facts, waits, "consumer-lag", -1);
  for (const auto* row :
       facts.rows_of_client(signals::receiving.name, incident.culprit.client_id, incident.culprit.address))
    incident.topics.insert(facts.topic(*row->subject).shown());
  incident.ongoing = true;
  incident.start_ns = std::max(waits.front()->period().widened(waits.front()->wait_ns, 0).from,
                               facts.captured_around(incident.start_ns).from);
  incident.summary +=
      fmt::format(" fell behind: the time for which records waited before it fetched them grew from {} to {}.",
                  duration_text(seconds(waits.front()->wait_ns)), duration_text(seconds(waits.back()->wait_ns)));
  incident.evidence = {{waits.front()->wait_ns.at, "The first late records."},
                       {waits.back()->wait_ns.at, "The latest ones."}};
  incident.leave_open("Only the records' waits show it, and no offsets.");
  return incident;
}

bool stays_behind(const Facts& facts, const Reader& reader) {
  if (reader.backlogs.empty() || reader.state.behind_ns.value_or(0) <= facts.max_lag_ns()) return false;
  const auto all = joined(reader.backlogs);
  const bool soon = -reader.change >= std::min(reader.arrivals, static_cast<double>(all.overdue) / longest_recovery_s);
  // A gain after a burst is not yet in the change since the reader fell behind.
  const bool recovers =
      (reader.gains() && soon) ||
      (reader.state.trend == "gaining" && reader.change * all.length() >= static_cast<double>(all.overdue) / 2);
  return all.longest_wait_ns >= least_wait && all.overdue >= least_change && !recovers;
}

std::string distance_text(const ReaderState& state) {
  const std::string offsets = state.lag > 0 ? fmt::format(" and {}{}", state.partial ? "at least " : "",
                                                          plural(records(state.lag.value_or(0)), "offset"))
                                            : "";
  return fmt::format("{} {}{} behind", state.behind_at_least ? "over" : "about",
                     duration_text(seconds(state.behind_ns.value_or(0))), offsets);
}

std::string lag_sentence(std::int64_t lag) {
  return fmt::format("It is about {} behind.", plural(records(lag), "offset"));
}

std::string limit_text(std::int64_t ns) {
  const std::string text = human_duration(ns);
  return text.substr(0, text.find(" 0 "));
}

Candidate describe_distance(Facts& facts, const Reader& reader) {
  const auto& worst = largest(reader.backlogs, &FinalBacklog::overdue);
  Candidate incident = begin(facts, reader.backlogs, "consumer-lag", follower_of(reader));
  incident.fault = Fault::old_lag;
  incident.only_these_topics = false;
  incident.ongoing = true;
  incident.culprit.topic = facts.topic(*worst.subject).shown();
  incident.summary +=
      fmt::format(" stayed {} on {}, and is {}.", distance_text(reader.state), names_text(incident.topics, "topic"),
                  reader.state.trend == "gaining" ? "catching up only slowly" : "not catching up");
  incident.evidence = {{worst.first, lag_sentence(saturated_difference(worst.overdue, worst.change))},
                       {worst.last, lag_sentence(worst.overdue)}};
  incident.next =
      fmt::format("See its log. If this delay is intended, raise --max-lag (now {}).", limit_text(facts.max_lag_ns()));
  incident.prove_if(reader.dated && incident.period().length() >= least_length_for_trends_s, Proof::count,
                    "Timestamps do not confirm this time, or only briefly.");
  return incident;
}

Candidate describe_windows(Facts& facts, const Row<ZeroWindows>& row) {
  Candidate incident = begin(facts, {&row}, "consumer-lag", -1);
  incident.ongoing = facts.near_end(row.last.time_ns, not_reading.join_ns);
  incident.summary +=
      fmt::format(" kept its TCP window closed: its Fetch responses waited {} for a zero window to open.",
                  plural(row.times, "time"));
  incident.evidence = {{row.first, "The first zero window ends."}};
  incident.leave_open("Its lag was not seen to grow steadily.");
  return incident;
}

Candidate describe_returns(Facts& facts, const RowList<Rereading>& rows) {
  const auto& worst = largest(rows, &Rereading::times);
  Candidate incident = about_consumers(facts, "consumer-stopped", rows);
  incident.fault = Fault::repeats;
  incident.only_these_topics = false;  // A consumer that is stuck on one record may process no others.
  const std::int64_t interval_ns = (worst.last.time_ns - worst.first.time_ns) /
                                   static_cast<std::int64_t>(std::min<std::uint64_t>(worst.times, INT32_MAX) / 2);
  incident.ongoing = facts.near_end(incident.end_ns, std::max(interval_ns, one_poll));
  incident.culprit.topic = facts.topic(*worst.subject).shown();
  std::set<std::string> places;
  for (const auto* row : rows)
    if (row->times == worst.times)
      places.insert(
          fmt::format("offset {} of {}-{}", row->offset, facts.topic(*row->subject).shown(), row->subject->number));
  if (places.size() == 1) incident.culprit.partition = worst.subject->number;
  const std::string where = names_text(places, "partition"), times = plural(worst.times, "time");
  const std::string seen =
      worst.from_session
          ? fmt::format("was sent the records at {} again {}, from the offset in its fetch session", where, times)
          : fmt::format("went back {} to {}, although it had been sent the records there", times, where);
  incident.detail = fmt::format("It {}.", seen);
  incident.summary = fmt::format("Consumer {} {}.", members_text(incident), seen);
  if (facts.client_has(signals::leaving.name, *worst.subject, worst.period()))
    incident.summary += " It left its group meanwhile.";
  incident.evidence = {{worst.first, "It gets those records again."}, {worst.last, "The last time."}};
  incident.next =
      fmt::format("See its log, and the records there (kparse records --topic {} -p {} --offset {}- -c 10).",
                  incident.culprit.topic, worst.subject->number, worst.offset);
  if (worst.from_session)
    incident.next += " If it no longer wants that partition, it must list it in forgottenTopicsData.";
  const bool lasts = incident.ongoing || incident.period().length() >= longest_retries_s;
  incident.prove_if(lasts && !incident.groups.empty(), Proof::count,
                    lasts ? "It was seen in no group, so it may read these records again on purpose."
                          : "It stopped going back, so these may be deliberate retries.");
  return incident;
}

Candidate describe_starvation(Facts& facts, const RowList<Starvation>& rows) {
  const auto& worst = largest(rows, &Starvation::waiting_records);
  const bool unreplicated = worst.reason == Starvation::unreplicated;
  Candidate incident = about_consumers(facts, unreplicated ? "slow-replication" : "consumer-stopped", rows);
  incident.fault = unreplicated ? Fault::held_watermark : Fault::stopped_consumer;
  incident.ongoing = facts.near_end(incident.end_ns, starving.join_ns);
  incident.culprit = {.topic = facts.topic(*worst.subject).shown(), .partition = worst.subject->number};
  incident.summary = fmt::format(
      "For {}, {} fetched {}-{} at offset {} and got nothing, although {} waited{}.", duration_text(worst.length()),
      client_name(worst.subject->client_id, worst.subject->host), incident.culprit.topic, worst.subject->number,
      worst.offset, plural(static_cast<std::uint64_t>(std::max<std::int64_t>(worst.waiting_records, 0)), "record"),
      unreplicated ? ": the high watermark did not move" : "");
  incident.evidence = {{worst.first, "The first of the empty responses."}, {worst.last, "The last one."}};
  if (incident.affected.size() > 1 || incident.topics.size() > 1)
    incident.summary +=
        fmt::format(" In all, {} got nothing from {}.", clients_text(incident), names_text(incident.topics, "topic"));
  incident.next = "See that partition's in-sync replicas (kafka-topics.sh --describe), and its leader's log.";
  incident.leave_open("The capture does not show why the broker withholds them.");
  if (worst.reason == Starvation::stale_replica) {
    incident.cause = "slow-replication";
    incident.fault = Fault::held_watermark;
    incident.summary += fmt::format(" It reads from the replica on {}, which is behind the leader.",
                                    facts.name_of(facts.server(worst.subject->server), false));
    incident.next = "See that follower's log. Without client.rack, the consumer reads from the leader.";
  }
  if (worst.reason != Starvation::uncommitted) return incident;
  incident.cause = "consumer-lag";
  incident.fault = Fault::lag;
  incident.summary += " They were behind an open transaction.";
  incident.reason = Proof::exclusion;
  incident.next = "Let the producer commit more often. If this delay is intended, raise --max-lag.";
  incident.leave_open("Transactions of this length may be usual here.");
  return incident;
}

/// A lag also shrinks if records are skipped or deleted.
bool has_fetched(Facts& facts, const AnyRows& rows) {
  const auto any_has = [&](std::string_view signal) {
    return std::ranges::any_of(
        rows, [&](const AnyRow* row) { return facts.client_has(signal, *row->subject, row->period()); });
  };
  return any_has(signals::receiving.name) && !any_has(offset_jumps);
}

void add_backfills(Facts& facts, const Reader& reader) {
  for (const auto& rows : bursts(reader.catching_up, longest_break)) {
    const auto all = joined(rows);
    const double gain = change_in(rows, all.period());
    if (gain < least_backlog || (follower_of(reader) < 0 && !has_fetched(facts, rows))) continue;
    const bool unfinished = all.open && reader.state.lag.value_or(0) > 0;
    facts.operations.push_back(
        {follower_of(reader) >= 0 ? "replica-catch-up" : "backfill", all.first, all.last.time_ns,
         fmt::format("{} reduced its lag by {}{}.", begin(facts, rows, "", follower_of(reader)).summary,
                     plural(records(gain), "offset"),
                     unfinished ? fmt::format(", and has {}{} left", reader.state.partial ? "at least " : "",
                                              human_count(records(reader.state.lag.value_or(0))))
                                : "")});
  }
}

void judge_lag(Facts& facts, Reader& reader, std::vector<Candidate>& found) {
  const std::size_t before = found.size();
  const bool far = stays_behind(facts, reader);
  for (const auto& rows : reader.setbacks) found.push_back(describe_setback(facts, reader, rows));
  if (found.size() > before && !reader.longer_waits.empty() &&
      found.back().end_ns >= reader.longer_waits.front()->first.time_ns)
    found.back().ongoing = true;
  if (found.size() > before && found.back().ongoing) {
    if (far) found.back().summary += fmt::format(" It is {}.", distance_text(reader.state));
  } else if (far) {
    found.resize(before);
    found.push_back(describe_distance(facts, reader));
  } else if (!reader.longer_waits.empty()) {
    found.push_back(describe_waits(facts, reader.longer_waits));
  } else if (std::optional<Candidate> incident = judge_unread(facts, reader)) {
    reader.state.trend = "losing";
    found.push_back(std::move(*incident));
  }
  if (found.size() > before) return;
  if (reader.behind.empty() && !reader.overstated) add_backfills(facts, reader);
  if (!reader.catching_up.empty()) return;
  for (const auto* row : reader.not_reading)
    if (row->times >= least_steps && row->length() >= seconds(not_reading.notable) &&
        seconds(row->closed_ns) >= blocking_share * row->length())
      found.push_back(describe_windows(facts, *row));
}

/// Where many consumers fall behind and recover, each in its own time, that is the workload.
void drop_usual_bursts(std::vector<Candidate>& found) {
  std::vector<double> lengths, starts;
  for (const Candidate& c : found) {
    if (c.ongoing) continue;
    lengths.push_back(c.period().length());
    starts.push_back(seconds(c.start_ns));
  }
  if (lengths.size() < least_recoveries) return;
  std::ranges::sort(lengths);
  std::ranges::sort(starts);
  constexpr std::size_t quarters = 4;  // Quartiles ignore a few unusual readers.
  const std::size_t lower = lengths.size() / quarters, upper = lengths.size() * (quarters - 1) / quarters;
  const double usual = lengths[upper];
  if (starts[upper] - starts[lower] < usual) return;
  std::erase_if(found, [usual](const Candidate& c) {
    return c.period().length() < unusual_factor * usual && c.fault != Fault::old_lag;
  });
}

}  // namespace

void judge(Facts& facts, std::vector<Candidate>& found) {
  std::vector<Reader> all = measure(facts);
  for (Reader& reader : all) judge_lag(facts, reader, found);
  drop_usual_bursts(found);
  for (const Reader& reader : all) {
    auto returns = reader.returns;
    std::erase_if(returns, [](const auto* row) { return !is_loop(*row); });
    const auto client = [](const auto& row) { return std::pair(row.subject->client_id, row.subject->host); };
    for (const auto& rows : bursts_by(returns, longest_break, client)) found.push_back(describe_returns(facts, rows));
    add_waits(facts, reader);
    const ReaderState& state = reader.state;
    if (state.lag || state.behind_ns || state.partitions > 0 || state.sent_again > 0 || state.has_backlog)
      facts.readers.push_back(state);
  }
  const auto starved = facts.rows(starving, [&](const auto& row) {
    return row.reason != Starvation::uncommitted || row.length() > seconds(facts.max_lag_ns());
  });
  for (const auto& rows : bursts_by(starved, longest_break, [](const auto& row) { return row.reason; }))
    found.push_back(describe_starvation(facts, rows));
  facts.keep_largest(found, [](const Candidate& c) { return std::pair(c.high_confidence(), c.period().length()); });
}

}  // namespace kparse::analysis::incidents::readers
