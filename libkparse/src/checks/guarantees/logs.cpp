// SPDX-License-Identifier: MIT
#include "checks/guarantees/logs.h"

#include "checks/guarantees/parts.h"
#include "model/cluster/metadata_log.h"
#include "model/error_code.h"
#include "protocol/decode/read_fields.h"

namespace kparse::model {
namespace {

constexpr std::size_t name_buckets = 16'384;

std::size_t name_bucket(std::string_view name) noexcept { return std::hash<std::string_view>()(name) % name_buckets; }

bool is_about_leadership(std::int16_t code) noexcept {
  using namespace error_code;
  return code == not_leader_or_follower || code == leader_not_available || code == fenced_leader_epoch ||
         code == unknown_leader_epoch || code == kafka_storage_error || code == offset_not_available ||
         code == replica_not_available;
}

}  // namespace

void follow_logs(Model& model) {
  for (const auto follow : {follow_log_bounds, follow_log_lookups, follow_log_producers, follow_log_reads,
                            follow_log_retries, follow_log_transactions})
    follow(model);
}

Registry& Log::registry(Model& model) { return model.part<Logs>().logs_; }

Logs::Logs(Model& model)
    : traffic_(model.part<Connections>()),
      partitions_(model.part<Partitions>()),
      history_(model.part<History>()),
      max_logs_(model.budget().rows(8'000)),
      max_batches_(model.budget().rows(16'000)),
      topic_results_(interest_in({}, {Mark::topic, Mark::error})),
      by_partition_(model),
      in_flight_(model),
      by_consumer_(model),
      closed_(model),
      recreated_(model) {
  model.listen(this, &Logs::on_sent, &Logs::on_appended, &Logs::on_no_response, &Logs::on_fetched, &Logs::on_failed,
               &Logs::on_leader_seen, &Logs::on_closed, &Logs::join);
}

void Logs::Remove::operator()(Log* log) const noexcept {
  owner->batch_count_ -= log->batches.size();
  --owner->log_count_;
  owner->logs_.remove(*log);
}

Log* Logs::of(const Partition* partition) {
  const Connection& on = *traffic_.connection;
  if (partition == nullptr || on.to == nullptr || traffic_.exchange == nullptr ||
      traffic_.purpose != Purpose::application || on.info->proxy_leg)
    return nullptr;
  // A follower may name itself in the last bytes of its request.
  if (!traffic_.exchange->whole && traffic_.exchange->api_key == api_key::fetch) return nullptr;
  if (const auto* const known = by_partition_.find(*partition)) {
    Log& log = **known;
    const bool as_before = log.server == on.to && std::max(any_change_ns_, history_.missed_ns()) < log.seen_ns;
    if (as_before || meet_server(log)) {
      log.seen_ns = traffic_.now.time_ns;
      if (log.server == on.to) log.served_ns = log.seen_ns;
      return &log;
    }
    by_partition_.erase(*partition);
  }
  if (log_count_ >= max_logs_ || is_metadata_log(partition->topic->ref())) return nullptr;
  std::unique_ptr<Log, Remove> log(logs_.add(), Remove{this});
  ++log_count_;
  log->partition = partition;
  log->server = on.to;
  log->leader = partition->leader;
  log->leader_epoch = partition->leader_epoch;
  log->seen_ns = log->served_ns = traffic_.now.time_ns;
  log->term_ns = never_ns;
  return (by_partition_[*partition] = std::move(log)).get();
}

// Returns false if the current message may be about another log of the same name.
bool Logs::meet_server(Log& log) {
  constexpr std::int64_t abandoned_ns = 10'000'000'000;
  const Server* const server = traffic_.connection->to;
  const Topic& topic = *log.partition->topic;
  if (recreated_ns(topic) >= log.seen_ns) return false;
  if (server != log.server && !(server->cluster_known && log.server->cluster_known) &&
      !(server->advertised && log.server->advertised && is_leader(log)) && !topic.first_by_id)
    return false;
  const std::int64_t* const closed = closed_.find(*log.server);
  if (history_.missed_ns() >= log.seen_ns || (closed != nullptr && *closed >= log.seen_ns)) begin_term(log);
  if (server != log.server && (log.served_ns <= log.term_ns || traffic_.now.time_ns - log.served_ns > abandoned_ns)) {
    begin_term(log);
    log.server = server;
  }
  return true;
}

void Logs::begin_term(Log& log) const noexcept {
  ++log.term;
  log.term_ns = traffic_.now.time_ns;
  log.bounds = {};
}

std::int64_t Logs::recreated_ns(const Topic& topic) const noexcept {
  const std::int64_t* const found = recreated_.find(topic);
  return std::max(found != nullptr ? *found : never_ns,
                  recreated_names_.empty() ? never_ns : recreated_names_[name_bucket(topic.name)]);
}

void Logs::begin_request(const ConversationInfo& /*c*/, const Request& request) {
  if (request.api_key <= api_key::fetch || traffic_.exchange == nullptr) return;
  if (request.api_key == api_key::alter_configs || request.api_key == api_key::incremental_alter_configs)
    reconfigured_ = true;
  // The replica id is the first field of every version.
  if (request.api_key == api_key::list_offsets && request.body.size() >= sizeof(std::int32_t) &&
      load_be<std::int32_t>(request.body.data()) == -1)
    by_consumer_[*traffic_.exchange] = true;
}

// The consumer may have learned of a new epoch from a broker that is not in the capture.
void Logs::on_fetch_asked(const FetchAsked& fetch) {
  if (fetch.kind == FetchAsked::Kind::incremental || fetch.replica_id >= 0 || log_count_ == 0) return;
  for (const FetchTarget& target : fetch.named) {
    const Partition* const partition =
        target.leader_epoch > 0 ? partitions_.of(target.topic, target.partition) : nullptr;
    const auto* const log = partition != nullptr ? by_partition_.find(*partition) : nullptr;
    if (log == nullptr || target.leader_epoch <= (*log)->leader_epoch) continue;
    begin_term(**log);
    (*log)->leader_epoch = target.leader_epoch;
  }
}

void Logs::end_response(const ConversationInfo& /*c*/, const Response& response, const Error& /*error*/) {
  fields_.clear();
  ranges_.clear();
  next_field_ = 0;
  if (response.api_key == api_key::create_topics || response.api_key == api_key::delete_topics)
    read_recreation(response);
}

void Logs::read_recreation(const Response& response) {
  if (!response.matched || !response.known) return;
  std::string_view name;
  (void)read_fields(topic_results_.require(*response.api->response, response.version), response.body,
                    [&](const FieldValue& value) {
                      if (field(value.node).mark == Mark::topic) {
                        name = kept_name(text(value.bytes));
                      } else if (value.number == 0 || value.number == error_code::request_timed_out) {
                        recreated_names_.resize(name_buckets, never_ns);
                        recreated_names_[name_bucket(name)] = any_change_ns_ = traffic_.now.time_ns;
                      }
                    });
}

void Logs::on_failed(const Failed& failed) {
  const bool unknown = failed.code == error_code::unknown_topic_or_partition ||
                       failed.code == error_code::unknown_topic_id || failed.code == error_code::inconsistent_topic_id;
  if (failed.topic == nullptr || (!unknown && !is_about_leadership(failed.code))) return;
  // For a whole topic, LEADER_NOT_AVAILABLE says that it is being created.
  if (failed.partition < 0) {
    recreated_[*failed.topic] = any_change_ns_ = traffic_.now.time_ns;
    return;
  }
  const Partition* const partition = log_count_ > 0 ? partitions_.of(failed.topic->ref(), failed.partition) : nullptr;
  if (const auto* const log = partition != nullptr ? by_partition_.find(*partition) : nullptr) {
    begin_term(**log);
    if (unknown) (*log)->unknown_ns = traffic_.now.time_ns;
  }
}

void Logs::on_leader_seen(const LeaderSeen& seen) {
  const auto* const known = by_partition_.find(seen.partition);
  if (known == nullptr || seen.leader < 0) return;
  Log& log = **known;
  const bool same_epoch = seen.epoch == log.leader_epoch;
  if (seen.leader != log.leader || (!same_epoch && seen.epoch >= 0)) begin_term(log);
  log.leader = seen.partition.leader;
  log.leader_epoch = seen.partition.leader_epoch;
}

void Logs::on_closed(const Closed& closed) {
  const Connection& on = closed.connection;
  if (closed.server != nullptr && on.closer == on.direction_of(Side::server))
    closed_[*closed.server] = any_change_ns_ = closed.at.time_ns;
}

void Logs::join(const PartitionsJoined& partitions) {
  auto* const merged = by_partition_.find(partitions.merged);
  if (merged != nullptr && by_partition_.find(partitions.kept) == nullptr &&
      recreated_ns(*partitions.merged.topic) < (*merged)->seen_ns) {
    (*merged)->partition = &partitions.kept;
    by_partition_[partitions.kept] = std::move(*merged);
  }
  by_partition_.erase(partitions.merged);
}

void Logs::report(const Log& log, Violation violation) {
  const Guarantee::Kind kind = violation.guarantee->kind;
  const bool by_client = kind == Guarantee::Kind::client || kind == Guarantee::Kind::duplicate;
  if (!by_client && std::max(log.unknown_ns, recreated_ns(*log.partition->topic)) > violation.evidence.time_ns) return;
  violation.partition = log.partition;
  history_.report(std::move(violation));
}

void Logs::doubt_topic(const Log& log, bool looks_new, Violation& violation) const {
  constexpr std::int64_t recreation_ns = 1'000'000'000;
  constexpr std::int16_t first_with_ids = 13;  // Of Produce and Fetch.
  const Exchange& request = *traffic_.exchange;
  const std::int64_t since_ns = violation.evidence.time_ns;
  if ((request.api_key <= api_key::fetch && request.version >= first_with_ids) ||
      (since_ns >= log.term_ns && request.first.time_ns - since_ns <= recreation_ns))
    return;
  violation.remark =
      "The request has no topic id, so it does not show whether the topic was deleted and created again.";
  violation.doubtful = looks_new;
}

void Logs::set_start(Log& log, std::int64_t offset) {
  if (const auto earlier = contradicted(log.bounds.start, offset)) {
    Violation violation{.guarantee = &log_guarantee::start_order,
                        .claim = phrase("has the log start offset ", offset),
                        .evidence = earlier->at,
                        .fact = phrase("had moved it to ", earlier->offset)};
    // A new log would also have a lower end, which Produce and Fetch would show.
    if (offset == 0 && traffic_.response_key == api_key::list_offsets) doubt_topic(log, true, violation);
    report(log, std::move(violation));
  }
  log.bounds.start.raise(offset, history_.here());
}

void Logs::go_back(Log& log, std::int64_t offset, Violation violation) {
  constexpr std::int64_t long_silence_ns = 30'000'000'000;
  const bool across_terms = violation.evidence.time_ns < log.term_ns;
  std::int64_t lost = 0;
  bool replicated = false;
  for (auto place = log.batches.upper_bound(offset); place != log.batches.end(); place = erase(log, place)) {
    const LoggedBatch& batch = place->second;
    if (!batch.acknowledged() || batch.disputed ||
        batch.at().time_ns > std::max(log.term_ns, violation.evidence.time_ns))
      continue;
    lost += batch.end - std::max(batch.base, offset);
    replicated = replicated || batch.replicated;
  }
  const bool far_back = offset < std::max(log.written.highest().offset, log.committed.highest().offset) / 2;
  doubt_topic(log, offset == 0 || (far_back && traffic_.now.time_ns - violation.evidence.time_ns > long_silence_ns),
              violation);
  // Within a term, either response may be the untrue one.
  if (across_terms) {
    violation.guarantee = &log_guarantee::durable_write;
    violation.changed = 0;
    violation.lost = violation.doubtful ? 0 : lost;
    if (violation.lost > 0)
      violation.remark = phrase("At least ", lost, lost == 1 ? " acknowledged record is" : " acknowledged records are",
                                " lost", replicated ? "." : ", as acks=1 allows when the leader fails.",
                                violation.remark.empty() ? "" : " ", violation.remark);
  }
  report(log, std::move(violation));
  log.written = {};
  log.committed = {};
  log.bounds = {};
  emit(LogCut{log});
}

Logs::Place Logs::erase(Log& log, Place place) noexcept {
  --batch_count_;
  return log.batches.erase(place);
}

// A log may use the room that others leave, but gives it back as it grows.
void Logs::trim(Log& log, std::size_t limit) noexcept {
  while (batch_count_ > limit && log.batches.size() > (batch_count_ > 2 * max_batches_ ? 1 : limit / log_count_)) {
    const LoggedBatch& oldest = log.batches.begin()->second;
    if (oldest.acknowledged() && !oldest.disputed)
      history_.records.forgotten += static_cast<std::uint64_t>(oldest.end - oldest.seen_to);
    erase(log, log.batches.begin());
  }
}

}  // namespace kparse::model
