// SPDX-License-Identifier: MIT
// Measures share groups as readers (KIP-932). A broker hands out the oldest records first, so every first delivery
// shows how far the whole group has come, even if the capture lacks its other members.
#include "analysis/incidents/lag/backlog.h"
#include "analysis/incidents/tracker.h"
#include "model/consumers/groups.h"
#include "model/core/partition_map.h"

namespace kparse::analysis::incidents {
namespace readers {
namespace {

constexpr std::int64_t held_back = 100 * millisecond;  ///< A broker that takes longer has waited for new records.

/// Only other clients show the end of the log, since ShareFetch has no high watermark.
class ShareLagWatcher final : public Tracker, public Observer {
 public:
  ShareLagWatcher(Model& model, Log& log) : Tracker(model, log) { model.events().add(*this); }

  [[nodiscard]] Wants wants() const noexcept override { return Wants::share; }

  void on_share_acquired(const ShareAcquired& acquired) override {
    const model::Connection& on = *seen_.connection;
    const model::Group* const group = groups_.of(acquired.group);
    const model::Partition* const partition = partitions_.of(acquired.topic, acquired.partition);
    if (group == nullptr || partition == nullptr || on.to == nullptr || acquired.last_offset < 0 ||
        partition->end.offset < 0)
      return;
    State* const state = states_.get(*partition, group->index);
    if (state == nullptr) return;
    if (state->server != on.to) *state = {group, on.to};
    if (acquired.delivery_count > 1) return;
    const std::int64_t next = std::max(state->place.position, saturated_sum(acquired.last_offset, 1));
    const Subject owner{.server = on.to->address, .name = group->name};
    Backlog& backlog = backlogs_[*group].try_emplace(owner.server, by_shares, owner).first->second;
    backlog.add(log_, state->place, {seen_.now, next, partition->end.offset, *partition, on.from});
  }

  void add_unfinished(Log& copy) const override {
    auto backlogs = backlogs_;
    states_.each([&](const model::Partition& /*partition*/, const State& state) {
      if (state.place.position >= 0) backlogs[*state.group].at(state.server->address).include(state.place);
    });
    backlogs.each([&](const model::Group& /*group*/, auto& by_server) {
      for (auto& [server, backlog] : by_server) backlog.finish(copy);
    });
  }

 private:
  struct State {
    model::Ref<model::Group> group;
    model::Ref<Server> server;
    Place place = {};
  };

  model::Groups& groups_ = model_.part<model::Groups>();
  model::Partitions& partitions_ = model_.part<model::Partitions>();
  model::Slot<model::Group, std::map<std::string, Backlog>> backlogs_{model_};
  mutable model::PartitionMap<State> states_{model_, "partitions of share groups"};
};

/// On a member's host, only the age of the records shows a backlog.
class ShareAgeWatcher final : public Tracker, public Observer {
 public:
  ShareAgeWatcher(Model& model, Log& log) : Tracker(model, log) {
    model.events().add(*this);
    model.listen<&ShareAgeWatcher::on_response>(this);
  }

  [[nodiscard]] Wants wants() const noexcept override { return Wants::share | Wants::batches; }

  void on_batch(const BatchSeen& seen) override {
    if (seen.via == Via::share_fetch && !seen.batch.control)
      newest_ms_ = std::max(newest_ms_, seen.batch.max_timestamp);
  }
  void on_share_acquired(const ShareAcquired& acquired) override {
    if (acquired.delivery_count <= 1) group_ = acquired.group;
  }

 private:
  struct State {
    std::optional<std::int64_t> caught_up_ns;  ///< When the broker last had nothing for it.
    std::int64_t least_age_ns = INT64_MAX;
    bool late = false;
  };

  void on_response(const model::Responded& r) {
    if (r.api_key != api_key::share_fetch) return;
    const std::int64_t age_ns = age_at(r.at, std::exchange(newest_ms_, -1));
    const std::string group = std::exchange(group_, {});
    if (r.exchange == nullptr || r.client == nullptr) return;
    State& state = states_[r.connection];
    if (r.at.time_ns - r.exchange->sent_ns >= held_back) state.caught_up_ns = r.at.time_ns;
    if (group.empty()) return;
    // Copied records and a wrong clock give a constant age. Only an age that grows is certainly a wait.
    state.least_age_ns = std::min(state.least_age_ns, age_ns);
    const std::int64_t wait_ns = state.caught_up_ns ? std::min(age_ns, r.at.time_ns - *state.caught_up_ns) : age_ns;
    if (!std::exchange(state.late, wait_ns >= late_read) && !state.late) return;
    Subject subject = about(*r.client);
    subject.name = group;
    if (wait_ns >= late_read && age_ns - state.least_age_ns >= late_read) add_late_read(log_, subject, r.at, wait_ns);
    subject.server = r.connection.server();
    const auto track = log_.track(delivered, std::move(subject));
    (track.empty() ? log_.begin(track, r.at, r.at) : track.newest())->age_ns = {wait_ns, r.at};
  }

  model::PerConnection<State> states_{model_};
  // Of the current response.
  std::int64_t newest_ms_ = -1;
  std::string group_;
};

}  // namespace
}  // namespace readers

const TrackerType lagging_shares::tracker{start<readers::ShareLagWatcher>,
                                          Scope::server,
                                          {readers::by_shares.behind.name, readers::by_shares.catching_up.name,
                                           readers::by_shares.still.name, readers::by_shares.backlog.name}};
const TrackerType late_shares::tracker{start<readers::ShareAgeWatcher>};

}  // namespace kparse::analysis::incidents
