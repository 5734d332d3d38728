// SPDX-License-Identifier: MIT
// Checks what responses without records say about a log: lookups by time or epoch, deletions, producers and leaders.
#include "checks/guarantees/logs.h"
#include "kparse/node.h"
#include "protocol/decode/read_fields.h"

namespace kparse::model {
namespace {

namespace epoch_request = node::offset_for_leader_epoch_request::topics::partitions;
namespace deletion_request = node::delete_records_request::topics::partitions;
namespace write_result = node::produce_response::responses::partition_responses;
namespace epoch_result = node::offset_for_leader_epoch_response::topics::partitions;
namespace deletion_result = node::delete_records_response::topics::partitions;
namespace active_producer = node::describe_producers_response::topics::partitions::active_producers;

class LogLookups final : public Part {
 public:
  explicit LogLookups(Model& model)
      : traffic_(model.part<Connections>()),
        history_(model.part<History>()),
        logs_(model.part<Logs>()),
        partitions_(model.part<Partitions>()),
        asked_(model),
        epoch_ends_(model),
        leaders_(model) {
    model.listen<&LogLookups::on_placed, &LogLookups::on_leader_seen>(this);
  }

  void on_offset_listed(const OffsetListed& listed) override {
    if (listed.error != 0 || (listed.asked < 0 && listed.asked != highest_time)) return;
    Log* const log = logs_.of(listed);
    // Kafka finds nothing if the record is not yet readable.
    if (log == nullptr || traffic_.exchange->version == 0 ||
        (listed.offset < 0 && (listed.isolation != 0 || listed.asked == highest_time)))
      return;
    any_current(*log, [&](const LoggedBatch& batch) { return contradicts(*log, batch, listed); });
  }

  void end_request(const ConversationInfo& /*c*/, const Request& request, const Error& error) override {
    constexpr std::size_t max_asked = 64, max_waiting = 4'096;
    if (request.api_key != api_key::offset_for_leader_epoch && request.api_key != api_key::delete_records) return;
    if (error || !request.known || traffic_.exchange == nullptr || traffic_.exchange->index >= max_waiting) return;
    auto& asked = asked_[*traffic_.exchange];
    row_ = {};
    (void)read_fields(fields_.require(*request.api->request, request.version), request.body,
                      [&](const FieldValue& value) {
                        read_place(value);
                        if ((value.node == epoch_request::leader_epoch || value.node == deletion_request::offset) &&
                            asked.size() < max_asked)
                          asked.emplace_back(partitions_.of(row_.topic, row_.partition), value.number);
                      });
  }

  void end_response(const ConversationInfo& /*c*/, const Response& response, const Error& error) override {
    const std::int16_t key = response.api_key;
    if (!std::exchange(reads_start_, false) && key != api_key::offset_for_leader_epoch &&
        key != api_key::delete_records && key != api_key::describe_producers)
      return;
    if (error || !response.matched || !response.known) return;
    row_ = {};
    (void)read_fields(fields_.require(*response.api->response, response.version), response.body,
                      [this](const FieldValue& value) { read(value); });
  }

 private:
  static constexpr std::int64_t highest_time = -3;
  struct Row {
    TopicRef topic;
    std::int32_t partition = -1;
    std::int64_t error = 0, epoch = -1, producer_id = -1, start = -1;
  };

  struct EpochEnd {
    SeenOffset end;
    std::int64_t epoch = -1;
    std::uint32_t term = 0;
  };
  struct Leader {
    Stamp at;
    std::int32_t id = -1, epoch = -1;
  };

  /// Calls `test` for the batches that the current response must know, until it returns true.
  template <class Test>
  void any_current(const Log& log, const Test& test) const {
    constexpr std::int64_t retained_ns = 30'000'000'000;  // Later, it is common that a record has been removed.
    if (!logs_.is_bound(log)) return;
    int visited = 0;
    for (auto place = log.batches.rbegin(); place != log.batches.rend() && visited++ < Logs::max_visited; ++place) {
      const LoggedBatch& batch = place->second;
      const Stamp& readable = batch.replicated ? batch.acknowledged_at : batch.fetched_at;
      if (batch.term == log.term && batch.base >= log.bounds.start.newest.offset && readable.packet != 0 &&
          history_.precedes(readable) && traffic_.now.time_ns - readable.time_ns < retained_ns && test(batch))
        return;
    }
  }

