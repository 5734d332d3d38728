// SPDX-License-Identifier: MIT
#include "platform/process/resources.h"

#include "platform/windows/win32.h"

namespace kparse::platform {

std::uint64_t available_memory() {
  MEMORYSTATUSEX status{};
  status.dwLength = sizeof status;
  return GlobalMemoryStatusEx(&status) ? status.ullAvailPhys : 0;
}

// The default of the C runtime's streams. The system's own limit is far higher.
std::uint64_t open_file_limit() noexcept { return 512; }

}  // namespace kparse::platform
