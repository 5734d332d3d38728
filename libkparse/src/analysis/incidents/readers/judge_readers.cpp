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
  Candidate incident = about_clients(cause, rows);
  const auto& any = *rows.front();
  incident.culprit.group = any.subject->name.empty() ? facts.group_of(*any.subject) : any.subject->name;
  incident.summary = fmt::format("{} {}{}", incident.affected.size() == 1 ? "Consumer" : "The", clients_text(incident),
                                 incident.culprit.group.empty() ? "" : " of group " + incident.culprit.group);
  for (const auto* row : rows)
    if (row->subject->topic != TopicKept()) incident.topics.insert(facts.topic(*row->subject).shown());
  incident.next = "Find what the application spends its time on for each record, or add consumers.";
  if (follower < 0) return incident;
  incident.next = "Look at that broker's disk and network, and at replication quotas.";
  incident.cause = "slow-replication";
  incident.culprit = facts.broker(follower, any.subject->host);
  incident.summary = facts.name_of(incident.culprit, true) + ", as a follower,";
  return incident;
}

std::int32_t follower_of(const Reader& reader) { return reader.state.who.broker.value_or(-1); }

void add_doubt_of_growth(const Facts& facts, const Reader& reader, Candidate& incident) {
  const Period period = incident.period();
  const bool recovered_before =
      std::ranges::any_of(reader.catching_up, [&](const auto* row) { return row->last.time_ns < period.from; });
  const double burst =
      std::clamp(burst_share * facts.captured_around(period.from).length(), shortest_burst_s, longest_burst_s);
  if (period.length() < (incident.ongoing && !recovered_before ? burst : longest_burst_with_recovery_s))
    incident.doubt = "It may be working off a burst of records. A longer capture would settle it.";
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
      fmt::format("its lag grew by {} in {}", plural(records(change_in(shown, period)), "offset"),
                  duration_text(joined(shown).length()));
  incident.evidence = {{worst.first, "The lag begins to grow."}, {worst.last, "The lag is highest."}};
  if (!still) {
    incident.summary += fmt::format(" fell behind: {}. It was highest on {}.", growth, partition);
    add_doubt_of_growth(facts, reader, incident);
    if (all_are(rows, LagChange::pausing))
      incident.doubt = "Only its ever longer pauses between fetches show it. Capture its commits too.";
  } else {
    incident.summary += fmt::format(
        " {} {}{}: {}.", all_are(stills, LagChange::left) ? "left, and nobody took over" : "did not advance on",
        partition, stills.size() > 1 ? " and " + plural(stills.size() - 1, "other partition") : "", growth);
    if (follower_of(reader) >= 0) {
      incident.summary += " It kept fetching and was sent nothing there, so it is out of sync.";
      incident.doubt =
          "A reassignment under a quota looks the same. kafka-reassign-partitions.sh --list would settle it.";
    } else {
      incident.next =
          "Look in that application's log for a record that keeps failing, and in a thread dump for calls of pause().";
      incident.doubt =
          facts.client_has(signals::receiving.name, *worst.subject, period)
              ? "It may have been stopped on purpose, be busy with other partitions, or wait for a transaction or for "
                "replication. Check the client's log."
              : "It was not seen to get any records, but it may have been stopped on purpose, or be held back by a "
                "broker that the capture lacks. Check the client's log.";
    }
  }
  if (covered(reader.not_reading, period) >= explaining_share * period.length())
    incident.summary += " It advertised zero TCP windows, so it reads its sockets too slowly.";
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
  incident.doubt = waits.back()->subject->name.empty()
                       ? "Each fetch still reaches the log's end. A longer capture, with its commits, would settle it."
                       : "Only the timestamps show it. kafka-share-groups.sh --describe --group GROUP would settle it.";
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
  return fmt::format("{} {} and {}{} behind", state.behind_at_least ? "over" : "about",
                     duration_text(seconds(state.behind_ns.value_or(0))), state.partial ? "at least " : "",
                     plural(records(state.lag.value_or(0)), "offset"));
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
  incident.ongoing = true;
  incident.culprit.topic = facts.topic(*worst.subject).shown();
  incident.summary +=
      fmt::format(" stayed {} on {}, and is {}.", distance_text(reader.state), names_text(incident.topics, "topic"),
                  reader.state.trend == "gaining" ? "catching up only slowly" : "not catching up");
  incident.evidence = {{worst.first, lag_sentence(saturated_difference(worst.overdue, worst.change))},
                       {worst.last, lag_sentence(worst.overdue)}};
  incident.next += fmt::format(" If this delay is intended, raise --max-lag (now {}).", limit_text(facts.max_lag_ns()));
  if (!reader.dated || incident.period().length() < least_length_for_trends_s)
    incident.doubt = "Timestamps do not confirm this time, or only briefly. A longer capture would settle it.";
  return incident;
}

Candidate describe_windows(Facts& facts, const Row<ZeroWindows>& row) {
  Candidate incident = begin(facts, {&row}, "consumer-lag", -1);
  incident.ongoing = facts.near_end(row.last.time_ns, not_reading.join_ns);
  incident.summary +=
      fmt::format(" read its sockets too slowly: its Fetch responses waited {} for a zero TCP window to open.",
                  plural(row.times, "time"));
  incident.evidence = {{row.first, "The first zero window ends."}};
  incident.next = "Find what keeps that application from reading: slow processing, a lack of CPU, or pauses.";
  incident.doubt = "Its lag was not seen to grow steadily. A longer capture, with its commits, would settle it.";
  return incident;
}

