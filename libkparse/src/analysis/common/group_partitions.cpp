// SPDX-License-Identifier: MIT
#include "analysis/common/group_partitions.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "base/support/sort_rows.h"

namespace kparse::analysis {

std::map<const model::Group*, std::int64_t> count_group_partitions(const model::Offsets& offsets,
                                                                   const model::Partitions& partitions) {
  std::map<std::pair<const model::Group*, const model::Topic*>, std::vector<std::int32_t>> used;
  offsets.all().each([&](const model::Progress& progress) {
    if (progress.commits > 0 || (offsets.is_current(progress) && progress.committed.offset >= 0))
      used[{progress.group, progress.partition->topic}].push_back(progress.partition->number);
  });
  if (used.empty()) return {};

  std::map<const model::Topic*, std::int64_t> sizes;
  partitions.all().each([&](const model::Partition& partition) {
    // A client may also ask for a partition that does not exist.
    if (partition.end.offset < 0 && partition.leader < 0) return;
    std::int64_t& size = sizes[partition.topic];
    size = std::max(size, std::int64_t{partition.number} + 1);
  });

  std::map<const model::Group*, std::int64_t> counts;
  for (auto& [key, numbers] : used) {
    // A partition is listed twice if it was used both by topic name and by id before the two were paired.
    sort_rows(numbers);
    const std::int64_t distinct = std::unique(numbers.begin(), numbers.end()) - numbers.begin();
    counts[key.first] += std::max(distinct, sizes[key.second]);
  }
  return counts;
}

}  // namespace kparse::analysis
