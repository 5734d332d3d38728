// SPDX-License-Identifier: MIT
#include "analysis/report/headers/header_places.h"

#include <span>

#include "analysis/report/topic_clients.h"
#include "kparse/same.h"

namespace kparse::analysis::report {
namespace {

void check_format(LiveClientHeader& row, Bytes value, const Stamp& at) {
  if (!row.format || detail::is_well_formed(*row.format, {row.name, value})) return;
  ++row.malformed;
  keep_earliest(row.first_odd, at);
}

void count_for_client(LiveClientHeader& row, const Record& record, const RecordHeader& h, const HeaderMeaning& meaning) {
  const bool repeated = std::exchange(row.last_record, meaning.record) == meaning.record;
  ++row.count;
  row.repeats += repeated;
  row.nulls += !h.value.data();
  if (repeated || !h.value.data()) keep_earliest(row.first_odd, meaning.at);
  if (!h.value.data()) return;
  const auto size = static_cast<std::uint32_t>(h.value.size());
  row.value_bytes += size;
  row.min_size = std::min(row.min_size, size);
  row.max_size = std::max(row.max_size, size);
  if (!keep_earliest(row.first, meaning.at)) return;
  // Finding AMQP reads all headers of the record, which must not take quadratic time.
  constexpr std::int32_t most_headers_read = 128;
  row.type = detail::type_of_header(record.header_count <= most_headers_read ? record : Record(), h);
  if (earlier(meaning.client->latest_first, meaning.at)) meaning.client->latest_first = meaning.at;
}

}  // namespace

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

void HeaderPlaces::forget_evicted(const HeaderTables& table) noexcept {
  if (table.evictions() != evictions_) {
    places_.clear();
    known_.clear();
  }
  evictions_ = table.evictions();
}

[[gnu::always_inline]] inline bool HeaderPlaces::Rows::is_for(std::string_view name, const HeaderMeaning& meaning) const noexcept {
  return row && same_text(row->name, name) && row->draft == meaning.draft && (own || !meaning.client);
}

HeaderPlaces::Place HeaderPlaces::find_rows(std::string_view name, const HeaderMeaning& meaning, const TopicRef& topic,
                                            HeaderTables& table, KeyBuilder& key) {
  for (const Rows& rows : known_)
    if (rows.row->name.size() == name.size() && rows.is_for(name, meaning)) return {rows};
  HeaderTable::Slot* const slot = find_header(name, meaning, topic, table.by_topic, key);
  const Rows rows{slot ? &slot->row : nullptr, find_client_header(name, meaning, table, key)};
  forget_evicted(table);
  if (known_.size() < max_known && rows.is_for(name, meaning)) known_.push_back(rows);
  return {rows};
}

void HeaderPlaces::count_invalid_trace(Bytes headers, const Stamp& at) {
  ++trace_->row->invalid;
  if (trace_->own) check_format(*trace_->own, headers.subspan(trace_->value_at, trace_->value_size), at);
}

void HeaderPlaces::check_formats(Bytes headers, const Stamp& at) {
  for (const Place& p : std::span(places_).first(usual_))
    if (p.own && &p != trace_) check_format(*p.own, headers.subspan(p.value_at, p.value_size), at);
}

HeaderSums HeaderPlaces::count(const Record& record, const HeaderMeaning& meaning, const TopicRef& topic,
                               HeaderTables& table, KeyBuilder& key) {
  settle();
  like_before_ = false;
  layout_.forget();
  forget_evicted(table);
  const std::uint64_t evictions = evictions_;
  HeaderSums sums;
  bool usual = !meaning.draft;
  std::size_t i = 0;
  HeaderReader headers(record);
  for (RecordHeader h; headers.next(h); ++i) {
    Place place = i < places_.size() ? places_[i] : Place();
    if (!place.is_for(h.name, meaning)) {
      place = find_rows(h.name, meaning, topic, table, key);
      if (i < max_places) {
        if (i >= places_.size()) places_.resize(i + 1);
        places_[i] = place;
      }
    }
    LiveHeader* const row = place.row;
    const std::uint64_t bytes = h.name.size() + h.value.size();
    sums.bytes += bytes;
    usual = usual && row && (place.own || !meaning.client) && row->last_record != meaning.record && h.value.data();
    const bool valid_trace = row && row->is_traceparent && valid_traceparent(h.value);
    if (place.own) count_for_client(*place.own, record, h, meaning);
    if (place.own && h.value.data() && !valid_trace) check_format(*place.own, h.value, meaning.at);
    if (!row) continue;
    ++row->count;
    row->repeats += row->last_record == meaning.record;
    row->last_record = meaning.record;
    row->bytes += bytes;
    row->nulls += !h.value.data();
    row->invalid += row->is_traceparent && !valid_trace;
    sums.marks |= row->marks;
  }
  usual_ = usual && i <= max_places && evictions == evictions_ ? static_cast<std::int32_t>(i) : -1;
  trace_ = nullptr;
  other_formats_ = false;
  for (std::int32_t n = 0; n < usual_; ++n) {
    if (places_[n].row->is_traceparent) trace_ = &places_[n];
    else if (places_[n].own && places_[n].own->format) other_formats_ = true;
  }
  return sums_ = sums;
}

}  // namespace kparse::analysis::report
