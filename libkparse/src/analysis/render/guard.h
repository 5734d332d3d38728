// SPDX-License-Identifier: MIT
// Inside the library, running out of memory is an exception. Every entry point turns it into a Status.
#pragma once

#include <new>
#include <utility>

#include "kparse/analysis/status.h"

namespace kparse::analysis {

/// Returns the Status of `work`, or that of its exception.
template <class Work>
Status guarded(Work&& work) noexcept {
  try {
    return std::forward<Work>(work)();
  } catch (const std::bad_alloc&) {
    return {Failure::out_of_memory};
  } catch (...) {
    return {Failure::internal};
  }
}

/// Whether guarded() caught an exception, which may have left the work half done.
[[nodiscard]] constexpr bool was_thrown(Failure failure) noexcept {
  return failure == Failure::out_of_memory || failure == Failure::internal;
}

}  // namespace kparse::analysis
