// SPDX-License-Identifier: MIT
#include "analysis/report/report.h"

#include <algorithm>
#include <map>
#include <tuple>

#include "analysis/common/people.h"
#include "analysis/common/topic_index.h"
#include "base/support/sort_rows.h"

namespace kparse::analysis::report {

void ErrorRow::merge(ErrorRow&& o) {
  if (count == 0) {
    *this = std::move(o);
    return;
  }
  count += o.count;
  clients.merge(o.clients);
  if (!earlier(o.first, first)) return;
  first = o.first;
  first_client = std::move(o.first_client);
}

std::vector<NamedError> named_errors(const Rows<ErrorRow>& table, const TopicNames& names,
                                     const TopicClusters& clusters) {
  std::map<std::tuple<std::int16_t, std::int16_t, std::string, std::int32_t, std::string>, NamedError> together;
  for (const auto& [key, row] : table.by_key) {
    TopicLabel label = clusters.label_of(row.topic, names);
    NamedError& error = together[{row.api_key, row.code, label.shown(), row.partition, row.group}];
    if (error.topic.shown().empty()) error.topic = std::move(label);
    error.row.merge(ErrorRow(row));
  }
  std::vector<NamedError> out;
  out.reserve(together.size());
  for (auto& [key, error] : together) out.push_back(std::move(error));
  sort_rows(out, [](const NamedError& a, const NamedError& b) { return a.row.count > b.row.count; });
  return out;
}

}  // namespace kparse::analysis::report
