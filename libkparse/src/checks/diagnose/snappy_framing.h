// SPDX-License-Identifier: MIT
// Says how the bytes around snappy blocks differ from xerial framing. Source: snappy-java's SnappyOutputStream.
#pragma once

#include <string_view>

#include "checks/diagnose/containers.h"
#include "checks/diagnose/snappy_blocks.h"

namespace kparse::diagnose {

/// The magic, the version and the oldest compatible version.
inline constexpr std::string_view xerial_header("\x82SNAPPY\0\0\0\0\1\0\0\0\1", 16);

struct FramingComparison {
  /// Its message names every difference, and is empty if there is none. Its position is that of the first, from the
  /// start of the payload.
  ContainerMistake mistake;
  std::size_t differences = 0;
  std::size_t recognized = 0;       ///< The bytes around the blocks that are a length or part of a header.
  bool has_lengths = false;         ///< Every block is preceded by its size in some form.
  std::size_t unknown_trailer = 0;  ///< The bytes after the last block, unless they are padding or an end mark.
};

/// `blocks` must not be empty.
[[nodiscard]] FramingComparison compare_with_xerial(Bytes payload, const SnappyBlocks& blocks);

}  // namespace kparse::diagnose
