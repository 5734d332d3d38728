// SPDX-License-Identifier: MIT
#include "analysis/trace/record_choice.h"

#include <algorithm>
#include <map>

#include "analysis/trace/ways.h"
#include "base/support/sort_rows.h"
#include "protocol/dump/record_match.h"

namespace kparse::analysis::trace {
namespace {

/// The ranges of a partition are in ascending order.
using Offsets = std::map<PartitionKey, std::vector<NumberRange>>;

NumberRange range_of(const Written& written) { return {written.base, saturated_sum(written.base, written.count - 1)}; }
NumberRange range_of(const Read& read) { return {read.from, read.to}; }

void set_range(Written& written, NumberRange range) {
  if (range.first != written.base) written.timestamp = -1;
  written.base = range.first;
  written.count = static_cast<std::uint32_t>(range.last - range.first + 1);
}
void set_range(Read& read, NumberRange range) {
  read.from = range.first;
  read.to = range.last;
}

/// The rows that have the same offset keep their order, which decides between them.
template <class Row>
std::vector<Row> parts_within(const std::vector<Row>& rows, const Offsets& offsets, const TopicLabels& names) {
  std::vector<Row> parts;
  for (const Row& row : rows) {
    const auto found = offsets.find(row.partition);
    if (found == offsets.end()) continue;
    const NumberRange whole = range_of(row);
    auto range = std::ranges::lower_bound(found->second, whole.first, {}, &NumberRange::last);
    for (; range != found->second.end() && range->first <= whole.last; ++range)
      set_range(parts.emplace_back(row), {std::max(whole.first, range->first), std::min(whole.last, range->last)});
  }
  sort_rows(parts, [&names](const Row& a, const Row& b) {
    return a.partition == b.partition ? range_of(a).first < range_of(b).first : names.before(a.partition, b.partition);
  });
  return parts;
}

}  // namespace

void RecordChoice::add(const Written& written) {
  if (chosen_ && groups_.empty()) messages_.insert(key_of(written));
}

void RecordChoice::add(const Read& read) {
  if (chosen_) messages_.insert(key_of(read));
}

bool RecordChoice::has_group(const Actor& consumer) const noexcept {
  return groups_.empty() || (!consumer.group.empty() && matches_name(groups_, consumer.group));
}

void RecordChoice::apply(TraceSeen& seen) const {
  const auto has_read = [&](const Read* read) {
    return messages_.contains(key_of(*read)) && has_group(seen.actors[read->actor]);
  };
  Offsets offsets;
  each_way(seen, [&](const Way& way) {
    if ((way.written == nullptr || !has(*way.written)) && std::ranges::none_of(way.read, has_read)) return true;
    std::vector<NumberRange>& ranges = offsets[way.partition];
    if (ranges.empty() || ranges.back().last != way.offset - 1) ranges.push_back({.first = way.offset});
    ranges.back().last = way.offset;
    return true;
  });
  seen.written = parts_within(seen.written, offsets, seen.names);
  seen.read = parts_within(seen.read, offsets, seen.names);

  std::erase_if(seen.delays, [&](const Delay& delay) { return !has_group(seen.actors[delay.actor]); });
}

}  // namespace kparse::analysis::trace
