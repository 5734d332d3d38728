// SPDX-License-Identifier: MIT
// Inside the library, running out of memory is an exception. Every entry point turns it into a Status.
#pragma once

#include <new>
#include <utility>

#include "kparse/analysis/status.h"

namespace kparse::analysis {

/// Returns the Status of `work`, or out_of_memory.
template <class Work>
Status guarded(Work&& work) noexcept {
  try {
    return std::forward<Work>(work)();
  } catch (const std::bad_alloc&) {
    return {Failure::out_of_memory};
  }
}

}  // namespace kparse::analysis
