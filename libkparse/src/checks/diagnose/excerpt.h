// SPDX-License-Identifier: MIT
// Gives a mistake its position, the bytes around it and its correction, without revealing secrets.
#pragma once

#include <cstdint>
#include <string_view>

#include "kparse/bytes.h"
#include "kparse/mistake.h"

namespace kparse::diagnose {

/// The bytes that excerpts come from.
struct Source {
  Bytes bytes;
  std::size_t hidden = 0;  ///< See BatchBytes.
  std::size_t secret_from = SIZE_MAX;
};

/// `offset` counts in the source's bytes.
void locate(Mistake& mistake, const Source& source, std::size_t offset, std::size_t length, std::string_view right);

}  // namespace kparse::diagnose
