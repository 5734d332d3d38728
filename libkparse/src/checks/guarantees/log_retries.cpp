// SPDX-License-Identifier: MIT
// Checks what becomes of batches whose write has failed: they may be stored all the same, twice, or out of order.
#include "checks/guarantees/logs.h"
#include "kparse/schema.h"
#include "model/error_code.h"

namespace kparse::model {
namespace {

class LogRetries final : public Part {
 public:
  explicit LogRetries(Model& model) : traffic_(model.part<Connections>()), logs_(model.part<Logs>()), failures_(model) {
    model.listen<&LogRetries::on_offered, &LogRetries::on_failed, &LogRetries::on_placed>(this);
  }

 private:
  static constexpr std::size_t max_failures = 16;
  struct FailedWrite {
    Stamp at;
    std::uint64_t connection;
    std::int64_t producer_id;
    std::int64_t least_offset;  ///< If it was stored.
    std::uint32_t fingerprint, term;
    std::int16_t epoch, error;
    bool first_attempt;
    int open_attempts = 0, duplicates = 0;  ///< Attempts that may have been stored, and those that were.
    bool retried = false, overtaken = false, renumbered = false;
  };

  /// A leader that loses its role while it waits for the followers has appended the batch.
  static bool leaves_outcome_open(std::int16_t error) noexcept {
    return may_be_written(error) || error == error_code::not_leader_or_follower;
  }
  static bool is_final(std::int16_t error) noexcept {
    using namespace error_code;
    constexpr std::array codes{message_too_large,
                               record_list_too_large,
                               invalid_record,
                               invalid_timestamp,
                               topic_authorization_failed,
                               invalid_required_acks,
                               out_of_order_sequence_number,
                               invalid_producer_epoch,
                               invalid_txn_state};
    return std::ranges::find(codes, error) != codes.end();
  }
  static std::string outcome_of(const FailedWrite& write) {
    const auto known = std::ranges::find(errors(), write.error, &ErrorName::code);
    return write.error == 0 || known == errors().end() ? "had sent it without getting a response"
                                                       : phrase("had ", known->name, " for it");
  }

  FailedWrite* find(const BatchEvent& event) noexcept {
    std::vector<FailedWrite>* const writes = failures_.find(event.log);
    if (writes == nullptr || traffic_.connection->info->redacted) return nullptr;
    const auto found = std::ranges::find(*writes, event.batch.fingerprint, &FailedWrite::fingerprint);
    return found != writes->end() ? &*found : nullptr;
  }

  void on_failed(const BatchFailed& failed) {
    const LoggedBatch& batch = failed.batch;
    // Without timestamps, equal batches need not be the same.
    if (batch.encoding.first_time <= 0) return;
    FailedWrite* write = find(failed);
    if (write == nullptr) {
      std::vector<FailedWrite>& writes = failures_[failed.log];
      if (writes.size() == max_failures) writes.erase(writes.begin());
      write = &writes.emplace_back(FailedWrite{failed.at, traffic_.connection->number, batch.producer_id,
                                               failed.log.written.highest().offset, batch.fingerprint, failed.log.term,
                                               batch.producer_epoch, failed.error, traffic_.connection->from_syn});
    }
    // The records of an aborted transaction are rightly sent again.
    if (!leaves_outcome_open(failed.error) || batch.transactional) return;
    ++write->open_attempts;
    write->at = failed.at;
    write->error = failed.error;
    write->producer_id = batch.producer_id;
    write->epoch = batch.producer_epoch;
  }

  void on_offered(const BatchOffered& offered) {
    FailedWrite* const write = find(offered);
    if (write == nullptr) return;
    write->retried = true;
    const LoggedBatch& batch = offered.batch;
    if (write->open_attempts == 0 || write->producer_id < 0 ||
        (write->producer_id == batch.producer_id && write->epoch == batch.producer_epoch))
      return;
    write->renumbered = true;
    logs_.report(
        offered.log,
        {.guarantee = &log_guarantee::retry_once,
         .claim = phrase("sends a batch again as producer ", batch.producer_id, " in epoch ", batch.producer_epoch),
         .evidence = write->at,
         .fact = phrase(outcome_of(*write), " as producer ", write->producer_id, " in epoch ", write->epoch),
         .remark = "The first attempt may have been stored, and the broker cannot recognise the duplicate."});
  }

