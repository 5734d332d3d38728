// SPDX-License-Identifier: MIT
// The literals and copies inside a raw snappy block, and what can be wrong with them. Source: Snappy's
// format_description.txt.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "checks/diagnose/containers.h"
#include "kparse/bytes.h"

namespace kparse::diagnose {

[[nodiscard]] inline std::uint32_t little_endian(Bytes bytes) noexcept {
  std::uint32_t value = 0;
  for (std::size_t i = bytes.size(); i-- > 0;) value = value << 8U | bytes[i];
  return value;
}

struct SnappyElement {
  bool is_literal = false;
  std::size_t head = 0;  ///< The size of its tag and the number after it. A literal's bytes follow.
  std::uint64_t length = 0, distance = 0;

  [[nodiscard]] std::uint64_t size() const noexcept { return head + (is_literal ? length : 0); }
  /// `left` counts the bytes from its tag on, and `produced` those that the block has produced before it.
  [[nodiscard]] bool is_possible(std::size_t left, std::uint64_t produced) const noexcept {
    return size() <= left && (is_literal || (distance > 0 && distance <= produced));
  }
};

/// The element at the start of `rest`, which must not be empty. If its head is cut, the numbers are 0.
[[nodiscard]] inline SnappyElement snappy_element(Bytes rest) noexcept {
  const unsigned type = rest[0] & 3U, upper = rest[0] >> 2U;
  const std::array<std::size_t, 4> operand_sizes = {upper < 60 ? 0 : upper - 59, 1, 2, 4};
  const std::size_t head = 1 + operand_sizes[type];
  if (head > rest.size()) return {type == 0, head};
  const std::uint64_t operand = little_endian(rest.subspan(1, head - 1));
  if (type == 0) return {true, head, (head == 1 ? upper : operand) + 1};
  if (type == 1) return {false, head, 4 + (upper & 7U), (upper >> 3U << 8U) + operand};
  return {false, head, upper + 1U, operand};
}

struct SnappyFault {
  std::string message;                 ///< A clause. It has no misread number, which could be a part of a secret.
  std::size_t offset = 0, length = 0;  ///< In the payload.
  bool ends_early = false;             ///< More bytes could make the block valid.
};

/// The first thing that is impossible inside a block of this payload, which is raw or has xerial framing.
[[nodiscard]] std::optional<SnappyFault> find_snappy_fault(Bytes payload);

/// Reads one raw block, and appends to `output` what it produces before its fault, if that is at most `most` bytes.
/// Nothing if the block is valid or produces more.
[[nodiscard]] std::optional<SnappyFault> read_up_to_fault(Bytes block, std::string& output, std::size_t most);

inline constexpr std::string_view whole_copy_words = "a snappy copy has its length instead of its length minus 1";

/// The usual mistakes of an encoder in its elements, if the fewest that make all `blocks` valid are assumed. `blocks`
/// are parts of `payload`. Offsets count from there, and `corrected` is the whole payload.
[[nodiscard]] std::optional<ContainerMistake> find_element_mistake(Bytes payload, std::span<const Bytes> blocks,
                                                                   std::uint64_t& steps);

}  // namespace kparse::diagnose
