// SPDX-License-Identifier: MIT
// What Kafka guarantees about groups and transactions, across requests, and what it needs from clients for that.
//
// Some likely rows are absent, because real brokers break them. A KIP-848 member may heartbeat and commit with an older
// epoch, a partition may accept a fenced producer until it has a marker, and a share record's delivery count may repeat
// unless the record was released.
#pragma once

#include <array>

#include "checks/guarantees/guarantee.h"

namespace kparse::model::coordinator_guarantee {

using namespace excuse;

// clang-format off
inline constexpr Guarantee
    one_generation{"one-generation", "the members of a generation get the same leader and protocol, and the leader gets each of them "
                   "with the metadata that it sent", "GroupMetadataManager.completeClassicGroupJoin"},
    generation_order = Guarantee{"generation-order", "neither a member's epoch nor the generation of a group with members falls",
        "ClassicGroup.initNextGeneration, CurrentAssignmentBuilder.build"}.unless(loading),
    assignment{"assignment", "SyncGroup gives each member what the leader assigned to it", "GroupMetadataManager.setAndPropagateAssignment"},
    fenced_generation = Guarantee{"fenced-generation", "Heartbeat, SyncGroup and commits fail with an old generation, and with a generation or epoch "
        "that the member was not given", "ClassicGroup.validateOffsetCommit, GroupMetadataManager.validateSyncGroup, "
        "validateClassicGroupHeartbeat, throwIfConsumerGroupMemberEpochIsInvalid"}.unless(loading),
    fenced_member = Guarantee{"fenced-member", "they also fail for a member that has left, or was removed or replaced", "ClassicGroup.validateMember"}.unless(loading),
    one_owner = Guarantee{"one-owner", "a heartbeat assigns a partition or an active task only after its previous owner has given it up",
        "CurrentAssignmentBuilder.computeNextAssignment"}.unless(loading),
    subscribed_topics{"subscribed-topics", "a heartbeat assigns only topics to which the member has subscribed",
                      "CurrentAssignmentBuilder.subscribedTopicIds"},
    occupied_group = Guarantee{"occupied-group", "a group with members is not deleted, and accepts no OffsetCommit from outside",
        "ClassicGroup.validateDeleteGroup, validateOffsetCommit"}.unless(loading),
    described_group = Guarantee{"described-group", "ListGroups has each group with members, and the describe APIs have its protocol and its present "
        "members with their epochs and assignments", "GroupMetadataManager.listGroups, describeGroups, ConsumerGroup.asDescribedGroup"}.unless(hidden | loading),
    committed_offset = Guarantee{"committed-offset", "OffsetFetch returns the offset, metadata and leader epoch of the last accepted commit, and no "
        "offset that was refused or deleted", "OffsetMetadataManager.fetchOffsets, deleteOffsets, deleteAllOffsets"}.unless(other_client | hidden),
    transactional_offset = Guarantee{"transactional-offset", "OffsetFetch returns no offset of an open or aborted transaction, and with requireStable "
        "it fails while one is open", "OffsetMetadataManager.replayEndTransactionMarker, hasPendingTransactionalOffsets"}.unless(other_client),
    unique_producer{"unique-producer-id", "InitProducerId gives a producer id to one producer", "TransactionCoordinator.handleInitProducerId"},
    granted_epoch{"granted-epoch", "InitProducerId, and EndTxn from v5 on, raise the epoch of a transactional id, except for a retry",
                  "TransactionMetadata.prepareIncrementProducerEpoch, prepareAbortOrCommit"},
    fenced_producer{"fenced-producer", "AddPartitionsToTxn, AddOffsetsToTxn and EndTxn succeed only with the newest producer id and epoch",
                    "TransactionCoordinator.handleAddPartitionsToTransaction, endTransaction"},
    one_outcome{"one-outcome", "EndTxn does not both commit and abort a transaction", "TransactionCoordinator.endTransaction"},
    described_transaction = Guarantee{"described-transaction", "DescribeTransactions and ListTransactions have the producer, timeout, state and "
        "partitions that the coordinator has confirmed", "TransactionCoordinator.handleDescribeTransactions, handleListTransactions"}.unless(expired),
    share_settled = Guarantee{"share-settled", "ShareFetch does not deliver a record again that was accepted or rejected", "SharePartition.acquire"}.unless(other_client),
    delivery_count = Guarantee{"delivery-count", "a released record comes back with a higher delivery count", "SharePartition.acquire"}.unless(other_client),
    one_holder{"one-holder", "only the member that acquired a record last can acknowledge it",
               "SharePartition.validateAcknowledgementBatchMemberId"},
    claimed_partition{"claimed-partition", "a member's heartbeat claims only partitions that were assigned to it",
                      "KIP-848", false, {}, Guarantee::Kind::client},
    foreign_commit{"foreign-commit", "a member does not move the offset of a partition that another member owns",
                   "ConsumerRebalanceListener.onPartitionsRevoked", false, {}, Guarantee::Kind::client},
    commit_beyond_end{"commit-beyond-end", "a consumer commits no offset above the high watermark",
                      "KafkaConsumer.commitSync", false, {}, Guarantee::Kind::client},
    incomplete_transaction{"incomplete-transaction", "a producer commits a transaction only after all of its writes have succeeded",
                           "KafkaProducer.commitTransaction", false, {}, Guarantee::Kind::client},
    unadded_partition{"unadded-partition", "before Produce v12 and TxnOffsetCommit v5, a producer adds a partition or a group to its "
                      "transaction before it writes to it", "KIP-98, KIP-890", false, {}, Guarantee::Kind::client};

inline constexpr std::array all{
    one_generation, generation_order, assignment, fenced_generation, fenced_member, one_owner, subscribed_topics, occupied_group,
    described_group, committed_offset, transactional_offset, unique_producer, granted_epoch, fenced_producer, one_outcome,
    described_transaction, share_settled, delivery_count, one_holder, claimed_partition, foreign_commit, commit_beyond_end,
    incomplete_transaction, unadded_partition};
// clang-format on

}  // namespace kparse::model::coordinator_guarantee
