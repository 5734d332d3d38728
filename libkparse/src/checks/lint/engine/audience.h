// SPDX-License-Identifier: MIT
// Fits the advice in a finding's message to the client's library and the broker's release.
#pragma once

#include <cstdint>
#include <string>

#include "checks/lint/engine/text.h"
#include "checks/lint/text/settings.h"

namespace kparse::lint {

struct Audience {
  Library library = Library::unknown;
  std::int16_t produce_version = -1;  ///< The highest that the broker is known to support.
};

/// Rewrites the settings, and drops sentences that begin with "Before Kafka X.Y, " if the broker is newer.
[[nodiscard]] std::string fitted(Text&& message, const Audience& audience);

}  // namespace kparse::lint
