// SPDX-License-Identifier: MIT
// Collects what the Fetch requests of one connection say about the copies in their responses.
#pragma once

#include <algorithm>
#include <optional>

#include "kparse/connection.h"
#include "kparse/fetch_events.h"
#include "model/fate/fate_evidence.h"

namespace kparse::model {

/// Its functions may throw std::bad_alloc.
class FetchEvidence {
 public:
  void on_request(const FetchAsked& asked) {
    constexpr std::size_t most_partitions = 1'024;
    const bool joined_late = asked.kind == FetchAsked::Kind::incremental && asked.session == nullptr;
    if (named_.size() > 0 && (!joined_late || !asked.whole || named_.size() > most_partitions)) named_ = {};
    has_loss_ = !asked.whole || (joined_late && has_loss_);
    if (!joined_late || !asked.whole || asked.replica_id >= 0) return;
    for (const FetchTarget& target : asked.named) named_.put(target);
  }
  /// A request that the capture lacks may have moved any partition.
  void on_loss(Side from) noexcept {
    if (from == Side::server) return;
    named_ = {};
    has_loss_ = true;
  }
  void on_response(const FetchAnswered& answered) noexcept {
    request_read_ = answered.asked_known;
    follower_ = answered.replica_id >= 0;
  }

  /// For the current response. Nothing if its request could not be read far enough.
  [[nodiscard]] std::optional<bool> follower() const noexcept {
    return request_read_ || follower_ ? std::optional(follower_) : std::nullopt;
  }
  /// For a partition of the current response. See FateEvidence::fetch_offset.
  [[nodiscard]] std::int64_t fetch_offset(const PartitionFetched& fetched) const {
    if (fetched.asked_offset >= 0 || !request_read_) return fetched.asked_offset;
    return std::max<std::int64_t>(named_.offset(fetched.topic, fetched.partition), has_loss_ ? -1 : 0);
  }

 private:
  FetchSession named_;  ///< The known part of a session that began before the capture.
  bool request_read_ = false, follower_ = false, has_loss_ = false;
};

}  // namespace kparse::model