  void report_lookup(const Log& log, const LoggedBatch& batch, const OffsetListed& listed, std::int64_t offset,
                     std::int64_t time) {
    // Kafka looks for the highest timestamp only in local segments.
    const Excuses removed = listed.asked == highest_time ? excuse::cleaned | excuse::remote : excuse::cleaned;
    logs_.report(
        log, {.guarantee = &log_guarantee::time_lookup,
              .claim = phrase(
                  "finds ",
                  listed.offset < 0 ? "no record"
                                    : phrase("offset ", listed.offset, " with the timestamp ", listed.timestamp),
                  listed.asked < 0 ? " as the newest" : phrase(" as the first at or after the time ", listed.asked)),
              .evidence = batch.at(),
              .fact = phrase(batch.verb(), " a record with the ", time < listed.asked ? "earlier " : "", "timestamp ",
                             time, " at offset ", offset),
              .open = offset == listed.offset ? Excuses{0} : removed});
  }

  bool contradicts(const Log& log, const LoggedBatch& batch, const OffsetListed& listed) {
    const auto fails = [&](std::int64_t offset, std::int64_t time) {
      const bool passed_over = listed.asked == highest_time
                                   ? time > listed.timestamp
                                   : time >= listed.asked && (listed.offset < 0 || offset < listed.offset);
      const bool unlike =
          listed.asked >= 0 && offset == listed.offset && (time != listed.timestamp || time < listed.asked);
      if (time <= 0 || (!passed_over && !unlike)) return false;
      report_lookup(log, batch, listed, offset, time);
      return true;
    };
    const LoggedBatch::Encoding& encoding = batch.encoding;
    if (encoding.legacy || batch.control || encoding.count != batch.end - batch.base) return false;
    if (encoding.server_time) return fails(batch.base, encoding.max_time);
    if (!batch.fetched() && batch.append_time >= 0) return false;
    const bool has_result = listed.offset >= batch.base && listed.offset < batch.end;
    const bool may_pass = listed.asked == highest_time
                              ? encoding.max_time > listed.timestamp
                              : encoding.max_time >= listed.asked && (listed.offset < 0 || batch.base < listed.offset);
    if (!has_result && !may_pass) return false;
    if (!batch.contents) return batch.fetched() && encoding.count == 1 && fails(batch.base, encoding.max_time);
    return std::ranges::any_of(batch.contents->records(logs_.scratch()), [&](const RecordDigest& record) {
      return fails(batch.base + record.delta, record.timestamp);
    });
  }

  void read_place(const FieldValue& value) {
    const Mark mark = field(value.node).mark;
    if (mark == Mark::topic) row_.topic = {kept_name(text(value.bytes))};
    if (mark == Mark::topic_id) row_.topic = {{}, value.bytes.data()};
    if (mark == Mark::partition) row_.partition = static_cast<std::int32_t>(value.number);
    if (mark == Mark::error) row_.error = value.number;
  }

  /// The epoch or offset in the request, or -1.
  [[nodiscard]] std::int64_t asked_of(const Log& log) const noexcept {
    const auto* const asked = asked_.find(*traffic_.exchange);
    const auto is_it = [&log](const auto& entry) { return entry.first == log.partition; };
    return asked != nullptr && std::ranges::count_if(*asked, is_it) == 1 ? std::ranges::find_if(*asked, is_it)->second
                                                                         : -1;
  }

  void read(const FieldValue& value) {
    read_place(value);
    if (value.node == epoch_result::leader_epoch || value.node == active_producer::producer_epoch)
      row_.epoch = value.number;
    if (value.node == active_producer::producer_id) row_.producer_id = value.number;
    if (value.node == deletion_result::low_watermark) row_.start = value.number;
    const bool ends_row = value.node == epoch_result::end_offset || value.node == active_producer::last_sequence ||
                          value.node == deletion_result::error_code ||
                          (value.node == write_result::log_start_offset && value.number >= 0);
    Log* const log = ends_row && row_.error == 0 ? logs_.of(row_.topic, row_.partition) : nullptr;
    if (log == nullptr || !logs_.is_bound(*log)) return;
    if (value.node == epoch_result::end_offset) check_epoch_end(*log, value.number);
    if (value.node == active_producer::last_sequence) check_producer(*log, value.number);
    if (value.node == write_result::log_start_offset) logs_.set_start(*log, value.number);
    if (value.node == deletion_result::error_code) check_deletion(*log);
  }

  // The low watermark is the lowest log start of all live replicas.
  void check_deletion(Log& log) {
    if (const std::int64_t asked = asked_of(log); row_.start < asked)
      logs_.report(log, log_guarantee::start_order, phrase("has the low watermark ", row_.start),
                   traffic_.exchange->first, phrase("asked to delete all records below offset ", asked));
    log.bounds.start.raise(row_.start, history_.here());
  }

