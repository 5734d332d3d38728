// SPDX-License-Identifier: MIT
// Finds the mistake in a snappy payload that does not decompress.
#pragma once

#include <functional>
#include <optional>

#include "checks/diagnose/containers.h"
#include "kparse/error.h"
#include "kparse/mistake.h"

namespace kparse::diagnose {

class Decompressor;

/// For a payload without a batch, on which decompress() has failed with `error`. Its content may be anything. If no
/// mistake fits, the kind is "unexplained", and the message says why decompression stopped. Offsets count from the
/// start of the payload. Throws std::bad_alloc.
[[nodiscard]] Mistake diagnose_snappy(Bytes payload, const Error& error);

/// Tells whether decompressed bytes are what the payload should hold.
using ContentCheck = std::function<bool(Bytes)>;

/// The offset counts from the start of the payload, and `corrected` is the payload in xerial framing. If `is_content`
/// is empty, the framing itself must show that the blocks are no chance find, and `corrected` is not set.
[[nodiscard]] std::optional<ContainerMistake> find_snappy_mistake(Bytes payload, Decompressor& decompressor,
                                                                  const ContentCheck& is_content);

}  // namespace kparse::diagnose
