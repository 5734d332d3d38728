// SPDX-License-Identifier: MIT
// requests-refused: requests keep failing, with any error code. The table of error codes says how serious it is.
#include <algorithm>
#include <string>
#include <vector>

#include "analysis/common/phrases.h"
#include "analysis/incidents/detector.h"
#include "analysis/incidents/harm/stored_batches.h"
#include "analysis/incidents/signals.h"
#include "kparse/enums.h"
#include "lint/common/error_severity.h"
#include "model/error_code.h"
#include "model/offsets.h"
#include "model/producers.h"
#include "render/human.h"

namespace kparse::analysis::incidents {

namespace failing_requests_detail {
namespace {

/// Errors that a retry does not cure. Subject: server, client_id, host, topic, the group as name, and the code as
/// number. count, total: responses. notes: the APIs.
constexpr SignalType rejected{"rejected", 35 * second, 3};
/// The same for errors that outlast the usual retry. peak: the longest time without a success in ns. value: its
/// partition.
constexpr SignalType retried{"retried", 35 * second, 10};

/// Retries succeed, but the error comes back. Subject: as above, with the partition as name if there is one. count,
/// total: times. notes: the APIs.
constexpr SignalType recurring{"recurring", 35 * second, 10};

/// An election or a restart makes a partition fail once or twice.
constexpr std::uint64_t least_recurrences = 6;
/// The usual retry succeeds sooner.
constexpr std::int64_t least_failing = 5 * second;
constexpr std::uint64_t least_retries = 4;
/// Failures add up also for a job that runs every five minutes.
constexpr std::int64_t longest_pause = 330 * second;

/// Transactions wait for their predecessors, commits race with heartbeats, and brokers evict fetch sessions.
bool recurs_by_design(std::int16_t code) {
  return code == error_code::concurrent_transactions || code == error_code::unstable_offset_commit ||
         code == error_code::stale_member_epoch || code == error_code::fetch_session_id_not_found ||
         code == error_code::invalid_fetch_session_epoch || code == error_code::topic_already_exists;
}

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.add_limit("requests that are being retried", quota_);
    model.listen(this, &Watcher::on_failed, &Watcher::on_response, &Watcher::on_appended, &Watcher::on_fetched,
                 &Watcher::on_leader, &Watcher::on_group_response, &Watcher::on_committed, &Watcher::on_missed);
  }

  void expire(std::int64_t /*before_ns*/) override { remove_old(); }

 private:
  struct Attempts {
    Stamp first;
    std::int64_t last_ns = 0;
    std::uint64_t count = 0;
    std::uint64_t gaps = 0;  ///< Of its client, as of the last attempt.
    bool recorded = false;
  };
  /// The API, group_key(), the index of the topic plus one, and the partition.
  using Target = std::tuple<std::int16_t, std::size_t, std::uint32_t, std::int32_t>;
  using Failing = std::map<Target, Attempts>;
  struct Recurrences {
    Stamp first;
    std::int64_t last_ns = 0;
    std::uint64_t count = 0;
  };

  void on_failed(const model::Failed& f) {
    if (f.client == nullptr || f.server == nullptr || f.exchange == nullptr) return;
    const std::string_view api = name_of_api(f.exchange->api_key);
    const Severity severity = severity_of_error(f.code, api);
    // In Metadata, it only says that a follower is offline.
    if (severity == Severity::info || (severity > Severity::notice && producers_.is_brief_wait(f.code)) ||
        (f.code == error_code::replica_not_available && f.exchange->api_key == api_key::metadata))
      return;
    Attempts* attempts = nullptr;
    if (severity == Severity::notice) {
      // A client that spreads its requests over many partitions may try each of them rarely.
      Attempts* const of_topic = f.partition >= 0 ? count_attempt(f, -1, 5 * least_retries) : nullptr;
      attempts = count_attempt(f, f.partition, least_retries);
      if (attempts == nullptr) attempts = of_topic;
    }
    const bool persists = attempts != nullptr;
    // Tools describe groups and users to see whether they exist.
    if (severity == Severity::notice &&
        (!persists || (api.find("Describe") != std::string_view::npos && severity_of_error(f.code, "") > severity)))
      return;
    const auto [entry, added] = current_.try_emplace({f.code, f.topic});
    if (added) entry->second = log_.slot(severity == Severity::notice ? retried : rejected, subject_of(f));
    Episode& e = log_.extend(entry->second, persists ? attempts->first : f.at, f.at);
    if (persists && !std::exchange(attempts->recorded, true) && e.count == 0) e.count = attempts->count - 1;
    if (added) e.total = static_cast<std::int64_t>(++e.count);
    add_note(e, api);
    if (!persists || f.at.time_ns - attempts->first.time_ns <= e.peak) return;
    raise_peak(e, f.at.time_ns - attempts->first.time_ns, attempts->first);
    e.value = f.partition;
  }

