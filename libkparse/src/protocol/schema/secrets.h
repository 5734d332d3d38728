// SPDX-License-Identifier: MIT
// Which messages can hold a secret. The schema marks the fields that always do, and credentials.h recognises the rest.
#pragma once

#include <string_view>

#include "kparse/bytes.h"
#include "kparse/schema.h"

namespace kparse {

/// KRaft's log, whose records hold configs and credentials, and its fixed id (Uuid.METADATA_TOPIC_ID).
inline constexpr std::string_view metadata_log_name = "__cluster_metadata";
inline constexpr std::string_view metadata_log_id("\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\1", 16);

/// Whether the message has a field that is redacted, or can carry a message that has one.
[[nodiscard]] bool may_hold_secrets(const Message& message) noexcept;
/// The same for a message that starts with these bytes, which may show that it carries the metadata log.
[[nodiscard]] bool may_hold_secrets(const Message& message, Bytes bytes) noexcept;
/// How many bytes that function looks at. A controller's response has one topic, which follows three numbers.
inline constexpr std::size_t bytes_that_show_secrets = 48;

/// With a wrong length, a client id takes in the body, which starts with a zero byte. `api` may be null.
[[nodiscard]] std::string_view client_id_without_secrets(const Api* api, std::string_view client_id) noexcept;

}  // namespace kparse
