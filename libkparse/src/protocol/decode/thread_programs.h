// SPDX-License-Identifier: MIT
// A ProgramSet for each thread, for functions that take none from their caller.
#pragma once

#include <utility>

#include "kparse/decode.h"

namespace kparse {

/// Unlike a plain thread_local, it also works in the destructors that run after those of the thread's own objects. The
/// set is then made again, and not freed. Throws std::bad_alloc.
template <Interest (*MakeInterest)()>
ProgramSet& thread_programs() {
  thread_local ProgramSet* programs = nullptr;
  struct Owner {
    ~Owner() { delete std::exchange(programs, nullptr); }
  };
  if (programs == nullptr) [[unlikely]] {
    thread_local const Owner owner;
    programs = new ProgramSet(MakeInterest());
  }
  return *programs;
}

}  // namespace kparse
