// SPDX-License-Identifier: MIT
// `kparse decode`, the check functions and `kparse proxy` judge an encoder's output, where lint judges traffic.
#pragma once

#include "kparse/lint.h"

namespace kparse::lint {

/// What some Kafka clients reject is then never harmless, even if others send it, and bytes that look like no request
/// were meant to be one. The user's own settings stay.
[[nodiscard]] inline LintOptions strictly(LintOptions options) {
  options.set.try_emplace("KP-GROUP-PAYLOAD.strict", 1);
  options.set.try_emplace("KP-ENCODING.only-brokers", 1);
  return options;
}

}  // namespace kparse::lint
