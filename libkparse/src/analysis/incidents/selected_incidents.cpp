// SPDX-License-Identifier: MIT
#include "analysis/incidents/selected_incidents.h"

#include <algorithm>
#include <map>
#include <utility>

#include "analysis/common/merge_limits.h"
#include "analysis/incidents/incidents_out.h"
#include "model/offsets.h"

namespace kparse::analysis::incidents {
namespace {

Concerns concerns_of(const Concern& concern, const std::vector<Parties>& parties,
                     const std::vector<const Finding*>& findings) {
  Concerns most = Concerns::no;
  for (const Parties& some : parties) most = std::max(most, concern.of(some));
  for (const Finding* finding : findings)
    if (!finding->folding.any_client && finding->in_conversation)
      most = std::max(most, concern.of(analysis::parties_of(*finding)));
  return most;
}

/// Incident::caused_by must name an incident in the list.
void keep_causes(const std::vector<Incident>& list, std::vector<Concerns>& concerns) {
  // Causes come before their effects.
  for (std::size_t effect = list.size(); effect-- > 0;) {
    if (concerns[effect] != Concerns::yes || list[effect].caused_by.empty()) continue;
    for (std::size_t cause = 0; cause < list.size(); ++cause)
      if (list[cause].cause == list[effect].caused_by && list[cause].cluster_id == list[effect].cluster_id)
        concerns[cause] = Concerns::yes;
  }
}

/// By Finding::order.
std::map<std::size_t, const Finding*> selected_findings(const Summary& summary) {
  std::map<std::size_t, const Finding*> by_order;
  if (summary.shards.size() != 1) return by_order;
  if (const auto& found = summary.shards.front().findings)
    for (const Finding& finding : found->findings) by_order.emplace(finding.order, &finding);
  return by_order;
}

}  // namespace

Parties parties_of(const Candidate& incident) {
  const Culprit& culprit = incident.culprit;
  Parties parties{.hosts_of_ids = incident.hosts,
                  .whole_hosts = (faults::network | Fault::wrong_address).has(incident.fault),
                  .group = std::string(model::name_in_label(culprit.group)),
                  .topics = incident.topics,
                  .only_these_topics = !incident.topics.empty() || incident.fault == Fault::hot_partition,
                  .servers = incident.servers};
  for (const std::string& name : incident.affected)
    (is_host(name) ? parties.hosts : parties.client_ids).push_back(name);
  if (!culprit.client_id.empty()) parties.client_ids.push_back(culprit.client_id);
  if (!culprit.topic.empty()) parties.topics.insert(culprit.topic);
  parties.shared = incident.more_affected || !culprit.group.empty() ||
                   (parties.client_ids.empty() && parties.hosts.empty()) ||
                   (Fault::hot_partition | Fault::truncated_log).has(incident.fault);
  return parties;
}

void select_incidents(const Summary& summary, Verdict all, const std::vector<std::vector<Parties>>& parties,
                      Verdict& verdict) {
  const Concern concern(summary);
  std::vector<Concerns> concerns;
  concerns.reserve(all.list.size());
  for (std::size_t i = 0; i < all.list.size(); ++i)
    concerns.push_back(concerns_of(concern, parties[i], all.findings[i]));
  keep_causes(all.list, concerns);

  const auto findings = selected_findings(summary);
  verdict.list.clear();
  verdict.findings.clear();
  verdict.explained.clear();
  for (std::size_t i = 0; i < all.list.size(); ++i) {
    if (concerns[i] != Concerns::yes) {
      ++verdict.unselected;
      if (concerns[i] == Concerns::possibly) ++verdict.possibly_selected;
      continue;
    }
    verdict.list.push_back(std::move(all.list[i]));
    std::vector<const Finding*>& explained = verdict.findings.emplace_back();
    for (const Finding* finding : all.findings[i])
      if (const auto own = findings.find(finding->order); own != findings.end()) explained.push_back(own->second);
    if (verdict.list.size() <= shown_in_full) verdict.explained.insert(explained.begin(), explained.end());
  }
  verdict.operations = std::move(all.operations);
  std::erase_if(verdict.operations, [&](const Operation& operation) {
    const Parties of_group{.group = std::string(model::name_in_label(operation.group)), .shared = true};
    return concern.of(of_group) != Concerns::yes;
  });
  verdict.limits = std::move(all.limits);
  verdict.several_clusters = all.several_clusters;
}

}  // namespace kparse::analysis::incidents
