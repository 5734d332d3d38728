// SPDX-License-Identifier: MIT
// What every Apache Kafka broker guarantees about one response. checks/guarantees has the guarantees across exchanges.
//
// Some likely rows are absent, because real brokers break them. Under ZooKeeper a topic may lack a partition, a
// leader may not be a replica during a reassignment, and a client may commit any offset, even a negative one.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

#include "checks/guarantees/guarantee.h"
#include "checks/lint/text/subject.h"

namespace kparse::lint {

using model::Guarantee;

namespace guarantee {

// clang-format off
inline constexpr Guarantee
    version_range{"version-range", "ApiVersions gives each API a range with 0 <= min <= max", "ApiKeys.toApiVersion"},
    repeated_api{"repeated-api", "ApiVersions lists an API once", "ApiVersionsResponse.filterApis"},
    repeated_broker{"repeated-broker", "Metadata lists a broker id once", "KRaftMetadataCache.getAliveBrokerNodes"},
    endpoint{"endpoint", "a broker in Metadata, or a coordinator without an error, has an id from 0 and a port from 1 to 65535",
             "KafkaApis.handleTopicMetadataRequest, handleFindCoordinatorRequest"},
    no_leader{"no-leader", "a partition without a leader has an error", "KRaftMetadataCache.partitionMetadata",
              false, "until the partition has elected a leader"},
    unlisted_leader{"unlisted-leader", "the leader of a partition without an error is among the brokers; one that was listed "
                    "earlier may be absent for 5 seconds, since Kafka reads the two lists separately",
                    "KRaftMetadataCache.partitionMetadata", false, "while that broker is down"},
    repeated_topic{"repeated-topic", "Metadata describes a topic once", "KRaftMetadataCache.getTopicMetadata",
                   false, "if the request repeats the topic"},
    empty_topic{"empty-topic", "a topic without an error has a partition", "KafkaApis.getTopicMetadata"},
    partition_numbers{"partition-numbers", "a topic's partition numbers are distinct and not negative, and from Metadata v13 "
                      "on, which requires KRaft, they start at 0 and have no gap", "ReplicationControlManager.createTopic"},
    missing_name{"missing-name", "Metadata has every requested topic, and FindCoordinator every requested key",
                 "KafkaApis.getTopicMetadata, handleFindCoordinatorRequestV4AndAbove", true},
    unrequested_name{"unrequested-name", "they have no other topic or key",
                     "KafkaApis.getTopicMetadata, handleFindCoordinatorRequestV4AndAbove", true},
    unrequested_partition{"unrequested-partition", "Produce, ListOffsets, OffsetCommit, OffsetFetch and a Fetch that is not "
                          "incremental have a partition at most as often as the request does",
                          "KafkaApis.handleProduceRequest, handleFetchRequest, handleListOffsetRequest, "
                          "handleOffsetCommitRequest, handleOffsetFetchRequest", true},
    base_offset{"base-offset", "from Produce v3 on, a write without an error has a base offset", "ReplicaManager.appendRecords"},
    no_watermark{"no-watermark", "a consumer's partition without an error has a high watermark", "Partition.readRecords",
                 false, "for a partition that it skips because the response is full"},
    low_watermark{"low-watermark", "a consumer's high watermark is above the records, and not below the last stable offset "
                  "or the log start; Kafka reads it first, so it may catch up in the next response", "Partition.readRecords"},
    batch_order{"batch-order", "a fetched batch with magic 2 begins after the previous one ends", "UnifiedLog.append"},
    partial_first_batch{"partial-first-batch", "from Fetch v3 on, the first batch of a response is whole; KP-BATCH-LEN reports "
                        "a wrong length, and KP-FETCH-TOO-SMALL a batch above the request's limit",
                        "ReplicaManager.readFromLog, KIP-74"},
    session_id{"session-id", "a Fetch that opens no session gets the session id of its request, or 0",
               "IncrementalFetchContext and SessionlessFetchContext.updateAndGenerateResponseData", true},
    no_offset{"no-offset", "from ListOffsets v1 on, the earliest and latest offsets are not negative without an error",
              "ReplicaManager.fetchOffset", true},
    member_id{"member-id", "a successful JoinGroup or ConsumerGroupHeartbeat gives a new member an id, and never changes one",
              "GroupMetadataManager.completeClassicGroupJoin, consumerGroupHeartbeat"},
    generation{"generation", "a successful JoinGroup has a generation, and ConsumerGroupHeartbeat never lowers a member's epoch",
               "GroupMetadataManager.completeClassicGroupJoin, throwIfConsumerGroupMemberEpochIsInvalid"},
    members{"members", "only the leader gets the members from JoinGroup, each once, and is among them",
            "GroupMetadataManager.completeClassicGroupJoin"},
    protocol{"protocol", "JoinGroup selects a protocol that the member offered, and it and SyncGroup keep the request's "
             "protocol type and name", "ClassicGroup.selectProtocol, GroupMetadataManager.validateSyncGroup", true},
    heartbeat_interval{"heartbeat-interval", "a successful ConsumerGroupHeartbeat gives a member that stays a positive interval",
                       "GroupMetadataManager.consumerGroupHeartbeat", true};

inline constexpr std::array all{
    version_range, repeated_api, repeated_broker, endpoint, no_leader, unlisted_leader, repeated_topic, empty_topic,
    partition_numbers, missing_name, unrequested_name, unrequested_partition, base_offset, no_watermark, low_watermark,
    batch_order, partial_first_batch, session_id, no_offset, member_id, generation, members, protocol, heartbeat_interval};
// clang-format on

}  // namespace guarantee

/// `clause` continues "The response ...", and has no full stop.
using ReportBreach = std::function<void(const Guarantee&, const About&, const std::string& clause)>;

/// The parts as one text. Text from a capture must be Quoted.
template <class... Parts>
[[nodiscard, gnu::cold, gnu::noinline]] std::string clause(const Parts&... parts) {
  Text text;
  (text << ... << parts);
  return std::move(text).take();
}

}  // namespace kparse::lint
