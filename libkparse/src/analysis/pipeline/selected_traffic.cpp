// SPDX-License-Identifier: MIT
#include "analysis/pipeline/selected_traffic.h"

#include <algorithm>

#include "analysis/render/human.h"
#include "analysis/render/shell.h"
#include "base/support/format.h"
#include "base/support/sort_rows.h"
#include "base/support/url.h"

namespace kparse::analysis {

SelectedTraffic selected_traffic(const PipelineOptions& options) {
  SelectedTraffic selected{options.filter, options.from_ns, options.to_ns, options.packet_filter};
  for (const auto& [first, last] : options.ports.ranges())
    selected.ports.push_back(first == last ? std::to_string(first) : format_text("{}-{}", first, last));
  FilterOptions& filter = selected.filter;
  for (auto* values : {&filter.apis, &filter.topics, &filter.groups, &filter.clients, &filter.hosts, &selected.ports}) {
    for (std::string& value : *values) value = url::without_credentials(value);
    sort_rows(*values);
  }
  sort_rows(filter.conversations);
  return selected;
}

std::string as_typed(const SelectedTraffic& selected) {
  std::string text;
  const auto add = [&text](std::string_view option, const std::vector<std::string>& values) {
    for (const std::string& value : values) text += format_text(" {} {}", option, shell_word(value, false));
  };
  if (!selected.packet_filter.empty()) add("--filter", {selected.packet_filter});
  add("--port", selected.ports);
  add("--host", selected.filter.hosts);
  for (const std::uint64_t number : selected.filter.conversations) add("--conversation", {std::to_string(number)});
  add("--api", selected.filter.apis);
  add("--client", selected.filter.clients);
  add("--topic", selected.filter.topics);
  add("--group", selected.filter.groups);
  if (selected.from_ns) add("--from", {rfc3339(*selected.from_ns)});
  if (selected.to_ns) add("--to", {rfc3339(*selected.to_ns)});
  return text;
}

}  // namespace kparse::analysis
