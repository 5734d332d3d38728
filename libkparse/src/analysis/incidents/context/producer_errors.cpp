// SPDX-License-Identifier: MIT
// Keeps the facts of errors about a producer's id, epoch or transaction. Unlike those of other errors, they come from
// its connections to several brokers.
#include "analysis/incidents/clients/failure_samples.h"
#include "analysis/incidents/detector.h"
#include "model/core/failures.h"

namespace kparse::analysis::incidents::producer_errors {
namespace {

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) { model.listen<&Watcher::on_response>(this); }

 private:
  void on_response(const model::Responded& r) {
    if (r.error != 0) add(r);
  }
  [[gnu::noinline]] void add(const model::Responded& r) {
    if (!model::is_producer_error(r.error) || r.client == nullptr || r.exchange == nullptr) return;
    auto e = log_.extend(producer_error_facts, about(*r.client, r.server, r.error), r.at, r.at);
    if (!e.encoded.cut()) e.encoded.add(failures_.of_error(r.error, nullptr, -1).encode());
  }

  const model::Failures& failures_ = model_.part<model::Failures>();
};

}  // namespace

const Detector detector{start<Watcher>, nullptr, Fault::none, Scope::server, {producer_error_facts.name}};

}  // namespace kparse::analysis::incidents::producer_errors
