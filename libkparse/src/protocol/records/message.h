// SPDX-License-Identifier: MIT
// One message of magic 0 or 1, outer or inner.
#pragma once

#include <cstdint>

#include "base/wire/batch_header.h"
#include "kparse/error.h"

namespace kparse {

struct LegacyMessage {
  std::uint32_t crc = 0;
  std::uint8_t magic = 0;
  std::uint8_t attributes = 0;
  std::int64_t timestamp = -1;
  Bytes key, value;
  std::uint64_t surplus = 0;  ///< bytes after the value, which Kafka ignores
};

/// The first fields are set as far as they are there, whatever the answer. `body` begins with the CRC and has at least
/// smallest_length(0) bytes; `base` is added to an error's offset.
[[nodiscard]] Error read_message(Bytes body, std::uint64_t base, LegacyMessage& out) noexcept;

/// A message inside a compressed one, as it is written.
struct InnerMessage {
  std::int64_t offset = 0;
  std::uint8_t magic = 0;
  std::uint8_t attributes = 0;
  Bytes body;  ///< from its CRC on
};

/// f(InnerMessage) for each whole one. Returns the bytes after the last.
template <class F>
Bytes each_inner(Bytes opened, F&& f) {
  using namespace message_format;
  while (opened.size() >= log_overhead + smallest_length(0)) {
    const std::int32_t size = message_size.read(opened);
    if (size < smallest_length(0) || static_cast<std::size_t>(size) > opened.size() - log_overhead) break;
    const Bytes body = opened.subspan(log_overhead, static_cast<std::size_t>(size));
    f(InnerMessage{offset.read(opened), magic.read(opened), attributes.read(opened), body});
    opened = opened.subspan(log_overhead + body.size());
  }
  return opened;
}

}  // namespace kparse
