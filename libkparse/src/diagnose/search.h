// SPDX-License-Identifier: MIT
// Tries each mistake on a subject, and ranks those with which it decodes exactly.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "diagnose/layout.h"

namespace kparse::diagnose {

struct Fit {
  Assumption assumption;
  Reading reading;
};

/// The fits of one kind of mistake, the best first.
using Candidate = std::vector<Fit>;

/// At most three, the likeliest first. It stops early if `steps` reaches 0.
[[nodiscard]] std::vector<Candidate> search(Subject& subject, std::uint64_t& steps);

[[nodiscard]] Reading read_with(Subject& subject, const Assumption& assumption, std::uint64_t& steps,
                                const Probe::Options& options = {});

/// Mistake::kind.
[[nodiscard]] std::string_view kind_of(const Fit& fit) noexcept;

}  // namespace kparse::diagnose
