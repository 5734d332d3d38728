// SPDX-License-Identifier: MIT
// Counts for each second.
#pragma once

#include <cstdint>
#include <string>

#include "kparse/analysis/summary.h"

namespace kparse::analysis::report {

/// Divides by the time that the inputs cover within --from and --to. Pauses between files do not count.
class Rates {
 public:
  explicit Rates(const RunStats& run);

  /// False below a second, where one burst would be the rate.
  [[nodiscard]] bool known() const noexcept { return seconds_ >= 1; }
  // Both need known(), and give "–" for 0.
  [[nodiscard]] std::string count(std::uint64_t n) const;
  [[nodiscard]] std::string bytes(std::uint64_t n) const;

 private:
  double seconds_ = 0;
};

}  // namespace kparse::analysis::report
