// SPDX-License-Identifier: MIT
#include "model/cluster/server_release.h"

#include <algorithm>
#include <optional>

#include "kparse/api_key.h"
#include "protocol/schema/releases.h"

namespace kparse::model {
namespace server_releases {
namespace {

/// Patch releases, settings and the versions of a controller change the ranges of a few APIs.
constexpr int most_differences = 3;

/// "4.1" for "4.1.1", and "0.10.2" for "0.10.2.2".
std::string line_of(std::size_t index) {
  const std::string_view release = releases()[index];
  std::size_t end = 0;
  for (int dots = release.starts_with("0.") ? 3 : 2; dots > 0 && end != std::string_view::npos; --dots)
    end = release.find('.', end + 1);
  return std::string(release.substr(0, end));
}

bool has_range(std::size_t release, const VersionsTold& range) noexcept {
  const Api* const api = find_api(range.api_key);
  const Versions own = api != nullptr ? support(*api, release).stable : Versions();
  // Kafka 4 advertises Produce from v0, although it supports it only from v3 (KAFKA-18659).
  return !own.empty() && own.hi == range.highest && (own.lo == range.lowest || range.api_key == api_key::produce);
}

/// APIs that the server leaves out do not count, since each listener has its own.
int differences(std::span<const VersionsTold> ranges, std::size_t release) noexcept {
  int count = 0;
  for (const VersionsTold& range : ranges) {
    if (has_range(release, range)) continue;
    const bool is_fixed = range.api_key == api_key::produce || range.api_key == api_key::fetch;
    if (is_fixed || ++count > most_differences) return most_differences + 1;
  }
  return count;
}

std::size_t oldest_with_produce(const ServerEvidence& evidence) noexcept {
  const auto range = std::ranges::find(evidence.ranges, api_key::produce, &VersionsTold::api_key);
  const std::int16_t version = range != evidence.ranges.end() ? range->highest : evidence.produce_version;
  std::size_t release = 0;
  while (release < current_release() && support(*find_api(api_key::produce), release).stable.hi < version) ++release;
  return release;
}

}  // namespace
}  // namespace server_releases

bool ServerRelease::is_at_least(std::string_view release) const noexcept {
  const std::optional<std::size_t> index = find_release(release);
  return index && oldest >= *index;
}

std::string ServerRelease::text() const {
  using server_releases::line_of;
  if (kind == Kind::unknown) return "an unknown server";
  if (kind == Kind::redpanda) return "Redpanda";
  if (kind == Kind::other) return "no release of Apache Kafka up to " + line_of(current_release());
  return "Kafka " + line_of(oldest) + (oldest == newest ? "" : " to " + line_of(newest));
}

ServerRelease identify_server(const ServerEvidence& evidence) noexcept {
  using Kind = ServerRelease::Kind;
  if (evidence.cluster_id.starts_with("redpanda.")) return {.kind = Kind::redpanda};
  ServerRelease result{.kind = evidence.ranges.empty() ? Kind::unknown : Kind::other,
                       .oldest = server_releases::oldest_with_produce(evidence),
                       .newest = current_release()};
  if (evidence.ranges.empty()) return result;
  int least = server_releases::most_differences + 1;
  for (std::size_t release = 0; release <= current_release(); ++release) {
    const int count = server_releases::differences(evidence.ranges, release);
    if (count < least) {
      least = count;
      result = {.kind = Kind::apache_kafka, .oldest = release};
    }
    if (count == least && result.kind == Kind::apache_kafka) result.newest = release;
  }
  return result;
}

}  // namespace kparse::model
