// SPDX-License-Identifier: MIT
// The part of the model that finds a connection's broker where its address does not show it, as with host names, NAT
// or a proxy: only a partition's leader accepts its writes, and only a group's coordinator its requests.
#pragma once

#include <string>

#include "model/cluster/partitions.h"

namespace kparse::model {

class Routing final : public Part {
 public:
  explicit Routing(Model& model);

  /// The racks that consumers have named in their fetches.
  [[nodiscard]] const Slot<Client, std::string>& racks() const noexcept { return racks_; }

  [[nodiscard]] Wants wants() const noexcept override { return Wants::cluster | Wants::fetches | Wants::groups; }
  void on_fetch_asked(const FetchAsked& fetch) override;
  void on_coordinator(const CoordinatorTold& coordinator) override;
  void on_group_answer(const GroupCall& call, const GroupAnswer& answer) override;

 private:
  struct Coordinator {
    std::string group;
    std::int32_t broker = -1;
    std::int64_t seen_ns = 0;
  };

  void on_leader_seen(const LeaderSeen& seen);
  void on_appended(const Appended& appended);
  void on_fetched(const Fetched& fetched);
  void served(const Origin& origin, const Partition& partition);

  Connections& traffic_;
  Slot<Partition, std::int64_t> leader_seen_ns_;
  Slot<Client, Coordinator> coordinators_;  ///< The newest one that it has looked up.
  Slot<Partition, bool> moved_;             ///< Its former leader may still serve consumers (KIP-392).
  Slot<Client, std::string> racks_;
  PerConnection<bool> has_rack_;  ///< It may fetch from a follower.
};

}  // namespace kparse::model
