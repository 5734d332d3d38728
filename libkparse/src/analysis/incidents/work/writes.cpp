// SPDX-License-Identifier: MIT
// Counts writes, and follows rejected batches until a retry or a split stores them.
#include "analysis/incidents/clients/errors.h"
#include "analysis/incidents/work/ledger.h"
#include "model/core/partition_map.h"
#include "model/producers/sequences.h"

namespace kparse::analysis::incidents::write_work {
namespace {

using work::Account;

constexpr std::size_t most_pending = 64;  ///< More than are in flight, since each part of a split may be refused.
/// After this time, the client has given up, or has retried outside the capture.
constexpr std::int64_t longest_backoff = 3 * second;

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_appended, &Watcher::on_stored, &Watcher::on_no_response>(this);
  }

  void add_unfinished(Log& copy) const override {
    pending_.each([&](const model::Partition& /*partition*/, const Pending& pending) {
      for (const Refusal& batch : pending.batches)
        if (batch.retried && seen_.now.time_ns - batch.last_ns <= longest_backoff)
          copy.extend(work::unwritten, about(*pending.client, pending.server), seen_.now, seen_.now)->times +=
              static_cast<std::uint64_t>(batch.records);
    });
  }

 private:
  struct Refusal {
    std::int64_t first_ns, last_ns, timestamp, records;
    std::uint32_t crc;
    std::int16_t code;
    bool retried = false;
    std::int64_t counted = 0;  ///< Its attempts in work::refused_batches.
    std::int64_t stored = 0;   ///< Records, from the first part of a split on.
  };
  struct Pending {
    model::Ref<Client> client;
    model::Ref<Server> server;
    std::vector<Refusal> batches;
  };

  void on_stored(const model::Stored& stored) {
    if (Account* const account = stored.acknowledged ? nullptr : ledger_.of(stored.connection))
      account->leave_undecided(Activity::stored, stored.records);
  }

  void on_no_response(const model::NoResponse& r) {
    for (const model::Write* write : partitions_.writes_of(r.exchange))
      if (Account* const account = ledger_.of(r.connection)) account->leave_undecided(Activity::stored, write->records);
  }

  void on_appended(const model::Appended& a) {
    if (a.client == nullptr) return;
    Account* const account = ledger_.of(a.connection);
    if (account != nullptr) count_records(a, *account);
    if (a.error != 0) return follow_refusal(a, account);
    if (!pending_.empty()) follow_success(a);
  }

  void count_records(const model::Appended& a, Account& account) {
    if (a.records == 0 || a.write->undercounted) account.mark_partial(Activity::stored);
    if (a.records == 0) return;
    if (a.error != 0 && !model::may_be_written(a.error)) {
      if (is_failure(a.error, api_key::produce, producers_))
        account.fail(log_, a, Activity::stored, Failing::refused, a.records, api_key::produce, a.error);
    } else if (a.error == 0 && sequences_.acknowledged_before()) {
      account.fail(log_, a, Activity::stored, Failing::repeated, a.records);
    } else if (a.error != 0 || a.exchange->transactional) {
      account.leave_undecided(Activity::stored, a.records);
    } else {
      account.complete(Activity::stored, a.records);
    }
  }

  Edit<work::RefusedBatches> batches_of(const model::Appended& a, std::int16_t code) {
    return log_.extend(work::refused_batches, about(*a.client, nullptr, code), a.at, a.at);
  }

  void follow_success(const model::Appended& a) {
    Pending* const pending = a.write != nullptr ? pending_.find(a.partition, a.client->number) : nullptr;
    if (pending == nullptr) return;
    for (Refusal& batch : pending->batches) {
      const bool splits = batch.code == error_code::message_too_large && a.records < batch.records;
      if (batch.stored > 0 || (a.write->timestamp == batch.timestamp && (a.write->crc == batch.crc || splits)))
        batch.stored += a.records;
    }
    std::erase_if(pending->batches, [&](const Refusal& batch) {
      // A write that takes longer than the usual retry has done harm, even if it succeeds.
      if (a.at.time_ns - batch.first_ns > usual_retry) return true;
      const bool stored = batch.stored >= batch.records;
      if (stored && batch.counted > 0) batches_of(a, batch.code)->stored += batch.counted;
      return stored;
    });
    if (pending->batches.empty()) pending_.erase(a.partition, a.client->number);
  }

  void follow_refusal(const model::Appended& a, Account* account) {
    // The errors that a retry usually cures need no excuse: they count only if they persist.
    const bool counts = severity_of_error(a.error, "Produce") > Severity::notice;
    if (counts) ++batches_of(a, a.error)->refused;
    Pending* const pending =
        a.write != nullptr && a.write->timestamp > 0 ? pending_.get(a.partition, a.client->number) : nullptr;
    if (pending == nullptr) return;
    const bool moved = std::exchange(pending->server, a.server) != a.server;
    pending->client = a.client;
    std::vector<Refusal>& batches = pending->batches;
    std::erase_if(
        batches, [&](const Refusal& b) { return a.at.time_ns - b.last_ns > usual_retry || (moved && b.counted == 0); });
    for (Refusal& earlier : batches)
      if (earlier.crc == a.write->crc) earlier.retried = earlier.code == a.error;
    auto batch = std::ranges::find_if(batches, [&](const Refusal& b) { return b.crc == a.write->crc && b.retried; });
    if (batch == batches.end()) {
      if (batches.size() == most_pending) return;
      batch = batches.insert(batch, {a.at.time_ns, a.at.time_ns, a.write->timestamp, a.records, a.write->crc, a.error});
    }
    batch->last_ns = a.at.time_ns;
    batch->counted += counts ? 1 : 0;
    if (account != nullptr && batch->retried)
      account->wait(recurs_by_design(a.error) ? Waiting::transaction : Waiting::refused,
                    {batch->first_ns, batch->last_ns}, api_key::produce);
  }

  work::Ledger& ledger_ = model_.part<work::Ledger>();
  const model::Partitions& partitions_ = model_.part<model::Partitions>();
  const model::Producers& producers_ = model_.part<model::Producers>();
  const model::Sequences& sequences_ = model_.part<model::Sequences>();
  mutable model::PartitionMap<Pending> pending_{model_, "partitions with refused batches"};
};

}  // namespace

const Detector detector{start<Watcher>, nullptr};

}  // namespace kparse::analysis::incidents::write_work
