// SPDX-License-Identifier: MIT
// Requests that nobody but brokers and controllers send.
#pragma once

#include "kparse/tracker.h"

namespace kparse {

/// By the header alone: a follower's Fetch shows in its body (FetchAsked::replica_id).
[[nodiscard]] inline bool between_brokers(const Request& r) noexcept {
  switch (r.api_key) {
    case 24:  // AddPartitionsToTxn: for brokers from version 4 on (KIP-890), yet some clients send that
      return r.client_id.starts_with("AddPartitionsManager-");
    case 27:  // WriteTxnMarkers: admin clients abort transactions with it (KIP-664)
      return r.client_id.ends_with("-txn-marker-sender");
    case 4:   // LeaderAndIsr
    case 5:   // StopReplica
    case 6:   // UpdateMetadata
    case 7:   // ControlledShutdown
    case 52:  // Vote
    case 53:  // BeginQuorumEpoch
    case 54:  // EndQuorumEpoch
    case 56:  // AlterPartition
    case 58:  // Envelope
    case 59:  // FetchSnapshot
    case 62:  // BrokerRegistration
    case 63:  // BrokerHeartbeat
    case 67:  // AllocateProducerIds
    case 70:  // ControllerRegistration
    case 73:  // AssignReplicasToDirs
    case 82:  // UpdateRaftVoter
    case 83:  // InitializeShareGroupState
    case 84:  // ReadShareGroupState
    case 85:  // WriteShareGroupState
    case 86:  // DeleteShareGroupState
    case 87:  // ReadShareGroupStateSummary
      return true;
    default:
      return false;
  }
}

}  // namespace kparse
