// SPDX-License-Identifier: MIT
// The messages inside a compressed message of magic 0 or 1, as they are written.
#pragma once

#include <cstdint>

#include "base/wire/batch_header.h"

namespace kparse::lint {

struct InnerMessage {
  std::int64_t offset = 0;
  std::uint8_t magic = 0;
  std::uint8_t attributes = 0;
  Bytes body;  ///< from its CRC on
};

/// f(InnerMessage) for each whole one.
template <class F>
void each_inner(Bytes opened, F&& f) {
  using namespace message_format;
  while (opened.size() >= log_overhead + smallest_length(0)) {
    const std::int32_t size = message_size.read(opened);
    if (size < smallest_length(0) || static_cast<std::size_t>(size) > opened.size() - log_overhead) return;
    const Bytes body = opened.subspan(log_overhead, static_cast<std::size_t>(size));
    f(InnerMessage{offset.read(opened), magic.read(opened), attributes.read(opened), body});
    opened = opened.subspan(log_overhead + body.size());
  }
}

}  // namespace kparse::lint
