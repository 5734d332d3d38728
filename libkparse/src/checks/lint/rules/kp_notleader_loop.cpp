// SPDX-License-Identifier: MIT
#include "checks/lint/errors/broker_messages.h"
#include "checks/lint/engine/rule.h"
#include "checks/lint/text/subject.h"
#include "checks/lint/text/telling.h"
#include "model/cluster/brokers.h"
#include "model/core/instances.h"
#include "model/core/partition_map.h"
#include "model/error_code.h"

namespace kparse::lint::kp_notleader_loop {
namespace {

constexpr RuleOption options[] = {
    {"notleader-min", 3, "times", "errors from one broker after the client learned of a new leader"}};

bool about_leader(std::int16_t code) noexcept { return code == 6 || code == 74 || code == 75; }

class NotLeaderLoop final : public Rule {
 public:
  NotLeaderLoop(Desk& desk, const RuleInfo& info, const double* values) : Rule(desk, info, values) {
    model().listen<&NotLeaderLoop::on_leader_seen>(this);
  }

  void on_error(const ErrorSeen& e) override {
    const Response* const r = frames().response;
    if (!about_leader(e.code) || e.partition < 0 || !r || !r->matched) return;
    const model::Partition* const partition = partitions_.of(e.topic, e.partition);
    Refusers* const refusers = partition && conn().from ? told_.get(*partition, conn().from->number) : nullptr;
    Told* const told = refusers ? refusers->get(std::string(conn().server()), room_for_refusers_) : nullptr;
    if (!told) return;
    if (!std::exchange(told->seen, true)) {
      // Another client may have been told of the new leader already.
      if (partition->leader >= 0 && !brokers().is_another_broker(partition->leader, conn().server())) {
        told->leader = told->was = partition->leader;
        told->epoch = partition->leader_epoch;
      }
    }
    // What was sent before the news came is no loop.
    if (!told->other || r->request_first.time_ns <= told->at.time_ns) return;
    // The same leader in a newer epoch: only who still names the old one has to be told.
    const bool same_leader = told->only_epoch || brokers().serves(told->leader, conn().server()) == Serves::yes;
    if (same_leader && e.code != error_code::fenced_leader_epoch) return;
    // The server is behind the client, and may well be the new leader.
    if (e.code == error_code::unknown_leader_epoch && brokers().serves(told->leader, conn().server()) != Serves::no) return;
    Count* const n = counts_.get(*partition, instances_.of(conn()));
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
            t << ", although it was told that the leader is broker " << told->leader << ".";
          }
          t << messages_.quote(e);
        });
    n->spoke = true;
  }

  void on_leader_seen(const model::LeaderSeen& l) {
    Refusers* const refusers = l.leader >= 0 && l.client ? told_.find(l.partition, l.client->number) : nullptr;
    if (!refusers) return;
    for (auto& [server, told] : *refusers) {
      if (l.leader == told.leader && l.epoch <= told.epoch) continue;  // no news
      told.only_epoch = l.leader == told.was;
      told.other = told.leader >= 0 || brokers().serves(l.leader, server) == Serves::no;
      told.leader = l.leader;
      told.epoch = l.epoch;
      told.at = frames().response->frame.first;
    }
  }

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
  using Serves = model::Brokers::Serves;

  model::Partitions& partitions_ = model().part<model::Partitions>();
  BrokerMessages messages_{desk_};
  Room room_for_refusers_{*this, "brokers that reject a partition", 32};
  model::InstanceNumbers instances_{model(), model::Scope::server, "clients of a server"};
  model::PartitionMap<Refusers> told_{model(), "partitions with a leader error"};
  model::PartitionMap<Count> counts_{model(), "partitions with an old leader"};
};

}  // namespace

KPARSE_RULE(NotLeaderLoop, Needs::traffic, .id = "KP-NOTLEADER-LOOP", .severity = Severity::warning,
            .scope = RuleScope::client,
            .condition =
                "A broker returns NOT_LEADER_OR_FOLLOWER (6), FENCED_LEADER_EPOCH (74) or UNKNOWN_LEADER_EPOCH (75) "
                "for a partition at least notleader-min times, to requests that the client sent after it learned of "
                "another leader or a newer epoch.",
            .why = "The client is not using the new metadata that it received.",
            .fix = "Fix or update the client: it must use the leader and epoch from its latest metadata. A restart "
                   "may help meanwhile.",
            .example = "10.0.0.1:50000 (\"t1\") keeps sending requests to 10.0.0.2:9092 for orders-0, "
                       "although it was told that the leader is broker 2.",
            .sources = "KIP-320; KIP-951", .options = options);

}  // namespace kparse::lint::kp_notleader_loop
