// SPDX-License-Identifier: MIT
// Lets several readings of a file that is still being written see the same bytes.
#pragma once

#include <cstdint>
#include <string>

namespace kparse::capture {

/// While such an object lives, each regular file ends, for the whole process, where it did when it was first opened.
class KeepFileSizes {
 public:
  KeepFileSizes();
  ~KeepFileSizes();
  KeepFileSizes(const KeepFileSizes&) = delete;
  KeepFileSizes& operator=(const KeepFileSizes&) = delete;
};

/// How far to read the regular file that has just been opened and has `size` bytes now.
[[nodiscard]] std::uint64_t end_of_reading(const std::string& name, std::uint64_t size);

}  // namespace kparse::capture
