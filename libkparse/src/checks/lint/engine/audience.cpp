// SPDX-License-Identifier: MIT
#include "checks/lint/engine/audience.h"

#include <algorithm>
#include <utility>

#include "model/cluster/server_release.h"

namespace kparse::lint {
namespace {

void drop_outdated_advice(std::string& text, const Audience& audience) {
  if (text.find(" Before Kafka ") == std::string::npos) return;
  const model::ServerRelease server = model::identify_server(
      {.ranges = audience.ranges, .cluster_id = audience.cluster_id, .produce_version = audience.produce_version});
  for (const std::string_view release : {"2.4", "2.8", "4.0"}) {
    const std::size_t begin =
        server.is_at_least(release) ? text.find(" Before Kafka " + std::string(release) + ", ") : std::string::npos;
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
  drop_outdated_advice(rest, audience);
  text.resize(begin);
  return text + rest;
}

}  // namespace kparse::lint
