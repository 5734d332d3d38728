// SPDX-License-Identifier: MIT
// Records each client's groups and clusters, and when it gets records.
#include "analysis/incidents/tracker.h"
#include "model/cluster/brokers.h"
#include "model/consumers/assignments.h"
#include "model/consumers/offsets.h"

namespace kparse::analysis::incidents::activity {
namespace {

/// For Clusters, which places what names only a client. Subject: client_id, host, cluster.
constexpr SignalType<Presence> uses{"uses", INT64_MAX};

class Watcher final : public Tracker, public Observer {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_response, &Watcher::on_group_request, &Watcher::on_committed, &Watcher::on_described>(
        this);
    model.events().add(*this);
  }

  [[nodiscard]] Wants wants() const noexcept override { return Wants::share; }

  void add_unfinished(Log& copy) const override {
    const auto clusters = static_cast<std::uint32_t>(seen_.brokers().cluster_count());
    // With only one cluster there is nothing to place, and any client shows its id.
    const bool needs_all = copy.may_be_merged || clusters > 1;
    bool added = false;
    seen_.clients().each([&](const Client& client) {
      if (added && !needs_all) return;
      for (std::uint32_t cluster = 0; cluster < clusters; ++cluster) {
        const bool works_there = client.works != UINT64_MAX && (client.works & model::cluster_bit(cluster)) != 0;
        if (!works_there && client.cluster != cluster) continue;
        copy.extend(uses, {.client_id = client.id, .host = client.host, .cluster = in_cluster(cluster)}, seen_.now,
                    seen_.now);
        added = true;
      }
    });
  }

  void on_share_acquired(const ShareAcquired& acquired) override {
    const model::Origin origin = seen_.origin();
    if (origin.client != nullptr && !std::exchange(counted_, true))
      log_.extend(signals::members, member_of(model::clipped(acquired.group), *origin.client, origin), origin.at,
                  origin.at);
  }

 private:
  void on_response(const model::Responded& r) {
    counted_ = false;
    if (!r.has_records || r.client == nullptr || r.connection.purpose != Purpose::application) return;
    TrackOf<Presence>& track = receiving_[*r.client];
    if (!track) track = log_.track(signals::receiving, about(*r.client));
    log_.extend(track, r.at, r.at);
  }

  void on_group_request(const model::GroupRequest& r) {
    if (r.client != nullptr && !model::leaves(r.call))
      log_.extend(signals::heartbeats, member_of(r.group.name, *r.client, r), r.at, r.at);
  }

  void on_committed(const model::Committed& c) {
    if (c.consumer != nullptr && c.commit.answered && c.commit.offset != c.previous && !std::exchange(counted_, true))
      log_.extend(signals::committing, member_of(c.progress.group->name, *c.consumer, c), c.commit.at, c.at);
  }

  void on_described(const model::MemberDescribed& member) {
    log_.extend(signals::members,
                {.server = std::string(member.connection.server()),
                 .client_id = std::string(member.client_id),
                 .host = std::string(member.host),
                 .name = member.group.name},
                member.at, member.at);
  }

  static Subject member_of(const std::string& group, const Client& client, const model::Origin& origin) {
    Subject subject = about(client, origin.server);
    subject.name = group;
    return subject;
  }

  model::Slot<Client, TrackOf<Presence>> receiving_{model_};
  bool counted_ = false;  ///< Once is enough for the current response.
};

}  // namespace

const TrackerType tracker{start<Watcher>};

}  // namespace kparse::analysis::incidents::activity
