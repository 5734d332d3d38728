// SPDX-License-Identifier: MIT
// Counting the headers of a record: the inner loop of a report.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

#include "kparse/carriers.h"
#include "kparse/records.h"
#include "kparse/same.h"
#include "report/headers.h"

namespace kparse::report {

/// The header rows of the record before, by place: nearly all records of a topic have the same headers in the same
/// order, so most are found by one comparison.
class HeaderPlaces {
 public:
  /// Counts the headers of a record of magic 2, if they are whole and have the names of those before. False: nothing
  /// was counted, count() is next.
  [[nodiscard, gnu::always_inline]] bool count_usual(const Record& r, const HeaderTable& table,
                                                     HeaderSums& sums) noexcept {
    if (__builtin_expect(r.header_count != usual_ || table.evictions() != evictions_, 0)) return false;
    const std::span<Place> places(places_.data(), static_cast<std::size_t>(usual_));
    const std::uint8_t* at = r.headers.data();
    const std::uint8_t* const end = at + r.headers.size();
    for (Place& p : places) {
      if (!p.stands_at(at, end)) [[unlikely]]
        return false;
      Bytes value;
      if (!(at = detail::read_nullable(at + p.length, end, value)) || !value.data()) [[unlikely]]
        return false;
      p.bytes = p.name.size() + value.size();
      if (p.is_traceparent) p.invalid = value.size() < traceparent_size || !valid_traceparent(value);
    }
    if (at != end) [[unlikely]]
      return false;
    for (const Place& p : places) {
      const std::uint64_t bytes = p.bytes;
      ++p.row->count;
      p.row->bytes += bytes;
      if (p.invalid) ++p.row->invalid;
      sums.bytes += bytes;
    }
    sums.marks = marks_;
    return true;
  }

  /// Counts any headers that are whole. Looks up what is new only.
  HeaderSums count(HeaderReader, const HeaderMeaning&, const TopicRef&, HeaderTable&, KeyBuilder&);

 private:
  static constexpr std::size_t max_places = 64;
  static constexpr std::size_t max_usual_name = 63;  ///< its length has one byte

  struct Place {
    Place() = default;
    explicit Place(HeaderRow&) noexcept;
    /// Are these the name's length and the name?
    [[nodiscard, gnu::always_inline]] bool stands_at(const std::uint8_t* at, const std::uint8_t* end) const noexcept {
      const auto left = static_cast<std::size_t>(end - at);
      if (left < by_words_from) [[unlikely]]
        return left >= length && *at == 2 * name.size() && same_text(name, text({at + 1, name.size()}));
      std::uint64_t first, second;
      std::memcpy(&first, at, 8);
      std::memcpy(&second, at + 8, 8);
      return (first & masks[0]) == words[0] && (second & masks[1]) == words[1];
    }

    std::uint64_t words[2] = {}, masks[2] = {};  ///< length and name as on the wire
    std::size_t by_words_from = SIZE_MAX;        ///< so many bytes must be there for that; never, if the name is longer
    std::size_t length = 0;                      ///< of both
    std::string_view name;                       ///< the row's
    HeaderRow* row = nullptr;                    ///< nullptr: left out
    std::uint64_t bytes = 0;                     ///< of the header at hand, until all are known to be whole
    bool invalid = false;                        ///< likewise
    bool is_traceparent = false;
  };
  void forget_evicted(const HeaderTable&) noexcept;

  std::vector<Place> places_;
  std::uint64_t evictions_ = 0;  ///< of the table: as long as they are the same, so are the rows
  std::int32_t usual_ = -1;      ///< headers of the record before, if count_usual() can count their like
  std::uint64_t marks_ = 0;      ///< ... and their marks
};

}  // namespace kparse::report
