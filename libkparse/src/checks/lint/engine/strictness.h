// SPDX-License-Identifier: MIT
// Lets a rule know that it judges an encoder's output rather than traffic. Get it from Desk::shared().
#pragma once

namespace kparse::lint {

struct Strictness {
  /// True in `kparse decode` and the check functions. What some Kafka clients reject is then never harmless, even if
  /// others send it.
  bool judges_encoder = false;
};

}  // namespace kparse::lint
