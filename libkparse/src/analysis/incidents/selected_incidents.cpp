// SPDX-License-Identifier: MIT
#include "analysis/incidents/selected_incidents.h"

#include <algorithm>
#include <map>
#include <utility>

#include "analysis/common/merge_limits.h"
#include "analysis/incidents/incidents_out.h"
#include "model/consumers/offsets.h"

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

bool is_cause(const Incident& cause, const Incident& effect) {
  constexpr std::int64_t longest_recovery = 60 * second;  ///< An effect may outlast its cause by this long.
  const Period reach{cause.start_ns, cause.ongoing ? std::max(cause.end_ns, effect.start_ns) : cause.end_ns};
  return cause.cause == effect.caused_by && cause.cluster_id == effect.cluster_id &&
         reach.widened(longest_recovery, longest_recovery).touches({effect.start_ns, effect.end_ns});
}

std::set<std::string> groups_of(std::string_view label) {
  if (label.empty()) return {};
  return {std::string(model::name_in_label(label))};
}

Parties of_application(const Application& application) {
  const bool is_group = application.kind == Application::Kind::group;
  return {.client_ids = {application.client_ids.begin(), application.client_ids.end()},
          .hosts_of_ids = application.hosts,
          .groups = groups_of(is_group ? application.name : ""),
          .shared = is_group};
}

Parties of_reader(const ReaderState& reader) {
  return {.client_ids = {reader.who.client_id},
          .hosts_of_ids = {reader.who.address},
          .groups = groups_of(reader.who.group),
          .shared = !reader.who.group.empty()};
}

/// Incident::caused_by must name an incident in the list.
void keep_causes(const std::vector<Incident>& list, std::vector<Concerns>& concerns) {
  // Causes come before their effects.
  for (std::size_t effect = list.size(); effect-- > 0;) {
    if (concerns[effect] != Concerns::yes || list[effect].caused_by.empty()) continue;
    for (std::size_t cause = 0; cause < list.size(); ++cause)
      if (is_cause(list[cause], list[effect])) concerns[cause] = Concerns::yes;
  }
}

/// Calls f(selected row, judged row) for rows with the same key. The selected messages may not show their cluster.
template <class Row>
void each_pair(std::vector<Row>& selected, const std::vector<Row>& judged, const auto& key_of, const auto& f) {
  std::multimap<decltype(key_of(judged.front())), const Row*> by_key;
  for (const Row& row : judged) by_key.emplace(key_of(row), &row);
  for (Row& row : selected) {
    const auto [first, last] = by_key.equal_range(key_of(row));
    const bool is_unique = first != last && std::next(first) == last;
    const auto same = std::find_if(first, last, [&](const auto& entry) {
      return row.cluster_id.empty() ? is_unique : row.cluster_id == entry.second->cluster_id;
    });
    if (same != last) f(row, *same->second);
  }
}

/// Adds what the selected messages alone lack: the waits for which the verdict names an application, and the backlogs
/// of groups, since the ends of their partitions are in messages that name no group.
void add_judged_figures(const Verdict& all, bool has_all_topics, Verdict& selected) {
  if (all.applications && selected.applications) {
    const auto key_of = [](const Application& row) { return std::pair(row.kind, row.name); };
    each_pair(*selected.applications, *all.applications, key_of, [&](Application& row, const Application& judged) {
      if (judged.waits_long && !row.waits_long) row.wait_detail = judged.wait_detail;
      if (has_all_topics && row.kind == Application::Kind::group) row.owed = judged.owed;
    });
  }
  if (all.readers && selected.readers && has_all_topics) {
    const auto key_of = [](const ReaderState& row) { return row.who.group; };
    each_pair(*selected.readers, *all.readers, key_of, [](ReaderState& row, const ReaderState& judged) {
      if (!row.who.group.empty()) row = judged;
    });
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
    const Parties of_group{.groups = groups_of(operation.group), .shared = true};
    return concern.of(of_group) != Concerns::yes;
  });
  if (all.applications)
    std::erase_if(*all.applications,
                  [&](const Application& row) { return concern.of(of_application(row)) != Concerns::yes; });
  if (all.readers)
    std::erase_if(*all.readers, [&](const ReaderState& row) { return concern.of(of_reader(row)) != Concerns::yes; });
  add_judged_figures(all, summary.run.selected.filter.topics.empty(), verdict);
  verdict.judged_applications = std::move(all.applications);
  verdict.judged_readers = std::move(all.readers);
  verdict.limits = std::move(all.limits);
  verdict.several_clusters = all.several_clusters;
}

}  // namespace kparse::analysis::incidents
