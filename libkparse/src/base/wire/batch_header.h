// SPDX-License-Identifier: MIT
// Checks whether bytes of unknown meaning begin with a record batch, or with a message of magic 0 or 1.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>

#include "kparse/crc.h"
#include "kparse/record_format.h"

namespace kparse {

namespace batch_format = detail::batch_format;
namespace message_format = detail::message_format;
namespace record_format = detail::record_format;
using detail::FixedField, detail::log_overhead, detail::smallest_length;

/// The name of a field in kparse's output, which calls Kafka's recordsCount "count".
[[nodiscard]] constexpr std::string_view output_name(const FixedField& field) noexcept {
  return field.at == batch_format::records_count.at ? "count" : field.name;
}

/// The size in bytes that the first batch declares, which may exceed `head`. It is 0 if the magic is unknown, or the
/// size is too small for every format.
[[nodiscard]] inline std::size_t declared_batch_size(Bytes head) noexcept {
  if (head.size() < batch_format::magic.end || batch_format::magic.read(head) > 2) return 0;
  const std::int32_t length = batch_format::batch_length.read(head);
  return length < smallest_length(0) ? 0 : log_overhead + static_cast<std::size_t>(length);
}

/// The same, but also 0 if a batch of magic 2 is too small for its own header.
[[nodiscard]] inline std::size_t possible_batch_size(Bytes head) noexcept {
  const std::size_t size = declared_batch_size(head);
  return size > 0 && batch_format::magic.read(head) == 2 && size < batch_format::header_size ? 0 : size;
}

/// Whether `head` begins with the whole header of a batch of magic 2 that has records, and no field of it is
/// impossible.
[[nodiscard]] inline bool has_batch_header(Bytes head) noexcept {
  using namespace batch_format;
  if (head.size() < header_size || magic.read(head) != 2 || possible_batch_size(head) == 0) return false;
  const std::int32_t count = records_count.read(head);
  return (attributes.read(head) & unused_bits) == 0 && count > 0 && last_offset_delta.read(head) >= count - 1;
}

/// For magic 2 where no checksum fits: whether the header is that of a batch. A message of a KIP-82 draft has a part of
/// its timestamp where a batch has unused attributes. `entry` must be as long as a batch's header.
[[nodiscard]] inline bool looks_like_batch(Bytes entry) noexcept {
  using namespace batch_format;
  return (attributes.read(entry) & unused_bits) == 0 && last_offset_delta.read(entry) >= 0 &&
         records_count.read(entry) >= 0;
}

/// `entry` must be one whole batch, or one whole message of magic 0, 1 or a KIP-82 draft.
[[nodiscard]] inline bool batch_crc_fits(Bytes entry) noexcept {
  return crc32c(entry.subspan(batch_format::crc.end)) == batch_format::crc.read(entry);
}
[[nodiscard]] inline bool message_crc_fits(Bytes entry) noexcept {
  return crc32(entry.subspan(message_format::crc.end)) == message_format::crc.read(entry);
}
[[nodiscard]] inline bool batch_crc_is_right(Bytes entry) noexcept {
  return batch_format::magic.read(entry) == 2 ? batch_crc_fits(entry) : message_crc_fits(entry);
}

/// For a message of magic 0 or 1 with this declared size. A value whose length lies beyond `head` is assumed to fit.
[[nodiscard]] inline bool key_and_value_fill_message(Bytes head, std::size_t size) noexcept {
  const std::size_t key_at = message_format::header_size(message_format::magic.read(head));
  if (head.size() < key_at + 8) return false;
  const auto key_size = load_be<std::int32_t>(&head[key_at]);
  const std::uint64_t value_at = key_at + 8 + static_cast<std::uint64_t>(std::max(key_size, 0));
  if (key_size < -1 || value_at > size) return false;
  if (value_at > head.size()) return true;
  const auto value_size = load_be<std::int32_t>(&head[value_at - 4]);
  return value_size >= -1 && value_at + static_cast<std::uint64_t>(std::max(value_size, 0)) == size;
}

}  // namespace kparse
