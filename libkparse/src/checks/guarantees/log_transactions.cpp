// SPDX-License-Identifier: MIT
// Checks what read_committed promises: no open or aborted transaction is read, and each committed one is.
#include "checks/guarantees/logs.h"
#include "model/consumers/aborted_transactions.h"
#include "model/producers/producers.h"

namespace kparse::model {

namespace {

class LogTransactions final : public Part {
 public:
  explicit LogTransactions(Model& model)
      : traffic_(model.part<Connections>()),
        producers_(model.part<Producers>()),
        history_(model.part<History>()),
        logs_(model.part<Logs>()),
        current_(model),
        unstable_(model) {
    model.listen<&LogTransactions::on_requested, &LogTransactions::on_responded, &LogTransactions::on_offered,
                 &LogTransactions::on_placed, &LogTransactions::on_fetched>(this);
  }

  void on_offset_listed(const OffsetListed& listed) override {
    Log* const log = listed.error == 0 && listed.asked == -1 && listed.isolation != 0 ? logs_.of(listed) : nullptr;
    if (log != nullptr) check_stable(*log, listed.offset, listed.offset, Shown::listed);
  }

 private:
  using State = LoggedTransaction::State;
  /// How a response shows that offsets are stable.
  enum class Shown : std::uint8_t { stated, listed, delivered };

  [[nodiscard]] bool is_followed(const LoggedTransaction& transaction) const noexcept {
    const Connection* const on = traffic_.find(transaction.connection);
    return on != nullptr && !on->lost[0] && !on->lost[1];
  }
  LoggedTransaction* current_of(const Producer* producer) noexcept {
    const auto* const found = producer != nullptr ? current_.find(*producer) : nullptr;
    return found != nullptr ? found->get() : nullptr;
  }

  void on_requested(const TxnRequested& request) {
    LoggedTransaction* const transaction =
        request.call.kind == TxnCall::Kind::end ? current_of(request.producer) : nullptr;
    if (transaction != nullptr) transaction->state = State::ending;
  }

  void on_responded(const TxnResponded& response) {
    const TxnCall& call = response.call;
    if (response.answer.error != 0 || response.transactional_id == nullptr || response.connection.info->proxy_leg ||
        response.connection.inter_broker)
      return;
    LoggedTransaction* const transaction = current_of(response.producer);
    const bool followed = transaction != nullptr && transaction->connection == response.connection.number &&
                          transaction->epoch == call.producer_epoch;
    if (call.kind == TxnCall::Kind::end && followed && is_followed(*transaction)) end(*transaction, call);
    if (call.kind != TxnCall::Kind::end && call.kind != TxnCall::Kind::init &&
        (followed || call.kind != TxnCall::Kind::add_partitions))
      return;
    if (transaction != nullptr && transaction->state == State::open) transaction->state = State::ending;
    const bool granted = response.granted != nullptr;
    if (const Producer* const producer = granted ? response.granted : response.producer)
      current_[*producer] = std::make_shared<LoggedTransaction>(
          LoggedTransaction{.epoch = granted ? response.answer.producer_epoch : call.producer_epoch,
                            .connection = response.connection.number});
  }

  void end(LoggedTransaction& transaction, const TxnCall& call) {
    constexpr std::int16_t first_with_new_epochs = 5;  // It takes an abort after a timeout for a retry (KIP-890).
    transaction.state = call.committed ? State::committed : State::aborted;
    transaction.ended_at = history_.here();
    if (transaction.passed_in != nullptr && history_.precedes(transaction.passed.at) &&
        (call.committed || call.version < first_with_new_epochs))
      history_.report(
          {.guarantee = &log_guarantee::open_transaction,
           .partition = transaction.passed_in,
           .claim = phrase("only now ends the open transaction of producer ", call.producer_id),
           .evidence = transaction.passed.at,
           .fact = phrase("had already given its offset ", transaction.passed.offset, " as stable for read_committed"),
           .open = excuse::forced_abort});
    transaction.passed_in = nullptr;
  }

  void on_offered(const BatchOffered& offered) {
    const Producer* const producer =
        offered.batch.transactional && !offered.sent.write->may_be_resent ? producers_.of(offered.sent) : nullptr;
    const LoggedTransaction* const transaction = current_of(producer);
    if (transaction != nullptr && transaction->epoch == offered.batch.producer_epoch)
      offered.batch.transaction = current_[*producer];
  }

  void on_placed(const BatchPlaced& placed) {
    constexpr std::size_t max_unstable = 32;
    LoggedBatch& batch = placed.batch;
    if (!batch.transactional) return;
    if (batch.control) return apply_marker(placed.log, batch);
    // A write that overlaps EndTxn may be on either side of the marker.
    if (!placed.by_fetch && batch.transaction && batch.transaction->state != State::open) batch.transaction.reset();
    std::vector<std::int64_t>& unstable = unstable_[placed.log];
    if (unstable.size() == max_unstable) unstable.erase(unstable.begin());
    unstable.push_back(batch.base);
  }

