// SPDX-License-Identifier: MIT
// The part of the model that knows where an open transaction keeps the last stable offset below the high watermark.
#pragma once

#include <array>
#include <vector>

#include "model/cluster/partitions.h"

namespace kparse::model {

class Holds;

/// One last stable offset of a partition, through all listeners and leaders that show it. Only the server that showed
/// it last ends it for good: another may be ahead of a follower, or in a cluster that the capture does not tell apart.
struct Hold : Entity {
  static Registry& registry(Model& model);
  enum class State : std::uint8_t {
    held,
    unknown,   ///< Its server has returned an error, so the partition may have moved out of the capture.
    released,  ///< A response has shown another offset.
  };

  Ref<Partition> partition;
  Ref<Server> server;
  State state = State::held;
  bool begin_seen = false;  ///< False if it may have begun before the capture.
  std::int64_t offset = -1, high_watermark = -1;
  std::int64_t most = 0;  ///< Of the records behind it.
  Stamp first, since;     ///< Where the first response that showed it begins and ends.
  Stamp shown;            ///< The newest one.
  Stamp until;            ///< When it left State::held. After a time without evidence, when that time began.
  std::array<std::uint64_t, 4> shown_on{};  ///< The newest connections that have shown it, as their number plus 1.
};

/// A Fetch response has shown it.
struct HoldSeen {
  using Source = Holds;
  const Hold& hold;
};

/// Its last record, whatever refers to it. Those that remain in Holds::all() may also have been released.
struct HoldEnded {
  using Source = Holds;
  const Hold& hold;
};

class Holds final : public Part, public Channels<HoldSeen, HoldEnded> {
 public:
  explicit Holds(Model& model);

  [[nodiscard]] const Pool<Hold>& all() const noexcept { return holds_; }
  /// Null if there is none.
  [[nodiscard]] const Hold* find(const Partition& partition, std::int64_t offset) const noexcept;

  [[nodiscard]] Wants wants() const noexcept override { return Wants::fetches; }
  void expire(std::int64_t before_ns) override;
  void on_gap(const ConversationInfo& c, const Gap& gap) override;

 private:
  friend Hold;
  struct OfPartition {
    std::vector<Hold*> holds;
    SeenOffset ended;  ///< The newest hold that has ended.
  };

  /// A connection that has shown a hold.
  struct Fetcher {
    Stamp responded;                  ///< Where its newest Fetch response begins.
    std::int64_t lost_ns = never_ns;  ///< When it last lacked bytes.
  };

  void on_fetched(const Fetched& fetched);
  void on_responded(const Responded& response);
  /// For a hold that the current response ends.
  [[nodiscard]] Stamp end_of(const Hold& hold) const;
  /// Applies a response to the holds that it does not show. False if it is older than what is known.
  bool release(OfPartition& known, const Fetched& fetched);
  void show(OfPartition& known, const Fetched& fetched);
  void join(const PartitionsJoined& partitions);

  const Connections& traffic_;
  Pool<Hold> holds_;
  Slot<Partition, OfPartition> by_partition_;
  PerConnection<Fetcher> fetchers_;
  Quota server_quota_{64};
};

}  // namespace kparse::model
