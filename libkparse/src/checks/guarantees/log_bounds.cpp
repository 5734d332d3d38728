// SPDX-License-Identifier: MIT
// Checks a log's start, last stable offset and high watermark.
#include "checks/guarantees/logs.h"
#include "model/error_code.h"

namespace kparse::model {
namespace {

class LogBounds final : public Part {
 public:
  explicit LogBounds(Model& model)
      : traffic_(model.part<Connections>()),
        history_(model.part<History>()),
        logs_(model.part<Logs>()),
        refusals_(model) {
    model.listen<&LogBounds::on_fetched>(this);
  }

  void on_offset_listed(const OffsetListed& listed) override {
    constexpr std::int64_t latest = -1, earliest = -2;
    constexpr std::int16_t first_monotonic = 5;  // KIP-207: a new leader responds only when it has caught up.
    if (listed.error != 0 || listed.offset < 0 || (listed.asked != latest && listed.asked != earliest)) return;
    Log* const log = logs_.of(listed);
    // Version 0 has the boundaries of segments.
    if (log == nullptr || !logs_.is_bound(*log) || (traffic_.exchange->version == 0 && listed.asked == earliest))
      return;
    if (listed.asked == earliest) return set_start(*log, listed.offset);
    if (listed.isolation != 0) return set_stable(*log, listed.offset, -1, -1);
    if (traffic_.exchange->version >= first_monotonic && logs_.is_leader(*log)) check_durable(*log, listed.offset);
    set_watermark(*log, listed.offset);
  }

 private:
  /// OFFSET_OUT_OF_RANGE below the high watermark. It is right if retention has just moved the log start.
  struct Refusal {
    SeenOffset asked;
    std::uint32_t term = 0;
  };

  void on_fetched(const LogFetched& fetched) {
    Log& log = fetched.log;
    const PartitionFetched& result = fetched.result;
    if (!logs_.is_bound(log)) return;
    if (result.error == error_code::offset_out_of_range && fetched.position >= 0 &&
        fetched.position <= logs_.known_watermark(log))
      refusals_[log] = {{fetched.position, history_.here()}, log.term};
    if (result.error != 0 || result.high_watermark < 0) return;
    set_watermark(log, result.high_watermark);
    if (result.log_start_offset >= 0) set_start(log, result.log_start_offset);
    if (result.last_stable_offset >= 0)
      set_stable(log, result.last_stable_offset, result.high_watermark, fetched.position);
    if (fetched.batches.empty()) return;
    if (fetched.read_committed) {
      log.bounds.stable.raise(fetched.batches.back().end, history_.here());
      log.bounds.surely_stable.raise(fetched.batches.back().end, history_.here());
    }
    if (fetched.position < 0 || fetched.position >= log.bounds.start.newest.offset) return;
    const SeenOffset start = fetched.position < result.log_start_offset
                                 ? SeenOffset{result.log_start_offset, history_.here()}
                                 : logs_.known(log.bounds.start);
    if (fetched.position < start.offset)
      logs_.report(log, log_guarantee::start_order, phrase("has records for a fetch at offset ", fetched.position),
                   start.at, phrase("showed that the log starts at ", start.offset));
  }

  void fall(Log& log, const Guarantee& broken, std::int64_t offset, const Stamp& evidence, std::string fact) {
    logs_.go_back(log, offset,
                  {.guarantee = &broken,
                   .claim = phrase("has the high watermark ", offset),
                   .evidence = evidence,
                   .fact = std::move(fact)});
  }

  void set_watermark(Log& log, std::int64_t offset) {
    if (const auto write = logs_.contradicted(log.bounds.replicated, offset)) {
      fall(log, log_guarantee::visible_write, offset, write->at,
           phrase("had acknowledged offset ", write->offset - 1, " with acks=-1"));
    } else if (const auto earlier = logs_.contradicted(log.bounds.watermark, offset)) {
      fall(log, log_guarantee::watermark_order, offset, earlier->at, phrase("already had ", earlier->offset));
    }
    log.bounds.watermark.raise(offset, history_.here());
    // A new leader's may be behind for a long time.
    if (offset <= log.committed.highest().offset) return;
    Origin origin = traffic_.origin();
    origin.at = history_.here();
    log.committed.follow(origin, *traffic_.exchange, offset, offset);
  }

