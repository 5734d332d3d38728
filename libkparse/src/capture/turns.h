// SPDX-License-Identifier: MIT
// Several threads on one capture. Each reads a piece of the file, takes its packets through TCP and the handler when
// it is its turn, and then does the work that was put aside meanwhile:
//
//     thread 0   read 0 | TURN 0 | work 0 | read 2 | TURN 2 | work 2
//     thread 1            read 1 | TURN 1 | work 1 | read 3 | TURN 3
//
// So the bytes stay in one processor's cache from the read on. Handing them to another can cost more than counting
// them.
#pragma once

#include <cstdint>
#include <functional>

#include "capture/capture.h"
#include "capture/side_work.h"

namespace kparse::capture {

/// Told how far the reading is, about in bytes of an unpacked pcap. False: it is to end.
using GoOn = std::function<bool(std::uint64_t bytes)>;

/// Capture::step() to the end, on this thread.
void read_alone(Capture&, const GoOn&);

/// The same on up to `threads`, of which this is one: others start while they are of use, and have ended when it
/// returns. The handler and `go_on` are called by one thread at a time; what they throw is thrown here. The capture
/// mustn't read ahead itself.
void read_in_turns(Capture&, SideWork&, unsigned threads, const GoOn& go_on);

}  // namespace kparse::capture
