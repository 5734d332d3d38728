// SPDX-License-Identifier: MIT
// Header values in the encoding of AMQP 1.0, as Azure Event Hubs passes them on to Kafka consumers.
#pragma once

#include <optional>

#include "protocol/headers/header_value.h"

namespace kparse {

/// One primitive value that uses all of `bytes`, with at most one descriptor, which is a symbol. Lists, maps and
/// arrays, which application properties cannot hold, are not read; nor are decimal32 and decimal64. O(1).
/// .NET's DateTimeOffset becomes a timestamp, and its TimeSpan stays a count of 100 ns ticks.
[[nodiscard]] std::optional<HeaderValue> read_amqp_value(Bytes bytes) noexcept;

/// The text of an AMQP string or symbol that is not empty and has no control characters; otherwise `bytes`. Plain text
/// is never mistaken for one, because no UTF-8 character starts with these format codes.
[[nodiscard]] Bytes without_amqp_prefix(Bytes bytes) noexcept;

}  // namespace kparse
