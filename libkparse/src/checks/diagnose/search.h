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

/// At most three, the likeliest first, each with a verified correction. It stops early if `steps` reaches 0.
[[nodiscard]] std::vector<Candidate> search(Subject& subject, std::uint64_t& steps);

[[nodiscard]] Reading read_with(Subject& subject, const Assumption& assumption, std::uint64_t& steps,
                                const Probe::Options& options = {});

/// The subject with the assumed mistake corrected wherever it occurs. Nothing unless that differs and decodes.
[[nodiscard]] std::optional<std::string> corrected_by(Subject& subject, const Assumption& assumption,
                                                      std::uint64_t& steps);

/// Mistake::kind.
[[nodiscard]] std::string_view kind_of(const Fit& fit) noexcept;

}  // namespace kparse::diagnose
