// SPDX-License-Identifier: MIT
// When the first records of a response may end within their first batch. The consumer then cannot make progress.
#pragma once

#include "kparse/api_key.h"
#include "kparse/bytes.h"

namespace kparse {

/// Whether a broker sends the first batch of a response whole even if it exceeds the limits (KIP-74).
[[nodiscard]] constexpr bool sends_first_batch_whole(int api, int version) noexcept {
  return api == api_key::fetch && version >= 3;
}

/// A down-converted response is padded with bytes whose offset is -1.
[[nodiscard]] inline bool is_conversion_padding(Bytes records) noexcept {
  return records.size() >= sizeof(std::int64_t) && load_be<std::int64_t>(records.data()) == -1;
}

}  // namespace kparse
