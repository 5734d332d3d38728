// SPDX-License-Identifier: MIT
#include "analysis/report/report.h"

#include <utility>

#include "analysis/common/merge_limits.h"
#include "base/support/extract_inputs.h"
#include "model/core/budget.h"
#include "platform/paths.h"

namespace kparse::analysis::report {

Report::Report(const Summary& s, NodeClues clues)
    : data(s.traffic.value()),
      summary(s.run),
      topic_names(s.topic_names),
      clusters(s),
      topics(named_topics(data.topics, s.topic_names)),
      headers(named_headers(data.headers, s.topic_names, clusters)),
      headers_by_topic(report::headers_by_topic(data.headers, s.topic_names, clusters)),
      header_use(s, clusters),
      errors(named_errors(data.errors, s.topic_names, clusters)),
      brokers(named_brokers(data.servers, data.endpoints)),
      nodes(s, std::move(clues)),
      timeline(s.timeline ? &*s.timeline : nullptr) {
  for (NamedTopic& topic : topics) clusters.qualify(topic.label, topic.row.topic.cluster);
  redacted = extract_mark::of_inputs(summary).content;
  one_folder = std::ranges::all_of(summary.inputs, [this](const capture::FileInfo& file) {
    return platform::folder_prefix(file.name) == platform::folder_prefix(summary.inputs.front().name);
  });
  full = limits_reached(*this);
  if (timeline != nullptr) merge_limits(full, timeline->limits);
  for (const Shard& shard : s.shards) {
    details = details || shard.details;
    if (shard.header_copies && s.shards.size() == 1) {
      copies = &*shard.header_copies;
      merge_limits(full, copies->limits);
    }
    if (!shard.findings) continue;
    const Findings& found = *shard.findings;
    const std::size_t limit = model::Budget::of_bytes(s.run.memory_budget).rows(LintOptions{}.max_findings);
    if (found.left_out > 0) full.push_back({"findings", limit, found.left_out});
    full.insert(full.end(), found.limits.begin(), found.limits.end());
  }
}

std::string_view Report::capture(const Stamp& stamp) const {
  return stamp.file < summary.inputs.size() ? std::string_view(summary.inputs[stamp.file].name) : std::string_view();
}

bool Report::shows_brokers_traffic() const {
  using timeline::Role;
  return shows_all() || !timeline->roles.contains(Role::application) ||
         (!timeline->roles.contains(Role::replication) && !timeline->roles.contains(Role::controller));
}

bool Report::is_internal(const ClientName& client, const std::string& host) const {
  return timeline != nullptr && timeline->internal_clients.contains({client.id, host});
}

void describe(Fields& f, const Report& report) {
  for (const auto section :
       {describe_inputs, describe_seen, describe_apis, describe_topics, describe_clients, describe_brokers,
        describe_groups, describe_headers, describe_slowest, describe_errors, describe_tls, describe_paths,
        describe_schemas, describe_header_use, describe_nodes}) {
    section(f, report);
  }
}

void compose_tables(Page& page, const Report& report) {
  static constexpr std::pair<std::string_view, void (*)(Page&, const Report&)> sections[] = {
      {"slowest", text_slowest}, {"errors", text_errors},   {"apis", text_apis},
      {"topics", text_topics},   {"schemas", text_schemas}, {"headers", text_headers},
      {"clients", text_clients}, {"groups", text_groups},   {"brokers", text_brokers},
      {"tls", text_tls}};
  for (const auto& [id, text] : sections) {
    page.section(id);
    text(page, report);
  }
}

}  // namespace kparse::analysis::report
