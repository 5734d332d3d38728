// SPDX-License-Identifier: MIT
// What Kafka guarantees about a partition's log, across requests.
#pragma once

#include <array>

#include "checks/guarantees/guarantee.h"

namespace kparse::model::log_guarantee {

using namespace excuse;

// clang-format off
inline constexpr Guarantee
    append_order = Guarantee{"append-order", "Produce gives a new batch offsets above all that were acknowledged or readable before", "UnifiedLog.append"}.unless(recreated),
    visible_write = Guarantee{"visible-write", "the leader's high watermark, in Fetch and ListOffsets, covers each write that it has acknowledged with acks=-1",
        "Partition.checkEnoughReplicasReachOffset"}.unless(recreated | reelected),
    watermark_order = Guarantee{"watermark-order", "a broker's high watermark does not fall within a leader epoch", "UnifiedLog.maybeIncrementHighWatermark"}.unless(recreated | reelected),
    stable_order = Guarantee{"stable-order", "neither does its last stable offset, which is above all that read_committed consumers were sent",
        "UnifiedLog.lastStableOffset, read"}.unless(recreated | reelected | raced),
    start_order = Guarantee{"start-order", "neither does its log start offset, which DeleteRecords raises, and below which Fetch returns nothing",
        "UnifiedLog.maybeIncrementLogStartOffset, Partition.deleteRecordsOnLeader"}.unless(recreated | reelected),
    in_range = Guarantee{"in-range", "an offset from the log start to the high watermark is not out of range", "LocalLog.read"}.unless(recreated),
    same_records = Guarantee{"same-records", "an offset always has the same key, value, headers, timestamp and producer in Fetch and ShareFetch, "
        "and they are those that Produce acknowledged there", "LogValidator.validateMessagesAndAssignOffsets"}.unless(recreated),
    no_holes = Guarantee{"no-holes", "Fetch skips no record whose key has not come again", "LogSegment.read, Cleaner.shouldRetainRecord"}.unless(recreated | cleaned),
    rejected_write{"rejected-write", "a batch that Produce has rejected as invalid, too large or not authorized is not in the log",
                   "UnifiedLog.analyzeAndValidateRecords, analyzeAndValidateProducerState"},
    stored_once = Guarantee{"stored-once", "an idempotent producer's batch is stored once, and a retry gets the same offset",
        "ProducerStateEntry.findDuplicateBatch"}.unless(recreated | expired),
    sequence_order = Guarantee{"sequence-order", "a producer's sequence numbers are in the log in order and without gaps, and the next one is not "
        "out of order", "ProducerAppendInfo.checkSequence"}.unless(recreated | expired),
    producer_epoch = Guarantee{"producer-epoch-order", "a producer's epoch never falls within a log", "ProducerAppendInfo.checkProducerEpoch"}.unless(recreated | expired),
    described_producer = Guarantee{"described-producer", "DescribeProducers is not behind an acknowledged batch", "UnifiedLog.activeProducers"}.unless(expired),
    open_transaction = Guarantee{"open-transaction", "neither the last stable offset nor a read_committed Fetch passes an open transaction",
        "ProducerStateManager.firstUnstableOffset"}.unless(recreated | forced_abort | raced),
    stable_offset = Guarantee{"stable-offset", "a last stable offset below the high watermark is the log start, or the start of an open transaction",
        "UnifiedLog.maybeIncrementFirstUnstableOffset", false, "until it has applied the newest batches"}.unless(recreated | cleaned),
    aborted_list = Guarantee{"aborted-list", "a read_committed Fetch lists each aborted transaction whose records it has, and no committed one",
        "LocalLog.addAbortedTransactions"}.unless(recreated | forced_abort),
    marker = Guarantee{"marker", "a transaction's marker has the outcome that EndTxn confirmed", "TransactionMarkerChannelManager.addTxnMarkersToSend"}.unless(forced_abort),
    progress = Guarantee{"progress", "a Fetch below the readable end gets records of some partition, unless it is throttled",
        "ReplicaManager.readFromLog, CachedPartition.maybeUpdateResponseData", false, "when it lacks the time to read"}.unless(remote),
    time_lookup = Guarantee{"time-lookup", "ListOffsets finds the first record at or after a time, and the highest timestamp",
        "UnifiedLog.fetchOffsetByTimestamp"}.unless(recreated | cleaned | remote),
    epoch_order = Guarantee{"leader-epoch-order", "the leader epochs of batches never change or fall, and OffsetForLeaderEpoch agrees with them, for the requested epoch or an earlier one",
        "LeaderEpochFileCache.assign, endOffsetFor"}.unless(recreated | cleaned),
    one_leader = Guarantee{"one-leader", "a leader epoch has one leader", "PartitionRegistration.merge", false, "while the broker knows no leader"}.unless(diskless),
    durable_write = Guarantee{"durable-write", "acknowledged and readable records outlast a restart or a change of leader",
        "Design: Replication; KIP-101, KIP-207", false, {}, Guarantee::Kind::loss}.unless(recreated | cleaned),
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
