// SPDX-License-Identifier: MIT
// The evidence on why a batch is not compressed: what it would gain, and what its client does for this server.
#pragma once

#include <algorithm>
#include <array>
#include <charconv>
#include <string>

#include "checks/lint/engine/rule.h"
#include "checks/lint/text/settings.h"
#include "kparse/api_key.h"
#include "kparse/compress.h"

namespace kparse::lint {

class CompressionTrial {
 public:
  /// One batch in so many is tried in a long series: trying each would cost several times the rest of lint.
  static constexpr std::uint64_t every = 64;
  [[nodiscard]] static constexpr bool is_due(std::uint64_t batch) noexcept {
    return batch < every || batch % every == 0;
  }

  /// By what factor zstd shrinks these records.
  double ratio_of(Bytes payload) {
    constexpr std::size_t most_tried = 256U << 10;  // The beginning of a batch is like the rest.
    const Bytes part = payload.first(std::min(payload.size(), most_tried));
    packed_.clear();
    const Error error = compress(Codec::zstd, part, scratch_, packed_);
    throw_if_no_memory(error);
    if (error || packed_.size() == 0) return 0;
    return static_cast<double>(part.size()) / static_cast<double>(packed_.size());
  }

 private:
  Scratch scratch_;
  Writer packed_;
};

/// Whether this client's librdkafka may be older than 2.11.1, which first accepts a newer version of an API in place of
/// the one that introduced a codec.
[[nodiscard]] inline bool may_need_exact_versions(const Conn& c) {
  constexpr std::string_view marker = "rdkafka-";  // Bindings write "2.3.0-rdkafka-2.3.0".
  std::string_view version = c.software_version;
  if (const std::size_t at = version.rfind(marker); at != std::string_view::npos)
    version.remove_prefix(at + marker.size());
  if (version.starts_with('v')) version.remove_prefix(1);
  std::array<int, 3> release = {};
  for (int& number : release) {
    const char* const end = std::from_chars(version.data(), version.data() + version.size(), number).ptr;
    version.remove_prefix(std::min(static_cast<std::size_t>(end - version.data()) + 1, version.size()));
  }
  return release < std::array{2, 11, 1};
}

/// A clause on the codecs that this client's library does not use with its server's versions, or "".
[[nodiscard]] inline std::string skipped_codecs(const Conn& c, const Cluster& cluster) {
  const Cluster::Advertised* const produce = cluster.advertised(c.server(), api_key::produce);
  if (produce == nullptr || library_of(c.software, c.client_id) != Library::librdkafka) return {};
  const Cluster::Advertised* const fetch = cluster.advertised(c.server(), api_key::fetch);
  const Cluster::Advertised* const coordinator = cluster.advertised(c.server(), api_key::find_coordinator);
  const bool exact = may_need_exact_versions(c);
  std::string text;
  const auto add = [&text](const std::string& clause) { text += (text.empty() ? "" : "; ") + clause; };
  const auto add_floor = [&](const std::string& codecs, const char* api, int lowest) {
    add("librdkafka before 2.11.1 skips " + codecs + ", because the server's lowest " + api + " version is " +
        std::to_string(lowest));
  };
  constexpr int zstd_produce = 7, zstd_fetch = 10;
  if (exact && produce->lowest > 0)
    add_floor(produce->lowest > zstd_produce ? "every codec" : "gzip, snappy and lz4", "Produce", produce->lowest);
  else if (coordinator == nullptr)
    add("librdkafka skips lz4, because the server does not offer FindCoordinator");
  else if (exact && coordinator->lowest > 0)
    add_floor("lz4", "FindCoordinator", coordinator->lowest);
  if (produce->highest < zstd_produce || fetch == nullptr || fetch->highest < zstd_fetch)
    add("librdkafka skips zstd, because the server does not offer both Produce v7 and Fetch v10");
  else if (exact && fetch->lowest > zstd_fetch)
    add_floor("zstd", "Fetch", fetch->lowest);
  return text;
}

}  // namespace kparse::lint
