// SPDX-License-Identifier: MIT
// Decompresses within the steps and the memory of a diagnosis.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>

#include "base/support/ascii.h"
#include "checks/diagnose/layout.h"
#include "kparse/compress.h"

namespace kparse::diagnose {

/// Decompressed bytes, or nothing if decompression failed.
using Content = std::optional<Bytes>;

/// A result lives until the scratch is used again, so it must be copied before it is decompressed in turn.
class Decompressor {
 public:
  Decompressor(Scratch& scratch, std::uint64_t& steps) noexcept : scratch_(scratch), steps_(steps) {}

  [[nodiscard]] std::uint64_t& steps() noexcept { return steps_; }

  /// The data that precedes an error is kept.
  Decompressed run(Codec codec, Bytes bytes) {
    if (steps_ == 0) return {.data = {}, .error = {.code = Code::tooLarge}};
    const Decompressed result = decompress(codec, bytes, scratch_, decompress_limits, Lz4Header::lenient);
    throw_if_no_memory(result.error);
    const std::uint64_t read = result.error ? result.error.offset : bytes.size();
    steps_ -= std::min<std::uint64_t>(steps_, 16 + (codec == Codec::none ? 0 : read + result.data.size()) / 16);
    return result;
  }

  Content content_of(Codec codec, Bytes bytes) {
    const Decompressed result = run(codec, bytes);
    return result.error ? std::nullopt : Content(result.data);
  }

  /// Returns false if the bytes do not decompress, or if `joined` would become too large.
  bool append(std::string& joined, Codec codec, Bytes bytes) {
    const Content content = content_of(codec, bytes);
    if (!content || joined.size() + content->size() > decompress_limits.max_out) return false;
    joined += text(*content);
    return true;
  }

 private:
  Scratch& scratch_;
  std::uint64_t& steps_;
};

}  // namespace kparse::diagnose
