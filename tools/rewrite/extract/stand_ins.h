// SPDX-License-Identifier: MIT
// Filler with the shape by which a reader recognises a message that has no header to go by.
#pragma once

#include <span>

#include "kparse/connection.h"

namespace kparse::cli {

/// For what follows the correlation id of a whole response without a request. A connection that began before the
/// capture is only found if that fits some response. `to` is filler.
void shape_unmatched_response(bool is_fetch, std::span<std::uint8_t> to);

/// The same for an incomplete response with records, which is only found by the header of a batch. `to` is the captured
/// part of `size` bytes. The records begin at `records_at`, as in the original, where a segment may end.
void shape_incomplete_fetch_response(std::size_t size, std::size_t records_at, std::span<std::uint8_t> to);

/// A token that no SaslHandshake has announced is only found by the punctuation of its mechanism. `to` is filler, and
/// as long as the token's data.
void shape_token(const Frame& token, std::span<std::uint8_t> to);

}  // namespace kparse::cli
