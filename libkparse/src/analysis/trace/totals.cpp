// SPDX-License-Identifier: MIT
#include "analysis/trace/totals.h"

#include "base/support/saturate.h"

namespace kparse::analysis::trace {
namespace {

/// About what a row, or an entry for held records, takes.
constexpr std::size_t total_row_bytes = 100;

void count_record(TopicShare::Side& side, Totals::Kind kind) {
  side.records += kind >= Totals::Kind::without_context ? 1 : 0;
  side.with_context += kind >= Totals::Kind::invalid_context ? 1 : 0;
  side.valid += kind == Totals::Kind::valid_context ? 1 : 0;
}

void add_side(TopicShare::Side& to, const TopicShare::Side& from) {
  to.records += from.records;
  to.with_context += from.with_context;
  to.valid += from.valid;
}

}  // namespace

Totals::Totals(const Options& options)
    : partitions_(options.partitions),
      offsets_(options.offsets),
      by_mark_(options.by == Options::By::key ? !options.keys.empty()
                                              : options.by == Options::By::trace_id && !options.only.empty()),
      by_record_(by_mark_ || !offsets_.empty()),
      max_rows_(options.delays.partitions) {}

void Totals::begin_field(const PartitionKey& key, bool produced, bool chosen) {
  key_ = key;
  produced_ = produced;
  chosen_ = chosen && in_ranges(partitions_, key.partition);
  kinds_.clear();
  if (chosen_ && !produced) read_.try_emplace(key.topic);
}

void Totals::add_record(std::int64_t offset, Kind kind) {
  if (!chosen_) return;
  if (produced_) return kinds_.push_back(kind);
  if (kind == Kind::other_key || !in_ranges(offsets_, offset)) return;
  count_record(read_[key_.topic], kind);
  if (!by_record_ || offset < 0) return;
  const auto previous = runs_.extract({key_, offset - 1});
  if (runs_.size() >= max_rows_) {
    ++left_out_;
  } else {
    runs_.try_emplace({key_, offset}, previous.empty() ? offset : previous.mapped());
  }
}

Totals::Sent Totals::end_produced(std::uint32_t count) {
  if (!chosen_) return {};
  if (by_mark_) count = static_cast<std::uint32_t>(std::ssize(kinds_) - std::ranges::count(kinds_, Kind::other_key));
  if (offsets_.empty()) {
    Row& row = rows_[{key_.topic, any_reader}];
    for (const Kind kind : kinds_) count_record(row.written, kind);
    row.without_offset += count;
    return {key_.topic, count};
  }
  if (count == 0) return {};
  // Writes that never get a response would stay for ever.
  for (; !held_.empty() && held_bytes_ > max_rows_ * total_row_bytes; held_.erase(held_.begin()))
    held_bytes_ -= held_.begin()->second.size() + total_row_bytes;
  held_bytes_ += kinds_.size() + total_row_bytes;
  held_[++held_number_] = kinds_;
  return {key_.topic, count, held_number_};
}

void Totals::add_result(const Sent& sent, bool refused, std::int64_t base_offset) {
  if (sent.records == 0) return;
  Row& row = rows_[{sent.topic, any_reader}];
  if (offsets_.empty()) {
    if (refused) row.refused += sent.records;
    if (refused || base_offset >= 0) row.without_offset -= sent.records;
    return;
  }
  const auto held = held_.extract(sent.held);
  if (held.empty()) {
    left_out_ += sent.records;
    return;
  }
  held_bytes_ -= held.mapped().size() + total_row_bytes;
  if (refused || base_offset < 0) return;
  std::int64_t index = 0;
  for (const Kind kind : held.mapped())
    if (in_ranges(offsets_, saturated_sum(base_offset, index++))) count_record(row.written, kind);
}

void Totals::end_response(std::uint32_t reader) {
  for (const auto& [topic, side] : read_) {
    if (reader != any_reader && rows_.size() >= max_rows_ && !rows_.contains({topic, reader})) {
      left_out_ += side.records;
    } else {
      add_side(rows_[{topic, reader}].read, side);
    }
  }
  read_.clear();
  runs_.clear();
}

void Totals::finish(TraceSeen& seen, const std::function<bool(TopicNumber, std::uint32_t)>& wanted) const {
  for (const auto& [key, row] : rows_) {
    if (!wanted(key.first, key.second) || (by_record_ && row.written.records + row.read.records == 0)) continue;
    TopicShare& topic = seen.topics[seen.names.same(key.first)];
    add_side(topic.written, row.written);
    add_side(topic.read, row.read);
    seen.failed += row.refused;
    seen.without_offset += row.without_offset;
  }
}

}  // namespace kparse::analysis::trace
