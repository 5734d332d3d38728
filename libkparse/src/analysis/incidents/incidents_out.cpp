// SPDX-License-Identifier: MIT
#include "analysis/incidents/incidents_out.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/common/phrases.h"
#include "analysis/incidents/signals.h"
#include "analysis/report/text_parts.h"
#include "capture/file/damage.h"
#include "render/human.h"
#include "render/text.h"
#include "support/extract_inputs.h"

namespace kparse::analysis::incidents {
namespace {

constexpr std::size_t shown_at_all = 20, shown_operations = 5, shown_clients = 6, shown_symptoms = 3;

/// With this share of the bytes missing, so are the errors and offsets of many partitions.
constexpr double most_missing = 1.0 / 3;
/// Slow responses and a slow network must last for nearly so many seconds to be an incident.
constexpr double least_length_for_delays_s = 10;

std::string share_text(double share) { return fmt::format("about {:.0f} %", std::max(100 * share, 1.0)); }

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
  for (const Evidence& e : incident.evidence)
    entry(std::exchange(label, ""), fmt::format("{}: {}", packet_text(report, e.packet), e.sentence));
  entry("Next step", incident.next);
  label = "Findings";
  for (const auto& [finding, count] : by_rule(verdict.findings[index]))
    entry(std::exchange(label, ""),
          fmt::format("{}{}{}{}: {}", finding->rule->id, count > 1 ? " ×" + human_count(count) : "",
                      finding->injected ? " (injected fault)" : "", count > 1 ? ", such as" : "", finding->message));
}

}  // namespace

std::string period_text(const Incident& incident, const RunStats& run) {
  const std::string start = time_of_day(incident.start_ns, run), end = time_of_day(incident.end_ns, run);
  if (incident.ongoing) return start + " until the end";
  return start == end ? start : fmt::format("{}–{}", start, end);
}

std::string unfinished_file(const RunStats& run) {
  for (const capture::FileInfo& file : run.inputs)
    if (!file.error.empty() || (file.damage && !capture::is_cut_last_packet(*file.damage)))
      return (file.name == "-" ? "standard input" : printable(file.name)) + " was not read to its end";
  return run.unreadable ? "an input was not read to its end" : "";
}

std::string blind_spot(const Summary& summary) {
  const ConnectionCounts& connections = summary.run.connections;
  if (connections.kafka == 0 && !connections.encrypted.empty())
    return "encrypted traffic hides errors, lag and rebalances, and its response times are estimates";
  if (summary.run.analysed_nothing() || connections.with_requests == 0) return "no Kafka request was read";
  if (std::string file = unfinished_file(summary.run); !file.empty()) return file;
  if (extract_mark::of_inputs(summary.run).selected)
    return "a selection by kparse extract lacks messages and the network";
  if (summary.observations && summary.observations->filtered) return "only the selected messages were analysed";
  if (summary.observations &&
      coverage_count(summary, "summaries") < std::max<std::uint64_t>(summary.run.merged.parts, 1))
    return "summaries saved by 0.2.0 show only the causes that it knew";
  if (!summary.traffic) return {};
  if (const report::EncryptedShare share = report::encrypted_share(*summary.traffic); share.bytes > share.read_bytes)
    return "most of the traffic stayed encrypted";
  const Losses losses = losses_of(summary);
  if (losses.dropped + losses.cut >= most_missing)
    return fmt::format("the capture lacks {} of the bytes", share_text(losses.dropped + losses.cut));
  const report::Seen& seen = summary.traffic->seen;
  if (seen.matched < seen.requests / 2 - std::min(seen.requests / 2, seen.no_answer_due))
    return "the capture lacks most responses";
  const bool damaged =
      seen.undecoded + seen.resyncs > (seen.requests + seen.responses) / 4 || seen.matched < seen.responses / 2;
  return damaged ? "much of the traffic could not be decoded" : "";
}

static bool has_serious_findings(const Summary& summary) {
  return std::ranges::any_of(summary.shards, [](const Shard& shard) {
    return shard.findings && std::ranges::any_of(shard.findings->findings,
                                                 [](const Finding& f) { return f.severity() >= Severity::warning; });
  });
}

std::string no_incident_text(const Summary& summary) {
  const std::string reason = blind_spot(summary);
  if (!reason.empty()) return fmt::format("No incident was found, but the result is inconclusive: {}.", reason);
  return has_serious_findings(summary) ? "No incident was found, but see the findings below."
                                       : "Nothing stood out: no incident was found.";
}

std::string coverage_text(const Summary& summary) {
  std::vector<std::string_view> measured = {"errors", "response times", "connections", "load"}, unseen;
  const bool lag =
      coverage_count(summary, "consumer positions") > 0 || (summary.timeline && !summary.timeline->groups.empty());
  (signal_of(summary, signals::quick_acks.name) != nullptr || signal_of(summary, signals::slow_acks.name) != nullptr
       ? measured
       : unseen)
      .emplace_back("network delay");
  if (!lag || length_of(summary) >= least_length_for_trends_s) (lag ? measured : unseen).emplace_back("lag");
  (signal_of(summary, signals::following.name) != nullptr ? measured : unseen)
      .emplace_back("the progress of followers");
  if (!summary.run.connections.encrypted.empty()) unseen.emplace_back("encrypted requests");
  if (lag) unseen.emplace_back("consumers that stopped earlier or commit elsewhere");
  unseen.emplace_back("the traffic of other hosts");
  return fmt::format("These were measured: {}. The capture cannot show: {}.", fmt::join(measured, ", "),
                     fmt::join(unseen, ", "));
}

std::string shortcomings_text(const Summary& summary) {
  std::vector<std::string> sentences;
  if (const double length = length_of(summary); length < least_length_for_trends_s && !summary.run.analysed_nothing()) {
    const bool filtered = summary.observations && summary.observations->filtered;
    sentences.push_back(fmt::format("A {} of {} is too short to judge {}. Capture for at least a minute.",
                                    filtered ? "selection" : "capture", duration_text(length),
                                    length < least_length_for_delays_s
                                        ? "lag, slow brokers or open transactions"
                                        : "whether readers fall behind or have stopped"));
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
    if (summary.run.analysed_nothing() && summary.run.connections.encrypted.empty())
      return;  // the line before it says so
    page.blank();
    page.line(0, blind_spot(summary).empty() && !has_serious_findings(summary) ? Style::green : Style::yellow,
              no_incident_text(summary));
    if (blind_spot(summary).empty()) page.line(0, Style::plain, coverage_text(summary));
    return compose_operations(page, found.operations, summary.run);
  }
  for (std::size_t i = 0; i < std::min(found.list.size(), shown_at_all); ++i) {
    const Incident& incident = found.list[i];
    const bool high = incident.high_confidence();
    page.blank();
    page.heading(fmt::format("{}  {}{}{}", styled(Style::bold, period_text(incident, summary.run)),
                             styled(high ? Style::red : Style::yellow, incident.cause), high ? "" : " (low confidence)",
                             incident.caused_by.empty() ? "" : ", caused by " + incident.caused_by));
    page.paragraph(printable(incident.summary), 2);
    if (i < shown_in_full) compose_details(page, found, i, report);
  }
  page.blank();
  if (found.list.size() > shown_at_all)
    page.line(0, "{} (see --format json)", plural(found.list.size() - shown_at_all, "more incident"));
  compose_operations(page, found.operations, summary.run);
}

}  // namespace kparse::analysis::incidents
