// SPDX-License-Identifier: MIT
// What the parts of a comparison share.
#pragma once

#include <string>
#include <utility>

#include "analysis/diff/compare.h"
#include "analysis/diff/figures.h"

namespace kparse::analysis::diff {

/// What two reports allow to be compared.
struct Scope {
  bool messages = true;                         ///< Both have requests.
  bool old_records = true, new_records = true;  ///< The side lacks hardly any records.
  bool traffic = true;  ///< Both show the same part of their traffic, so that what one lacks was not sent.
  /// The least factor by which a rate must change, or 0 if rates are not compared.
  double rate_factor = 0;
  bool from_start = false;  ///< Both show all their clients from the start.
  /// The sides are not two samples of the same traffic: they are `from_start`, or share no client.
  /// Whatever only one of them has is then a difference, however rare it is.
  bool recordings = false;
  bool only_topics = false;  ///< Topics are selected, but the figures of requests, clients and readers cover all.

  [[nodiscard]] bool records() const noexcept { return old_records && new_records; }
  /// Whether it means something that the records of one side lack what those of the other have.
  [[nodiscard]] bool shows_absence(bool only_before) const noexcept { return only_before ? new_records : old_records; }
};

/// Fewer responses or requests say nothing about a percentile or a mean.
inline constexpr double least_samples = 30;

struct Comparer {
  const Figures& before;
  const Figures& after;
  Scope scope = {};
  Comparison out = {};
  Names undecided = {};  ///< What differs, but is too rare or too bursty to rule out chance.

  void add(Difference difference) { out.differences.push_back(std::move(difference)); }
  void skip(std::string what, std::string reason) { out.not_compared.push_back({std::move(what), std::move(reason)}); }

  /// Whether the verdict is a difference. If it is undecided, `name` is listed as such.
  bool accept(Verdict verdict, const std::string& name) {
    if (verdict == Verdict::undecided) undecided.insert(name);
    return verdict == Verdict::different;
  }

  [[nodiscard]] Verdict judge_per_second(const Count& a, const Count& b, double least_factor) const noexcept {
    return judge({a, before.seconds}, {b, after.seconds}, least_factor);
  }
};

/// Sets the scope, and says what is outside it.
void find_scope(Comparer& c);
void compare_incidents(Comparer& c);
/// Which APIs are used, and the rates of requests, bytes and records.
void compare_rates(Comparer& c);
/// Errors, latency, lag and loss.
void compare_health(Comparer& c);
/// Versions, client software, headers and codecs.
void compare_usage(Comparer& c);
/// Request fields, and the first requests of connections.
void compare_profiles(Comparer& c, const Profile& before, const Profile& after);

/// A number for people, with about three significant digits.
[[nodiscard]] std::string rounded(double value);

}  // namespace kparse::analysis::diff
