// SPDX-License-Identifier: MIT
// The library is built for any x86-64; what newer processors have is chosen when a program starts. KPARSE_CPU=baseline
// in the environment keeps our own code from that (not ISA-L, the codecs or the C library): for tests and measurements.
#pragma once

#if defined(__x86_64__)
#include <cstdlib>
#include <string_view>

namespace kparse::cpu {

inline bool may_choose() noexcept {
  __builtin_cpu_init();
  const char* const asked = std::getenv("KPARSE_CPU");
  return asked == nullptr || std::string_view(asked) != "baseline";
}

inline const bool has_crc = may_choose() && __builtin_cpu_supports("sse4.2") && __builtin_cpu_supports("pclmul");
inline const bool has_avx2 = may_choose() && __builtin_cpu_supports("avx2") && __builtin_cpu_supports("popcnt");

}  // namespace kparse::cpu
#endif
