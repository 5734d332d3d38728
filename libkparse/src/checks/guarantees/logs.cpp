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

bool has_topic_ids(const Exchange& request) noexcept {
  constexpr std::int16_t first_produce_or_fetch = 13;
  if (request.api_key == api_key::metadata) return request.version >= Logs::first_metadata_with_ids;
  return request.api_key == api_key::share_fetch ||
         (request.api_key <= api_key::fetch && request.version >= first_produce_or_fetch);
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
      has_epochs_(model),
      closed_(model),
      recreated_(model) {
  model.listen<&Logs::on_sent, &Logs::on_appended, &Logs::on_no_response, &Logs::on_fetched, &Logs::on_failed,
               &Logs::on_leader_seen, &Logs::on_closed, &Logs::join>(this);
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
  if (fetch.kind == FetchAsked::Kind::incremental || fetch.replica_id >= 0 || fetch.named.empty()) return;
  has_epochs_[*traffic_.connection] = fetch.named.front().leader_epoch >= 0;
  if (log_count_ == 0) return;
  for (const FetchTarget& target : fetch.named) {
    const Partition* const partition =
        target.leader_epoch >= 0 ? partitions_.of(target.topic, target.partition) : nullptr;
    const auto* const log = partition != nullptr ? by_partition_.find(*partition) : nullptr;
    if (log == nullptr) continue;
    (*log)->asked_in_lower_epoch = target.leader_epoch < (*log)->leader_epoch;
    if (target.leader_epoch <= std::max((*log)->leader_epoch, 0)) continue;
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
  if (history_.awaits_ids()) confirm_id(seen.partition);
  const auto* const known = by_partition_.find(seen.partition);
  if (known == nullptr || seen.leader < 0) return;
  Log& log = **known;
  const bool same_epoch = seen.epoch == log.leader_epoch;
  const bool changed = seen.leader != log.leader || (!same_epoch && seen.epoch >= 0);
  if (changed) begin_term(log);
  log.leader = seen.partition.leader;
  log.leader_epoch = seen.partition.leader_epoch;
}

void Logs::confirm_id(const Partition& partition) {
  if (traffic_.exchange != nullptr && has_topic_ids(*traffic_.exchange)) history_.confirm_id(partition);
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

Excuses Logs::unseen_changes(const Log& log, const Stamp& since) const noexcept {
  const Exchange& request = *traffic_.exchange;
  if (since == history_.here() || since == request.first) return 0;
  const bool* const has_epochs = request.api_key == api_key::fetch ? has_epochs_.find(*traffic_.connection) : nullptr;
  const bool in_epoch = has_epochs != nullptr && *has_epochs && !log.asked_in_lower_epoch;
  const bool same_log = (has_topic_ids(request) && log.partition->topic->id_ns <= since.time_ns) ||
                        (log.survived_in == history_.here() && log.survived_since.time_ns <= since.time_ns);
  return static_cast<Excuses>((same_log ? 0 : excuse::recreated) | (in_epoch ? 0 : excuse::reelected));
}

bool Logs::report(const Log& log, Violation violation) {
  const Guarantee::Kind kind = violation.guarantee->kind;
  const bool by_client = kind == Guarantee::Kind::client || kind == Guarantee::Kind::duplicate;
  if (!by_client && std::max(log.unknown_ns, recreated_ns(*log.partition->topic)) > violation.evidence.time_ns)
    return false;
  violation.partition = log.partition;
  constexpr Excuses changes = excuse::recreated | excuse::reelected;
  if (const Excuses possible = violation.guarantee->excuses & changes; possible != 0)
    violation.open |= static_cast<Excuses>(possible & unseen_changes(log, violation.evidence));
  const bool proven = violation.open == 0 || history_.is_complete;
  history_.report(std::move(violation));
  return proven;
}

void Logs::set_start(Log& log, std::int64_t offset) {
  if (const auto earlier = contradicted(log.bounds.start, offset))
    report(log, log_guarantee::start_order, phrase("has the log start offset ", offset), earlier->at,
           phrase("had moved it to ", earlier->offset));
  log.bounds.start.raise(offset, history_.here());
}

void Logs::go_back(Log& log, std::int64_t offset, Violation violation) {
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
  // Within a term, either response may be the untrue one.
  if (across_terms) {
    violation.guarantee = &log_guarantee::durable_write;
    violation.changed = 0;
    violation.lost = lost;
    if (lost > 0)
      violation.remark = phrase("At least ", lost, lost == 1 ? " acknowledged record is" : " acknowledged records are",
                                " lost", replicated ? "." : ", as acks=1 allows when the leader fails.");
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
