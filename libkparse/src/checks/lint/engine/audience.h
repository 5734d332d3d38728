// SPDX-License-Identifier: MIT
// Fits the advice in a finding's message to the client's library and the broker's release.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "checks/lint/engine/text.h"
#include "checks/lint/text/settings.h"
#include "kparse/cluster_events.h"

namespace kparse::lint {

struct Audience {
  Library library = Library::unknown;
  // What is known of the broker. See model::ServerEvidence.
  std::int16_t produce_version = -1;
  std::span<const VersionsTold> ranges = {};
  std::string_view cluster_id = {};
};

/// Rewrites the settings, and drops sentences that begin with "Before Kafka X.Y, " if the broker is newer.
[[nodiscard]] std::string fitted(Text&& message, const Audience& audience);

}  // namespace kparse::lint
