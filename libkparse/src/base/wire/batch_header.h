// SPDX-License-Identifier: MIT
// Checks whether bytes of unknown meaning begin with a record batch, or with a message of magic 0 or 1.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>

#include "kparse/bytes.h"
#include "kparse/crc.h"

namespace kparse {

inline constexpr std::size_t batch_length_at = 8, batch_length_end = 12, batch_magic_at = 16;  ///< In every format.
inline constexpr std::size_t batch_header_size = 61;                                           ///< Of magic 2.

/// The size in bytes that the first batch declares, which may exceed `head`. It is 0 if the magic is unknown, or the
/// size is too small for every format.
[[nodiscard]] inline std::size_t declared_batch_size(Bytes head) noexcept {
  constexpr std::int32_t shortest = 14;
  if (head.size() <= batch_magic_at || head[batch_magic_at] > 2) return 0;
  const auto length = load_be<std::int32_t>(&head[batch_length_at]);
  return length < shortest ? 0 : batch_length_end + static_cast<std::size_t>(length);
}

/// The same, but also 0 if a batch of magic 2 is too small for its own header.
[[nodiscard]] inline std::size_t possible_batch_size(Bytes head) noexcept {
  const std::size_t size = declared_batch_size(head);
  return size > 0 && head[batch_magic_at] == 2 && size < batch_header_size ? 0 : size;
}

/// Whether `head` begins with the whole header of a batch of magic 2 that has records, and no field of it is
/// impossible.
[[nodiscard]] inline bool has_batch_header(Bytes head) noexcept {
  constexpr std::size_t attributes_at = 21, last_offset_delta_at = 23, count_at = 57;
  constexpr std::uint16_t known_attributes = 0x7f;
  if (head.size() < batch_header_size || head[batch_magic_at] != 2 || possible_batch_size(head) == 0) return false;
  const auto count = load_be<std::int32_t>(&head[count_at]);
  return load_be<std::uint16_t>(&head[attributes_at]) <= known_attributes && count > 0 &&
         load_be<std::int32_t>(&head[last_offset_delta_at]) >= count - 1;
}

/// `batch` must have exactly its possible_batch_size().
[[nodiscard]] inline bool batch_crc_is_right(Bytes batch) noexcept {
  return batch[batch_magic_at] == 2 ? crc32c(batch.subspan(21)) == load_be<std::uint32_t>(&batch[17])
                                    : crc32(batch.subspan(batch_magic_at)) == load_be<std::uint32_t>(&batch[12]);
}

/// For a message of magic 0 or 1 with this declared size. A value whose length lies beyond `head` is assumed to fit.
[[nodiscard]] inline bool key_and_value_fill_message(Bytes head, std::size_t size) noexcept {
  const std::size_t key_at = head[batch_magic_at] == 0 ? 18 : 26;
  if (head.size() < key_at + 8) return false;
  const auto key_size = load_be<std::int32_t>(&head[key_at]);
  const std::uint64_t value_at = key_at + 8 + static_cast<std::uint64_t>(std::max(key_size, 0));
  if (key_size < -1 || value_at > size) return false;
  if (value_at > head.size()) return true;
  const auto value_size = load_be<std::int32_t>(&head[value_at - 4]);
  return value_size >= -1 && value_at + static_cast<std::uint64_t>(std::max(value_size, 0)) == size;
}

}  // namespace kparse
