// SPDX-License-Identifier: MIT
#include "analysis/incidents/clusters.h"

namespace kparse::analysis::incidents {
namespace {

void each_subject(const Summary& summary, const auto& f) {
  for (const auto& signal : summary.observations.value().signals)
    for (const auto& track : signal.second.tracks) f(track.first);
}

}  // namespace

Clusters::Clusters(const Summary& summary, const report::Nodes& nodes) : nodes_(nodes) {
  Ids ids;  // Summaries up to 0.4.0 have none in their subjects.
  each_subject(summary, [&](const Subject& subject) {
    if (subject.cluster.empty()) return;
    ids.insert(subject.cluster);
    if (!subject.server.empty()) guesses_.emplace(subject.server, subject.cluster);
  });
  if (ids.empty() || nodes.clusters_share_an_address) {
    views_.emplace_back();
    return;
  }
  for (const report::Node& node : nodes.all)
    if (!node.cluster.empty()) ids.insert(node.cluster);
  views_.assign(ids.begin(), ids.end());
  if (views_.size() == 1) return;
  each_subject(summary, [&](const Subject& subject) {
    const std::string_view cluster = subject.host.empty() ? "" : of_server(subject);
    if (cluster.empty()) return;
    clients_[{subject.host, subject.client_id}].insert(cluster);
    clients_[{subject.host, ""}].insert(cluster);
  });
  // A server that never responds belongs to the cluster of the hosts that tried it.
  const auto guess = [&](std::string_view server, std::string_view host) {
    const auto used = clients_.find({host, ""});
    if (!server.empty() && used != clients_.end() && used->second.size() == 1)
      guesses_.emplace(server, *used->second.begin());
  };
  for (const auto& signal : summary.observations.value().signals) {
    for (const auto& [subject, track] : signal.second.tracks) {
      guess(subject.server, subject.host);
      for (const Episode& episode : track.episodes)
        for (const std::string& client : episode.clients.items()) guess(subject.server, client);
    }
  }
}

std::string_view Clusters::of_server(const Subject& subject) const {
  if (!subject.cluster.empty() || subject.server.empty()) return subject.cluster;
  const std::string_view known = nodes_.cluster_of(subject.server);
  const auto guess = guesses_.find(subject.server);
  return known.empty() && guess != guesses_.end() ? guess->second : known;
}

bool Clusters::is_in(std::string_view cluster, const Subject& subject) const {
  if (views_.size() == 1) return true;
  if (const std::string_view own = of_server(subject); !own.empty()) return own == cluster;
  if (const std::string_view own = nodes_.cluster_of(subject.host); !own.empty() && subject.client_id.empty())
    return own == cluster;
  auto used = clients_.find({subject.host, subject.client_id});
  if (used == clients_.end()) used = clients_.find({subject.host, ""});
  return used != clients_.end() ? used->second.contains(cluster) : cluster == views_.front();
}

}  // namespace kparse::analysis::incidents
