// SPDX-License-Identifier: MIT
// For opening records later, or on another thread, without a copy.
#pragma once

#include <cstddef>
#include <memory>

#include "kparse/bytes.h"

namespace kparse {

/// The buffer in which a frame was put together from several pieces of its stream.
struct FrameMemory {
  /// While a copy of it lives, the frame's bytes stay where and as they are. The thread that drops the last one gets
  /// the buffer for its next frames: best the one that reads. Not for static or thread-local variables.
  std::shared_ptr<const void> owner;
  std::size_t capacity = 0;  ///< bytes that it holds on to
};

/// While a handler is told of a frame, on that thread. No owner where `part` isn't of that frame, or the frame has no
/// buffer to give away (it is short, came in one piece, or isn't routine: request_matcher.h): copy it then.
[[nodiscard]] FrameMemory keep_frame(Bytes part) noexcept;

}  // namespace kparse
