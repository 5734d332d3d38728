// SPDX-License-Identifier: MIT
// Finds the records of a ShareFetch response that the application gets. The broker sends whole batches, and lists the
// offsets that the member has acquired after them (KIP-932).
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "kparse/connection.h"
#include "kparse/decode.h"

namespace kparse {

/// It reads a response when its first field is selected, so other responses cost nothing.
class AcquiredRecords {
 public:
  struct Range {
    std::int64_t first = 0, last = 0;
  };

  AcquiredRecords();

  /// Call it for every response, which must stay valid for its calls of select().
  void begin_response(const Response& response) noexcept { unread_ = &response; }
  /// Selects a records field of a ShareFetch response for the functions below. Throws std::bad_alloc.
  void select(Bytes records);

  /// In ascending order. Nothing if the capture lacks the list.
  [[nodiscard]] std::optional<std::span<const Range>> ranges() const noexcept { return selected_; }
  /// Nothing without `ranges`.
  [[nodiscard]] static std::optional<bool> contains(const std::optional<std::span<const Range>>& ranges,
                                                    std::int64_t offset) noexcept;
  [[nodiscard]] std::optional<bool> contains(std::int64_t offset) const noexcept { return contains(selected_, offset); }
  /// Calls f(first, last, contains(first)) for each part of these ranges, which include both `from` and `to`.
  template <class Ranges, class F>
  void split(const Ranges& ranges, const F& f) const {
    // A consumer also skips offsets that go back. Here they would multiply the parts.
    std::int64_t last = -1;
    for (const auto& range : ranges) {
      if (range.to <= last) continue;
      split(std::max(range.from, last + 1), range.to, f);
      last = range.to;
    }
  }

 private:
  template <class F>
  void split(std::int64_t from, std::int64_t to, const F& f) const {
    if (!selected_) return f(from, to, std::nullopt);
    auto range = std::ranges::lower_bound(*selected_, from, {}, &Range::last);
    for (; range != selected_->end() && range->first <= to; ++range) {
      if (range->first > from) f(from, range->first - 1, false);
      f(std::max(from, range->first), std::min(to, range->last), true);
      if (range->last >= to) return;
      from = range->last + 1;
    }
    f(from, to, false);
  }

  struct List {
    const std::uint8_t* records = nullptr;
    std::vector<Range> ranges;  ///< In ascending order, and without overlaps.
  };
  struct Search;

  ProgramSet programs_;
  const Response* unread_ = nullptr;
  std::vector<List> lists_;
  std::optional<std::span<const Range>> selected_;
};

}  // namespace kparse
