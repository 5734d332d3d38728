// SPDX-License-Identifier: MIT
// Redaction makes some compressed batches unreadable. Their records are counted, but their headers are unknown.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <numeric>
#include <string>

#include "analysis/report/headers/header_use.h"
#include "analysis/report/report.h"

namespace kparse::analysis::report {

/// How many of some records are filler. A summary has the exact number only for a whole topic.
struct Filler {
  std::uint64_t least = 0;
  std::uint64_t most = 0;
};

/// Divides each topic's filler records among its clients, as far as the counts allow.
class FillerRecords {
 public:
  explicit FillerRecords(const Report& report)
      : FillerRecords(report.data, report.topic_names, report.clusters, report.header_use) {}

  FillerRecords(const Traffic& traffic, const TopicNames& names, const TopicClusters& clusters, const HeaderUse& use) {
    if (traffic.seen.batches_redacted == 0) return;
    std::map<std::string, std::uint64_t> by_topic;
    // A filler record has no size.
    for (const auto& [key, row] : traffic.topics.by_key)
      by_topic[clusters.label_of(row.topic, names).shown()] +=
          row.records() - std::min<std::uint64_t>(row.records(), row.record_bytes.count());
    for (const auto& [name, topic] : use.topics) divide(topic, by_topic[name], use.has_all_clients);
  }

  [[nodiscard]] Filler of(const ClientUse& client) const {
    const auto found = by_client_.find(&client);
    return found != by_client_.end() ? found->second : Filler();
  }

  [[nodiscard]] Filler of(const TopicUse& topic, Copy copy) const {
    Filler sum;
    for (const ClientUse& client : topic.clients) {
      if (client.row.copy != copy) continue;
      sum.least += of(client).least;
      sum.most += of(client).most;
    }
    return sum;
  }

 private:
  /// The records that could be filler: those without headers, of a client that has compressed batches.
  static std::uint64_t candidates_of(const TopicClientRow& row) {
    const bool compresses = std::accumulate(row.codecs.begin() + 1, row.codecs.end(), std::uint64_t{0}) > 0;
    return compresses ? row.records - std::min(row.records, row.with_headers) : 0;
  }

  void divide(const TopicUse& topic, std::uint64_t filler, bool has_all_clients) {
    std::uint64_t candidates = 0;
    for (const ClientUse& client : topic.clients) candidates += candidates_of(client.row);
    // A client that a full table left out may have all of the filler.
    const std::uint64_t readable = candidates - (has_all_clients ? std::min(candidates, filler) : 0);
    for (const ClientUse& client : topic.clients) {
      const std::uint64_t own = candidates_of(client.row);
      by_client_[&client] = {.least = own - std::min(own, readable), .most = std::min(own, filler)};
    }
  }

  std::map<const ClientUse*, Filler> by_client_;
};

/// The share of `part` in the readable ones of `records`. It is a lower bound if their number is uncertain.
[[nodiscard]] std::string readable_share(std::uint64_t part, std::uint64_t records, Filler filler);

}  // namespace kparse::analysis::report