  // A gap in the known batches may hide another marker of the producer.
  void apply_marker(Log& log, const LoggedBatch& marker) {
    if (marker.marker != 0 && marker.marker != 1) return;
    const auto ended = std::make_shared<LoggedTransaction>(
        LoggedTransaction{.state = marker.marker == 0 ? State::aborted : State::committed,
                          .by_marker = true,
                          .ended_at = history_.here()});
    std::int64_t base = marker.base;
    auto place = std::reverse_iterator(log.batches.find(marker.end));
    for (int visited = 0; place != log.batches.rend() && place->first == base && visited < Logs::max_visited;
         ++place, ++visited) {
      LoggedBatch& batch = place->second;
      base = batch.base;
      if (batch.term != log.term && !batch.fetched()) return;
      if (batch.producer_id != marker.producer_id || !batch.transactional) continue;
      if (batch.control) return;
      const auto claim = [&] {
        return phrase("has the ", marker.marker == 0 ? "abort" : "commit", " marker for ", batch.offsets(),
                      " of producer ", batch.producer_id);
      };
      if (batch.transaction && batch.transaction->has_ended() && batch.transaction->state != ended->state)
        logs_.report(log, log_guarantee::marker, claim(), batch.transaction->ended_at, batch.transaction->outcome(),
                     excuse_for(*batch.transaction));
      if (batch.read_committed_at.packet != 0 && batch.listed_as_aborted != (ended->state == State::aborted))
        logs_.report(log, log_guarantee::aborted_list, claim(), batch.read_committed_at, listing_of(batch));
      batch.transaction = ended;
    }
  }

  /// An admin client can write an abort marker without the coordinator, which still confirms the commit.
  static Excuses excuse_for(const LoggedTransaction& transaction) noexcept {
    return transaction.state == State::committed && !transaction.by_marker ? excuse::forced_abort : Excuses{0};
  }
  static std::string listing_of(const LoggedBatch& batch) {
    return batch.listed_as_aborted ? "had listed that transaction as aborted"
                                   : "had delivered those records to a read_committed consumer as committed";
  }

  void on_fetched(const LogFetched& fetched) {
    const PartitionFetched& result = fetched.result;
    if (result.error != 0 || (result.aborted.empty() && unstable_.find(fetched.log) == nullptr)) return;
    const std::int64_t delivered = fetched.read_committed && !fetched.batches.empty() ? fetched.batches.back().end : -1;
    check_stable(fetched.log, result.last_stable_offset, result.high_watermark, Shown::stated, delivered);
    if (result.last_stable_offset < result.high_watermark) check_released(fetched);
    if (delivered < 0) return;
    check_stable(fetched.log, delivered, result.high_watermark, Shown::delivered, delivered);
    check_list(fetched);
  }

  /// `delivered` is the end of the records that the response gives a read_committed consumer.
  void check_stable(Log& log, std::int64_t stable, std::int64_t watermark, Shown how, std::int64_t delivered = -1) {
    std::vector<std::int64_t>* const unstable = unstable_.find(log);
    if (unstable == nullptr) return;
    std::erase_if(*unstable, [&](std::int64_t offset) {
      const LoggedBatch* const batch =
          offset < stable && offset >= log.bounds.start.newest.offset ? log.at(offset) : nullptr;
      if (batch == nullptr || batch->term != log.term || !batch->transactional || batch->control)
        return offset < stable;
      LoggedTransaction* const transaction = batch->transaction.get();
      if (transaction != nullptr && transaction->state != State::open) return true;
      // Kafka reads the high watermark first, so the marker may just have been added above it.
      const bool may_race =
          stable > watermark || (how != Shown::stated && (transaction == nullptr || !is_followed(*transaction)));
      if (!may_race && lacks_marker(log, *batch, watermark)) {
        // See Log::Bounds::surely_stable. The read itself has no such race.
        const bool raced = offset >= delivered && (!logs_.is_bound(log) || offset >= logs_.known_watermark(log));
        logs_.report(log, log_guarantee::open_transaction,
                     how == Shown::delivered
                         ? phrase("gives a read_committed consumer records up to offset ", stable - 1)
                         : phrase("has the last stable offset ", stable),
                     batch->at(),
                     phrase(batch->verb(), " ", batch->offsets(), " in an open transaction of producer ",
                            batch->producer_id, ", which has no marker below offset ", watermark),
                     raced ? excuse::raced : Excuses{0});
        return !raced;  // The next response may prove it.
      }
      if (transaction != nullptr && transaction->passed_in == nullptr) {
        transaction->passed = {offset, history_.here()};
        transaction->passed_in = log.partition;
      }
      return true;
    });
  }

