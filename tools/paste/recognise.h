// SPDX-License-Identifier: MIT
// Tells what bytes are, for a command that was given something it does not read.
#pragma once

#include <string>

#include "kparse/bytes.h"

namespace kparse::cli {

struct Recognised {
  enum class Kind : std::uint8_t { unknown, xerial, records, request, other };
  Kind kind = Kind::unknown;
  std::string advice = {};  ///< What the bytes are and what reads them, as an error message.
};

/// Judges by the start, so `bytes` may be cut.
[[nodiscard]] Recognised recognise_bytes(Bytes bytes);
/// Whether the bytes are a header set with readable names, or would be one without a mistake in how its integers are
/// encoded. Other mistakes, such as a missing field, would fit too many other bytes.
[[nodiscard]] bool looks_like_header_set(Bytes bytes);
/// What is unusual in the version fields of xerial framing, or "".
[[nodiscard]] std::string unusual_xerial_versions(Bytes bytes);

}  // namespace kparse::cli
