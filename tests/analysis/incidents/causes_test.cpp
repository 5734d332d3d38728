// SPDX-License-Identifier: MIT
// One situation for each row of the table of causes, and what a proof changes.
#include "analysis/incidents/causes.h"

#include <gtest/gtest.h>

#include "analysis/incidents/culprits.h"

namespace kparse::analysis::incidents {
namespace {

using enum Fault;

struct Situation {
  const char* what;
  Fault cause, effect;
  bool listed = false;
};

const Situation situations[] = {
    {"a rejected login has an error code", failed_logins, rejections},
    {"a fenced producer gets two error codes", fenced, fenced},
    {"a stopped consumer lags", stopped_consumer, lag},
    {"a group waits for a dead member", stopped_consumer, long_waits},
    {"members do not fetch while they rebalance", rebalance_storm, stopped_consumer},
    {"a member that was removed starts at its last commit", slow_polls, repeats},
    {"a poison record restarts its consumer", repeats, rebalance_storm},
    {"a quota holds a consumer back", throttled, old_lag},
    {"a rejected client connects again", failed_logins, failed_connections},
    {"a refused write aborts its transaction", rejections, aborts},
    {"errors make a client ask for Metadata", retries, load},
    {"a hot partition overwhelms its consumer", hot_partition, lag},
    {"a throttled producer sends larger batches", throttled, hot_partition},
    {"consumers reset after a truncation", truncated_log, offset_reset},
    {"a dead broker refuses connections", broker_down, failed_connections},
    {"a dead host acknowledges nothing", broker_down, dead_path},
    {"a dead broker is silent", broker_down, broker_stall},
    {"a frozen broker does not replicate", broker_stall, slow_follower},
    {"a failed disk moves leaders", broker_errors, retries},
    {"writes wait for a follower", slow_follower, late_replication},
    {"transactions time out on a frozen broker", broker_stall, fenced},
    {"requests fail during a failover", controller_failover, retries},
    {"a dead path stops a consumer", dead_path, stopped_consumer},
    {"a dead path stops a follower", dead_path, slow_follower},
    {"a slow path causes retransmissions", slow_path, packet_loss},
    {"a black hole looks like a dead path", black_hole, dead_path},
    {"a slow broker has late responses", slow_broker, late_responses},
    {"another controller takes over", broker_down, controller_failover, true},
    {"a dead broker leaves the ISR", broker_down, too_few_replicas, true},
};

Candidate incident_of(Fault fault, std::int64_t start_s) {
  Candidate made;
  made.cause = "some-cause";
  made.fault = fault;
  made.start_ns = start_s * second;
  made.end_ns = made.start_ns + 20 * second;
  made.culprit = {.address = "10.0.0.1:9092", .topic = "orders"};
  made.servers = {"10.0.0.1:9092"};
  made.topics = {"orders"};
  made.hosts = {"10.0.1.1"};
  made.affected = {"app"};
  if (fault == failed_logins || fault == rejections) made.errors = {58};
  if (fault == fenced) made.errors = {47};
  return made;
}

std::vector<Candidate> roots_of(std::vector<Candidate> all, std::vector<KnownWait> waits = {}) {
  Summary summary;
  summary.observations.emplace().last.time_ns = 1000 * second;
  Facts facts(summary);
  facts.waits = std::move(waits);
  for (Candidate& c : all) c.proof = Proof::count;
  absorb_symptoms(facts, all, summary.run);
  return all;
}

TEST(Causes, AnEffectAtTheSameTimeIsExplained) {
  for (const Situation& s : situations) {
    const auto roots = roots_of({incident_of(s.cause, 100), incident_of(s.effect, 101)});
    EXPECT_EQ(roots.front().fault, s.cause) << s.what;
    EXPECT_EQ(roots.size(), s.listed ? 2U : 1U) << s.what;
    EXPECT_EQ(!roots.back().caused_by.empty(), s.listed) << s.what;
  }
}

TEST(Causes, ASlowBrokerExplainsLagOnlyByAWaitAtThatTime) {
  const auto incidents_with = [](std::int64_t from_s, std::int64_t to_s) {
    const KnownWait wait{{.address = "10.0.1.1", .client_id = "app"},
                         Waiting::broker,
                         WaitSums::of({from_s * second, to_s * second}),
                         ""};
    return roots_of({incident_of(slow_broker, 100), incident_of(lag, 101)}, {wait}).size();
  };
  EXPECT_EQ(incidents_with(102, 112), 1U);
  EXPECT_EQ(incidents_with(102, 103), 2U);
  EXPECT_EQ(incidents_with(10, 20), 2U);
}

TEST(Causes, ALaterOneIsNot) {
  for (const Situation& s : situations) {
    const auto roots = roots_of({incident_of(s.cause, 100), incident_of(s.effect, 300)});
    EXPECT_EQ(roots.size(), 2U) << s.what;
    EXPECT_EQ(roots.back().caused_by, "") << s.what;
  }
}

TEST(Causes, AClientsFaultLeavesOtherClientsAlone) {
  Candidate other = incident_of(lag, 101);
  other.culprit = {.topic = "clicks"};
  other.topics = {"clicks"};
  other.hosts = {"10.0.1.2"};
  other.affected = {"other"};
  for (const Fault fault : {stopped_consumer, throttled, rejections, hot_partition, dead_path})
    EXPECT_EQ(roots_of({incident_of(fault, 100), other}).size(), 2U) << static_cast<int>(fault);
}

TEST(Proofs, ConfidenceIsLowUnlessAProofIsNamed) {
  EXPECT_FALSE(incident_of(lag, 100).publish().high_confidence());
  Candidate proved = incident_of(lag, 100);
  proved.prove_if(true, Proof::count, "It may be a burst.");
  EXPECT_EQ(Candidate(proved).publish().doubt, "");
  proved.leave_open("The capture is a selection.");
  EXPECT_EQ(std::move(proved).publish().doubt, "The capture is a selection.");
}

TEST(Causes, ASymptomDoesNotMoveTheStartThatThePacketsShow) {
  for (const Fault fault : {failed_connections, failed_logins}) {
    const std::vector<Candidate> roots = roots_of({incident_of(fault, 100), incident_of(load, 99)});
    ASSERT_EQ(roots.size(), 1U);
    EXPECT_EQ(roots.front().start_ns, 100 * second);
  }
}

/// Whether a client is still the culprit of an incident beside a fault from second 100 to 120.
bool is_blamed(Fault fault, std::int64_t start_s, Proof proof, Proof reason = Proof::none,
               const char* host = "10.0.1.1") {
  Summary summary;
  summary.observations.emplace().last.time_ns = 1000 * second;
  std::vector<Candidate> all{incident_of(fault, 100), incident_of(stopped_consumer, start_s)};
  all.back().culprit = {.address = host, .client_id = "app"};
  all.back().hosts = {host};
  all.back().proof = proof;
  all.back().reason = reason;
  clear_victims(Facts(summary), all);
  EXPECT_EQ(all.back().affected.front(), "app");
  return all.back().culprit != Culprit();
}

TEST(Proofs, AClientIsNotBlamedNearAFaultOfItsBrokerOrNetwork) {
  for (const Fault fault : {broker_down, broker_stall, broker_errors, slow_broker, dead_path, packet_loss, misrouted}) {
    EXPECT_FALSE(is_blamed(fault, 110, Proof::none)) << static_cast<int>(fault);
    EXPECT_FALSE(is_blamed(fault, 130, Proof::none)) << static_cast<int>(fault);
    EXPECT_TRUE(is_blamed(fault, 131, Proof::none)) << static_cast<int>(fault);
    EXPECT_TRUE(is_blamed(fault, 110, Proof::error_code, Proof::error_code)) << static_cast<int>(fault);
  }
  EXPECT_FALSE(is_blamed(broker_down, 110, Proof::exclusion));
  EXPECT_TRUE(is_blamed(slow_broker, 110, Proof::exclusion));
  EXPECT_TRUE(is_blamed(dead_path, 110, Proof::none, Proof::none, "10.0.1.2"));
  EXPECT_TRUE(is_blamed(throttled, 110, Proof::none));
}

}  // namespace
}  // namespace kparse::analysis::incidents
