// SPDX-License-Identifier: MIT
// Checks that Fetch withholds no records.
#include "checks/guarantees/logs.h"
#include "model/consumers/readers.h"

namespace kparse::model {
namespace {

class LogReads final : public Part {
 public:
  explicit LogReads(Model& model)
      : traffic_(model.part<Connections>()),
        history_(model.part<History>()),
        logs_(model.part<Logs>()),
        readers_(model.part<Readers>()),
        holes_(model),
        sessions_(model) {
    model.listen<&LogReads::on_fetched, &LogReads::on_nothing>(this);
  }

  void on_fetch_asked(const FetchAsked& fetch) override {
    Session* const session = fetch.kind != FetchAsked::Kind::incremental || !fetch.forgotten.empty()
                                 ? sessions_.find(*traffic_.connection)
                                 : nullptr;
    if (session != nullptr) session->listed = fetch.serial;
  }

 private:
  /// The first record that a response has skipped, and that compaction may have removed.
  struct Hole {
    SeenOffset skipped;
    std::uint32_t term = 0;
    bool read_committed = false;
    bool compacted = false;  ///< That is likely, so further holes mean nothing.
  };
  struct Session {
    std::vector<Ref<Partition>> partitions;  ///< A sample.
    std::uint64_t listed = 0;                ///< The serial of the newest request that may have dropped partitions.
    Stamp empty_since;                       ///< The first request of the empty responses that are judged together.
  };
  static constexpr std::size_t max_sampled = 8;

  void on_fetched(const LogFetched& fetched) {
    if (fetched.result.error != 0) return;
    auto& sample = sessions_[*traffic_.connection].partitions;
    const bool starved = fetched.batches.empty() && fetched.position < fetched.result.high_watermark;
    if ((sample.size() < max_sampled || starved) &&
        std::find(sample.begin(), sample.end(), fetched.log.partition) == sample.end()) {
      if (sample.size() == max_sampled) sample.pop_back();
      sample.emplace_back(fetched.log.partition);
    }
    if (fetched.batches.empty()) return;
    const Hole* const hole = holes_.find(fetched.log);
    if (hole != nullptr && hole->term == fetched.log.term) {
      const Hole earlier = *hole;
      check_return(fetched, earlier);
      if (earlier.compacted) return;
    }
    std::int64_t next = fetched.position;
    for (const FetchedRange& batch : fetched.batches) {
      if (next >= 0 && batch.base > next && has_hole(fetched, next, batch.base)) return;
      if (batch.absent >= std::max<std::int64_t>(next, 0) && has_hole(fetched, batch.absent, batch.absent + 1)) return;
      next = std::max(next, batch.end);
    }
  }

  /// The cleaner removes aborted records, and so do some servers for read_committed.
  static bool may_be_aborted(const LoggedBatch& batch) noexcept {
    return batch.transactional &&
           (!batch.transaction || batch.transaction->state != LoggedTransaction::State::committed);
  }

  bool has_hole(const LogFetched& fetched, std::int64_t from, std::int64_t to) {
    Log& log = fetched.log;
    from = std::max(from, fetched.result.log_start_offset);
    const auto place = log.batches.upper_bound(from);
    if (from >= to) return false;
    const auto remember = [&](std::int64_t offset, bool compacted) {
      if (logs_.is_bound(log)) holes_[log] = {{offset, history_.here()}, log.term, fetched.read_committed, compacted};
      return compacted;
    };
    if (place == log.batches.end() || place->second.base >= to) return remember(from, false);
    LoggedBatch& batch = place->second;
    if (batch.control || batch.encoding.count != batch.end - batch.base) return false;
    const std::int64_t offset = std::max(from, batch.base);
    if (may_be_aborted(batch)) return remember(offset, false);
    if (traffic_.connection->info->redacted || may_be_compacted(log, batch, offset, fetched.result.high_watermark))
      return remember(offset, true);
    // The cleaner drops a record without a key, if compaction is turned on later.
    const bool keyless = record_at(batch, offset)->key == RecordDigest::null && !history_.is_complete;
    const bool counts = !keyless && batch.acknowledged() && !std::exchange(batch.disputed, true);
    const std::int32_t skipped = counts ? static_cast<std::int32_t>(std::min(to, batch.end) - offset) : 0;
    const bool proven = logs_.report(
        log, {.guarantee = batch.term == log.term ? &log_guarantee::no_holes : &log_guarantee::durable_write,
              .claim = phrase("skips offset ", offset),
              .evidence = batch.at(),
              .fact = phrase(batch.verb(), " a record there that no later one replaces"),
              .open = keyless ? excuse::cleaned : Excuses{0},
              .lost = skipped});
    if (counts && proven) batch.skipped = skipped;
    if (keyless) remember(offset, true);
    return true;
  }

