// SPDX-License-Identifier: GPL-2.0-or-later
// Decides whether a value without a content type is JSON. Wireshark's own check also accepts Java's "{name=x}", and
// stops at 1,024 tokens. This code calls nothing of Wireshark's.
#pragma once

#include "base/wire/json_scan.h"
#include "base/wire/text.h"

namespace kparse::dissector {

/// True for a JSON object or array within the limits of Wireshark's dissector, which calls deep nesting malformed and
/// copies a member's whole path for each item: at most 16 levels, and 1,024 bytes of names in a path.
[[nodiscard]] inline bool is_dissectable_json(Bytes value) noexcept {
  if (!is_json(value, {.levels = 16, .name_bytes = 1024})) return false;
  const std::uint8_t first = *skip_json_blanks(value.data(), value.data() + value.size());
  return (first == '{' || first == '[') && plain_utf8(text(value));
}

}  // namespace kparse::dissector
