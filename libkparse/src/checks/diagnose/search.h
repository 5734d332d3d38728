// SPDX-License-Identifier: MIT
// Tries each mistake on a subject, and ranks those with which it decodes exactly.
// A mistake is tried at one place, at every occurrence of one field, and throughout the message.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "checks/diagnose/layout.h"

namespace kparse::diagnose {

struct Fit {
  Assumption assumption;
  Reading reading;
  bool only_trims = false;  ///< Its correction removes bytes at the end, and changes no field.
};

/// The fits of one kind of mistake, the best first.
using Candidate = std::vector<Fit>;

/// An assumption that has fitted, and the field_key() of its first edit.
struct Lead {
  Assumption assumption;
  std::uint32_t field = 0;
};

/// What a search has found, in a form that can be tried on other bytes.
struct Explanation {
  std::vector<Lead> leads;
  Lead best;
  std::uint64_t oddities = 0;  ///< Of the best fit.
  /// Hashes of the rough contents of the subjects that searches have explained in this way.
  std::vector<std::uint64_t> contents;

  /// Adds the contents of `other` if it has the same leads, and returns whether it does.
  bool merge(const Explanation& other);
};

struct Found {
  std::vector<Candidate> candidates;  ///< At most three, the likeliest first, each with a verified correction.
  Explanation explanation;
};

/// It stops early if `steps` reaches 0.
[[nodiscard]] Found search(Subject& subject, std::uint64_t& steps);

/// The cheap first part of search(): whether a mistake fits that is made at every occurrence of a field, from the
/// first record on.
[[nodiscard]] bool may_have_habit(Subject& subject, std::uint64_t& steps);

/// As search(), but it tries only the leads. Empty unless they explain these bytes as well as they did earlier ones.
/// A mistake in only one or two places may hide a likelier one, so if `is_strict` it also needs similar contents.
[[nodiscard]] std::vector<Candidate> recall(Subject& subject, const Explanation& earlier, bool is_strict,
                                            std::uint64_t& steps);

[[nodiscard]] Reading read_with(Subject& subject, const Assumption& assumption, std::uint64_t& steps,
                                const Probe::Options& options = {});

/// The subject with the assumed mistake corrected wherever it occurs. Nothing unless that differs and decodes.
[[nodiscard]] std::optional<std::string> corrected_by(Subject& subject, const Assumption& assumption,
                                                      std::uint64_t& steps);

/// Mistake::kind.
[[nodiscard]] std::string_view kind_of(const Fit& fit) noexcept;

}  // namespace kparse::diagnose
