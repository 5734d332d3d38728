// SPDX-License-Identifier: MIT
#include "analysis/incidents/common_reasons.h"

namespace kparse::analysis::incidents {
namespace {

struct ReasonRow {
  std::string_view cause, reason, check;
};

/// A cause has at most three rows.
constexpr ReasonRow reason_rows[] = {
    {"authentication-failed", "The credentials or the SASL mechanism are wrong.",
     "Look for the failed login in the broker's log."},
    {"authentication-failed", "A proxy or a stopping broker closes the connection.", "Log in to the broker directly."},
    {"broker-down", "The broker's process ends or restarts.",
     "See its log, the kernel's log and the deployment history."},
    {"broker-down", "A firewall or a failed link is in the way.",
     "Connect from the broker's own host, and from another."},
    {"broker-down", "The address leads to the wrong machine or port.",
     "Compare it with advertised.listeners, DNS and ARP."},
    {"broker-stall", "Its process is paused.", "See its GC log, CPU throttling and swapping."},
    {"broker-stall", "Its disk blocks.", "See the disk's latency."},
    {"broker-stall", "A proxy holds them up.", "Compare with the broker's own request times."},
    {"connections-rejected", "The client and the listener differ in their security settings.",
     "Compare security.protocol and the certificates."},
    {"connections-rejected", "The broker refuses a request, or more connections.",
     "Look for the closed connections in its log."},
    {"connections-rejected", "A proxy or a firewall ends the connections.", "Connect to the broker directly."},
    {"consumer-lag", "Processing is slower than the writes.", "Measure the application's time for each record."},
    {"consumer-lag", "Producers write a burst.", "Compare the topic's rate with an earlier one."},
    {"consumer-lag", "Each Fetch brings too little, or takes too long.",
     "See the sizes and times of the responses (kparse frames)."},
    {"consumer-stopped", "The application is stuck, paused or fails on a record.",
     "Take a thread dump, and look for exceptions."},
    {"consumer-stopped", "Its process ends or is frozen.", "See its uptime and the kernel's log."},
    {"consumer-stopped", "It cannot reach a leader or its coordinator.", "Look for connection errors in its log."},
    {"controller-failover", "The controller is restarted.", "See its uptime and the deployment history."},
    {"controller-failover", "It loses contact with the other voters.",
     "Look for fetch timeouts in the controllers' logs."},
    {"hot-partition", "One key dominates.", "Count the keys of the partition's records."},
    {"hot-partition", "The partitioner prefers that partition.", "See the producer's partitioner and its settings."},
    {"mtu-black-hole", "A link or tunnel has a lower MTU, and ICMP is blocked.",
     "Ping with large packets that must not be fragmented."},
    {"not-enough-replicas", "Replicas are out of sync.", "Run kafka-topics.sh --describe --under-min-isr-partitions."},
    {"not-enough-replicas", "The transaction coordinator is unavailable.",
     "Read the error message in the response (kparse dump)."},
    {"open-transaction", "The producer is stuck, or ends without closing.", "See its uptime, and take a thread dump."},
    {"open-transaction", "It cannot reach its coordinator.", "Look for connection errors in its log."},
    {"open-transaction", "Its transactions are long by design.", "See how often the application commits."},
    {"packet-loss", "A link or an interface is faulty or full.",
     "See the counters of errors and drops along the path."},
    {"packet-loss", "A firewall or traffic shaping drops packets.", "See the counters of its rules."},
    {"rebalance-storm", "A member crashes or is restarted.", "See its uptime and its exceptions."},
    {"rebalance-storm", "It takes too long between polls.", "Look for a poll timeout in its log."},
    {"rebalance-storm", "Its heartbeats do not arrive in time.", "Look for expired sessions in the coordinator's log."},
    {"records-lost", "A replica without the records becomes the leader.",
     "Look for the election in the controller's log."},
    {"records-lost", "The topic is deleted and created again.", "Look for that in the controller's log."},
    {"records-lost", "The consumer is moved, or starts at the end.",
     "Look for seek(), an offset reset and auto.offset.reset."},
    {"request-storm", "The application creates a client for each use.",
     "Count the client's start-up messages in its log."},
    {"request-storm", "It polls or retries without a pause.", "See its settings for waits and backoff."},
    {"requests-refused", "A broker that is needed is down or still starting.", "Run kafka-topics.sh --describe."},
    {"requests-refused", "Leaders or coordinators keep moving.", "Look for elections in the controller's log."},
    {"requests-refused", "The requests reach the wrong broker.", "Compare their address with advertised.listeners."},
    {"slow-network", "A link is full, or its traffic is shaped.", "See its utilisation and its queues."},
    {"slow-network", "The route is long.", "Compare ping and traceroute with earlier results."},
    {"slow-replication", "A follower's disk, CPU or network is slow.", "Compare the followers' lag and disk latency."},
    {"slow-replication", "A follower is paused or cut off.", "See the in-sync replicas (kafka-topics.sh --describe)."},
    {"slow-replication", "A replication quota applies.",
     "Run kafka-reassign-partitions.sh --list, and see the throttled rates."},
    {"slow-requests", "The broker is overloaded, or its disk is slow.", "See its RequestQueueTimeMs and LocalTimeMs."},
    {"slow-requests", "Requests wait for followers, group members or the controller.",
     "See the broker's RemoteTimeMs."},
    {"slow-requests", "The network or a socket buffer limits the transfer.",
     "Compare the broker's TotalTimeMs with these times."},
    {"transactions-aborted", "The application aborts after an error.", "Look for an exception before each abort."},
    {"transactions-aborted", "The transactions time out.", "Look for their rollback in the coordinator's log."},
    {"unreachable", "A firewall or a missing route is in the way.", "Connect to that address from both sides of it."},
    {"unreachable", "The host or its broker is down.", "See their uptime."},
    {"unreachable", "The advertised address is wrong for this client.",
     "Resolve advertised.listeners on the client's host."},
};

}  // namespace

std::vector<CommonReason> common_reasons_for(std::string_view cause) {
  std::vector<CommonReason> reasons;
  for (const ReasonRow& row : reason_rows)
    if (row.cause == cause) reasons.push_back({std::string(row.reason), std::string(row.check)});
  return reasons;
}

}  // namespace kparse::analysis::incidents
