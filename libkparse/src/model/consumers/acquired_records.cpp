// SPDX-License-Identifier: MIT
#include "model/consumers/acquired_records.h"

#include <utility>

#include "kparse/node.h"
#include "kparse/walker.h"
#include "protocol/decode/read_fields.h"

namespace kparse {

namespace share_fetched = node::share_fetch_response::responses::partitions;

struct AcquiredRecords::Search : Sink {
  std::vector<List>& lists;
  Bytes field{};
  std::vector<Range> listed{};
  std::int64_t first = 0;
  std::int32_t missing = -1;  ///< Of the ranges of this partition. A struct also ends where the body is cut.

  void records(NodeId /*id*/, Bytes value, Bytes /*span*/) noexcept {
    field = value;
    missing = -1;
  }
  void begin_array(NodeId id, std::int32_t count, const std::uint8_t* /*at*/) noexcept {
    if (id == share_fetched::acquired_records::self) missing = count;
  }
  void integer(NodeId id, std::int64_t value, Bytes /*span*/) {
    if (id == share_fetched::acquired_records::first_offset) first = value;
    if (id != share_fetched::acquired_records::last_offset) return;
    --missing;
    if (first <= value && !field.empty()) listed.push_back({first, value});
  }
  void end_struct(NodeId id, const std::uint8_t* /*end*/) {
    if (id != share_fetched::self || field.empty() || missing != 0) return;
    List& list = lists.emplace_back();
    list.records = std::exchange(field, {}).data();
    std::ranges::sort(listed, {}, &Range::first);
    for (const Range& range : listed) {
      if (list.ranges.empty() || list.ranges.back().last < range.first) list.ranges.push_back(range);
      list.ranges.back().last = std::max(list.ranges.back().last, range.last);
    }
    listed.clear();
  }
};

AcquiredRecords::AcquiredRecords()
    : programs_(interest_in({share_fetched::records, share_fetched::acquired_records::first_offset,
                             share_fetched::acquired_records::last_offset})) {}

void AcquiredRecords::select(Bytes records) {
  selected_.reset();
  if (const Response* const response = std::exchange(unread_, nullptr)) {
    lists_.clear();
    if (response->api == nullptr) return;
    Search search{{}, lists_};
    const Layout layout = layout_for(*response->api->response, response->version, response->body);
    const Error error = walk(programs_.require(layout), response->body, search);
    throw_if_no_memory(error);
    if (error && response->frame.whole()) lists_.clear();  // They may have been misread.
  }
  const auto found = std::ranges::lower_bound(lists_, records.data(), {}, &List::records);
  if (found != lists_.end() && found->records == records.data()) selected_ = found->ranges;
}

std::optional<bool> AcquiredRecords::contains(const std::optional<std::span<const Range>>& ranges,
                                              std::int64_t offset) noexcept {
  if (!ranges) return std::nullopt;
  const auto range = std::ranges::lower_bound(*ranges, offset, {}, &Range::last);
  return range != ranges->end() && range->first <= offset;
}

}  // namespace kparse
