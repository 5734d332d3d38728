// SPDX-License-Identifier: MIT
// For tables that follow from the schema alone, and would otherwise be made again for each message or file.
#pragma once

namespace kparse {

/// The result of the first call of `Make` that did not throw, on any thread. It is never destroyed, because the library
/// may be used in the destructors of static objects.
template <auto Make>
[[nodiscard]] const auto& computed_once() {
  static const auto* const value = new auto(Make());
  return *value;
}

}  // namespace kparse
