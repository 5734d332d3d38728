// SPDX-License-Identifier: MIT
// Requests that nobody but brokers and controllers send.
#pragma once

#include "kparse/api_key.h"
#include "kparse/connection.h"

namespace kparse {

/// By the header alone: a follower's Fetch shows in its body (FetchAsked::replica_id).
[[nodiscard]] inline bool between_brokers(const Request& r) noexcept {
  switch (r.api_key) {
    case api_key::add_partitions_to_txn:  // for brokers from version 4 on (KIP-890), yet some clients send that
      return r.client_id.starts_with("AddPartitionsManager-");
    case api_key::write_txn_markers:  // admin clients abort transactions with it (KIP-664)
      return r.client_id.ends_with("-txn-marker-sender");
    case api_key::leader_and_isr:
    case api_key::stop_replica:
    case api_key::update_metadata:
    case api_key::controlled_shutdown:
    case api_key::vote:
    case api_key::begin_quorum_epoch:
    case api_key::end_quorum_epoch:
    case api_key::alter_partition:
    case api_key::envelope:
    case api_key::fetch_snapshot:
    case api_key::broker_registration:
    case api_key::broker_heartbeat:
    case api_key::allocate_producer_ids:
    case api_key::controller_registration:
    case api_key::assign_replicas_to_dirs:
    case api_key::update_raft_voter:
    case api_key::initialize_share_group_state:
    case api_key::read_share_group_state:
    case api_key::write_share_group_state:
    case api_key::delete_share_group_state:
    case api_key::read_share_group_state_summary:
      return true;
    default:
      return false;
  }
}

}  // namespace kparse
