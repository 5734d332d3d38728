// SPDX-License-Identifier: MIT
// The forms in which snappy payloads come. Source: snappy-java's SnappyOutputStream and SnappyCodec.
#pragma once

#include <cstdint>

#include "kparse/framing.h"

namespace kparse::lint {

enum class SnappyForm : std::uint8_t { raw, xerial, swapped /*xerial with little-endian version fields*/ };

[[nodiscard]] inline SnappyForm snappy_form(Bytes in) noexcept {
  if (framing_of(Codec::snappy, in) == Framing::raw) return SnappyForm::raw;
  const auto swapped = [&in](std::size_t at) {
    const auto v = load_be<std::uint32_t>(in.data() + at);
    return v != 0 && (v & 0x00ffffff) == 0;
  };
  return swapped(8) || swapped(12) ? SnappyForm::swapped : SnappyForm::xerial;
}

/// Of the xerial framing: its blocks.
[[nodiscard]] inline std::int32_t snappy_blocks(Bytes in) noexcept {
  struct Counter final : FramingVisitor {
    std::int32_t blocks = 0;
    void part(const FramingPart& p) noexcept override { blocks += p.kind == FramingPart::Kind::data; }
  } counter;
  (void)read_framing(Codec::snappy, in, counter);  // only gzip can fail
  return counter.blocks;
}

}  // namespace kparse::lint
