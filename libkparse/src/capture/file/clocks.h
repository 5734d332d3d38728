// SPDX-License-Identifier: MIT
// Compares the clocks of capture files and interfaces by the packets that they have in common.
#pragma once

#include <atomic>
#include <cstdint>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "kparse/analysis/capture_stats.h"

namespace kparse::capture {

struct ClockComparison {
  std::vector<ClockOffset> offsets;   ///< sorted by point
  std::set<std::uint32_t> unrelated;  ///< files that have another's sequence numbers with different content
  bool partial = false;               ///< some file was not read to its end
};

struct ClockFile {
  std::uint32_t number = 0;
  std::string name;  ///< of a regular file
};

/// Reads the first `bytes` of packets of each file. Among points that are linked by common packets, the reference is
/// the one whose file comes first in `files`. Files that cannot be read are skipped. `stop` (may be null) ends the
/// reading. Memory: a sample of at most 2,048 packets of each file and 2^18 in all, about 64 bytes each.
[[nodiscard]] ClockComparison compare_clocks(std::span<const ClockFile> files, std::uint64_t bytes,
                                             const std::atomic<bool>* stop);

}  // namespace kparse::capture
