// SPDX-License-Identifier: MIT
// What a line of `kparse frames` takes from earlier messages: the client of a response, and the offsets of a Fetch.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/frames/frame_info.h"
#include "kparse/cluster.h"
#include "kparse/events.h"
#include "stream/frame/connection_map.h"

namespace kparse::analysis {

struct FetchPosition {
  std::string topic;  ///< Its name, or else its id as Kafka prints it.
  std::int32_t partition = -1;
  std::int64_t offset = -1;  ///< That the client asked for; -1 if it is not known.
  std::int64_t high_watermark = -1;
};

/// Of the current message.
struct FrameDetails {
  std::string_view request_client_id;  ///< Of a response.
  std::string_view info;               ///< See FrameInfo. Each item follows " · ".
  bool name_inferred = false;          ///< One of its topic ids has a name that no message stated.

  /// The first partitions that a Fetch request names, or else those of its session. For a response, the first that is
  /// behind its high watermark, or else the first.
  std::array<FetchPosition, 3> positions;
  std::size_t listed = 0;
  std::uint64_t partitions = 0;  ///< Of which `positions` has the first.
  bool incremental = false;
  bool unchanged = false;  ///< An incremental request neither names nor removes a partition.
  /// A Fetch response can be behind and have no records. For a read_committed consumer, an open transaction can be the
  /// reason.
  bool behind = false;       ///< The response's position is below its high watermark.
  bool has_records = false;  ///< In any partition of the response.

  /// Both are known only for a single partition.
  [[nodiscard]] std::optional<std::int64_t> fetch_offset() const noexcept { return single(positions[0].offset); }
  [[nodiscard]] std::optional<std::int64_t> high_watermark() const noexcept {
    return single(positions[0].high_watermark);
  }

 private:
  [[nodiscard]] std::optional<std::int64_t> single(std::int64_t value) const noexcept {
    return partitions == 1 && value >= 0 ? std::optional(value) : std::nullopt;
  }
};

/// It must get each event before the listing does, and also those that a filter hides from the listing.
class DetailTracker final : public Observer {
 public:
  /// `info` may be null, and must otherwise outlive this object.
  DetailTracker(const Cluster& cluster, FrameInfo* info) noexcept : cluster_(cluster), info_(info) {}

  [[nodiscard]] const FrameDetails& details() const noexcept { return details_; }

  [[nodiscard]] Wants wants() const noexcept override { return Wants::fetches; }
  void begin_request(const ConversationInfo& connection, const Request& request) override;
  void begin_response(const ConversationInfo& connection, const Response& response) override;
  void on_partition(const PartitionSeen& seen) override { check_name(seen.topic); }
  void on_fetch_asked(const FetchAsked& fetch) override;
  void on_partition_fetched(const PartitionFetched& fetched) override;
  void on_close(const ConversationInfo& connection, Stamp /*at*/) override {
    client_ids_.erase(connection);
    if (info_ != nullptr) info_->close(connection);
  }

 private:
  /// A proxy may send the requests of several clients over one connection.
  struct ClientId {
    std::uint64_t first_serial;
    std::string id;
  };

  void clear() noexcept;
  void check_name(const TopicRef& topic);
  void set(FetchPosition& position, const FetchTarget& target);

  const Cluster& cluster_;
  FrameInfo* info_;
  ConnectionMap<std::vector<ClientId>> client_ids_;
  std::set<std::array<std::uint8_t, 16>> inferred_ids_;  ///< Those of ClusterState::inferred.
  FrameDetails details_;
};

}  // namespace kparse::analysis
