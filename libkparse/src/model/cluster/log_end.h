// SPDX-License-Identifier: MIT
// The furthest end that a log is known to have had, also under earlier leaders.
#pragma once

#include <memory>
#include <optional>

#include "model/cluster/partitions.h"

namespace kparse::model {

/// Follows either the acknowledged writes or the high watermarks of a partition. It needs only offsets, so it also
/// works on saved series.
class LogEnd {
 public:
  /// It takes two responses with lower offsets, to requests that were sent after the old end was seen. After an
  /// election, one is enough if its batch reaches that end again, since no second one can follow.
  struct Truncation {
    SeenOffset from, to;
    bool one_cluster;  ///< Otherwise these may be two logs of one name.
    bool other_server;
  };

  /// `before` and `after` are the ends around the current request. They are equal for a high watermark.
  /// `elected_ns` is when the partition last got a new leader epoch.
  std::optional<Truncation> follow(const Origin& origin, const Exchange& request, std::int64_t before,
                                   std::int64_t after, std::int64_t elected_ns = INT64_MIN);
  [[nodiscard]] const SeenOffset& highest() const noexcept { return highest_; }

 private:
  struct Drop {
    SeenOffset to;
    std::int64_t newest = 0;
  };

  SeenOffset highest_;
  Ref<Server> server_;  ///< The one that showed it.
  std::unique_ptr<Drop> drop_;
  std::uint8_t rises_ = 0;
  bool mixed_ = false;  ///< It went back and forth, as with two logs of one name.
};

}  // namespace kparse::model
