// SPDX-License-Identifier: GPL-2.0-or-later
// Says on standard error that records may be missing. Scripts seldom print expert items, and a filter hides them.
#pragma once

#include <cstdint>

namespace kparse::dissector {

enum class Loss : std::uint8_t {
  gap,
  snapshot_length,
  skipped,
  incomplete,
  unfinished,
  late_start,
  before_start,
  tls_unassembled,
  no_request,
  undecodable,
  unreadable_batch,
};

/// Prints each kind once for a capture.
void report_loss(Loss loss, std::uint64_t packet);

}  // namespace kparse::dissector
