// SPDX-License-Identifier: MIT
#include "analysis/incidents/advice.h"

#include <fmt/format.h>

#include "analysis/incidents/common_reasons.h"
#include "checks/lint/engine/audience.h"
#include "checks/lint/errors/error_severity.h"
#include "kparse/api_key.h"

namespace kparse::analysis::incidents {
namespace {

/// The rules that know the reason for a fault. For error codes, their own table names them.
constexpr std::pair<Fault, std::string_view> explaining_rules[] = {{Fault::failed_connections, "KP-TLS-ALERT"},
                                                                   {Fault::failed_connections, "KP-TLS-CLOSED"},
                                                                   {Fault::failed_connections, "KP-VER-DROPPED"},
                                                                   {Fault::repeats, "KP-COMMIT-SHORT"}};

bool knows_more(const Candidate& incident, const Finding& finding) {
  if (!incident.culprit.client_id.empty() && finding.client_id != incident.culprit.client_id) return false;
  if (std::ranges::count(explaining_rules, std::pair(incident.fault, finding.rule->id)) > 0) return true;
  return std::ranges::any_of(incident.errors, [&](std::int16_t code) {
    const lint::ErrorAdvice* const error = lint::error_advice(code);
    return error != nullptr && std::ranges::count(error->instead, finding.rule->id) > 0 &&
           (incident.next == error->advice_in(finding.api) || incident.next == error->advice);
  });
}

/// Every broker that was written to supports at least this version. -1 if none was.
std::int16_t lowest_produce_version(const Summary& summary) {
  if (!summary.traffic) return -1;
  for (const auto& [key, api] : summary.traffic->apis)
    if (api.key == api_key::produce && !api.versions.empty()) return api.versions.begin()->first;
  return -1;
}

/// The broker's own message makes guesses needless.
void quote_broker(Candidate& incident, const std::vector<const Finding*>& findings) {
  for (const Finding* finding : findings) {
    const std::size_t start = finding->message.find(" The broker says \"");
    const lint::ErrorAdvice* const error = lint::error_advice(finding->error_code);
    if (start == std::string::npos || error == nullptr || incident.next != error->advice_in(finding->api)) continue;
    const std::size_t end = finding->message.rfind('"');
    incident.summary += finding->message.substr(start, end + 1 - start) + (finding->message[end - 1] == '.' ? "" : ".");
    const std::string_view next = error->without_guess_in(finding->api);
    incident.next = next.empty() ? "Correct what the broker's message names." : next;
    return;
  }
}

/// Where to look, whatever the reason is.
const char* first_step(Fault fault) {
  if ((faults::network | Fault::wrong_address).has(fault))
    return "Capture on both ends at once, to see where the packets are lost or delayed.";
  if ((faults::of_brokers | Fault::held_watermark).has(fault))
    return "See the brokers' logs and metrics for this time.";
  if ((Fault::failed_connections | Fault::failed_logins | Fault::long_waits).has(fault))
    return "See the logs of the clients and the brokers for this time.";
  return "See the application's log for this time.";
}

}  // namespace

bool may_belong_to_incident(const Finding& finding) {
  return finding.severity() >= Severity::warning || std::ranges::any_of(explaining_rules, [&](const auto& entry) {
           return !finding.harmless && !finding.unproven && entry.second == finding.rule->id;
         });
}

void adopt_finding(Candidate& incident, const std::vector<const Finding*>& findings) {
  const Finding* best = nullptr;
  for (const Finding* finding : findings)
    if (knows_more(incident, *finding) && (best == nullptr || finding->count > best->count)) best = finding;
  if (best == nullptr) return quote_broker(incident, findings);
  // What the failures have in common was only a clue to the cause.
  if (const std::size_t clue = incident.summary.find(incident.shared_facts); clue != std::string::npos)
    incident.summary.erase(clue, incident.shared_facts.size());
  incident.summary += fmt::format(" {} found: {}", best->rule->id, best->message);
  // An alert is often encrypted, so the usual reasons for one remain.
  const bool of_tls = best->rule->id.starts_with("KP-TLS-");
  incident.next = (of_tls && !incident.next.empty() ? incident.next + ' ' : "").append(best->rule->fix);
  if (!of_tls && incident.reason == Proof::none) incident.reason = Proof::contradiction;
}

void complete_advice(std::vector<Candidate>& all, const Summary& summary) {
  using Libraries = std::set<lint::Library>;
  std::map<std::string_view, Libraries> by_client;
  if (summary.traffic && !all.empty()) {
    for (const auto& [key, client] : summary.traffic->clients.by_key) {
      // A connection that began before the capture does not name the software that the client's others have.
      const lint::Library library = lint::library_of(client.identity.software, client.identity.name.id);
      if (library != lint::Library::unknown || !client.identity.software.empty())
        by_client[client.identity.name.id].insert(library);
    }
  }
  const std::int16_t produce_version = lowest_produce_version(summary);
  for (Candidate& c : all) {
    Libraries used;
    for (const std::string& id : c.culprit.client_id.empty() ? c.affected : std::vector{c.culprit.client_id}) {
      const auto known = by_client.find(std::string(model::id_in_label(id)));
      used.merge(known != by_client.end() ? Libraries(known->second) : Libraries{lint::Library::unknown});
    }
    const auto fit = [&](std::string& advice) {
      lint::Text text;
      text << advice;
      advice =
          lint::fitted(std::move(text), {used.size() == 1 ? *used.begin() : lint::Library::unknown, produce_version});
    };
    if (c.next.empty()) c.next = first_step(c.fault);
    if (c.reason == Proof::none) c.common_reasons = common_reasons_for(c.cause);
    fit(c.next);
    for (CommonReason& common : c.common_reasons) fit(common.check);
  }
}

}  // namespace kparse::analysis::incidents
