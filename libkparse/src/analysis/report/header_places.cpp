// SPDX-License-Identifier: MIT
#include "analysis/report/header_places.h"

#include <span>

#include "kparse/same.h"

namespace kparse::analysis::report {

bool HeaderPlaces::measure(Bytes headers) {
  settle();
  layout_.forget();
  const std::uint8_t *at = headers.data(), *const end = at + headers.size();
  std::uint64_t bytes = 0;
  for (Place& p : std::span(places_).first(usual_)) {
    Bytes name, value;
    if (!(at = detail::read_nullable(at, end, name)) || !name.data() || !same_text(text(name), p.row->name) ||
        !(at = detail::read_nullable(at, end, value)) || !value.data())
      return false;
    p.value_at = static_cast<std::uint32_t>(value.data() - headers.data());
    p.value_size = static_cast<std::uint32_t>(value.size());
    p.bytes = name.size() + value.size();
    bytes += p.bytes;
  }
  if (at != end) return false;
  same_size_ = bytes == sums_.bytes ? same_size_ + 1 : 1;
  sums_.bytes = bytes;
  if (same_size_ % steady == 0)
    layout_.learn(headers, HeaderReader({.key = {}, .value = {}, .header_count = usual_, .headers = headers}));
  return true;
}

void HeaderPlaces::forget_evicted(const HeaderTable& table) noexcept {
  if (table.evictions() != evictions_) places_.clear();
  evictions_ = table.evictions();
}

HeaderSums HeaderPlaces::count(HeaderReader headers, const HeaderMeaning& meaning, const TopicRef& topic,
                               HeaderTable& table, KeyBuilder& key) {
  settle();
  like_before_ = false;
  layout_.forget();
  forget_evicted(table);
  const std::uint64_t evictions = evictions_;
  HeaderSums sums;
  bool usual = !meaning.draft;
  std::size_t i = 0;
  for (RecordHeader h; headers.next(h); ++i) {
    LiveHeader* row = i < places_.size() ? places_[i].row : nullptr;
    if (!row || !same_text(row->name, h.name) || row->draft != meaning.draft) {
      HeaderTable::Slot* const slot = find_header(h.name, meaning, topic, table, key);
      row = slot ? &slot->row : nullptr;
      forget_evicted(table);
      if (i < max_places) {
        if (i >= places_.size()) places_.resize(i + 1);
        places_[i].row = row;
      }
    }
    const std::uint64_t bytes = h.name.size() + h.value.size();
    sums.bytes += bytes;
    usual = usual && row && row->last_record != meaning.record && h.value.data();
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
  trace_ = nullptr;
  for (std::int32_t n = 0; n < usual_; ++n)
    if (places_[n].row->is_traceparent) trace_ = &places_[n];
  return sums_ = sums;
}

}  // namespace kparse::analysis::report
