// SPDX-License-Identifier: MIT
// What two capture points have in common, and what that says about their clocks.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <span>
#include <utility>
#include <vector>

#include "capture/file/clocks.h"

namespace kparse::capture {

/// The packets that two capture points have in common.
class ClockLink {
 public:
  /// `hosts` identifies the pair of hosts, `upward` one of the two directions between them. `difference_ns` is the
  /// second point's time less the first's.
  void add(std::uint64_t hosts, bool upward, std::int64_t difference_ns, bool has_payload, bool real_stack);
  /// A packet has the other point's numbers with different content.
  void add_contradiction() noexcept { ++contradictions_; }

  /// Generated captures may share sequence numbers by design, and their first request too.
  [[nodiscard]] bool convincing() const noexcept;
  [[nodiscard]] bool contradicted() const noexcept { return contradictions_ > 0 && !convincing(); }
  /// How far the second clock is ahead; 0 if the network's delay explains the differences. Only if convincing().
  [[nodiscard]] std::int64_t offset_ns() const;

 private:
  std::map<std::uint64_t, std::array<std::vector<std::int64_t>, 2>> differences_;  // by hosts and direction
  std::uint64_t packets_ = 0, payloads_ = 0, contradictions_ = 0;
  bool real_stack_ = false;
};

using ClockLinks = std::map<std::pair<CapturePoint, CapturePoint>, ClockLink>;

/// A file with the times of its first and last packet, as recorded.
struct FileSpan {
  const ClockFile* file = nullptr;
  std::int64_t first_ns = 0, last_ns = 0;
};

/// Joins the files of a rotated capture into series, and gives each series that shares packets with another its offset.
/// Among those that are linked, the one that comes first in `files` is the reference. Sorted by point.
[[nodiscard]] std::vector<ClockOffset> solve_clocks(std::span<const FileSpan> files, const ClockLinks& links);

}  // namespace kparse::capture
