// SPDX-License-Identifier: MIT
#pragma once

#include "kparse/api_key.h"

namespace kparse::model {

/// False for the versions of Produce and Fetch that predate message format 2, and with it record headers (KIP-82).
[[nodiscard]] constexpr bool carries_headers(int key, int version) noexcept {
  return !(key == api_key::produce && version < 3) && !(key == api_key::fetch && version < 4);
}

}  // namespace kparse::model