  static Subject subject_of(const model::Failed& f) {
    return {.server = f.server->address,
            .client_id = f.client->id,
            .host = f.client->host,
            .name = model::clipped(f.group),
            .topic = f.topic != nullptr ? f.topic->kept() : TopicKept(),
            .number = f.code};
  }

  /// Consumers of several groups often share a host and a client id. 0 for the APIs that succeed without a group.
  static std::size_t group_key(std::int16_t key, std::string_view group) {
    const bool by_group =
        key == api_key::heartbeat || key == api_key::consumer_group_heartbeat || key == api_key::offset_commit;
    return by_group && !group.empty() ? std::hash<std::string_view>()(group) | 1 : 0;
  }

  /// Counts the first failure after a success.
  void count_recurrence(const model::Failed& f, const Target& target) {
    if (recurs_by_design(f.code)) return;
    auto& of_client = recurrences_[*f.client];
    if (!of_client.contains(target) && !quota_.take()) return;
    Recurrences& seen = of_client[target];
    const std::int64_t pause_ns = f.at.time_ns - seen.last_ns;
    if (seen.count == 0 || pause_ns > recurring.join_ns) seen = {f.at};
    // While a leader moves, the brokers' responses may alternate.
    if (seen.count > 0 && pause_ns < 2 * second) return;
    seen.last_ns = f.at.time_ns;
    if (++seen.count < 2) return;
    Subject subject = subject_of(f);
    if (f.partition >= 0) subject.name = std::to_string(f.partition);
    Episode& e = log_.extend(recurring, std::move(subject), seen.count == 2 ? seen.first : f.at, f.at);
    e.count += seen.count == 2 ? 2 : 1;
    e.total = static_cast<std::int64_t>(e.count);
    add_note(e, name_of_api(f.exchange->api_key));
  }

  /// Null while they are no more than the usual retry.
  Attempts* count_attempt(const model::Failed& f, std::int32_t partition, std::uint64_t least) {
    if (quota_.remaining() == 0 && f.at.time_ns - removed_ns_ > retried.join_ns) remove_old();
    Failing& failing = failing_[*f.client];
    const std::int16_t key = f.exchange->api_key;
    const Target target(key, group_key(key, f.group), f.topic != nullptr ? f.topic->index + 1 : 0, partition);
    if (!failing.contains(target)) {
      if (!quota_.take()) return nullptr;
      if (partition == f.partition) count_recurrence(f, target);
    }
    Attempts& attempts = failing[target];
    // A lost response may have been a success.
    const std::uint64_t gaps = gaps_[*f.client];
    const bool interrupted = attempts.gaps != gaps && !attempts.recorded;
    if (attempts.count == 0 || interrupted || f.at.time_ns - attempts.last_ns > longest_pause) attempts = {f.at};
    attempts.gaps = gaps;
    if (std::exchange(attempts.last_ns, f.at.time_ns) != f.at.time_ns) ++attempts.count;
    return attempts.count >= least && f.at.time_ns - attempts.first.time_ns >= least_failing ? &attempts : nullptr;
  }

  void remove_old() {
    removed_ns_ = seen_.now.time_ns;
    quota_.give_back(quota_.limit());  // Count again, because the rows of an expired client go with it.
    const auto remove = [this](const Client& /*client*/, auto& targets) {
      std::erase_if(targets,
                    [this](const auto& entry) { return removed_ns_ - entry.second.last_ns > retried.join_ns; });
      (void)quota_.take(targets.size());
    };
    failing_.each(remove);
    recurrences_.each(remove);
  }

