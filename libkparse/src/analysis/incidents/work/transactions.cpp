// SPDX-License-Identifier: MIT
// Decides the records of a transaction when it ends. A leader sees that only in the coordinator's markers.
#include "analysis/incidents/detector.h"
#include "analysis/incidents/work/signals.h"
#include "model/producers/sequences.h"

namespace kparse::analysis::incidents::transaction_work {
namespace {

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen(this, &Watcher::on_written, &Watcher::on_stored, &Watcher::on_request, &Watcher::on_response,
                 &Watcher::on_missed);
  }

 private:
  struct Open {
    model::Ref<Client> writer;
    TrackOf<work::Endings> track;
    std::int64_t records = 0, since_ns = 0;
    std::uint64_t gaps = 0;   ///< As of its first record.
    bool committing = false;  ///< The coordinator may have carried out a request to commit.
  };

  void on_written(const model::TxnWritten& written) { writing_ = &written.transactional_id; }

  void on_stored(const model::Stored& stored) {
    const model::TransactionalId* const id = std::exchange(writing_, nullptr);
    if (id == nullptr || !stored.acknowledged || !seen_.exchange->transactional || stored.client == nullptr ||
        stored.connection.info->proxy_leg)
      return;
    Open& open = open_[*id];
    if (open.writer != stored.client)
      open = {stored.client, log_.track(work::in_transactions, about(*stored.client, stored.server))};
    if (open.records == 0 || open.committing) open = {open.writer, open.track, 0, stored.at.time_ns, gaps_};
    open.records = saturated_sum(open.records, stored.records);
  }

  Open* find(const model::TxnRequested& r) {
    const model::TransactionalId* id = r.transactional_id;
    if (r.call.kind == TxnCall::Kind::write_markers)
      if (const model::Producer* const producer = producers_.of_marker(r.call.producer_id))
        id = producer->transactional_id;
    return id != nullptr ? open_.find(*id) : nullptr;
  }

  // Markers and aborts need no response: the coordinator has decided, or the producer will never commit.
  void on_request(const model::TxnRequested& r) {
    if (!r.call.whole) ++gaps_;
    Open* const open = find(r);
    if (open == nullptr) return;
    if (r.call.kind == TxnCall::Kind::end && r.call.committed) open->committing = true;
    if (r.call.kind == TxnCall::Kind::write_markers || (r.call.kind == TxnCall::Kind::end && !open->committing))
      end(*open, r.call.committed);
  }

  void on_response(const model::TxnResponded& r) {
    Open* const open = find(r);
    if (open == nullptr || r.call.at.time_ns < open->since_ns) return;
    if (r.call.kind == TxnCall::Kind::end) {
      open->committing = false;
      if (r.answer.error == 0) end(*open, r.call.committed);
    } else if (r.call.kind == TxnCall::Kind::init && r.answer.error == 0 && !open->committing) {
      end(*open, false);
    }
  }

  void end(Open& open, bool committed) {
    const std::int64_t records = std::exchange(open.records, 0);
    // After a gap, these may be the records of an earlier transaction, whose end was lost.
    if (records == 0 || open.gaps != gaps_) return;
    auto e = log_.extend(open.track, seen_.now, seen_.now);
    e.committed += committed ? static_cast<std::uint64_t>(records) : 0;
    e.aborted = saturated_sum(e.aborted, committed ? 0 : records);
  }

  void on_missed(const model::BytesMissed& r) {
    if (!r.gap.cut && r.gap.from == Side::client && r.connection.replica_id < 0) ++gaps_;
  }

  model::Producers& producers_ = model_.part<model::Producers>();
  model::Slot<model::TransactionalId, Open> open_{model_};
  model::Ref<model::TransactionalId> writing_;
  std::uint64_t gaps_ = 0;
};

}  // namespace

const Detector detector{start<Watcher>, nullptr, Fault::none, Scope::server, {work::in_transactions.name}};

}  // namespace kparse::analysis::incidents::transaction_work
