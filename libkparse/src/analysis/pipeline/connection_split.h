// SPDX-License-Identifier: MIT
// Decides which connections belong to this one of several runs. See Split.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "capture/net/segment.h"
#include "kparse/analysis/options.h"
#include "kparse/analysis/run_stats.h"

namespace kparse::analysis {

/// Why the split is invalid, or "".
[[nodiscard]] std::string wrong_with(const Split& split);

/// Every run must come to the same decision, whichever packets it has. So only addresses and ports count, and the
/// server is the end with a Kafka port, or else with the lower one. A wrong guess still gives a connection one owner.
class ConnectionSplit {
 public:
  /// `options` must outlive this object.
  explicit ConnectionSplit(const PipelineOptions& options);

  /// Ask once for each connection, with the addresses of its first packet, so that its NAT copies stay with it.
  [[nodiscard]] bool in_shard(const capture::Endpoint& a, const capture::Endpoint& b) const noexcept;
  [[nodiscard]] bool by_host() const noexcept { return !others_.empty(); }
  /// False if the segment belongs to another host's run.
  [[nodiscard]] bool keeps(const capture::Segment& segment);
  /// Counts the segments that were not kept as copies, and fills RunStats::shared.
  void add_to(RunStats& stats) const;

 private:
  using Volumes = std::map<std::pair<capture::Endpoint, capture::Endpoint>, std::uint64_t>;
  /// A segment with payload, to recognise the copy that NAT makes of it in the same capture.
  struct Recent {
    std::tuple<std::uint32_t, std::uint32_t, std::uint32_t> numbers;  ///< Sequence, acknowledgement and length.
    capture::Endpoint source, destination;
    std::uint64_t* counted_as_left = nullptr;
  };

  /// `volumes` is null if no other host is concerned.
  void count(Volumes* volumes, const Volumes::key_type& ends, const capture::Segment& segment);

  const PipelineOptions& options_;
  std::set<capture::Endpoint> own_, others_;  ///< With port 0.
  Volumes left_, kept_, foreign_;
  std::array<Recent, 8> recent_{};
  std::size_t counted_ = 0;
  std::uint64_t packets_left_ = 0, left_out_ = 0;
};

}  // namespace kparse::analysis
