// SPDX-License-Identifier: MIT
// Checks that a log has each idempotent producer's batches once and in order.
#include "checks/guarantees/logs.h"
#include "model/error_code.h"

namespace kparse::model {
namespace {

class LogProducers final : public Part {
 public:
  explicit LogProducers(Model& model)
      : traffic_(model.part<Connections>()),
        history_(model.part<History>()),
        logs_(model.part<Logs>()),
        writers_(model) {
    model.listen<&LogProducers::on_offered, &LogProducers::on_failed, &LogProducers::on_placed, &LogProducers::on_cut>(
        this);
  }

 private:
  static constexpr std::size_t max_writers = 16;
  /// After a longer pause, a refused sequence is too likely to be legal even for a notice.
  static constexpr std::int64_t remembered_ns = 10'000'000'000;
  static constexpr std::uint8_t max_in_flight = 5;  ///< A broker remembers as many batches of a producer.
  struct Writer {
    std::int64_t id = -1;
    std::int64_t acknowledged = -1, fetched = -1;  ///< The highest base offsets.
    std::uint64_t connection = UINT64_MAX;
    std::uint8_t run = 0;  ///< Consecutive new batches on it.
  };

  Writer& writer_of(const BatchEvent& event) {
    std::vector<Writer>& writers = writers_[event.log];
    const auto found = std::ranges::find(writers, event.batch.producer_id, &Writer::id);
    if (found != writers.end()) return *found;
    if (writers.size() == max_writers) writers.erase(writers.begin());
    return writers.emplace_back(Writer{event.batch.producer_id});
  }

  /// The sequence numbers that are missing between them. Negative if the later batch goes back.
  static std::int64_t skipped(const LoggedBatch& earlier, const LoggedBatch& later) noexcept {
    const std::int64_t ahead = (later.sequence - (earlier.sequence + earlier.end - earlier.base)) & INT32_MAX;
    return ahead > INT32_MAX / 2 ? ahead - INT32_MAX - 1 : ahead;
  }

  // The first batches on a connection may be retries of attempts that the capture lacks.
  void on_offered(const BatchOffered& offered) {
    if (offered.batch.producer_id < 0) return;
    Writer& writer = writer_of(offered);
    const Connection& on = offered.sent.connection;
    const bool first = writer.connection == UINT64_MAX && offered.batch.sequence == 0 && offered.log.term == 0 &&
                       on.from_syn && history_.missed_ns() == never_ns;
    if (std::exchange(writer.connection, on.number) != on.number || offered.sent.sequence != Sequence::next)
      writer.run = first ? max_in_flight : 0;
    offered.batch.is_new = writer.run == max_in_flight && !first;
    if (writer.run < max_in_flight) ++writer.run;
  }

  void on_failed(const BatchFailed& failed) {
    const LoggedBatch& batch = failed.batch;
    if (failed.error != error_code::out_of_order_sequence_number || batch.producer_id < 0 || !batch.is_new) return;
    const LoggedBatch* const last = failed.log.at(writer_of(failed).acknowledged);
    if (last != nullptr && last->term == failed.log.term && last->producer_epoch == batch.producer_epoch &&
        skipped(*last, batch) == 0 && last->base >= failed.log.bounds.start.newest.offset &&
        failed.at.time_ns - last->at().time_ns < remembered_ns)
      logs_.report(failed.log, {.guarantee = &log_guarantee::sequence_order,
                                .claim = phrase("rejects sequence ", batch.sequence, " of producer ", batch.producer_id,
                                                " as out of order"),
                                .evidence = last->at(),
                                .fact = "had acknowledged the sequence just before it",
                                .open = may_refuse_unknown(*last, batch) ? excuse::expired : Excuses{0}});
  }

  /// Whether a broker that has forgotten the producer calls its batch out of order. It does before UNKNOWN_PRODUCER_ID
  /// came with Produce v4, and for a transaction (KIP-890).
  [[nodiscard]] bool may_refuse_unknown(const LoggedBatch& last, const LoggedBatch& next) const noexcept {
    constexpr std::int16_t first_with_unknown_producer = 4;
    return !last.is_in_open_transaction() &&
           (next.transactional || traffic_.exchange->version < first_with_unknown_producer);
  }

