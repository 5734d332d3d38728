// SPDX-License-Identifier: MIT
#include "analysis/incidents/incidents_out.h"

#include <algorithm>

#include <fmt/format.h>

#include "analysis/common/phrases.h"
#include "analysis/report/text_parts.h"
#include "render/human.h"

namespace kparse::analysis::incidents {
namespace {

constexpr std::size_t shown_in_full = 5, shown_at_all = 20, shown_clients = 6, shown_symptoms = 3;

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

void compose_details(Page& page, const Incident& incident, const report::Report& report) {
  const auto entry = [&page](std::string_view label, const std::string& text) {
    page.paragraph(printable(text), 13, styled(Style::dim, fmt::format("  {:<11}", label)));
  };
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
}

}  // namespace

std::string period_text(const Incident& incident, const RunStats& run) {
  const std::string start = time_of_day(incident.start_ns, run), end = time_of_day(incident.end_ns, run);
  if (incident.ongoing) return start + " until the end";
  return start == end ? start : fmt::format("{}–{}", start, end);
}

std::string blind_spot(const Summary& summary) {
  const ConnectionCounts& connections = summary.run.connections;
  if (connections.kafka == 0 && !connections.encrypted.empty())
    return "encrypted traffic shows only outages and packet loss";
  if (summary.run.analysed_nothing() || connections.with_requests == 0) return "no Kafka request was read";
  if (summary.observations && summary.observations->filtered) return "only the selected messages were analysed";
  if (!summary.traffic) return {};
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

std::string packet_text(const report::Report& report, const Stamp& packet) {
  const std::string text = fmt::format("packet {}", packet.packet);
  return report.summary.inputs.size() > 1 ? fmt::format("{} of {}", text, report::capture_shown(report, packet)) : text;
}

void describe(Fields& f, const Incidents& found) {
  f.rows("incidents", found.list, [&](const Incident& incident) {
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
  });
}

void compose(Page& page, const Incidents& found, const Summary& summary, const report::Report& report) {
  page.section("incidents");
  if (found.list.empty()) {
    if (summary.run.analysed_nothing() && summary.run.connections.encrypted.empty())
      return;  // the line before it says so
    page.blank();
    page.line(0, blind_spot(summary).empty() && !has_serious_findings(summary) ? Style::green : Style::yellow,
              no_incident_text(summary));
    return;
  }
  for (std::size_t i = 0; i < std::min(found.list.size(), shown_at_all); ++i) {
    const Incident& incident = found.list[i];
    const bool high = incident.high_confidence();
    page.blank();
    page.heading(fmt::format("{}  {}{}{}", styled(Style::bold, period_text(incident, summary.run)),
                             styled(high ? Style::red : Style::yellow, incident.cause), high ? "" : " (low confidence)",
                             incident.caused_by.empty() ? "" : ", caused by " + incident.caused_by));
    page.paragraph(printable(incident.summary), 2);
    if (i < shown_in_full) compose_details(page, incident, report);
  }
  page.blank();
  if (found.list.size() > shown_at_all)
    page.line(0, "{} (see --format json)", plural(found.list.size() - shown_at_all, "more incident"));
}

}  // namespace kparse::analysis::incidents
