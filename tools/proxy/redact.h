// SPDX-License-Identifier: MIT
// Overwrites secrets at the same length. The secrets are those that `kparse dump` hides.
#pragma once

#include <string>
#include <string_view>

#include "checks/diagnose/diagnoser.h"
#include "protocol/decode/message_secrets.h"
#include "proxy/buffer.h"
#include "proxy/fields.h"

namespace kparse::proxy {

/// The size of the request that these bytes start with, if a known mistake explains it and it cannot hold a secret.
/// Otherwise 0.
[[nodiscard]] std::size_t size_of_malformed_request(Bytes bytes);

/// Says in a packet's comment that it has a filler in place of a message, so that no finding describes the filler.
void mark_overwritten(std::string& comment);
/// Overwrites everything.
void redact_all(MutableBytes bytes) noexcept;
/// Keeps the user's name and the token's structure, where the mechanism is known.
void redact_token(std::string_view mechanism, MutableBytes token, bool from_client);
/// A malformed body is overwritten as a whole. `scratch` is used for decoding.
/// Returns whether that was so. An error message loses what it repeats `of_request`, and all of its text if that is
/// unknown.
bool redact_body(const Message& message, int version, std::string_view mechanism,
                 const std::optional<SecretWords>& of_request, MutableBytes bytes, Body& scratch);

}  // namespace kparse::proxy
