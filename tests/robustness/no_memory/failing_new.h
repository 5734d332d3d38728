// SPDX-License-Identifier: MIT
// Replaces operator new, so that a test can make each allocation fail in turn.
#pragma once

#include <cstdint>
#include <functional>

namespace kparse::test {

/// Allocations on this thread count from here on. What comes before always succeeds.
void start_counting_allocations() noexcept;

[[nodiscard]] bool an_allocation_has_failed() noexcept;
/// Whether it was one with std::nothrow, whose caller may be able to do without it.
[[nodiscard]] bool a_nothrow_allocation_has_failed() noexcept;

enum class Allocations : std::uint8_t {
  all,
  first_of_each_call_stack,  ///< much quicker: most allocations repeat, in loops and growing vectors
};

/// Runs `work` once without counting, and again on a new thread. At each counted allocation a child process goes on
/// with that allocation failed. `work` returns whether it was told that memory ran out. The test fails if that answer
/// is wrong, or if a child leaks, crashes or fails an expectation. Returns the number of allocations.
std::uint64_t fail_each_allocation(const std::function<bool()>& work, Allocations = Allocations::all);

}  // namespace kparse::test
