// SPDX-License-Identifier: MIT
#include "checks/lint/errors/broker_messages.h"
#include "checks/lint/engine/keys.h"
#include "checks/lint/engine/rule.h"
#include "checks/lint/text/subject.h"
#include "model/consumers/offsets.h"
#include "model/core/instances.h"
#include "model/error_code.h"

namespace kparse::lint::kp_coord_loop {
namespace {

constexpr RuleOption options[] = {{"coord-loop-min", 5, "times", "consecutive failed attempts needed for a finding"}};

std::string key_of(CoordinatorTold::Of of, std::string_view key) {
  return std::to_string(static_cast<int>(of)) + std::string(key);
}

class CoordLoop final : public Rule {
 public:
  CoordLoop(Desk& desk, const RuleInfo& info, const double* values) : Rule(desk, info, values) {
    model().listen<&CoordLoop::on_settled>(this);
  }

  void on_coordinator(const CoordinatorTold& c) override {
    const std::string key = key_of(c.of, c.key);
    if (State* const s = states_[conn()].get(key, room_for_asked_)) {
      s->tries = c.error == error_code::coordinator_not_available ? s->tries + 1 : 0;
      follow(*s, c.key, error_code::coordinator_not_available, "FindCoordinator returns COORDINATOR_NOT_AVAILABLE (15)");
    }
    Named* const n = c.error == 0 ? named_.get(client_key(conn()) + key, room_for_named_) : nullptr;
    if (!n) return;
    n->tries = n->refused && n->node == c.node ? n->tries + 1 : 0;
    n->refused = false;
    n->node = c.node;
    follow(*n, c.key, error_code::not_coordinator,
           "FindCoordinator names broker " + std::to_string(c.node) + ", but the requests get NOT_COORDINATOR (16)");
  }

  void on_error(const ErrorSeen& e) override {
    if (e.code == error_code::not_coordinator && !e.group.empty()) refused(CoordinatorTold::Of::group, e.group);
  }
  void on_txn_answer(const TxnCall& asked, const TxnAnswer& a) override {
    if (a.error == error_code::not_coordinator && !asked.transactional_id.empty())
      refused(CoordinatorTold::Of::transaction, asked.transactional_id);
    if (a.error == 0 && !unresolved_.empty()) served(CoordinatorTold::Of::transaction, asked.transactional_id);
  }
  void on_group_answer(const GroupCall& asked, const GroupAnswer& a) override {
    if (a.error != error_code::not_coordinator) served(CoordinatorTold::Of::group, asked.group);
  }
  void on_offset_commit(const OffsetCommit& c) override {
    if (c.answered && c.error == 0 && !unresolved_.empty()) served(CoordinatorTold::Of::group, c.group);
  }
  void on_finish(const Stamp&) override {
    for (const auto& [number, loop] : unresolved_) report(loop, loop.tries);
  }

 private:
  struct State {
    std::uint64_t tries = 0;
    bool spoke = false;
    std::int64_t since_ns = 0;
    std::uint64_t number = 0;  ///< In `unresolved_`.
  };
  struct Loop {
    Witness at;
    std::string key, message;
    std::uint64_t tries = 0;
    std::int16_t code = 0;
  };
  struct Named : State {
    std::int32_t node = -1;
    bool refused = false;
  };

  void on_settled(const model::OffsetSettled& s) {
    if (s.ending == nullptr && !unresolved_.empty()) served(CoordinatorTold::Of::group, s.progress.group->name);
  }

  // Its FindCoordinator goes over another connection than its requests to the coordinator.
  void refused(CoordinatorTold::Of of, std::string_view key) {
    if (Named* const n = named_.find(client_key(conn()) + key_of(of, key))) n->refused = true;
  }

  void served(CoordinatorTold::Of of, std::string_view key) {
    Named* const n = named_.find(client_key(conn()) + key_of(of, key));
    if (n) unresolved_.erase(std::exchange(*n, {}).number);
  }

  // An election makes a client try many times within a second or two.
  void follow(State& s, std::string_view key, std::int16_t code, std::string_view detail) {
    constexpr std::int64_t least_ns = 5'000'000'000;
    constexpr std::size_t max_unresolved = 1'000;
    const Stamp& now = desk_.traffic().first;
    unresolved_.erase(s.number);
    if (s.tries <= 1) s.since_ns = now.time_ns;
    if (s.tries == 0 || static_cast<double>(s.tries) < option(0)) return;
    Text t;
    t << Quoted{key} << ": no coordinator after " << s.tries << " attempts (" << detail << ")."
      << messages_.quote({code, no_node, {}, -1, key});
    Loop loop{witness_of(conn(), now), std::string(key), std::move(t).take(), s.tries, code};
    if (now.time_ns - s.since_ns < least_ns && unresolved_.size() < max_unresolved)
      unresolved_.emplace(s.number = ++loops_, std::move(loop));
    else
      report(loop, std::exchange(s.spoke, true) ? 1 : s.tries);
  }

  void report(const Loop& loop, std::uint64_t count) {
    hit({.group = loop.key, .api = "FindCoordinator", .witness = &loop.at, .count = count, .peak = static_cast<double>(loop.tries),
         .error_code = loop.code},
        [&](Text& t) { t << loop.message; });
  }

  std::map<std::uint64_t, Loop> unresolved_;
  std::uint64_t loops_ = 0;
  ExpiringRoom room_for_asked_{*this, "a client's groups and transactional ids"};
  ExpiringRoom room_for_named_{*this, "clients with a coordinator"};
  model::PerInstance<Bounded<std::string, State>> states_{
      model(), model::Scope::cluster, "clients that look for a coordinator"};
  Bounded<std::string, Named> named_;
  BrokerMessages messages_{desk_};
};

}  // namespace

KPARSE_RULE(
    CoordLoop, Needs::traffic, .id = "KP-COORD-LOOP", .severity = Severity::warning, .scope = RuleScope::group,
    .condition =
        "For one client and one group or transactional id, FindCoordinator returns COORDINATOR_NOT_AVAILABLE (15) at "
        "least coord-loop-min times in a row, or just as often names the same broker again after a request got "
        "NOT_COORDINATOR (16). That lasts for 5 seconds, or until the end of the capture.",
    .why = "The client cannot start without a coordinator. The offsets or transaction state topic may be unavailable, "
           "or the client may send its requests to the wrong broker.",
    .fix = "Check that __consumer_offsets or __transaction_state exists and has leaders: its replication factor must "
           "not exceed the number of brokers. For NOT_COORDINATOR, check that requests reach the broker that "
           "FindCoordinator names.",
    .example = "g: no coordinator after 5 attempts (FindCoordinator returns COORDINATOR_NOT_AVAILABLE (15)).",
    .sources = "librdkafka#2086; librdkafka#2275", .options = options);

}  // namespace kparse::lint::kp_coord_loop
