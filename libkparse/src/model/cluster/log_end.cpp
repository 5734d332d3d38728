// SPDX-License-Identifier: MIT
#include "model/cluster/log_end.h"

namespace kparse::model {

std::optional<LogEnd::Truncation> LogEnd::follow(const Origin& origin, const Exchange& request, std::int64_t before,
                                                 std::int64_t after, std::int64_t elected_ns) {
  constexpr int least_rises = 2;  // The offsets of a mock or a crafted capture often do not rise at all.
  constexpr std::int64_t catch_up_ns = 2'000'000'000;
  const bool write = after > before;
  if (before >= highest_.offset) {
    if (after > highest_.offset && rises_ < least_rises) ++rises_;
    if (drop_ && write && before > drop_->newest) mixed_ = true;
    highest_ = {after, origin.at};
    if (server_ != origin.server) server_ = origin.server;
    drop_.reset();
    return std::nullopt;
  }
  // Ignore a request from before the old end was seen, since responses on different connections overtake each other.
  if (rises_ < least_rises || mixed_ || origin.server == nullptr || request.first.time_ns <= highest_.at.time_ns)
    return std::nullopt;
  const bool one_cluster =
      server_ == origin.server || (server_ != nullptr && server_->cluster_known && origin.server->cluster_known);
  if (!drop_ || before < drop_->newest) {
    drop_ = std::make_unique<Drop>(Drop{{before, origin.at}, after});
    const bool overwrites_end = after >= highest_.offset && one_cluster && elected_ns > highest_.at.time_ns;
    if (!overwrites_end) return std::nullopt;
  }
  drop_->newest = after;
  // A lower high watermark must advance and stay low, since a new leader's or a follower's is behind for a moment.
  const SeenOffset to = drop_->to;
  if (!write && (before == to.offset || origin.at.time_ns - to.at.time_ns < catch_up_ns)) return std::nullopt;
  const Truncation found{highest_, to, one_cluster, server_ != origin.server};
  *this = {};
  highest_ = {after, origin.at};
  server_ = origin.server;
  return found;
}

}  // namespace kparse::model
