// SPDX-License-Identifier: MIT
// Records which cluster and broker is behind each address, so that judges know it after a merge. It finds no incident.
#include "analysis/incidents/detector.h"
#include "model/brokers.h"
#include "model/routing.h"

namespace kparse::analysis::incidents::identities {
namespace {

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.part<model::Routing>();
    model.listen(this, &Watcher::on_identified);
  }

  void add_unfinished(Log& copy) const override {
    for (const auto& [first, last] : seen_.brokers().given_ports()) {
      auto range = copy.extend(signals::given_ports, {.number = first}, seen_.now, seen_.now);
      range.last_port = std::max<std::int64_t>(range.last_port, last);
    }
    identities_.each([&](const Server& server, const Identities& all) {
      for (const auto& [cluster, broker] : all)
        copy.extend(signals::identity, {.server = server.address, .name = cluster, .number = broker}, seen_.now,
                    seen_.now);
    });
  }

 private:
  using Identities = std::set<std::pair<std::string, std::int32_t>>;
  /// Enough to show that an address has several.
  static constexpr std::size_t max_identities = 8;

  void on_identified(const model::ServerIdentified& r) {
    if (Identities& all = identities_[r.server]; all.size() < max_identities) all.emplace(r.cluster_id, r.broker);
  }

  model::Slot<Server, Identities> identities_{model_};
};

}  // namespace

const Detector detector{start<Watcher>, nullptr, Fault::none, Scope::server, {signals::identity.name}};

}  // namespace kparse::analysis::incidents::identities
