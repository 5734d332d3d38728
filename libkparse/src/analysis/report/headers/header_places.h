// SPDX-License-Identifier: MIT
// Counting the headers of a record: the inner loop of a report.
#pragma once

#include <algorithm>
#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include "kparse/carriers.h"
#include "protocol/records/header_layout.h"
#include "kparse/records.h"
#include "analysis/report/headers/headers.h"

namespace kparse::analysis::report {

/// The header rows of the record before, by place: nearly all records of a topic have the same headers in the same
/// order, so most are found by one comparison.
class HeaderPlaces {
 public:
  /// Counts the headers of a record of magic 2, if they are whole and have the names of those before. False: nothing
  /// was counted, count() is next.
  [[nodiscard, gnu::always_inline]] bool count_usual(const Record& r, const HeaderTables& table, const Stamp& at,
                                                     HeaderSums& sums) {
    if (__builtin_expect(r.header_count != usual_ || table.evictions() != evictions_, 0)) return false;
    if (__builtin_expect(!layout_.fits(r.headers), 0) && !measure(r.headers)) return false;
    like_before_ = unsettled_++ > 0;
    if (trace_) {
      const bool invalid = trace_->value_size < traceparent_size ||
                           !valid_traceparent(r.headers.subspan(trace_->value_at, trace_->value_size));
      if (invalid) [[unlikely]]
        count_invalid_trace(r.headers, at);
      if (invalid != trace_invalid_) [[unlikely]] {
        trace_invalid_ = invalid;
        like_before_ = false;
      }
    }
    if (other_formats_) [[unlikely]]
      check_formats(r.headers, at);
    sums = sums_;
    return true;
  }
  /// After count_usual(): see RecordSummary::add(). Never the first record since settle().
  [[nodiscard]] bool like_before() const noexcept { return like_before_; }
  /// Puts into the rows what count_usual() has counted: before anybody else uses the table.
  [[gnu::always_inline]] void settle() noexcept {
    const std::uint64_t records = std::exchange(unsettled_, 0);
    if (records == 0) return;
    for (const Place& p : std::span(places_).first(usual_)) {
      p.row->count += records;
      p.row->bytes += records * p.bytes;
      if (!p.own) continue;
      p.own->count += records;
      p.own->value_bytes += records * p.value_size;
      p.own->min_size = std::min(p.own->min_size, p.value_size);
      p.own->max_size = std::max(p.own->max_size, p.value_size);
    }
  }
  /// The next record with headers goes to count(). Call it between batches.
  void forget_usual() noexcept { usual_ = -1; }

  /// Counts any headers that are whole. Looks up what is new only.
  HeaderSums count(const Record&, const HeaderMeaning&, const TopicRef&, HeaderTables&, KeyBuilder&);

 private:
  static constexpr std::size_t max_places = 128;
  static constexpr unsigned steady = 4;  ///< so many records in a row of one size: their layout is worth learning
  static constexpr std::size_t max_known = 24;

  struct Rows {
    LiveHeader* row = nullptr;        ///< nullptr: left out
    LiveClientHeader* own = nullptr;  ///< The same for the client.

    [[nodiscard]] bool is_for(std::string_view name, const HeaderMeaning&) const noexcept;
  };
  struct Place : Rows {
    std::uint32_t value_at = 0, value_size = 0;  ///< in the headers that were measured last
    std::uint64_t bytes = 0;                     ///< of name and value
  };
  Place find_rows(std::string_view name, const HeaderMeaning&, const TopicRef&, HeaderTables&, KeyBuilder&);
  /// Finds the values of the usual names. False: these are other headers, or not whole.
  bool measure(Bytes headers);
  void forget_evicted(const HeaderTables&) noexcept;
  [[gnu::noinline]] void count_invalid_trace(Bytes headers, const Stamp& at);
  [[gnu::noinline]] void check_formats(Bytes headers, const Stamp& at);

  std::vector<Place> places_;
  std::vector<Rows> known_;       ///< Saves two lookups for a name that is not at its last place.
  std::uint64_t evictions_ = 0;   ///< of the table: as long as they are the same, so are the rows
  std::int32_t usual_ = -1;       ///< headers of the record before, if count_usual() can count their like
  const Place* trace_ = nullptr;  ///< the traceparent among them
  HeaderSums sums_;               ///< of the record before
  std::uint64_t unsettled_ = 0;   ///< records as the places have them
  unsigned same_size_ = 0;        ///< records in a row
  bool like_before_ = false, trace_invalid_ = false;
  bool other_formats_ = false;  ///< A usual header other than `trace_` has a format to check.
  HeaderLayout layout_;
};

}  // namespace kparse::analysis::report
