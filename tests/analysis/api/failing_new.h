// SPDX-License-Identifier: MIT
// A global operator new, and a realloc() for the library's buffers, that fail on request.
// For programs with one thread.
#pragma once

#include <cstdint>

namespace api_test {

struct Allocations {
  std::int64_t live = 0;     ///< Blocks that were not freed.
  std::int64_t counted = 0;  ///< Calls while `counting` was set.
  bool counting = false;
  std::int64_t first_failure = 0, last_failure = 0;  ///< The counted calls in this range fail. The first has number 1.
};

extern Allocations allocations;

}  // namespace api_test