  void on_placed(const BatchPlaced& placed) {
    LoggedBatch& batch = placed.batch;
    if (batch.producer_id < 0 || batch.producer_epoch < 0) return;
    Writer& writer = writer_of(placed);
    std::int64_t& highest = placed.by_fetch ? writer.fetched : writer.acknowledged;
    // A retry that gets a lower offset than before is as wrong as one that gets a higher one.
    if (batch.base < highest && !placed.by_fetch) return void(is_second_copy(placed));
    if (batch.base <= highest) return;
    const LoggedBatch* const last =
        placed.log.at(writer.acknowledged < batch.base ? std::max(highest, writer.acknowledged) : highest);
    if (!batch.control || last == nullptr || last->producer_epoch != batch.producer_epoch) highest = batch.base;
    if (last != nullptr && last->producer_id == batch.producer_id && !batch.disputed && batch.marker <= 1 &&
        last->base >= placed.log.bounds.start.newest.offset && is_in_log(placed.log, *last))
      check_order(placed, *last);
  }

  /// A write that was not replicated may have gone with its leader.
  static bool is_in_log(const Log& log, const LoggedBatch& batch) noexcept {
    return batch.term == log.term || batch.replicated || batch.fetched();
  }
  /// A producer's state may expire at any time, since producer.id.expiration.ms may be 1, but not within a transaction.
  static Excuses expiry_after(const LoggedBatch& last, const LoggedBatch& next) noexcept {
    return last.transactional && !last.control && last.end == next.base ? Excuses{0} : excuse::expired;
  }
  static const char* verb(const BatchPlaced& placed) noexcept { return placed.by_fetch ? "delivers" : "acknowledges"; }

  void check_order(const BatchPlaced& placed, const LoggedBatch& last) {
    const LoggedBatch& batch = placed.batch;
    const auto report = [&](const Guarantee& broken, const char* what, std::int64_t now, std::int64_t before) {
      logs_.report(placed.log, {.guarantee = &broken,
                                .claim = phrase(verb(placed), what, now, " of producer ", batch.producer_id,
                                                " at offset ", batch.base),
                                .evidence = placed.by_fetch && last.fetched() ? last.fetched_at : last.at(),
                                .fact = phrase("had its", what, before, " at offset ", last.end - 1),
                                .open = expiry_after(last, batch)});
    };
    if (batch.producer_epoch < last.producer_epoch)
      return report(log_guarantee::producer_epoch, " epoch ", batch.producer_epoch, last.producer_epoch);
    if (batch.producer_epoch != last.producer_epoch || batch.sequence < 0 || last.sequence < 0 || batch.control ||
        last.control)
      return;
    const std::int64_t missing = skipped(last, batch);
    // Batches that the capture lacks, or that compaction has removed, have taken offsets too.
    if (missing >= 0 && missing <= batch.base - last.end) return;
    if (!is_second_copy(placed) && last.term == placed.log.term)
      report(log_guarantee::sequence_order, " sequence ", batch.sequence, last.sequence + last.end - last.base - 1);
  }

  bool is_second_copy(const BatchPlaced& placed) {
    LoggedBatch& batch = placed.batch;
    auto& batches = placed.log.batches;
    auto place = placed.by_fetch ? std::reverse_iterator(batches.find(batch.end)) : batches.rbegin();
    for (int visited = 0; place != batches.rend() && visited < Logs::max_visited; ++place, ++visited) {
      const LoggedBatch& other = place->second;
      if (&other == &batch || other.producer_id != batch.producer_id || other.producer_epoch != batch.producer_epoch ||
          other.sequence != batch.sequence || other.fingerprint != batch.fingerprint || batch.sequence < 0 ||
          !is_in_log(placed.log, other))
        continue;
      batch.disputed = batch.fetched();  // Until then, only the offset in the response may be wrong.
      logs_.report(placed.log, {.guarantee = &log_guarantee::stored_once,
                                .claim = phrase(verb(placed), " a duplicate of sequence ", batch.sequence,
                                                " of producer ", batch.producer_id, " at ", batch.offsets()),
                                .evidence = other.at(),
                                .fact = phrase(other.verb(), " that batch at ", other.offsets()),
                                .open = expiry_after(other, batch),
                                .stored_twice = batch.fetched() && (batch.acknowledged() || other.acknowledged())
                                                    ? batch.end - batch.base
                                                    : 0});
      return true;
    }
    return false;
  }

  void on_cut(const LogCut& cut) { writers_.erase(cut.log); }

  const Connections& traffic_;
  const History& history_;
  Logs& logs_;
  Slot<Log, std::vector<Writer>> writers_;
};

}  // namespace

void follow_log_producers(Model& model) { model.part<LogProducers>(); }

}  // namespace kparse::model
