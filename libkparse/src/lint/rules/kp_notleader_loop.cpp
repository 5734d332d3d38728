// SPDX-License-Identifier: MIT
#include "lint/broker_addresses.h"
#include "lint/per_client.h"
#include "lint/rule.h"
#include "lint/subject.h"
#include "lint/telling.h"

namespace kparse::lint::kp_notleader_loop {
namespace {

constexpr RuleOption options[] = {
    {"notleader-min", 3, "times", "errors from one broker after the client learned of a new leader"}};

constexpr std::int16_t fenced_leader_epoch = 74;

bool about_leader(std::int16_t code) noexcept { return code == 6 || code == 74 || code == 75; }

class NotLeaderLoop final : public Rule {
 public:
  using Rule::Rule;

  void on_error(const ErrorSeen& e) override {
    const Response* const r = frames().response;
    if (!about_leader(e.code) || e.partition < 0 || !r || !r->matched) return;
    const PartitionKey key = named_key(e.topic, e.partition);
    Partitions* const partitions = told_.get(client_key(conn()), room_for_clients_);
    Refusers* const refusers = partitions ? partitions->get(key, room_for_partitions_) : nullptr;
    Told* const told = refusers ? refusers->get(std::string(conn().server()), room_for_refusers_) : nullptr;
    if (!told) return;
    if (!std::exchange(told->seen, true)) {
      // Another client may have been told of the new leader already.
      const Cluster::Leader* const before = desk_.cluster().leader(e.topic, e.partition);
      if (before && !brokers_.is_another_broker(before->node, conn().server())) {
        told->leader = told->was = before->node;
        told->epoch = before->epoch;
      }
    }
    // What was sent before the news came is no loop.
    if (!told->other || r->request_first.time_ns <= told->at.time_ns) return;
    // The same leader in a newer epoch: only who still names the old one has to be told.
    const bool same_leader = told->only_epoch || brokers_.serves(told->leader, conn().server()) == Serves::yes;
    if (same_leader && e.code != fenced_leader_epoch) return;
    Count* const n = counts_[conn()].get(key, room_for_partitions_);
    if (!n) return;
    if (n->since != told->at) *n = {.since = told->at};
    if (n->serial == r->serial && n->times > 0) return;
    n->serial = r->serial;
    ++n->times;
    if (static_cast<double>(n->times) < option(0)) return;
    const std::string name = topic(e.topic);
    hit({.topic = name, .partition = e.partition, .cause = conn().server(), .count = n->spoke ? 1 : n->times,
         .stable_cause = ""},
        [&](Text& t) {
          t << who(conn()) << " keeps sending requests to " << conn().server() << " for "
            << Partition{name, e.partition};
          if (same_leader) {
            t << " with an old leader epoch, although epoch " << told->epoch << " has begun.";
          } else {
            t << ", although the leader is broker " << told->leader << ".";
          }
        });
    n->spoke = true;
  }

  void on_leader(const LeaderTold& l) override {
    if (l.leader < 0 || told_.empty()) return;
    Partitions* const partitions = told_.find(client_key(conn()));
    Refusers* const refusers = partitions ? partitions->find(named_key(l.topic, l.partition)) : nullptr;
    if (!refusers) return;
    for (auto& [server, told] : *refusers) {
      if (l.leader == told.leader && l.leader_epoch <= told.epoch) continue;  // no news
      told.only_epoch = l.leader == told.was;
      told.other = told.leader >= 0 || brokers_.serves(l.leader, server) == Serves::no;
      told.leader = l.leader;
      told.epoch = l.leader_epoch;
      told.at = frames().response->frame.first;
    }
  }

  void on_broker(const BrokerSeen& b) override { brokers_.add(b); }
  void on_close(const Conn& c, const Stamp&) override { counts_.close(c); }

 private:
  struct Told {
    bool seen = false, other = false, only_epoch = false;
    std::int32_t leader = -1, epoch = -1;
    std::int32_t was = -1;  ///< the leader before its first refusal
    Stamp at;
  };
  struct Count {
    Stamp since;
    std::uint64_t times = 0, serial = 0;
    bool spoke = false;
  };
  using Refusers = Bounded<std::string, Told>;  ///< by server
  using Partitions = Bounded<PartitionKey, Refusers, KeyHash>;
  using Serves = BrokerAddresses::Serves;

  BrokerAddresses brokers_{*this, desk_};
  Room room_for_clients_{*this, "clients"};
  Room room_for_partitions_{*this, "a client's partitions"};
  Room room_for_refusers_{*this, "brokers that reject a partition", 32};
  Bounded<std::string, Partitions> told_;
  PerClient<Bounded<PartitionKey, Count, KeyHash>> counts_{*this, "clients of a server"};
};

}  // namespace

KPARSE_RULE(NotLeaderLoop, .id = "KP-NOTLEADER-LOOP", .severity = Severity::warning,
            .scope = RuleScope::client,
            .condition =
                "A broker returns NOT_LEADER_OR_FOLLOWER (6), FENCED_LEADER_EPOCH (74) or UNKNOWN_LEADER_EPOCH (75) "
                "for a partition at least notleader-min times, to requests that the client sent after it learned of "
                "another leader or a newer epoch.",
            .why = "The client is not using the new metadata that it received.",
            .fix = "Update the client; restart it to recover.",
            .example = "10.0.0.1:50000 (\"t1\") keeps sending requests to 10.0.0.2:9092 for orders-0, although the "
                       "leader is broker 2.",
            .sources = "KIP-320; KIP-951", .options = options);

}  // namespace kparse::lint::kp_notleader_loop
