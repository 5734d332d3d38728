// SPDX-License-Identifier: MIT
#include "report/header_places.h"

#include <cstring>

namespace kparse::report {

HeaderPlaces::Place::Place(HeaderRow& r) noexcept
    : length(1 + r.name.size()), name(r.name), row(&r), is_traceparent(r.is_traceparent) {
  if (length > sizeof words) return;
  by_words_from = sizeof words;
  auto* const wire = reinterpret_cast<std::uint8_t*>(words);
  wire[0] = static_cast<std::uint8_t>(2 * name.size());
  std::memcpy(wire + 1, name.data(), name.size());
  std::memset(masks, 0xff, length);
}

void HeaderPlaces::forget_evicted(const HeaderTable& table) noexcept {
  if (table.evictions() != evictions_) places_.clear();
  evictions_ = table.evictions();
}

HeaderSums HeaderPlaces::count(HeaderReader headers, const HeaderMeaning& meaning, const TopicRef& topic,
                               HeaderTable& table, KeyBuilder& key) {
  forget_evicted(table);
  const std::uint64_t evictions = evictions_;
  HeaderSums sums;
  bool usual = !meaning.draft;
  std::size_t i = 0;
  for (RecordHeader h; headers.next(h); ++i) {
    HeaderRow* row = i < places_.size() ? places_[i].row : nullptr;
    if (!row || !same_text(row->name, h.name) || row->draft != meaning.draft) {
      HeaderTable::Slot* const slot = find_header(h.name, meaning, topic, table, key);
      row = slot ? &slot->row : nullptr;
      forget_evicted(table);
      if (i < max_places) {
        if (i >= places_.size()) places_.resize(i + 1);
        places_[i] = row ? Place(*row) : Place();
      }
    }
    const std::uint64_t bytes = h.name.size() + h.value.size();
    sums.bytes += bytes;
    usual = usual && row && row->last_record != meaning.record && h.value.data() && h.name.size() <= max_usual_name;
    if (!row) continue;
    ++row->count;
    row->repeats += row->last_record == meaning.record;
    row->last_record = meaning.record;
    row->bytes += bytes;
    row->nulls += !h.value.data();
    row->invalid += row->is_traceparent && !valid_traceparent(h.value);
    sums.marks |= row->marks;
  }
  usual_ = usual && i <= max_places && evictions == evictions_ ? static_cast<std::int32_t>(i) : -1;
  marks_ = sums.marks;
  return sums;
}

}  // namespace kparse::report
