// SPDX-License-Identifier: MIT
// What the frames of a zstd payload say of themselves, without opening them. Source: RFC 8878.
#pragma once

#include <algorithm>
#include <cstdint>

#include "kparse/framing.h"

namespace kparse::lint {

struct ZstdFrames {
  std::int32_t frames = 0, skippable = 0;
  bool without_size = false;  ///< one that doesn't tell the size of its content
  std::uint64_t window = 0;   ///< bytes, the largest
};

/// Stops where no frame begins. Cost: a few loads a block of up to 128 KiB.
[[nodiscard]] inline ZstdFrames zstd_frames(Bytes in) noexcept {
  struct Counter final : FramingVisitor {
    ZstdFrames z;
    bool single_segment = false;
    void part(const FramingPart& p) noexcept override {
      using Kind = FramingPart::Kind;
      if (p.kind == Kind::zstd_skippable_size) ++z.skippable;
      if (p.kind == Kind::zstd_descriptor) {
        ++z.frames;
        single_segment = (p.value & 0x20) != 0;
        z.without_size = z.without_size || (!single_segment && p.value >> 6 == 0);
      }
      if (p.kind == Kind::zstd_window || (p.kind == Kind::zstd_content_size && single_segment))
        z.window = std::max(z.window, p.value);
    }
  } counter;
  (void)read_framing(Codec::zstd, in, counter);  // only gzip can fail
  return counter.z;
}

}  // namespace kparse::lint