  void check_epoch_end(Log& log, std::int64_t end) {
    if (row_.epoch < 0 || end < 0) return;
    if (const std::int64_t asked = asked_of(log); asked >= 0 && row_.epoch > asked)
      return logs_.report(log, log_guarantee::epoch_order, phrase("gives the end of leader epoch ", row_.epoch),
                          traffic_.exchange->first, phrase("asked for the earlier epoch ", asked));
    log.bounds.epoch_end.raise(end, history_.here());
    epoch_ends_[log] = {{end, history_.here()}, row_.epoch, log.term};
    any_current(log, [&](const LoggedBatch& batch) {
      const std::int32_t epoch = batch.encoding.leader_epoch;
      if (!batch.fetched() || epoch < 0 || (epoch <= row_.epoch ? batch.end <= end : batch.base >= end)) return false;
      logs_.report(log, log_guarantee::epoch_order,
                   phrase("says that leader epoch ", row_.epoch, " ends before offset ", end), batch.fetched_at,
                   phrase("delivered ", batch.offsets(), " with epoch ", epoch),
                   epoch > row_.epoch ? excuse::cleaned : Excuses{0});  // A deleted epoch ends at the log start.
      return true;
    });
  }

  void check_producer(const Log& log, std::int64_t last_sequence) {
    any_current(log, [&](const LoggedBatch& batch) {
      if (batch.producer_id != row_.producer_id || batch.sequence < 0 || !batch.acknowledged()) return false;
      const std::int64_t sequence = batch.sequence + batch.end - batch.base - 1;
      if (row_.epoch < batch.producer_epoch ||
          (row_.epoch == batch.producer_epoch && last_sequence < sequence && sequence < INT32_MAX / 2))
        logs_.report(log, log_guarantee::described_producer,
                     phrase("gives producer ", row_.producer_id, " the epoch ", row_.epoch, " and the last sequence ",
                            last_sequence),
                     batch.at(), phrase("had acknowledged sequence ", sequence, " of epoch ", batch.producer_epoch),
                     batch.is_in_open_transaction() ? Excuses{0} : excuse::expired);
      return true;
    });
  }

  void on_placed(const BatchPlaced& placed) {
    const LoggedBatch& batch = placed.batch;
    const std::int32_t epoch = batch.encoding.leader_epoch;
    // Events lack the log start of a Produce response, so it costs another pass. The first writes to a log get one.
    if (!placed.by_fetch && batch.contents && !placed.log.rewritten) reads_start_ = true;
    if (!placed.by_fetch || epoch < 0) return;
    const EpochEnd* const said = epoch_ends_.find(placed.log);
    if (said != nullptr && said->term == placed.log.term && epoch > said->epoch && batch.end <= said->end.offset &&
        history_.precedes(said->end.at))
      logs_.report(placed.log, log_guarantee::epoch_order,
                   phrase("gives ", batch.offsets(), " the leader epoch ", epoch), said->end.at,
                   phrase("said that epoch ", said->epoch, " lasts up to offset ", said->end.offset - 1));
    const LoggedBatch* const before = placed.log.at(batch.base - 1);
    if (before != nullptr && before->fetched() && before->term == placed.log.term &&
        before->encoding.leader_epoch > epoch)
      logs_.report(placed.log, log_guarantee::epoch_order,
                   phrase("gives ", batch.offsets(), " the leader epoch ", epoch), before->fetched_at,
                   phrase("gave the batch before it the epoch ", before->encoding.leader_epoch));
  }

  void on_leader_seen(const LeaderSeen& seen) {
    constexpr std::uint32_t max_partitions = 8'000;
    if (seen.leader < 0 || seen.epoch < 0 || seen.error != 0 || seen.partition.index >= max_partitions ||
        traffic_.exchange == nullptr)
      return;
    // Without a topic id, it may be another topic of that name.
    if (seen.source != LeaderTold::Source::metadata || !seen.partition.topic->stated ||
        seen.connection.info->proxy_leg ||
        (traffic_.response_key == api_key::metadata && traffic_.exchange->version < Logs::first_metadata_with_ids))
      return;
    Leader& known = leaders_[seen.partition][static_cast<std::size_t>(seen.epoch % 2)];
    if (known.epoch == seen.epoch && known.id != seen.leader)
      history_.report({.guarantee = &log_guarantee::one_leader,
                       .partition = &seen.partition,
                       .claim = phrase("names broker ", seen.leader, " as the leader of epoch ", seen.epoch),
                       .evidence = known.at,
                       .fact = phrase("named broker ", known.id),
                       .open = seen.epoch == 0 ? excuse::diskless : Excuses{0}});
    known = {history_.here(), seen.leader, seen.epoch};
  }

  const Connections& traffic_;
  History& history_;
  Logs& logs_;
  Partitions& partitions_;
  PerRequest<std::vector<std::pair<Ref<Partition>, std::int64_t>>> asked_;
  Slot<Log, EpochEnd> epoch_ends_;
  Slot<Partition, std::array<Leader, 2>> leaders_;
  bool reads_start_ = false;
  ProgramSet fields_{Interest::everything()};
  Row row_;
};

}  // namespace

void follow_log_lookups(Model& model) { model.part<LogLookups>(); }

}  // namespace kparse::model
