// SPDX-License-Identifier: GPL-2.0-or-later
// Running out of memory: Wireshark keeps running, and the user learns that something is missing.
#pragma once

#include <new>

#include "compat.h"

namespace kparse::dissector {

/// Marks the packet at hand, and prints a warning once for each capture.
void note_no_memory() noexcept;
/// Adds the expert item if this packet is marked. Call it after everything else in the packet.
void show_no_memory(tvbuff_t*, packet_info*, proto_tree*);
void forget_no_memory() noexcept;

/// Wraps a callback, because an exception must not unwind through Wireshark. After a failure it returns zero.
template <auto callback, class Result, class... Arguments>
Result guarded(Arguments... arguments) noexcept try {
  return callback(arguments...);
} catch (const std::bad_alloc&) {
  note_no_memory();
  return Result();
}

}  // namespace kparse::dissector
