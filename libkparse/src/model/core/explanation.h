// SPDX-License-Identifier: MIT
// Says what failures have in common, and which step follows from that.
#pragma once

#include <vector>

#include "model/core/failure.h"

namespace kparse::model {

struct Explanation {
  std::string facts;       ///< Whole sentences. Empty if the facts add nothing.
  std::string_view cause;  ///< A stable name, such as "idle-timeout". Empty if the facts show none.
  std::string_view next;   ///< Empty likewise.
  std::size_t count = 0;   ///< The failures that have this cause.
};

/// The failures have one error code, or are closes by one side. They are a sample of `total` failures.
[[nodiscard]] Explanation explain(std::vector<Failure> failures, std::uint64_t total = 1);

}  // namespace kparse::model