Candidate describe_returns(Facts& facts, const RowList<Rereading>& rows) {
  const auto& worst = largest(rows, &Rereading::times);
  Candidate incident = about_clients("consumer-stopped", rows);
  incident.fault = Fault::repeats;
  const std::int64_t interval_ns = (worst.last.time_ns - worst.first.time_ns) /
                                   static_cast<std::int64_t>(std::min<std::uint64_t>(worst.times, INT32_MAX) / 2);
  incident.ongoing = facts.near_end(incident.end_ns, std::max(interval_ns, one_poll));
  incident.culprit.group = facts.group_of(*worst.subject);
  incident.culprit.topic = facts.topic(*worst.subject).shown();
  std::set<std::string> places;
  for (const auto* row : rows)
    if (row->times == worst.times)
      places.insert(
          fmt::format("offset {} of {}-{}", row->offset, facts.topic(*row->subject).shown(), row->subject->number));
  if (places.size() == 1) incident.culprit.partition = worst.subject->number;
  incident.detail = fmt::format("It went back {1} to {0}, although it had been sent the records there.",
                                names_text(places, "partition"), plural(worst.times, "time"));
  incident.summary =
      fmt::format("Consumer {}{} made no progress. {}", clients_text(incident),
                  incident.culprit.group.empty() ? "" : " of group " + incident.culprit.group, incident.detail);
  incident.evidence = {{worst.first, "It gets those records again."}, {worst.last, "The last time."}};
  incident.next = fmt::format(
      "Look in its log for a record at or soon after that offset on which it fails "
      "(kparse records --topic {} -p {} --offset {}- -c 10).",
      incident.culprit.topic, worst.subject->number, worst.offset);
  if (facts.client_has(signals::leaving.name, *worst.subject, worst.period()))
    incident.next =
        "It left its group meanwhile, as after a late poll. Compare the time for which it processes records with "
        "max.poll.interval.ms. " +
        incident.next;
  if (worst.from_session) {
    incident.detail = fmt::format(
        "It was sent the records at {} again {}. Its requests did not name that partition, so the broker used the "
        "offset that is left over in the fetch session.",
        names_text(places, "partition"), plural(worst.times, "time"));
    incident.summary = fmt::format("{} made no progress. {}", begin(facts, rows, "", -1).summary, incident.detail);
    incident.next = incident.next +
                    " A client that seeks back looks like this, and so does one that no longer wants a partition but "
                    "does not list it in forgottenTopicsData.";
  }
  if (!incident.ongoing && incident.period().length() < longest_retries_s)
    incident.doubt = "It stopped going back, as after an error handler's retries. Check the client's log.";
  if (incident.culprit.group.empty())
    incident.doubt = "It was seen in no group, so it may read these records again on purpose. Check the client's log.";
  return incident;
}

Candidate describe_starvation(Facts& facts, const RowList<Starvation>& rows) {
  const auto& worst = largest(rows, &Starvation::waiting_records);
  const bool unreplicated = worst.reason == Starvation::unreplicated;
  Candidate incident = about_clients(unreplicated ? "slow-replication" : "consumer-stopped", rows);
  incident.fault = unreplicated ? Fault::held_watermark : Fault::stopped_consumer;
  incident.topics = {facts.topic(*worst.subject).shown()};
  incident.ongoing = facts.near_end(incident.end_ns, starving.join_ns);
  incident.culprit.group = facts.group_of(*worst.subject);
  incident.culprit.topic = facts.topic(*worst.subject).shown();
  incident.culprit.partition = worst.subject->number;
  incident.summary = fmt::format(
      "For {}, {} fetched {}-{} at offset {} and got nothing, although {} waited{}.", duration_text(worst.length()),
      client_name(worst.subject->client_id, worst.subject->host), incident.culprit.topic, worst.subject->number,
      worst.offset, plural(static_cast<std::uint64_t>(std::max<std::int64_t>(worst.waiting_records, 0)), "record"),
      unreplicated ? ": the high watermark did not move" : "");
  incident.evidence = {{worst.first, "The first of the empty responses."}, {worst.last, "The last one."}};
  incident.next = unreplicated ? "Find the in-sync follower that does not fetch, and check min.insync.replicas."
                               : "Look in that broker's log for errors on this partition, and at remote storage.";
  incident.doubt = "The capture does not show why the broker withholds them. Check the broker's log.";
  if (worst.reason == Starvation::stale_replica) {
    incident.cause = "slow-replication";
    incident.fault = Fault::held_watermark;
    incident.summary += fmt::format(" It reads from the replica on {}, which is behind the leader.",
                                    facts.name_of(facts.server(worst.subject->server), false));
    incident.next =
        "Find why that follower does not replicate. Without client.rack, the consumer reads from the leader.";
  }
  if (worst.reason != Starvation::uncommitted) return incident;
  incident.cause = "consumer-lag";
  incident.fault = Fault::lag;
  incident.summary += " They were behind an open transaction.";
  incident.next = "Let the producer commit more often. If this delay is intended, raise --max-lag.";
  incident.doubt = "Transactions of this length may be usual here. The producer's settings would settle it.";
  return incident;
}

void add_backfills(Facts& facts, const Reader& reader) {
  for (const auto& rows : bursts(reader.catching_up, longest_break)) {
    const auto all = joined(rows);
    const double gain = change_in(rows, all.period());
    if (gain < least_backlog) continue;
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
