// SPDX-License-Identifier: MIT
// Makes compressed data longer without changing what it decompresses to.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "kparse/compress.h"

namespace kparse::cli {

/// `packed` is what compress() has made of `plain`. Returns one stream of the same codec that is as long as `original`,
/// or nothing if no such stream is found. A zstd frame states its content size if `original` does.
[[nodiscard]] std::optional<std::string> pad_compressed(Codec codec, Bytes packed, Bytes plain, Bytes original);

}  // namespace kparse::cli
