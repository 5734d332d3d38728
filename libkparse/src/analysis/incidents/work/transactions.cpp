// SPDX-License-Identifier: MIT
// Counts the stored records of each transaction when the model has decided it.
#include "model/producers/transactions.h"

#include "analysis/incidents/detector.h"
#include "analysis/incidents/work/signals.h"

namespace kparse::analysis::incidents::transaction_work {
namespace {

struct ClientTrack {
  model::Ref<Server> server;
  TrackOf<work::Endings> track;
};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) { model.listen<&Watcher::on_ended>(this); }

 private:
  void on_ended(const model::TxnEnded& ended) {
    for (const model::TxnWrites& writes : ended.writes) {
      if (writes.records == 0 || writes.server == nullptr) continue;
      auto& [server, track] = tracks_[*writes.client];
      if (!track || server->cluster != writes.server->cluster) {
        server = writes.server;
        track = log_.track(work::in_transactions, about(*writes.client, server));
      }
      auto e = log_.extend(track, seen_.now, seen_.now);
      e.committed += ended.committed ? static_cast<std::uint64_t>(writes.records) : 0;
      e.aborted = saturated_sum(e.aborted, ended.committed ? 0 : writes.records);
    }
  }

  model::Slot<Client, ClientTrack> tracks_{model_};
};

}  // namespace

const Detector detector{start<Watcher>, nullptr, Fault::none, Scope::server, {work::in_transactions.name}};

}  // namespace kparse::analysis::incidents::transaction_work
