// SPDX-License-Identifier: MIT
// What differs between two reports, beyond what chance would make of the same.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "analysis/common/inferred_names.h"
#include "analysis/diff/profile.h"
#include "kparse/analysis/diff.h"
#include "base/support/json_dom.h"

namespace kparse::analysis::diff {

[[nodiscard]] std::string_view name_of(Significance) noexcept;

/// Text, or a number.
struct Value {
  std::vector<std::string> items;
  bool number = false;  ///< items[0] is one
  bool list = false;
  [[nodiscard]] static Value of(double);
  [[nodiscard]] static Value of(std::vector<std::string> items) { return {std::move(items), false, true}; }
  [[nodiscard]] static Value text(std::string t) { return {{std::move(t)}, false, false}; }
  [[nodiscard]] static Value nothing() { return {}; }
};

struct Difference {
  /// The size of a change that has no factor, such as another version.
  static constexpr double qualitative = 10;

  std::string what;  ///< One of those in docs/commands/diff.md.
  std::string path;
  Value before, after;
  Significance significance = Significance::low;
  double size = qualitative;  ///< A factor. It orders the differences of one significance.
  std::string unit = {};
  std::string detail = {};  ///< Sentences, which may have text from a capture.
};

struct NotCompared {
  /// A Difference::what, or else "rare" (chance could explain the change), "encrypted", "selection", "messages" (a side
  /// has no readable request) or "bursts" (a report has no timeline).
  std::string what;
  std::string reason;  ///< Sentences, which may have text from a capture.
};

struct Comparison {
  std::vector<Difference> differences;  ///< The most significant first, and then the largest.
  std::vector<NotCompared> not_compared;
  double before_seconds = 0, after_seconds = 0;  ///< 0 if it is not known.
  std::string doubt;  ///< Why too little was seen to call the two sides equal, or "".
  InferredNames inferred;  ///< On either side.

  /// The differences that fail the comparison. That one side shows too little is no difference in the traffic.
  [[nodiscard]] std::size_t failures() const;
};

/// In seconds since 1970.
struct Period {
  double from = 0, to = 0;
};

/// `report --format json`, and how clients ask, which only captures tell.
struct Side {
  JsonDocument report;
  std::optional<Profile> profile;
  /// Set for a capture of which only some messages were read. They may span less than this selected time.
  std::optional<Period> period;
  bool unfinished = false;  ///< It is a capture that could not be read to its end.
};

/// With `topics`, as --topic gives them, only what the reports say about those is compared.
[[nodiscard]] Comparison compare(const Side& before, const Side& after, const std::vector<std::string>& topics);

}  // namespace kparse::analysis::diff
