// SPDX-License-Identifier: MIT
// What the processor has beyond its baseline, found out when a program starts. use_baseline_cpu() clears it.
#pragma once

namespace kparse {

/// Restricts the library's own code to the basic instructions of x86-64 or arm64 from now on. Results do not change.
/// The codecs, ISA-L and the C library are not affected. Call it before any other thread uses the library.
void use_baseline_cpu() noexcept;

}  // namespace kparse

#if defined(__x86_64__)
namespace kparse::cpu {

inline bool has_crc = (__builtin_cpu_init(), __builtin_cpu_supports("sse4.2") && __builtin_cpu_supports("pclmul"));
inline bool has_avx2 = (__builtin_cpu_init(), __builtin_cpu_supports("avx2") && __builtin_cpu_supports("popcnt"));

}  // namespace kparse::cpu
#elif defined(__AARCH64EL__)
#include "platform/processor.h"

namespace kparse::cpu {

inline bool has_crc = platform::has_arm_crc();

}  // namespace kparse::cpu
#endif