  std::span<const RecordDigest> records_of(const LoggedBatch* batch) {
    return batch != nullptr && batch->contents ? batch->contents->records(logs_.scratch())
                                               : std::span<const RecordDigest>();
  }
  /// Null if the contents were not kept.
  const RecordDigest* record_at(const LoggedBatch& batch, std::int64_t offset) {
    const auto records = records_of(&batch);
    return offset - batch.base < std::ssize(records) ? &records[static_cast<std::size_t>(offset - batch.base)]
                                                     : nullptr;
  }

  /// The cleaner removes a tombstone, or a record whose key comes again.
  bool may_be_compacted(Log& log, const LoggedBatch& batch, std::int64_t offset, std::int64_t watermark) {
    const RecordDigest* const found = record_at(batch, offset);
    if (found == nullptr) return true;
    const RecordDigest& skipped = *found;
    if (skipped.key == RecordDigest::null) return logs_.is_reconfigured();
    if (skipped.value == RecordDigest::null) return true;
    std::int64_t next = offset;
    for (int visited = 0; next < watermark && visited < Logs::max_visited; ++visited) {
      const LoggedBatch* const later = log.at(next);
      const auto replaces = [&](const RecordDigest& record) {
        return record.key == skipped.key && later->base + record.delta > offset;
      };
      if (records_of(later).empty() || later->encoding.count != later->end - later->base ||
          std::ranges::any_of(records_of(later), replaces))
        return true;
      next = later->end;
    }
    return next < watermark;
  }

  void check_return(const LogFetched& fetched, const Hole& hole) {
    const SeenOffset& skipped = hole.skipped;
    const LoggedBatch* const known = fetched.log.at(skipped.offset);
    if (known == nullptr || known->control || (hole.read_committed && may_be_aborted(*known))) return;
    const auto has_it = [&](const FetchedRange& batch) {
      return batch.base <= skipped.offset && skipped.offset < batch.end && batch.dense;
    };
    if (!logs_.is_bound(fetched.log) || !history_.precedes(skipped.at) || std::ranges::none_of(fetched.batches, has_it))
      return;
    logs_.report(fetched.log, log_guarantee::no_holes, phrase("still has a record at offset ", skipped.offset),
                 skipped.at, "had skipped it");
    holes_.erase(fetched.log);
  }

  // With records of any partition, the response may have been full.
  void on_nothing(const NothingFetched& nothing) {
    constexpr std::uint64_t patience = 3;
    constexpr std::int16_t first_with_markers = 4;
    Session* const session = sessions_.find(nothing.connection);
    if (session == nullptr || traffic_.exchange == nullptr || traffic_.exchange->version < first_with_markers) return;
    if (nothing.connection.lost[static_cast<int>(Side::client)]) return;
    if (nothing.times % patience == 1) session->empty_since = nothing.requested;
    if (nothing.times % patience != 0 && nothing.times != 1) return;
    for (const Partition* partition : session->partitions) {
      const Reader* const reader = readers_.find(partition->topic->ref(), partition->number);
      if (reader == nullptr || reader->serial < session->listed || reader->position < 0 ||
          reader->position >= partition->end.offset || reader->max_bytes <= 0 ||
          reader->serial > traffic_.exchange->serial || reader->connection != nothing.connection.number ||
          !readers_.confirmation_of(*reader))
        continue;
      if (Log* const log = logs_.of(partition); log != nullptr && logs_.is_bound(*log))
        check_progress(*log, *reader, session->empty_since, nothing.times);
    }
  }

  void check_progress(Log& log, const Reader& reader, const Stamp& since, std::uint64_t times) {
    constexpr std::int64_t mostly_local =
        10'000;  // Offsets. Further back, an empty read from remote storage is common.
    constexpr std::int64_t recent_ns = 30'000'000'000;
    const LoggedBatch* const batch = log.at(reader.position);
    const bool fresh = batch != nullptr && batch->acknowledged() && since.time_ns - batch->at().time_ns < recent_ns;
    if (times == 1 ? !fresh : reader.moved_ns > since.time_ns + 1'000'000) return;
    const auto withholds = [&](const RisingOffset& bound, const char* what) {
      const SeenOffset& end = History::is_before(bound.newest.at, since) ? bound.newest : bound.older;
      if (end.offset <= reader.position || !History::is_before(end.at, since) ||
          (!fresh && end.offset - reader.position > mostly_local))
        return false;
      logs_.report(log, log_guarantee::progress,
                   phrase("has no records for offset ", reader.position,
                          times > 1 ? phrase(", like the ", times - 1, " empty responses before it") : ""),
                   end.at, phrase("had shown that the ", what, " is at least ", end.offset), excuse::remote);
      return true;
    };
    if (traffic_.exchange->read_committed) {
      withholds(log.bounds.stable, "last stable offset");
    } else if (!withholds(log.bounds.replicated, "high watermark")) {
      withholds(log.bounds.watermark, "high watermark");
    }
  }

  const Connections& traffic_;
  const History& history_;
  Logs& logs_;
  Readers& readers_;
  Slot<Log, Hole> holes_;
  PerConnection<Session> sessions_;
};

}  // namespace

void follow_log_reads(Model& model) { model.part<LogReads>(); }

}  // namespace kparse::model
