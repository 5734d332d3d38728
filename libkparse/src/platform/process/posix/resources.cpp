// SPDX-License-Identifier: MIT
#include "platform/process/resources.h"

#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <fstream>
#include <string>

#include "platform/paths.h"

namespace kparse::platform {
namespace {

std::uint64_t memory_of_machine() {
  std::ifstream file("/proc/meminfo");
  for (std::string word; file >> word;)
    if (std::uint64_t kib = 0; word == "MemAvailable:" && file >> kib) return kib << 10;
  // Without that figure, half is left to the other programs.
  return std::max(0L, sysconf(_SC_PHYS_PAGES)) * std::max(0L, sysconf(_SC_PAGESIZE)) / 2;
}

/// A file without a limit is missing, or says "max".
std::uint64_t limit_in(const std::string& path) {
  std::uint64_t bytes = 0;
  return std::ifstream(path) >> bytes ? bytes : UINT64_MAX;
}

/// The lowest limit of a control group and those above it.
std::uint64_t limit_of_group(const std::string& mount, std::string group, const std::string& file) {
  for (std::uint64_t limit = UINT64_MAX;; group = parent_of(group)) {
    limit = std::min(limit, limit_in(join(mount + group, file)));
    if (group == root_of(group)) return limit;
  }
}

/// A container or a service sees the memory of its host, but may use less.
std::uint64_t limit_of_control_groups() {
  std::ifstream groups("/proc/self/cgroup");
  std::uint64_t limit = UINT64_MAX;
  for (std::string line; std::getline(groups, line);) {
    const std::size_t slash = std::min(line.find('/'), line.size());
    const std::string kind = line.substr(0, slash), group = line.substr(slash);
    if (kind == "0::") limit = std::min(limit, limit_of_group("/sys/fs/cgroup", group, "memory.max"));
    if (kind.ends_with(":memory:"))
      limit = std::min(limit, limit_of_group("/sys/fs/cgroup/memory", group, "memory.limit_in_bytes"));
  }
  return limit;
}

std::uint64_t limit_of_process(int resource) noexcept {
  rlimit limit{};
  return getrlimit(resource, &limit) == 0 && limit.rlim_cur != RLIM_INFINITY ? limit.rlim_cur : UINT64_MAX;
}

}  // namespace

std::uint64_t available_memory() {
  // A limit on the address space does not say how much can be used, because each thread reserves far more than it uses.
  if (limit_of_process(RLIMIT_AS) != UINT64_MAX) return 0;
  return std::min({memory_of_machine(), limit_of_control_groups(), limit_of_process(RLIMIT_DATA)});
}

std::uint64_t open_file_limit() noexcept { return limit_of_process(RLIMIT_NOFILE); }

}  // namespace kparse::platform