  void check_durable(Log& log, std::int64_t offset) {
    const SeenOffset committed = log.committed.highest();
    if (offset < committed.offset && history_.precedes(committed.at))
      return fall(log, log_guarantee::watermark_order, offset, committed.at, phrase("already had ", committed.offset));
    const LoggedBatch* const batch = log.at(offset);
    if (batch != nullptr && batch->replicated && history_.precedes(batch->at()))
      fall(log, log_guarantee::visible_write, offset, batch->at(),
           phrase("had acknowledged ", batch->offsets(), " with acks=-1"));
  }

  void set_stable(Log& log, std::int64_t offset, std::int64_t watermark, std::int64_t position) {
    if (const auto earlier = logs_.contradicted(log.bounds.stable, offset)) {
      const LoggedBatch* const batch = log.at(offset);
      const bool may_race = !logs_.contradicted(log.bounds.surely_stable, offset) &&
                            (batch == nullptr || batch->term != log.term || begins_transaction(*batch, offset));
      logs_.report(log, log_guarantee::stable_order, phrase("has the last stable offset ", offset), earlier->at,
                   phrase("had given all offsets below ", earlier->offset, " as stable"),
                   may_race ? excuse::raced : Excuses{0});
    } else if (offset <
               std::max({watermark, log.bounds.watermark.newest.offset, log.bounds.replicated.newest.offset})) {
      check_held(log, offset, watermark, position);
    }
    log.bounds.stable.raise(offset, history_.here());
    // The race gives the high watermark.
    if (offset > log.bounds.surely_stable.newest.offset)
      log.bounds.surely_stable.raise(offset < watermark ? offset : std::min(offset, logs_.known_watermark(log)),
                                     history_.here());
  }

  static bool begins_transaction(const LoggedBatch& batch, std::int64_t offset) noexcept {
    return batch.transactional && !batch.control && batch.base == offset;
  }

  void check_held(Log& log, std::int64_t offset, std::int64_t watermark, std::int64_t position) {
    constexpr std::int16_t first_with_start = 5;  // Of Fetch.
    // A transaction whose first records were deleted holds it at the log start.
    if (offset > 0 && (watermark < 0 || log.bounds.start.newest.offset < 0 || offset <= log.bounds.start.newest.offset))
      return;
    if (offset >= std::max(watermark, logs_.known_watermark(log))) return;
    const LoggedBatch* const batch = log.at(offset);
    if (batch == nullptr || batch->term != log.term || (batch->encoding.legacy && !batch->acknowledged())) return;
    if (!begins_transaction(*batch, offset))
      logs_.report(log, log_guarantee::stable_offset,
                   phrase("holds the last stable offset at ", offset, ", below the high watermark"), batch->at(),
                   phrase(batch->verb(), " a record there that begins no transaction"),
                   offset > 0 && traffic_.exchange->version < first_with_start
                       ? excuse::cleaned
                       : logs_.unseen_deletion(log, offset, position));
  }

  void set_start(Log& log, std::int64_t offset) {
    logs_.set_start(log, offset);
    const Refusal* const refusal = refusals_.find(log);
    if (refusal == nullptr || !history_.precedes(refusal->asked.at)) return;
    // A topic that was created again also starts at 0, so wait for an end that still covers the offset.
    const bool has_end = traffic_.response_key == api_key::fetch;
    if (!has_end && offset == 0 && refusal->asked.offset > 0) return;
    if (refusal->term == log.term && offset <= refusal->asked.offset &&
        (!has_end || refusal->asked.offset <= log.bounds.watermark.newest.offset))
      logs_.report(log, log_guarantee::in_range, phrase("shows that the log still starts at offset ", offset),
                   refusal->asked.at,
                   phrase("had OFFSET_OUT_OF_RANGE for offset ", refusal->asked.offset, ", which the log had reached"));
    refusals_.erase(log);
  }

  const Connections& traffic_;
  const History& history_;
  Logs& logs_;
  Slot<Log, Refusal> refusals_;
};

}  // namespace

void follow_log_bounds(Model& model) { model.part<LogBounds>(); }

}  // namespace kparse::model