  void on_placed(const BatchPlaced& placed) {
    std::vector<FailedWrite>* const writes = failures_.find(placed.log);
    if (writes == nullptr) return;
    const LoggedBatch& batch = placed.batch;
    FailedWrite* const write = find(placed);
    if (write == nullptr) {
      for (FailedWrite& other : *writes)
        other.overtaken =
            other.overtaken || (!placed.by_fetch && !other.retried && other.connection == traffic_.connection->number);
      return;
    }
    if (!placed.by_fetch && std::exchange(write->overtaken, false) && write->retried && batch.producer_id < 0)
      logs_.report(placed.log, log_guarantee::retry_order,
                   "acknowledges a retry at " + batch.offsets() + ", behind later records of the same producer",
                   write->at, outcome_of(*write) + " before those were stored, so the order has changed");
    // The broker has recognised the retry, or had not stored the first attempt.
    if (!placed.by_fetch && batch.producer_id >= 0 && batch.producer_id == write->producer_id &&
        batch.producer_epoch == write->epoch && !write->renumbered)
      write->open_attempts = 0;
    if (write->duplicates < write->open_attempts) return count_copies(placed, *write);
    if (!batch.acknowledged() && !write->retried && write->first_attempt && is_final(write->error) &&
        write->term == placed.log.term && batch.base >= write->least_offset &&
        batch.producer_id == write->producer_id && batch.producer_epoch == write->epoch)
      logs_.report(placed.log, log_guarantee::rejected_write, "delivers a rejected batch at " + batch.offsets(),
                   write->at, outcome_of(*write));
  }

  // An application may send equal batches on purpose, but then each is acknowledged.
  void count_copies(const BatchPlaced& placed, FailedWrite& write) {
    const LoggedBatch& batch = placed.batch;
    const LoggedBatch* copy = nullptr;
    int unacknowledged = batch.acknowledged() ? 0 : 1, acknowledged = 1 - unacknowledged;
    const auto search = [&](auto place, const auto& end) {
      for (int visited = 0; place != end && visited < Logs::max_visited; ++place, ++visited) {
        const LoggedBatch& other = place->second;
        const bool same_epoch = batch.producer_id >= 0 && other.producer_id == batch.producer_id &&
                                other.producer_epoch == batch.producer_epoch;
        if (other.fingerprint != batch.fingerprint || same_epoch) continue;
        ++(other.acknowledged() ? acknowledged : unacknowledged);
        copy = &other;
      }
    };
    auto& batches = placed.log.batches;
    search(batches.upper_bound(batch.end), batches.end());
    search(std::reverse_iterator(batches.find(batch.end)), batches.rend());
    const int duplicates = std::min(unacknowledged, write.open_attempts);
    if (copy == nullptr || acknowledged == 0 || duplicates <= write.duplicates) return;
    logs_.report(placed.log,
                 {.guarantee = &log_guarantee::retry_once,
                  .claim = phrase(placed.by_fetch ? "delivers" : "acknowledges", " a batch at ", batch.offsets()),
                  .evidence = copy->at(),
                  .fact = phrase(copy->verb(), " the same records at ", copy->offsets()),
                  .remark = phrase("They are stored twice, because the producer retried ",
                                   batch.producer_id < 0 ? "without idempotence." : "with a new producer id or epoch."),
                  .stored_twice = write.duplicates == 0 ? batch.end - batch.base : 0});
    write.duplicates = duplicates;
  }

  const Connections& traffic_;
  Logs& logs_;
  Slot<Log, std::vector<FailedWrite>> failures_;
};

}  // namespace

void follow_log_retries(Model& model) { model.part<LogRetries>(); }

}  // namespace kparse::model