  static bool lacks_marker(const Log& log, const LoggedBatch& batch, std::int64_t watermark) noexcept {
    std::int64_t end = batch.end;
    auto place = log.batches.upper_bound(end);
    for (int visited = 0; end < watermark && place != log.batches.end() && visited < Logs::max_visited;
         ++place, ++visited) {
      const LoggedBatch& later = place->second;
      if (later.base != end || later.term != log.term || (later.control && later.producer_id == batch.producer_id))
        return false;
      end = later.end;
    }
    return end >= watermark;
  }

  // Markers may be written long after EndTxn, so only one that was fetched proves the end.
  void check_released(const LogFetched& fetched) {
    Log& log = fetched.log;
    const PartitionFetched& result = fetched.result;
    const std::int64_t stable = result.last_stable_offset;
    constexpr std::int64_t settling_ns = 1'000'000'000;
    const LoggedBatch* const batch =
        logs_.is_bound(log) && (stable == 0 || stable > log.bounds.start.newest.offset) ? log.at(stable) : nullptr;
    const LoggedTransaction* const transaction =
        batch != nullptr && batch->term == log.term ? batch->transaction.get() : nullptr;
    if (transaction != nullptr && transaction->by_marker && logs_.is_leader(log) &&
        history_.precedes(transaction->ended_at) &&
        traffic_.exchange->first.time_ns - transaction->ended_at.time_ns > settling_ns)
      logs_.report(
          log, log_guarantee::stable_offset,
          phrase("holds the last stable offset at ", stable, " for a transaction of producer ", batch->producer_id),
          transaction->ended_at, transaction->outcome(),
          result.log_start_offset < 0 ? excuse::cleaned : logs_.unseen_deletion(log, stable, fetched.position));
  }

  void check_list(const LogFetched& fetched) {
    Log& log = fetched.log;
    AbortedTransactions listed;
    for (const AbortedTransaction& entry : fetched.result.aborted) {
      listed.add(entry.first_offset, entry.producer_id);
      const LoggedBatch* const first =
          entry.first_offset >= fetched.result.log_start_offset ? log.at(entry.first_offset) : nullptr;
      // Redpanda begins a transaction before its first batch.
      if (first != nullptr && first->term == log.term && !first->encoding.legacy && !is_redpanda(traffic_) &&
          (first->producer_id != entry.producer_id || first->control || first->base != entry.first_offset))
        logs_.report(
            log, log_guarantee::aborted_list,
            phrase("lists an aborted transaction of producer ", entry.producer_id, " from offset ", entry.first_offset),
            first->at(), phrase(first->verb(), " a record there that begins no transaction of that producer"));
    }
    for (const FetchedRange& range : fetched.batches) {
      LoggedBatch* const batch = log.at(range.base);
      if (batch == nullptr || batch->disputed) return;
      if (!batch->transactional) continue;
      const bool aborted = listed.covers(range.end - 1, batch->producer_id, batch->control);
      // The cleaner leaves empty batches of transactions that it has dropped from the list.
      if (!batch->control && range.dense && range.end > fetched.result.asked_offset)
        check_listing(log, *batch, aborted);
    }
  }

  void check_listing(const Log& log, LoggedBatch& batch, bool aborted) {
    const auto claim = [&] {
      return aborted ? phrase("lists the transaction of producer ", batch.producer_id, " at ", batch.offsets(),
                              " as aborted")
                     : phrase("delivers ", batch.offsets(),
                              " to a read_committed consumer without listing the transaction of producer ",
                              batch.producer_id, " as aborted");
    };
    if (batch.transaction && batch.transaction->has_ended()) {
      if (aborted != (batch.transaction->state == State::aborted))
        logs_.report(log, log_guarantee::aborted_list, claim(), batch.transaction->ended_at,
                     batch.transaction->outcome(), excuse_for(*batch.transaction));
    } else if (batch.read_committed_at.packet == 0) {
      batch.read_committed_at = history_.here();
      batch.listed_as_aborted = aborted;
    } else if (aborted != batch.listed_as_aborted) {
      logs_.report(log, log_guarantee::aborted_list, claim(), batch.read_committed_at, listing_of(batch));
    }
  }

  const Connections& traffic_;
  Producers& producers_;
  History& history_;
  Logs& logs_;
  Slot<Producer, std::shared_ptr<LoggedTransaction>> current_;
  Slot<Log, std::vector<std::int64_t>> unstable_;  ///< The newest transactional batches that no response has passed.
};

}  // namespace

void follow_log_transactions(Model& model) { model.part<LogTransactions>(); }

}  // namespace kparse::model
