// SPDX-License-Identifier: MIT
#include "base/wire/cpu.h"

namespace kparse {

void use_baseline_cpu() noexcept {
#if defined(__x86_64__)
  cpu::has_crc = cpu::has_avx2 = false;
#elif defined(__AARCH64EL__)
  cpu::has_crc = false;
#endif
}

}  // namespace kparse
