// SPDX-License-Identifier: MIT
// Decides how much of a malformed body may be believed. After a wrong length, every field is read at a wrong position.
#pragma once

#include <cstddef>

#include "kparse/decode.h"

namespace kparse {

struct ReliablePart {
  std::size_t size = 0;  ///< The fields within this many bytes were read where the sender wrote them.
  Error error;           ///< Why the rest was not. Code::surplus if the body decodes, but too early.
};

/// For the body of a complete message that does not fit its layout exactly. All of it is reliable if bytes merely
/// follow plausible fields, as Kafka allows. Otherwise the reliable part ends with the last records field that holds a
/// whole batch, and is empty if there is none. Values are judged only where `program` has an interest.
/// Throws std::bad_alloc.
[[nodiscard, gnu::cold]] ReliablePart reliable_part(const Program& program, Kind kind, Bytes body);

}  // namespace kparse
