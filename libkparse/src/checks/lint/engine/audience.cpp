// SPDX-License-Identifier: MIT
#include "checks/lint/engine/audience.h"

#include <algorithm>
#include <array>
#include <utility>

namespace kparse::lint {
namespace {

/// Each with the Produce version that the release introduced.
constexpr auto release_openings = std::to_array<std::pair<std::string_view, std::int16_t>>(
    {{" Before Kafka 2.4, ", 8}, {" Before Kafka 2.8, ", 9}, {" Before Kafka 4.0, ", 12}});

void drop_outdated_advice(std::string& text, std::int16_t produce_version) {
  for (const auto& [opening, version] : release_openings) {
    const std::size_t begin = produce_version >= version ? text.find(opening) : std::string::npos;
    // A quotation mark after it may close a broker's message.
    if (begin == std::string::npos || text.find('"', begin) != std::string::npos) continue;
    text.erase(begin, std::min(text.find(". ", begin), text.size()) + 1 - begin);
  }
}

}  // namespace

std::string fitted(Text&& message, const Audience& audience) {
  const std::size_t verbatim = message.verbatim();
  std::string text = std::move(message).take();
  // The rest must not begin between quotation marks.
  const std::size_t begin = verbatim == 0 ? 0 : std::max(verbatim, text.rfind('"') + 1);
  std::string rest = with_settings_of(audience.library, std::string_view(text).substr(begin));
  drop_outdated_advice(rest, audience.produce_version);
  text.resize(begin);
  return text + rest;
}

}  // namespace kparse::lint
