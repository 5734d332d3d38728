// SPDX-License-Identifier: GPL-2.0-or-later
// Is it Kafka, on a port that nobody named?
#pragma once

#include <cstdint>

#include "compat.h"
#include "kparse/bytes.h"

namespace kparse::dissector {

enum class Recognised : std::uint8_t {
  nothing,
  likely_request,  ///< Enough for a segment that no other dissector wants.
  request,         ///< It may lack its size field, which some clients send in a segment of its own.
  response,        ///< One with record batches.
};
/// What these bytes begin. Strict, since this is asked of every TCP segment of other protocols.
[[nodiscard]] Recognised recognise(Bytes) noexcept;
/// Whether a request is likely its client's first, so that earlier bytes are those of a proxy or a tunnel.
[[nodiscard]] bool is_first_request(Bytes) noexcept;

/// `data`: what a heuristic is given inside TLS. Names the dissector of the rest of that session.
void call_from_now_on(void* data, dissector_handle_t);

}  // namespace kparse::dissector
