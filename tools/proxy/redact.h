// SPDX-License-Identifier: MIT
// Overwrites secrets at the same length. The secrets are those that `kparse dump` hides.
#pragma once

#include <string_view>

#include "proxy/buffer.h"
#include "proxy/fields.h"

namespace kparse::proxy {

[[nodiscard]] bool may_hold_secrets(const Message& message);

/// Overwrites everything.
void redact_all(MutableBytes bytes) noexcept;
/// Keeps the user's name and the token's structure, where the mechanism is known.
void redact_token(std::string_view mechanism, MutableBytes token, bool from_client);
/// A body that cannot be decoded to its last byte is overwritten as a whole. `scratch` is used for decoding.
void redact_body(const Message& message, int version, std::string_view mechanism, MutableBytes bytes, Body& scratch);

}  // namespace kparse::proxy
