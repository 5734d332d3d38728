// SPDX-License-Identifier: MIT
#include "checks/guarantees/comparison.h"
#include "base/wire/batch_header.h"

namespace kparse::model {
namespace {

std::span<const RecordDigest> records_between(const LoggedBatch& batch, std::int64_t from, std::int64_t to,
                                              Scratch& scratch) {
  const auto all = batch.contents.value().records(scratch);
  return {std::ranges::lower_bound(all, from - batch.base, {}, &RecordDigest::delta),
          std::ranges::lower_bound(all, to - batch.base, {}, &RecordDigest::delta)};
}

Comparison compare_records(const LoggedBatch& earlier, const LoggedBatch& later, Scratch& scratch) {
  Comparison result{.decided = true};
  const auto known = records_between(earlier, later.base, later.end, scratch);
  auto next = known.begin();
  for (const RecordDigest& record : records_between(later, earlier.base, earlier.end, scratch)) {
    const std::int64_t offset = later.base + record.delta;
    const auto match = std::ranges::lower_bound(next, known.end(), offset - earlier.base, {}, &RecordDigest::delta);
    if (match != next && result.absent < 0) result.absent = earlier.base + next->delta;
    next = match;
    if (next == known.end() || earlier.base + next->delta != offset) continue;
    const std::string_view difference = difference_of(*next++, record);
    if (difference.empty()) {
      ++result.same;
    } else if (result.differing++ == 0) {
      result.difference = difference;
      result.offset = offset;
    }
  }
  if (next != known.end() && result.absent < 0) result.absent = earlier.base + next->delta;
  return result;
}

std::string_view header_difference(const LoggedBatch& a, const LoggedBatch& b) noexcept {
  if (a.control != b.control) return b.control ? "a marker in place of a record" : "a record in place of a marker";
  if (a.marker != b.marker && a.marker >= 0 && b.marker >= 0) return "another marker";
  if (a.encoding.legacy || b.encoding.legacy || a.producer_id < 0 || b.producer_id < 0) return {};
  if (a.producer_id != b.producer_id || a.producer_epoch != b.producer_epoch) return "another producer id or epoch";
  if (a.transactional != b.transactional) return "another transactional flag";
  return has_same_offsets(a, b) && a.sequence != b.sequence && a.sequence >= 0 && b.sequence >= 0
             ? "another sequence number"
             : "";
}

bool differs_in_append_time(const LoggedBatch& a, const LoggedBatch& b) noexcept {
  const auto time_of = [](const LoggedBatch& batch) {
    if (!batch.fetched()) return batch.append_time;
    return batch.encoding.server_time ? batch.encoding.max_time : -1;
  };
  return has_same_offsets(a, b) && time_of(a) >= 0 && time_of(b) >= 0 && time_of(a) != time_of(b);
}

/// Whether nothing that a server may do explains the different checksums.
bool must_differ(const Log& log, const LoggedBatch& a, const LoggedBatch& b) noexcept {
  const LoggedBatch::Encoding &x = a.encoding, &y = b.encoding;
  const bool both_fetched = a.fetched() && b.fetched(), stores_verbatim = log.verbatim && !log.rewritten;
  constexpr int delete_horizon = batch_format::delete_horizon_bit;  // Each replica sets its own.
  if (x.legacy || y.legacy || ((x.attributes | y.attributes) & delete_horizon) != 0) return false;
  if (!has_same_offsets(a, b)) return stores_verbatim;
  if (x.attributes != y.attributes || x.count != y.count || x.count != a.end - a.base) return false;
  if (!stores_verbatim) return both_fetched && x.first_time != y.first_time;
  return both_fetched || (!x.compressed && (x.max_time == y.max_time || x.first_time != y.first_time));
}

}  // namespace

Comparison compare(const Log& log, const LoggedBatch& earlier, const LoggedBatch& later, Scratch& scratch) {
  const bool readable = earlier.contents && later.contents && !earlier.contents->records(scratch).empty() &&
                        !later.contents->records(scratch).empty();
  const Comparison records = readable && earlier.control == later.control && !later.control
                                 ? compare_records(earlier, later, scratch)
                                 : Comparison();
  if (records.differing > 0) return records;
  const std::int64_t from = std::max(earlier.base, later.base), common = std::min(earlier.end, later.end) - from;
  if (const std::string_view what = header_difference(earlier, later); !what.empty()) return {true, what, from, common};
  if (differs_in_append_time(earlier, later)) return {true, "another log append time", from, common};
  if (readable) return records;
  // Checksums do not show how many of the records differ.
  if (must_differ(log, earlier, later)) return {true, "another batch", from, 1};
  const auto gaps = [](const LoggedBatch& batch) { return batch.end - batch.base - batch.encoding.count; };
  return {.same = std::clamp<std::int64_t>(common - std::max(gaps(earlier), gaps(later)), 0, common)};
}

}  // namespace kparse::model
