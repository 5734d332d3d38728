// SPDX-License-Identifier: MIT
// Finds servers that keep refusing a partition although the client is told each time that they lead it.
#pragma once

#include "kparse/api_key.h"
#include "model/cluster/brokers.h"
#include "model/core/partition_map.h"
#include "model/core/witness.h"
#include "model/error_code.h"

namespace kparse::model {

/// The refusals of one client and partition by one server, while the named leader and its epoch stay the same.
struct Denial {
  Witness first;
  std::int64_t last_ns = 0, named_ns = 0;
  std::uint64_t refusals = 0;  ///< Only those that followed the naming of that leader.
  std::int32_t leader = -1, epoch = -1;
  std::int16_t api_key = -1;
  bool named_again = false;
  bool names_itself = false;  ///< The refusals have the server's own id as their leader hint.
};

/// `Run` is derived from Denial, and has the owner's state.
template <class Run = Denial>
class LeaderDenials {
 public:
  using Callback = std::function<void(const Origin&, const Partition&, Run&)>;

  /// `on_takeover` is called if the connection of the first refusal serves the partition after all.
  LeaderDenials(Model& model, Callback on_refusal, Callback on_takeover = {})
      : traffic_(model.part<Connections>()),
        runs_(model, "partitions that a leader denies"),
        on_refusal_(std::move(on_refusal)),
        on_takeover_(std::move(on_takeover)) {
    model.listen<&LeaderDenials::on_leader, &LeaderDenials::on_fetched, &LeaderDenials::on_appended>(this);
  }

  /// Calls `f(partition, run)` for those that have had neither a success nor a new leader.
  void each(const auto& f) { runs_.each(f); }

 private:
  void on_fetched(const Fetched& f) {
    if (f.result.error != 0 || !runs_.empty()) add(f, f.partition, f.result.error);
  }
  void on_appended(const Appended& a) {
    if (a.error != 0 || !runs_.empty()) add(a, a.partition, a.error);
  }

  [[gnu::noinline]] void add(const Origin& origin, const Partition& partition, std::int16_t error) {
    if (origin.client == nullptr) return;
    if (error == 0) {
      Run* const ended = on_takeover_ ? runs_.find(partition, origin.client->number) : nullptr;
      if (ended != nullptr && ended->first.conversation == origin.connection.number)
        on_takeover_(origin, partition, *ended);
      return runs_.erase(partition, origin.client->number);
    }
    const Exchange* const request = traffic_.exchange;
    Run* const run = error == error_code::not_leader_or_follower && request != nullptr
                         ? runs_.get(partition, origin.client->number)
                         : nullptr;
    if (run == nullptr) return;
    if (run->first.server != origin.connection.server()) {
      *run = {};
      run->first = witness_of(origin.connection, traffic_.first);
      run->api_key = request->api_key;
    }
    // A request that was sent before the leader was named again proves nothing.
    if (!run->named_again || request->first.time_ns < run->named_ns) return;
    run->named_again = false;
    if (traffic_.brokers().is_another_broker(run->leader, run->first.server)) return;
    ++run->refusals;
    run->last_ns = traffic_.first.time_ns;
    on_refusal_(origin, partition, *run);
  }

  void on_leader(const LeaderSeen& named) {
    Run* const run =
        named.client != nullptr && !runs_.empty() ? runs_.find(named.partition, named.client->number) : nullptr;
    if (run == nullptr) return;
    // A hint counts only if it is known to lead to this server, since old clients ignore hints.
    const bool hint = named.source != LeaderTold::Source::metadata;
    if (hint && (named.leader < 0 || named.server == nullptr || named.server->broker != named.leader ||
                 named.server->address != run->first.server))
      return;
    const bool changed = run->leader >= 0 && (named.leader != run->leader || named.epoch != run->epoch);
    if (named.leader < 0 || changed) return runs_.erase(named.partition, named.client->number);
    run->leader = named.leader;
    run->epoch = named.epoch;
    run->names_itself = hint && (run->names_itself || run->refusals == 0);
    if (!std::exchange(run->named_again, true)) run->named_ns = traffic_.first.time_ns;
  }

  const Connections& traffic_;
  PartitionMap<Run> runs_;
  Callback on_refusal_, on_takeover_;
};

}  // namespace kparse::model
