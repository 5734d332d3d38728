// SPDX-License-Identifier: MIT
#include "analysis/incidents/incidents_out.h"

#include <algorithm>

#include "analysis/common/phrases.h"
#include "analysis/incidents/kinds.h"
#include "analysis/incidents/signals.h"
#include "analysis/pipeline/not_seen.h"
#include "analysis/render/human.h"
#include "analysis/render/text.h"
#include "analysis/report/text_parts.h"
#include "base/support/format.h"

namespace kparse::analysis::incidents {
namespace {

constexpr std::size_t lines_on_a_screen = 6, most_failures = 40;
constexpr double least_length_s = 15;  ///< The longest threshold of a failure, other than --max-lag.

void describe_subject(Fields& f, const EventSubject& c) {
  if (c.broker) f.integer("broker", *c.broker);
  const std::pair<std::string_view, const std::string&> texts[] = {{"address", c.address},
                                                                   {"clientId", c.client_id},
                                                                   {"group", c.group},
                                                                   {"transactionalId", c.transactional_id},
                                                                   {"topic", c.topic}};
  for (const auto& [name, text] : texts)
    if (!text.empty()) f.text(name, text);
  if (c.partition) f.integer("partition", *c.partition);
}

// JSON (incident object): `incidents` has the failures, and `events` the other lines, both in time order.
// - `cause` is the id of the [kind](events.md). Later releases may add kinds.
// - `subject` is what the line is about, and not who is to blame. It has only the members of which there is just one.
// - `end` is null if it was not captured.
// - `affected` lists client ids, and then the hosts of other clients. `affectedCut` is true if that list is incomplete.
void describe_event(Fields& f, const Incident& event) {
  f.text("cause", event.cause);
  f.time("start", event.start_ns);
  f.time("end", event.end_ns, !event.ongoing);
  f.object("subject", [&] { describe_subject(f, event.subject); });
  f.text("summary", event.summary);
  f.texts("affected", event.affected);
  f.flag("affectedCut", event.more_affected);
  f.rows("evidence", event.evidence, [&](const Evidence& e) {
    f.capture("capture", e.packet);
    f.count("packet", e.packet.packet);
    f.text("sentence", e.sentence);
  });
  f.text_or_null("clusterId", event.cluster_id);
}

std::string doubt_of(const Summary& summary) {
  const Summary& judged = judged_summary(summary);
  const RunStats& run = summary.run;
  if (run.connections.kafka == 0 && !run.connections.encrypted.empty())
    return "encrypted traffic hides errors, lag and rebalances, and its response times are estimates";
  if (run.analysed_nothing() || run.connections.with_requests == 0) return "no Kafka request was read";
  if (judged.observations && judged.observations->filtered && !run.merged.missing.empty())
    return "only the selected messages were analysed";
  if (judged.observations && coverage_count(judged, "summaries") < std::max<std::uint64_t>(run.merged.parts, 1))
    return "summaries saved by 0.2.0 have fewer measurements";
  return blind_spot(summary, undelivered_bytes(judged));
}

/// The kind wrong-crc takes its lines from lint, which may not have run.
bool has_unlisted_wrong_crc(const Summary& summary) {
  if (!summary.traffic || summary.traffic->seen.crc_bad == 0) return false;
  return std::ranges::none_of(summary.shards, [](const Shard& shard) {
    return shard.findings && std::ranges::any_of(shard.findings->findings,
                                                 [](const Finding& finding) { return finding.rule->id == "KP-CRC"; });
  });
}

/// Only KP-RECORDS-LOST compares the batches from before a restart or a change of leader with those after it, and a
/// merge does not run it again.
bool may_have_unlisted_loss(const Summary& summary, const Verdict& found) {
  if (summary.run.merged.parts <= 1) return false;
  const auto may_be_restart = [](const Incident& event) {
    return event.cause == closed_by_server::kind.id || event.cause == connect_failed::kind.id;
  };
  return (summary.timeline && !summary.timeline->leader_changes.values.empty()) ||
         std::ranges::any_of(found.events, may_be_restart);
}

void compose_line(Page& page, const TimelineEntry& entry, const Verdict& found, const Summary& summary,
                  const report::Report& report) {
  const Incident& event = *entry.event;
  const auto begins =
      std::ranges::find(event.evidence, event.start_ns, [](const Evidence& e) { return e.packet.time_ns; });
  std::string place = packet_text(report, (begins != event.evidence.end() ? *begins : event.evidence.front()).packet);
  if (found.several_clusters && !event.cluster_id.empty()) place += ", cluster " + report::shown(event.cluster_id);
  page.heading(
      format_text("{}{}  {}  {}", entry.failure ? styled(Style::red, "!") + " " : "", period_text(event, summary.run),
                  styled(entry.failure ? Style::red : Style::bold, event.cause), styled(Style::dim, place)),
      entry.failure ? 0 : 2);
  page.paragraph(printable(event.summary), 4);
}

}  // namespace

std::vector<TimelineEntry> timeline_of(const Incidents& found) {
  std::vector<TimelineEntry> all;
  all.reserve(found.list.size() + found.events.size());
  for (const Incident& failure : found.list) all.push_back({&failure, true});
  for (const Incident& event : found.events) all.push_back({&event, false});
  sort_rows(all, {}, [](const TimelineEntry& entry) { return entry.event->start_ns; });
  return all;
}

std::string period_text(const Incident& incident, const RunStats& run) {
  const std::string start = time_of_day(incident.start_ns, run), end = time_of_day(incident.end_ns, run);
  if (incident.ongoing) return start + "–end";
  return start == end ? start : format_text("{}–{}", start, end);
}

std::string packet_text(const report::Report& report, const Stamp& packet) {
  const std::string text = format_text("packet {}", packet.packet);
  return report.summary.inputs.size() > 1 ? format_text("{} of {}", text, report::capture_shown(report, packet)) : text;
}

CheckResult check_of(const Summary& summary, const Verdict* found, bool limited) {
  CheckOutcome outcome{.found = found != nullptr && !found->list.empty() ? "incident" : "",
                       .nothing = found != nullptr ? "noIncident" : CheckResult::inconclusive,
                       .doubt = doubt_of(summary),
                       .limited = limited};
  if (found != nullptr && outcome.doubt.empty() && has_unlisted_wrong_crc(judged_summary(summary)))
    outcome.doubt = "a batch has a wrong CRC, and the lint rule KP-CRC did not list it";
  if (found != nullptr && found->list.empty() && outcome.doubt.empty() && may_have_unlisted_loss(summary, *found)) {
    outcome.doubt =
        "a leader changed or may have restarted, and lost records were looked for only within each shard or summary";
  }
  if (const auto& judged = judged_summary(summary).observations; judged && judged->filtered) {
    outcome.selection_doubt = "only the selected messages were analysed";
  } else if (found != nullptr && found->possibly_selected > 0) {
    outcome.selection_doubt = format_text("the capture does not show whether {} the selection",
                                          plural(found->possibly_selected, "incident concerns", "incidents concern"));
  }
  CheckResult check = check_result(summary.run, std::move(outcome));
  check.unselected = found != nullptr ? found->unselected : 0;
  if (found == nullptr) check.requests.reset();
  return check;
}

std::string no_failure_text(const Verdict& found, const Summary& summary) {
  const std::string text =
      found.unselected > 0 ? "No failure was measured for the selection" : "No failure was measured";
  const std::string doubt = check_of(summary, &found).doubt;
  return doubt.empty() ? text + '.' : format_text("{}, but the result is inconclusive: {}.", text, doubt);
}

std::string unselected_text(const Verdict& found) {
  if (found.unselected == 0) return "";
  return format_text("Without the selection, the report has {}.",
                     plural(found.unselected, found.list.empty() ? "incident" : "more incident"));
}

bool has_lint_errors(const Summary& summary) {
  return std::ranges::any_of(summary.shards, [](const Shard& shard) {
    return shard.findings && std::ranges::count(shard.findings->findings, Severity::error, &Finding::severity) > 0;
  });
}

std::string shortcomings_text(const Verdict& found, const Summary& selected) {
  const Summary& summary = judged_summary(selected);
  std::vector<std::string> sentences;
  if (selected.run.analysed_nothing()) return "";
  const Facts facts(summary);
  if (const double length = facts.captured_around(facts.end_ns()).length(); !found.has_timing) {
    sentences.emplace_back("Waits, pauses and closes could not be measured.");
  } else if (length < least_length_s) {
    sentences.push_back(format_text("Events that take longer than {} could not be measured.", duration_text(length)));
  }
  const Losses losses = losses_of(summary);
  // The acknowledgements of one direction make all bytes of the other count as lost.
  const bool one_way = summary.traffic && 2 * summary.traffic->seen.one_way > summary.traffic->seen.kafka_conversations;
  if (losses.dropped >= least_telling_loss && one_way) {
    sentences.emplace_back("Most connections have only one direction, so counts are too low.");
  } else if (losses.dropped >= least_telling_loss) {
    sentences.push_back(
        format_text("The capture dropped {} of the bytes, so counts are too low, and waits may be missing.",
                    share_text(losses.dropped)));
  }
  if (const std::uint64_t bytes = coverage_count(summary, "bytes lost by the network"); bytes > 0) {
    sentences.push_back(format_text("The network, not the capture, lost {}: the receivers never acknowledged them.",
                                    plural(bytes, "byte")));
  }
  if (losses.cut >= least_telling_loss) {
    sentences.push_back(format_text(
        "The snapshot length cut off {} of the bytes, which hides records, lag and errors in large messages.",
        share_text(losses.cut)));
  }
  if (signal_of(summary, signals::placed_late.name) != nullptr) {
    sentences.emplace_back(
        "There are several clusters, and some traffic came before its cluster was known, so groups, producers and "
        "topics with one name may be mixed. Select one cluster with --host.");
  }
  return join_text(sentences, " ");
}

void describe(Fields& f, const Incidents& found) {
  f.rows("incidents", found.list, [&](const Incident& failure) { describe_event(f, failure); });
  f.rows("events", found.events, [&](const Incident& event) { describe_event(f, event); });
}

void describe(Fields& f, const Verdict& verdict) {
  describe(f, static_cast<const Incidents&>(verdict));
  if (!verdict.readers) return;
  f.rows("readers", *verdict.readers, [&](const ReaderState& reader) {
    describe_subject(f, reader.who);
    f.integer_or_null("lag", reader.lag.value_or(-1));
    f.flag("partial", reader.partial);
    f.count("partitionsMeasured", reader.measured, reader.partitions > 0);
    f.count("partitions", reader.partitions, reader.partitions > 0);
    f.duration_or_null("behindMs", reader.behind_ns.value_or(-1));
    f.flag("behindAtLeast", reader.behind_at_least);
    f.text_or_null("trend", reader.trend);
    f.count("sentAgain", reader.sent_again);
    f.text_or_null("clusterId", reader.cluster_id);
  });
}

void compose(Page& page, const Verdict& found, const Summary& summary, const report::Report& report) {
  page.section("incidents");
  if (found.list.empty()) {
    const std::string_view intended = found.events.empty() ? "" : " These events may be intended:";
    page.line(0, check_of(summary, &found).doubt.empty() ? Style::plain : Style::yellow,
              no_failure_text(found, summary).append(intended));
  }
  std::size_t room_for_failures = report.shows_all() ? SIZE_MAX : most_failures;
  std::size_t room = report.shows_all() ? SIZE_MAX : lines_on_a_screen - std::min(found.list.size(), lines_on_a_screen);
  std::map<std::string_view, std::size_t> left_out;
  for (const TimelineEntry& entry : timeline_of(found)) {
    if (std::size_t& left = entry.failure ? room_for_failures : room; left > 0) {
      --left;
      compose_line(page, entry, found, summary, report);
    } else {
      ++left_out[entry.event->cause];
    }
  }
  std::vector<std::string> counts;
  counts.reserve(left_out.size());
  for (const auto& [kind, count] : left_out) counts.push_back(format_text("{} ×{}", kind, count));
  if (!counts.empty()) page.paragraph(format_text("--all adds {}.", join_text(counts, ", ")), 0);
  if (found.list.empty() && found.events.empty()) return;
  page.line(0, Style::dim,
            format_text("{}Definitions and usual reasons: kparse explain KIND.",
                        found.list.empty() ? "" : "! marks a failure. "));
  page.blank();
}

}  // namespace kparse::analysis::incidents
