// SPDX-License-Identifier: MIT
// The response to a request that the proxy refuses in the broker's place.
#pragma once

#include <cstdint>
#include <vector>

#include "kparse/decode.h"
#include "proxy/fields.h"

namespace kparse::proxy {

/// A whole frame with its size. It repeats the topics, partitions, groups or other items that the request names, each
/// with the error. `header.known` must be true, and `request` is the decoded body.
[[nodiscard]] std::vector<std::uint8_t> build_refusal(const RequestHeader& header, const Body& request,
                                                      std::int16_t error_code);

}  // namespace kparse::proxy