  Failing* of(const model::Origin& origin) {
    return origin.client != nullptr ? failing_.find(*origin.client) : nullptr;
  }

  void succeed(const model::Origin& origin, std::int16_t key, const model::Partition& partition) {
    if (Failing* const failing = of(origin))
      for (const std::int32_t number : {partition.number, -1})
        quota_.give_back(failing->erase({key, 0, partition.topic->index + 1, number}));
  }
  void on_missed(const model::BytesMissed& r) {
    if (!r.gap.cut && of(r) != nullptr) ++gaps_[*r.client];
  }
  void on_appended(const model::Appended& a) {
    if (a.error == 0) succeed(a, api_key::produce, a.partition);
  }
  void on_fetched(const model::Fetched& f) {
    if (f.result.error == 0) succeed(f, api_key::fetch, f.partition);
  }
  void on_leader(const model::LeaderSeen& l) {
    if (l.error == 0) succeed(l, api_key::metadata, l.partition);
  }

  void on_group_response(const model::GroupResponse& r) {
    if (r.answer.error == 0 && seen_.exchange != nullptr && of(r) != nullptr)
      succeed(r, seen_.exchange->api_key, group_key(seen_.exchange->api_key, r.call.group), UINT32_MAX);
  }
  void on_committed(const model::Committed& c) {
    if (c.commit.answered && seen_.outcome.error == 0 && of(c) != nullptr)
      succeed(c, api_key::offset_commit, group_key(api_key::offset_commit, c.commit.group), UINT32_MAX);
  }

  void on_response(const model::Responded& r) {
    if (r.error != 0) return current_.clear();
    if (of(r) == nullptr) return;
    // These three succeed partition by partition.
    const bool partly = r.api_key == api_key::produce || r.api_key == api_key::fetch || r.api_key == api_key::metadata;
    succeed(r, r.api_key, 0, partly ? 0 : UINT32_MAX);
  }

  /// For all topics up to `last_topic`. The client must have failures.
  void succeed(const model::Origin& origin, std::int16_t key, std::size_t group, std::uint32_t last_topic) {
    Failing& failing = *of(origin);
    const std::size_t before = failing.size();
    failing.erase(failing.lower_bound({key, group, 0, INT32_MIN}),
                  failing.upper_bound({key, group, last_topic, INT32_MAX}));
    quota_.give_back(before - failing.size());
    if (failing.empty()) failing_.erase(*origin.client);
  }

