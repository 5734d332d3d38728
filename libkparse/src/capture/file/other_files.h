// SPDX-License-Identifier: MIT
// Recognises the files that kparse writes, or takes beside a capture, when one is given in the wrong place.
#pragma once

#include <string_view>

#include "kparse/bytes.h"

namespace kparse::capture {

/// What the file is and what reads it, starting with "is". Empty if it is none of these files.
[[nodiscard]] std::string_view other_file_advice(Bytes head);

}  // namespace kparse::capture
