// SPDX-License-Identifier: MIT
// The part of the model that limits the replica ids for which listeners keep state.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "model/network/connections.h"

namespace kparse::model {

/// A client id on one host is one follower, or a few if brokers share a host. The limit is for each client, so that one
/// that makes ids up cannot take the room of real followers.
class Replicas final : public Part {
 public:
  explicit Replicas(Model& model) : ids_(model) { model.add_limit("replica ids of a client", quota_); }

  /// Ask before adding state for a replica id. False beyond the limit. A consumer's id of -1 is always admitted.
  [[nodiscard]] bool admit(const Client& client, std::int32_t replica_id) {
    if (replica_id < 0) return true;
    std::vector<std::int32_t>& known = ids_[client];
    if (std::ranges::find(known, replica_id) != known.end()) return true;
    if (!quota_.has_room(known.size())) return false;
    known.push_back(replica_id);
    return true;
  }

 private:
  Quota quota_{256};
  Slot<Client, std::vector<std::int32_t>> ids_;
};

}  // namespace kparse::model
