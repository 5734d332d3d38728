// SPDX-License-Identifier: MIT
// What Kafka guarantees about a partition's log, across requests.
#pragma once

#include <array>

#include "checks/guarantees/guarantee.h"

namespace kparse::model::log_guarantee {

// clang-format off
inline constexpr Guarantee
    append_order{"append-order", "Produce gives a new batch offsets above all that were acknowledged or readable before", "UnifiedLog.append"},
    visible_write{"visible-write", "the leader's high watermark, in Fetch and ListOffsets, covers each write that it has acknowledged with acks=-1",
                  "Partition.checkEnoughReplicasReachOffset"},
    watermark_order{"watermark-order", "a broker's high watermark does not fall within a leader epoch", "UnifiedLog.maybeIncrementHighWatermark"},
    stable_order{"stable-order", "neither does its last stable offset, which is above all that read_committed consumers were sent",
                 "UnifiedLog.lastStableOffset, read"},
    start_order{"start-order", "neither does its log start offset, which DeleteRecords raises, and below which Fetch returns nothing",
                "UnifiedLog.maybeIncrementLogStartOffset, Partition.deleteRecordsOnLeader"},
    in_range{"in-range", "an offset from the log start to the high watermark is not out of range", "LocalLog.read"},
    same_records{"same-records", "an offset always has the same key, value, headers, timestamp and producer in Fetch and ShareFetch, "
                 "and they are those that Produce acknowledged there", "LogValidator.validateMessagesAndAssignOffsets"},
    no_holes{"no-holes", "Fetch skips no record, unless compaction can have removed it", "LogSegment.read, Cleaner.shouldRetainRecord"},
    rejected_write{"rejected-write", "a batch that Produce has rejected as invalid, too large or not authorized is not in the log",
                   "UnifiedLog.analyzeAndValidateRecords, analyzeAndValidateProducerState"},
    stored_once{"stored-once", "an idempotent producer's batch is stored once, and a retry gets the same offset",
                "ProducerStateEntry.findDuplicateBatch"},
    sequence_order{"sequence-order", "a producer's sequence numbers are in the log in order and without gaps, and the next one is not "
                   "out of order", "ProducerAppendInfo.checkSequence"},
    producer_epoch{"producer-epoch-order", "a producer's epoch never falls within a log", "ProducerAppendInfo.checkProducerEpoch"},
    described_producer{"described-producer", "DescribeProducers is not behind an acknowledged batch", "UnifiedLog.activeProducers"},
    open_transaction{"open-transaction", "neither the last stable offset nor a read_committed Fetch passes an open transaction",
                     "ProducerStateManager.firstUnstableOffset"},
    stable_offset{"stable-offset", "a last stable offset below the high watermark is the log start, or the start of an open transaction",
                  "UnifiedLog.maybeIncrementFirstUnstableOffset", false, "until it has applied the newest batches"},
    aborted_list{"aborted-list", "a read_committed Fetch lists each aborted transaction whose records it has, and no committed one",
                 "LocalLog.addAbortedTransactions"},
    marker{"marker", "a transaction's marker has the outcome that EndTxn confirmed", "TransactionMarkerChannelManager.addTxnMarkersToSend"},
    progress{"progress", "a Fetch below the readable end gets records of some partition, unless it is throttled or reads remote storage",
             "ReplicaManager.readFromLog, CachedPartition.maybeUpdateResponseData", false, "when it lacks the time to read"},
    time_lookup{"time-lookup", "ListOffsets finds the first record at or after a time, and the highest timestamp",
                "UnifiedLog.fetchOffsetByTimestamp"},
    epoch_order{"leader-epoch-order", "the leader epochs of batches never change or fall, and OffsetForLeaderEpoch agrees with them, for the requested epoch or an earlier one",
                "LeaderEpochFileCache.assign, endOffsetFor"},
    one_leader{"one-leader", "a leader epoch has one leader", "PartitionRegistration.merge", false, "while the partition has no leader"},
    durable_write{"durable-write", "acknowledged and readable records outlast a restart or a change of leader",
                  "Design: Replication; KIP-101, KIP-207", false, {}, Guarantee::Kind::loss},
    retry_once{"retry-once", "a producer retries a batch that may be stored only with the same producer id, epoch and sequence",
               "Design: Message Delivery Semantics; KIP-360", false, {}, Guarantee::Kind::duplicate},
    retry_order{"retry-order", "a producer's retry is not stored behind its later batches",
                "Producer configs: max.in.flight.requests.per.connection", false, {}, Guarantee::Kind::client};

inline constexpr std::array all{
    append_order, visible_write, watermark_order, stable_order, start_order, in_range, same_records, no_holes, rejected_write,
    stored_once, sequence_order, producer_epoch, described_producer, open_transaction, stable_offset, aborted_list, marker,
    progress, time_lookup, epoch_order, one_leader, durable_write, retry_once, retry_order};
// clang-format on

}  // namespace kparse::model::log_guarantee
