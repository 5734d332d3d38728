// SPDX-License-Identifier: MIT
// Finds a wrong encoding for each of several integers of a batch's records.
#pragma once

#include <cstdint>
#include <optional>

#include "checks/diagnose/search.h"

namespace kparse::diagnose {

/// The fit with the fewest deviations. Nothing if none fits, if `steps` reaches 0 first, or if equally simple fits give
/// different records.
[[nodiscard]] std::optional<Fit> search_integers(Subject& subject, std::uint64_t& steps);

/// The fit of encodings that search_integers() has found in other bytes. Nothing unless each of them shows in these.
[[nodiscard]] std::optional<Fit> fit_of_integers(Subject& subject, const IntegerEncodings& encodings,
                                                 std::uint64_t& steps);

}  // namespace kparse::diagnose
