// SPDX-License-Identifier: MIT
#include "capture/large_heap.h"

#ifdef __GLIBC__
#include <malloc.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <unistd.h>

#include <cstdlib>
#endif

namespace kparse::capture {

void use_large_heap([[maybe_unused]] HeapFor purpose) noexcept {
#ifdef __GLIBC__
  constexpr std::uintptr_t page = std::uintptr_t{2} << 20;
  const auto limited = [](auto what) {
    rlimit limit{};
    return getrlimit(what, &limit) != 0 || limit.rlim_cur != RLIM_INFINITY;
  };
  static const bool scarce = limited(RLIMIT_AS) || limited(RLIMIT_DATA);
  if (scarce) return;
  static int step = 0;  // the heap grows by so much at once: address space, not memory
  if (const int wanted = (purpose == HeapFor::buffers ? 6 : 64) << 20; wanted > step) {
    step = wanted;
    mallopt(M_TOP_PAD, step);
    mallopt(M_TRIM_THRESHOLD, 2 * step);
    mallopt(M_MMAP_THRESHOLD, 2 * page);
  }
  const auto end = [] { return reinterpret_cast<std::uintptr_t>(sbrk(0)); };
  static std::uintptr_t advised = 0;
  if (advised == 0) {
    advised = end();
    // The heap's last 2 MiB have small pages already: what is left of them is stepped over, and never touched.
    [[maybe_unused]] static void* volatile const filler = std::malloc(page - advised % page + page / 8);
  }
  const std::uintptr_t now = end(), from = advised / page * page, to = now / page * page;
  if (now == static_cast<std::uintptr_t>(-1)) return;
  if (from < to) madvise(reinterpret_cast<void*>(from), to - from, MADV_HUGEPAGE);
  advised = now;
#endif
}

}  // namespace kparse::capture
