// SPDX-License-Identifier: MIT
// Filler with the shape by which a reader recognises a message that has no header to go by.
#pragma once

#include <span>

#include "kparse/connection.h"

namespace kparse::cli {

/// For what follows the correlation id of a whole response without a request. A connection that began before the
/// capture is only found if that fits some response. `to` is filler.
void shape_unmatched_response(bool is_fetch, std::span<std::uint8_t> to);

/// A token that no SaslHandshake has announced is only found by the punctuation of its mechanism. `to` is filler, and
/// as long as the token's data.
void shape_token(const Frame& token, std::span<std::uint8_t> to);

}  // namespace kparse::cli