  const model::Producers& producers_ = model_.part<model::Producers>();
  Quota quota_{model_.budget().rows(100'000)};
  model::Slot<Client, Failing> failing_{model_};
  model::Slot<Client, std::uint64_t> gaps_{model_};
  model::Slot<Client, std::map<Target, Recurrences>> recurrences_{model_};
  std::map<std::pair<std::int16_t, const model::Topic*>, Slot> current_;  ///< The tracks of the current response.
  std::int64_t removed_ns_ = model::never_ns;
};

std::int16_t code_of(const RowList& rows) { return static_cast<std::int16_t>(rows.front()->subject->number); }

bool has_kind(std::int16_t code, std::initializer_list<std::string_view> kinds) {
  const lint::ErrorAdvice* const known = lint::error_advice(code);
  return known != nullptr && std::ranges::count(kinds, known->kind) > 0;
}

/// Whether the state of the cluster causes it, and not what a client asks for.
bool is_of_cluster(std::int16_t code) {
  if (code == error_code::duplicate_broker_registration) return true;  // Until a killed broker's session expires.
  return has_kind(code, {"self-healing", "cluster", "capacity", "fault"}) &&
         code != error_code::unknown_topic_or_partition && code != error_code::unknown_topic_id;
}

bool persists(const Row& all) { return all.peak >= least_failing || (all.count >= 3 && all.period().length() >= 2); }

/// Adds the topics, the group and the broker that the failures share to the culprit, and says what they were for.
std::string find_target(const Facts& facts, const RowList& rows, Candidate& incident) {
  std::set<std::string> named;
  for (const Row* row : rows) {
    const TopicLabel topic = facts.topic(*row->subject);
    if (!topic.shown().empty()) incident.topics.insert(topic.shown());
    if (!topic.name.empty()) named.insert(topic.name);
  }
  // An id without a name is most likely that of a topic that other requests name.
  const std::set<std::string>& topics = named.empty() ? incident.topics : named;
  incident.culprit.topic = only(topics);
  incident.culprit.group = only(distinct(rows, &Subject::name));
  if (incident.servers.size() == 1 && has_kind(code_of(rows), {"cluster", "fault"})) {
    const Culprit server = facts.server(only(incident.servers));
    incident.culprit = {.broker = server.broker, .address = server.address, .topic = only(topics)};
  }
  if (!topics.empty()) return " for " + names_text(topics, "topic");
  return incident.culprit.group.empty() ? "" : " for group " + incident.culprit.group;
}

/// A failover hands a transactional id on once, and perhaps back again.
constexpr std::uint64_t least_takeovers = 3;

/// Names the transactional id that the fenced producers take from each other.
void add_rivals(Facts& facts, Candidate& incident) {
  for (const Row* row : facts.rows(signals::taken_over)) {
    const std::set<std::string> hosts(row->clients.items().begin(), row->clients.items().end());
    if (row->count < least_takeovers || !row->period().touches(incident.period()) || hosts != incident.hosts) continue;
    incident.culprit.transactional_id = row->subject->name;
    incident.summary += fmt::format(" {} take turns with the transactional id {}, and so fence each other.",
                                    names_text(hosts, "host"), row->subject->name);
    incident.next = "Give each instance its own transactional.id, or stop all but one.";
    return;
  }
}

/// The words before "requests".
std::string apis_text(const RowList& rows) {
  const std::set<std::string> apis = notes_of(rows);
  return names_text(apis, "kind") + (apis.size() > 2 ? " of" : "");
}

Candidate describe(Facts& facts, const RowList& rows) {
  const std::int16_t code = code_of(rows);
  const Row all = joined(rows);
  const Row& worst =
      **std::ranges::max_element(rows, {}, [](const Row* row) { return std::pair(row->peak, row->count); });
  Candidate incident = about_clients("requests-refused", rows);
  incident.fault = code == error_code::kafka_storage_error ? Fault::broker_errors
                   : is_of_cluster(code)                   ? Fault::retries
                   : has_kind(code, {"fenced"})            ? Fault::fenced
                                                           : Fault::rejections;
  incident.errors = {code};
  incident.ongoing = persists(all) && facts.near_end(all.last.time_ns, 5 * second);
  const std::string clients = clients_text(incident), target = find_target(facts, rows, incident);
  incident.summary =
      fmt::format("{} requests of {}{} failed {} with {}, on {}.", apis_text(rows), clients, target,
                  all.count == 1 ? "once" : (all.peak > 0 ? "at least " : "") + plural(all.count, "time"),
                  error_text(code), servers_text(facts, incident.servers));
  incident.evidence.push_back({all.first, "The first response with this error."});
  if (all.count > 1) incident.evidence.push_back({all.last, "The last one."});
  const lint::ErrorAdvice* const known = lint::error_advice(code);
  incident.next = known != nullptr ? known->advice : "Kafka does not define this error code. See the broker's log.";
  if (code == error_code::leader_not_available && worst.value >= 0) {
    incident.culprit = {.topic = facts.topic(*worst.subject).shown(),
                        .partition = static_cast<std::int32_t>(worst.value)};
    incident.detail = fmt::format("Partition {}-{} had no leader for at least {}.", incident.culprit.topic, worst.value,
                                  duration_text(seconds(worst.peak)));
    incident.summary += ' ' + incident.detail;
  } else if (all.peak > 0) {
    incident.summary += fmt::format(" Retries did not succeed for at least {}.", duration_text(seconds(all.peak)));
  }
  if (code == error_code::invalid_producer_epoch || code == error_code::producer_fenced) add_rivals(facts, incident);
  if (!persists(all)) {
    incident.tolerable = true;
    incident.doubt =
        "The error was seen only briefly: the client may have recovered or given up. Its log would settle it.";
  } else if (all.peak == 0 && all.period().length() >= 120 * static_cast<double>(all.count - 1)) {
    incident.doubt = "The error is rare, so the application may expect and handle it. Its log would settle it.";
  } else if (has_kind(code, {"conflict", "position"})) {
    incident.doubt = "Tools that poll for something may expect this error. The client's log would settle it.";
  } else if (is_of_cluster(code) && severity_of_error(code, worst.note) != Severity::error) {
    incident.doubt = "The capture does not show why the error persists. The broker's log would settle it.";
  }
  return incident;
}

/// `series` have one error code. Each is about one client and one partition or group.
Candidate describe_recurrence(Facts& facts, const std::vector<RowList>& series) {
  RowList rows;
  for (const RowList& one : series) rows.insert(rows.end(), one.begin(), one.end());
  const Row worst = joined(*std::ranges::max_element(series, {}, [](const RowList& r) { return joined(r).count; }));
  const std::string topic = facts.topic(*worst.subject).shown();
  Candidate incident = describe(facts, rows);
  if (!topic.empty()) incident.culprit.group.clear();
  const std::string target =
      topic.empty() || worst.subject->name.empty() ? topic + worst.subject->name : topic + '-' + worst.subject->name;
  incident.summary = fmt::format(
      "{} requests of {} kept failing with {}. Retries succeeded, but{} the error came back {} in {}.", apis_text(rows),
      clients_text(incident), error_text(code_of(rows)), target.empty() ? "" : " for " + target,
      plural(worst.count - 1, "time"), duration_text(worst.period().length()));
  incident.doubt = "The capture does not show why the error returns. The controller's log would settle it.";
  return incident;
}

void add_recurrences(Facts& facts, std::vector<Candidate>& found) {
  std::vector<RowList> series = bursts_by(facts.rows(recurring), recurring.join_ns, [](const Row& row) {
    Subject on_any_server = *row.subject;
    on_any_server.server.clear();
    return on_any_server;
  });
  std::erase_if(series, [](const RowList& rows) { return joined(rows).count < least_recurrences; });
  std::map<std::int16_t, std::vector<RowList>> by_code;
  for (RowList& rows : series) {
    const auto is_known = [&, period = joined(rows).period()](const Candidate& c) {
      return c.errors.contains(code_of(rows)) && c.period().touches(period);
    };
    if (std::ranges::none_of(found, is_known)) by_code[code_of(rows)].push_back(std::move(rows));
  }
  for (const auto& [code, of_code] : by_code) found.push_back(describe_recurrence(facts, of_code));
}

/// Clients that have only the error code in common are separate incidents, unless the cluster causes it.
std::vector<RowList> split(const Facts& facts, const RowList& rows) {
  if (is_of_cluster(code_of(rows))) return bursts(rows, 70 * second);
  const std::vector<RowList> by_host = bursts_by(rows, longest_pause, [](const Row& row) { return row.subject->host; });
  const std::vector<RowList> by_target = bursts_by(rows, longest_pause, [&](const Row& row) {
    return row.subject->topic == TopicKept() ? row.subject->name : facts.topic(*row.subject).shown();
  });
  const std::vector<RowList>& fewer = by_host.size() < by_target.size() ? by_host : by_target;
  return fewer.size() <= 5 ? fewer : std::vector<RowList>{rows};
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  RowList failures = facts.rows(retried);
  std::ranges::copy(facts.rows(rejected), std::back_inserter(failures));
  remove_stored(facts, failures);
  std::vector<RowList> series;
  for (const RowList& of_code :
       bursts_by(failures, longest_pause, [](const Row& row) { return row.subject->number; })) {
    // Clients treat these as fatal, and do not try again.
    const bool fatal = has_kind(code_of(of_code), {"access", "fenced"});
    for (RowList& rows : split(facts, of_code))
      if (const Row all = joined(rows); persists(all) || all.count >= 10 || fatal) series.push_back(std::move(rows));
  }
  facts.keep_largest(series, [](const RowList& rows) { return rows.size(); });
  for (const RowList& rows : series) found.push_back(describe(facts, rows));
  add_recurrences(facts, found);
}

}  // namespace
}  // namespace failing_requests_detail

const Detector failing_requests{start<failing_requests_detail::Watcher>, failing_requests_detail::judge,
                                Fault::rejections};

}  // namespace kparse::analysis::incidents
