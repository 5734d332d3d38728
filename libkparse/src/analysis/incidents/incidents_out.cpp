// SPDX-License-Identifier: MIT
#include "analysis/incidents/incidents_out.h"

#include <algorithm>
#include <span>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/common/phrases.h"
#include "analysis/incidents/applications_out.h"
#include "analysis/incidents/signals.h"
#include "analysis/pipeline/not_seen.h"
#include "analysis/render/human.h"
#include "analysis/render/text.h"
#include "analysis/report/text_parts.h"
#include "base/support/extract_inputs.h"

namespace kparse::analysis::incidents {
namespace {

constexpr std::size_t shown_at_all = 20, shown_operations = 5, shown_clients = 6, shown_symptoms = 3;

/// Slow responses and a slow network must last for nearly this long to be an incident.
constexpr double least_length_for_delays_s = 10;

double length_of(const Summary& summary) {
  const Facts facts(summary);
  return facts.captured_around(facts.end_ns()).length();
}

void describe_culprit(Fields& f, const Culprit& c) {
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

/// The first finding of each rule, and how often the rule occurred.
std::vector<std::pair<const Finding*, std::uint64_t>> by_rule(const std::vector<const Finding*>& findings) {
  std::vector<std::pair<const Finding*, std::uint64_t>> rules;
  for (const Finding* finding : findings) {
    auto known = std::ranges::find(rules, finding->rule, [](const auto& entry) { return entry.first->rule; });
    if (known == rules.end()) known = rules.emplace(rules.end(), finding, 0);
    known->second += finding->count;
  }
  return rules;
}

/// A finding about an error code ends with the same advice as the incident that explains it.
std::string without_advice(const std::string& message, const std::string& advice) {
  for (std::size_t end = 0; end + 2 < message.size(); ++end) {
    const std::string_view rest = std::string_view(message).substr(end);
    if ((rest.starts_with(": ") || rest.starts_with(". ")) && advice.find(rest.substr(2)) != std::string::npos)
      return message.substr(0, end) + ".";
  }
  return message;
}

std::string styled_cause(const Incident& incident) {
  return incident.high_confidence() ? styled(Style::red, incident.cause)
                                    : styled(Style::yellow, incident.cause) + " (low confidence)";
}

/// One line for each incident. Names are cut so that the lines fit a usual terminal, since the details follow.
void compose_overview(Page& page, std::span<const Incident> list, const RunStats& run) {
  constexpr std::size_t line_width = 80, least_name_width = 8;
  std::size_t period_width = 0;
  for (const Incident& incident : list) period_width = std::max(period_width, width_of(period_text(incident, run)));
  for (const Incident& incident : list) {
    std::string line = fmt::format("{:{}}  {}", period_text(incident, run), period_width, styled_cause(incident));
    const std::size_t used = width_of(line) + 2;
    if (const std::string who = culprit_label(incident.culprit); !who.empty() && used + least_name_width <= line_width)
      line += ": " + report::shown(who, line_width - used);
    page.line(0, Style::plain, line);
  }
  page.blank();
}

void compose_details(Page& page, const Verdict& verdict, std::size_t index, const report::Report& report) {
  const Incident& incident = verdict.list[index];
  const auto entry = [&page](std::string_view label, const std::string& text) {
    page.paragraph(printable(text), 13, styled(Style::dim, fmt::format("  {:<11}", label)));
  };
  if (verdict.several_clusters && !incident.cluster_id.empty()) entry("Cluster", incident.cluster_id);
  if (!incident.doubt.empty()) entry("Caveat", incident.doubt);
  if (!incident.affected.empty())
    entry("Affected", report::listed(incident.affected, shown_clients, incident.more_affected));
  for (std::size_t i = 0; i < std::min(incident.symptoms.size(), shown_symptoms); ++i)
    entry(i == 0 ? "Symptoms" : "", incident.symptoms[i]);
  if (incident.symptoms.size() > shown_symptoms)
    entry("", fmt::format("{} more (see --format json).", incident.symptoms.size() - shown_symptoms));
  std::string_view label = "Evidence";
  for (const Evidence& e : evidence_by_packet(incident))
    entry(std::exchange(label, ""), fmt::format("{}: {}", packet_text(report, e.packet), e.sentence));
  entry("Next step", incident.next);
  label = "Findings";
  for (const auto& [finding, count] : by_rule(verdict.findings[index])) {
    std::string text = fmt::format("{}{}{}", finding->rule->id, count > 1 ? " ×" + human_count(count) : "",
                                   finding->injected ? " (injected fault)" : "");
    // KP-CONN-CLOSED has the same facts and advice as an incident about failed connections.
    const bool repeats = incident.summary.ends_with(finding->message) ||
                         (finding->rule->id == "KP-CONN-CLOSED" && incident.cause == "connections-rejected");
    if (!repeats) text += (count > 1 ? ", such as: " : ": ") + without_advice(finding->message, incident.next);
    entry(std::exchange(label, ""), text);
  }
  if (!incident.common_reasons.empty()) page.line(2, Style::dim, std::string(common_reasons_title) + ':');
  for (const CommonReason& common : incident.common_reasons)
    page.paragraph(printable(common.reason + ' ' + common.check), 6, "    - ");
}

}  // namespace

void compose_operations(Page& page, const std::vector<Operation>& operations, const RunStats& run) {
  page.section("operations");
  for (std::size_t i = 0; i < std::min(operations.size(), shown_operations); ++i) {
    const Operation& o = operations[i];
    page.paragraph(fmt::format("{}  {}: {}", time_of_day(o.first.time_ns, run), o.kind, printable(o.summary)), 12,
                   fmt::format("{:12}", i == 0 ? "Operations:" : ""));
  }
  if (operations.size() > shown_operations)
    page.line(12, "{} more (see --format json)", human_count(operations.size() - shown_operations));
}

std::string period_text(const Incident& incident, const RunStats& run) {
  const std::string start = time_of_day(incident.start_ns, run), end = time_of_day(incident.end_ns, run);
  if (incident.ongoing) return start + " until the end";
  return start == end ? start : fmt::format("{}–{}", start, end);
}

std::string culprit_label(const Culprit& culprit) {
  std::vector<std::string> names;
  if (!culprit.group.empty()) names.push_back("group " + culprit.group);
  if (!culprit.client_id.empty() && culprit.client_id != culprit.group) names.push_back(culprit.client_id);
  if (names.empty() && !culprit.transactional_id.empty()) names.push_back(culprit.transactional_id);
  if (culprit.broker) names.push_back(fmt::format("broker {}", *culprit.broker));
  if (names.empty() && !culprit.address.empty()) names.push_back(culprit.address);
  if (!culprit.topic.empty())
    names.push_back(culprit.partition ? fmt::format("{}-{}", culprit.topic, *culprit.partition)
                                      : "topic " + culprit.topic);
  return fmt::format("{}", fmt::join(names, ", "));
}

std::vector<Evidence> evidence_by_packet(const Incident& incident) {
  std::vector<Evidence> joined;
  for (const Evidence& e : incident.evidence) {
    if (joined.empty() || joined.back().packet.file != e.packet.file || joined.back().packet.packet != e.packet.packet)
      joined.push_back(e);
    else if (e.sentence != "The last one.")
      joined.back().sentence += " " + e.sentence;
  }
  return joined;
}

static std::string doubt_of(const Summary& summary) {
  const Summary& judged = judged_summary(summary);
  const RunStats& run = summary.run;
  if (run.connections.kafka == 0 && !run.connections.encrypted.empty())
    return "encrypted traffic hides errors, lag and rebalances, and its response times are estimates";
  if (run.analysed_nothing() || run.connections.with_requests == 0) return "no Kafka request was read";
  if (judged.observations && judged.observations->filtered && !run.merged.missing.empty())
    return "only the selected messages were analysed";
  if (judged.observations && coverage_count(judged, "summaries") < std::max<std::uint64_t>(run.merged.parts, 1))
    return "summaries saved by 0.2.0 show only the causes that it knew";
  return blind_spot(summary, undelivered_bytes(judged));
}

CheckResult check_of(const Summary& summary, const Verdict* found, bool limited) {
  CheckOutcome outcome{.found = found != nullptr && !found->list.empty() ? "incident" : "",
                       .nothing = found != nullptr ? "noIncident" : CheckResult::inconclusive,
                       .doubt = doubt_of(summary),
                       .limited = limited};
  if (const auto& judged = judged_summary(summary).observations; judged && judged->filtered) {
    outcome.selection_doubt = "only the selected messages were analysed";
  } else if (found != nullptr && found->possibly_selected > 0) {
    outcome.selection_doubt = fmt::format("the capture does not show whether {} the selection",
                                          plural(found->possibly_selected, "incident concerns", "incidents concern"));
  }
  CheckResult check = check_result(summary.run, std::move(outcome));
  check.unselected = found != nullptr ? found->unselected : 0;
  if (found == nullptr) check.requests.reset();
  return check;
}

std::string unselected_text(const Verdict& found) {
  if (found.unselected == 0) return "";
  return fmt::format("Without the selection, the report has {}.",
                     plural(found.unselected, found.list.empty() ? "incident" : "more incident"));
}

bool has_serious_findings(const Summary& summary) {
  return std::ranges::any_of(summary.shards, [](const Shard& shard) {
    return shard.findings && std::ranges::any_of(shard.findings->findings,
                                                 [](const Finding& f) { return f.severity() >= Severity::warning; });
  });
}

static bool knows_consumer_lag(const Verdict& found) {
  const auto& readers = found.judged_readers ? found.judged_readers : found.readers;
  return readers && std::ranges::any_of(*readers, [](const ReaderState& reader) {
           const bool follower = reader.who.broker && reader.who.group.empty();
           return !follower && (reader.lag || reader.behind_ns);
         });
}

static const std::optional<std::vector<Application>>& judged_applications(const Verdict& found) {
  return found.judged_applications ? found.judged_applications : found.applications;
}

static std::string unjudged_text(const Verdict& found, const Summary& summary) {
  const Summary& judged = judged_summary(summary);
  // For a capture that is too short, shortcomings_text() speaks of lag.
  const bool long_enough = length_of(judged) >= least_length_for_trends_s;
  std::vector<std::string> unjudged;
  if (const auto& applications = judged_applications(found)) unjudged = unjudged_work(*applications, long_enough);
  const bool consumers_seen = knows_consumer_lag(found) || coverage_count(judged, "consumer positions") > 0;
  if (long_enough && !consumers_seen && unjudged.empty()) unjudged.emplace_back("the lag of consumers");
  return unjudged.empty() ? "" : printable(fmt::format("Could not be judged: {}.", fmt::join(unjudged, "; ")));
}

static std::string scope_text(const Verdict& found, const Summary& summary) {
  const Summary& judged = judged_summary(summary);
  std::vector<std::string_view> checked = {"errors", "response times", "connections", "load"}, outside;
  const auto has = [&judged](const auto& signal) { return signal_of(judged, signal.name) != nullptr; };
  (has(signals::quick_acks) || has(signals::slow_acks) ? checked : outside).emplace_back("network delay");
  if (knows_consumer_lag(found) && length_of(judged) >= least_length_for_trends_s) checked.emplace_back("lag");
  (has(signals::following) ? checked : outside).emplace_back("the progress of followers");
  outside.insert(outside.end(),
                 {"consumers that stopped earlier or commit elsewhere", "traffic that was not captured"});
  return fmt::format("Checked: {}. Not checked: {}.", fmt::join(checked, ", "), fmt::join(outside, "; "));
}

static std::string troubled_text(const Verdict& found) {
  const auto& applications = judged_applications(found);
  return applications ? troubled_text(*applications) : "";
}

NoIncident no_incident(const Verdict& found, const Summary& summary) {
  NoIncident text;
  text.verdict = found.unselected > 0 ? "No incident was found for the selection" : "No incident was found";
  text.troubled = troubled_text(found);
  if (const std::string doubt = check_of(summary, &found).doubt; !doubt.empty()) {
    text.verdict += fmt::format(", but the result is inconclusive: {}.", doubt);
    return text;
  }
  const bool findings = has_serious_findings(summary);
  text.verdict += findings ? ", but see the findings below." : ".";
  text.unjudged = unjudged_text(found, summary);
  text.scope = scope_text(found, summary);
  text.calm = !findings && text.troubled.empty();
  return text;
}

/// The faults that a capture of this length may miss, without those that it shows. Empty if there are none.
static std::string missed_in(double length_s, const Verdict& found) {
  const auto shows = [&](std::initializer_list<std::string_view> causes) {
    return std::ranges::any_of(found.list, [&](const Incident& i) { return std::ranges::count(causes, i.cause) > 0; });
  };
  std::vector<std::string_view> faults;
  if (length_s < least_length_for_trends_s && !shows({"consumer-lag", "consumer-stopped"})) faults.emplace_back("lag");
  if (length_s < least_length_for_delays_s) {
    if (!shows({"broker-stall", "slow-requests", "slow-replication"})) faults.emplace_back("slow brokers");
    if (!shows({"open-transaction"})) faults.emplace_back("open transactions");
  }
  if (faults.size() < 2) return faults.empty() ? "" : std::string(faults.front());
  return fmt::format("{} or {}", fmt::join(faults.begin(), faults.end() - 1, ", "), faults.back());
}

std::string shortcomings_text(const Verdict& found, const Summary& selected) {
  const Summary& summary = judged_summary(selected);
  std::vector<std::string> sentences;
  const double length = length_of(summary);
  if (const std::string missed = missed_in(length, found); !missed.empty() && !selected.run.analysed_nothing()) {
    const SelectedTraffic& given = summary.run.selected;
    const bool filtered = given.from_ns || given.to_ns || (summary.observations && summary.observations->filtered);
    sentences.push_back(fmt::format("A {} of {} is too short to rule out {}. Capture for a minute.",
                                    filtered ? "selection" : "capture", duration_text(length), missed));
  }
  const Losses losses = losses_of(summary);
  // The acknowledgements of one direction make all bytes of the other count as lost.
  const bool one_way = summary.traffic && 2 * summary.traffic->seen.one_way > summary.traffic->seen.kafka_conversations;
  if (losses.dropped >= least_telling_loss && one_way) {
    sentences.emplace_back("Most connections have only one direction, so counts are too low. Capture both directions.");
  } else if (losses.dropped >= least_telling_loss) {
    sentences.push_back(fmt::format(
        "The capture dropped {} of the bytes, so counts are too low, and single missing responses are not judged. "
        "Use a larger buffer (tcpdump -B 65536) or a narrower filter.",
        share_text(losses.dropped)));
  }
  if (const std::uint64_t bytes = coverage_count(summary, "bytes lost by the network"); bytes > 0) {
    sentences.push_back(fmt::format("The network, not the capture, lost {}: the receivers never acknowledged them.",
                                    plural(bytes, "byte")));
  }
  if (losses.cut >= least_telling_loss) {
    sentences.push_back(fmt::format(
        "The snapshot length cut off {} of the bytes, which hides records, lag and errors in large messages. "
        "Capture whole packets (tcpdump -s 0).",
        share_text(losses.cut)));
  }
  if (signal_of(summary, signals::placed_late.name) != nullptr) {
    sentences.emplace_back(
        "There are several clusters, and some traffic came before its cluster was known, so groups, producers and "
        "topics with one name may be mixed. Select one cluster with --host.");
  }
  return fmt::format("{}", fmt::join(sentences, " "));
}

std::string packet_text(const report::Report& report, const Stamp& packet) {
  const std::string text = fmt::format("packet {}", packet.packet);
  return report.summary.inputs.size() > 1 ? fmt::format("{} of {}", text, report::capture_shown(report, packet)) : text;
}

// JSON (incident object): Later releases may add values of `cause`, and kinds of the report's `operations`.
// - `confidence` is `"high"` or `"low"`.
// - `start` or `end` is null if it was not captured.
// - `affected` lists client ids, and then the hosts of other clients. `affectedCut` is true if that list is incomplete.
// - `causedBy` is the `cause` of the incident that led to this one.
// - `commonReasons` has a `reason` and a `check` for each common reason of the cause.
// - `findings` names the lint rules whose findings the incident explains.
static void describe_incident(Fields& f, const Incident& incident) {
  f.text("cause", incident.cause);
  f.text("confidence", incident.high_confidence() ? "high" : "low");
  f.time("start", incident.start_ns);
  f.time("end", incident.end_ns, !incident.ongoing);
  f.object("culprit", [&] { describe_culprit(f, incident.culprit); });
  f.text("summary", incident.summary);
  f.texts("affected", incident.affected);
  f.flag("affectedCut", incident.more_affected);
  f.rows("evidence", incident.evidence, [&](const Evidence& e) {
    f.capture("capture", e.packet);
    f.count("packet", e.packet.packet);
    f.text("sentence", e.sentence);
  });
  f.texts("symptoms", incident.symptoms);
  f.text_or_null("causedBy", incident.caused_by);
  f.text("next", incident.next);
  f.text_or_null("doubt", incident.doubt);
  f.text_or_null("clusterId", incident.cluster_id);
  f.rows("commonReasons", incident.common_reasons, [&](const CommonReason& common) {
    f.text("reason", common.reason);
    f.text("check", common.check);
  });
}

void describe(Fields& f, const Incidents& found) {
  f.rows("incidents", found.list, [&](const Incident& incident) { describe_incident(f, incident); });
}

void describe(Fields& f, const Verdict& verdict) {
  auto explained = verdict.findings.begin();
  f.rows("incidents", verdict.list, [&](const Incident& incident) {
    describe_incident(f, incident);
    f.each("findings", Nesting::list, by_rule(*explained++),
           [&](const auto& entry) { f.text({}, entry.first->rule->id); });
  });
  f.rows("operations", verdict.operations, [&](const Operation& o) {
    f.text("kind", o.kind);
    f.time("start", o.first.time_ns);
    f.time("end", o.end_ns);
    f.text("summary", o.summary);
  });
  if (verdict.applications)
    f.rows("applications", *verdict.applications, [&](const Application& application) { describe(f, application); });
  if (!verdict.readers) return;
  f.rows("readers", *verdict.readers, [&](const ReaderState& reader) {
    describe_culprit(f, reader.who);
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
    const NoIncident text = no_incident(found, summary);
    page.line(0, text.calm ? Style::green : Style::yellow, text.verdict);
    if (!text.troubled.empty()) page.paragraph(text.troubled, 0);
    if (!text.unjudged.empty()) page.paragraph(text.unjudged, 0);
    if (!text.scope.empty() && report.shows_all()) page.paragraph(text.scope, 0);
    return;
  }
  const auto list = std::span(found.list).first(std::min(found.list.size(), shown_at_all));
  if (list.size() > 1) compose_overview(page, list, summary.run);
  for (std::size_t i = 0; i < list.size(); ++i) {
    const Incident& incident = list[i];
    page.heading(fmt::format("{}  {}{}", styled(Style::bold, period_text(incident, summary.run)),
                             styled_cause(incident),
                             incident.caused_by.empty() ? "" : ", caused by " + incident.caused_by));
    page.paragraph(printable(incident.summary), 2);
    if (i < shown_in_full) compose_details(page, found, i, report);
    page.blank();
  }
  if (found.list.size() > shown_at_all)
    page.line(0, "{} (see --format json)", plural(found.list.size() - shown_at_all, "more incident"));
  page.section("troubled");
  if (const std::string text = troubled_text(found); !text.empty()) page.paragraph(text, 0);
}

}  // namespace kparse::analysis::incidents
