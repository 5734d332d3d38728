// SPDX-License-Identifier: MIT
#include "capture/file/fixed_sizes.h"

#include <map>
#include <mutex>

namespace kparse::capture {
namespace {

struct FirstSizes {
  std::mutex mutex;
  int keepers = 0;
  std::map<std::string, std::uint64_t> by_name;
};

FirstSizes& first_sizes() {
  static FirstSizes sizes;
  return sizes;
}

}  // namespace

KeepFileSizes::KeepFileSizes() {
  const std::lock_guard lock(first_sizes().mutex);
  ++first_sizes().keepers;
}

KeepFileSizes::~KeepFileSizes() {
  const std::lock_guard lock(first_sizes().mutex);
  if (--first_sizes().keepers == 0) first_sizes().by_name.clear();
}

std::uint64_t end_of_reading(const std::string& name, std::uint64_t size) {
  FirstSizes& sizes = first_sizes();
  const std::lock_guard lock(sizes.mutex);
  // Some file systems give the size 0 for files that have content.
  if (sizes.keepers == 0 || size == 0) return UINT64_MAX;
  return sizes.by_name.try_emplace(name, size).first->second;
}

}  // namespace kparse::capture
