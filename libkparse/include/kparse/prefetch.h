// SPDX-License-Identifier: MIT
// Where thousands of connections take turns, a packet costs mostly the wait for its connection's memory. Who knows
// which connection comes soon calls prefetch(step) of what belongs to it, for step 0, 1 and 2, with other work between:
// each step asks the processor for what the memory of the step before points to. Only a hint: it changes nothing, and
// steps may be left out.
#pragma once

#include <cstddef>
#include <cstdint>

namespace kparse {

inline constexpr int prefetch_steps = 3;

/// Any address will do, but one that isn't mapped costs a walk through the page tables each time.
template <std::size_t size>
[[gnu::always_inline]] inline void prefetch_bytes(const void* from) noexcept {
  constexpr std::size_t line = 64;
  const auto at = reinterpret_cast<std::uintptr_t>(from);
#pragma GCC unroll 16
  for (std::size_t n = 0; n < size; n += line) __builtin_prefetch(reinterpret_cast<const void*>(at + n));
  if (size > 8) __builtin_prefetch(reinterpret_cast<const void*>(at + size - 1));
  asm volatile("");  // gcc drops the calls of a function that does nothing but prefetch
}

template <class T>
[[gnu::always_inline]] inline void prefetch_object(const T* object) noexcept {
  prefetch_bytes<sizeof(T)>(object);
}

}  // namespace kparse
