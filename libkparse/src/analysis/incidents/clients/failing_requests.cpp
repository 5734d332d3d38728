// SPDX-License-Identifier: MIT
// requests-refused: requests keep failing with an error code, or fail once with one that is fatal. An error that a
// retry usually cures must outlast the usual retry, or keep coming back. Lint's table of error codes says which is
// which.
#include "analysis/common/phrases.h"
#include "analysis/incidents/clients/errors.h"
#include "analysis/incidents/clients/failure_samples.h"
#include "analysis/incidents/detector.h"
#include "analysis/incidents/work/signals.h"
#include "checks/lint/errors/error_severity.h"
#include "model/consumers/offsets.h"
#include "model/core/failures.h"
#include "model/error_code.h"
#include "model/producers/producers.h"
#include "protocol/schema/enums.h"

namespace kparse::analysis::incidents::failing_requests {
namespace {

constexpr int least_retries = 4;                        ///< A change of leader makes fewer attempts fail.
constexpr int least_topic_retries = 5 * least_retries;  ///< Counted over a topic, if each partition is rarely tried.
constexpr int least_recurrences = 6;     ///< An election or a restart makes a partition fail once or twice.
constexpr int many_failures = 10;        ///< This many rejections are harm even within a moment.
constexpr double rare_interval_s = 120;  ///< An application may expect and handle errors that are further apart.
constexpr std::int64_t longest_pause = 330 * second;  ///< Failures add up also for a job that runs every five minutes.
constexpr std::int64_t longest_cluster_pause = 70 * second;  ///< A cluster's fault shows within two request timeouts.
constexpr int least_takeovers = 3;             ///< A failover hands a transactional id on once, and perhaps back again.
constexpr int most_incidents = 5;              ///< More groups of clients with one error code likely have one cause.
constexpr std::uint64_t most_sampled = 1'000;  ///< By then the sample is full, so a storm of errors costs no more.

/// Subject: server, client_id, host, topic, the group as name, and the error code as number.
struct Failures {
  static constexpr bool named_by_group = true;
  std::uint64_t responses = 0;
  Peak failing_ns;              ///< Only for `retried`: the longest time without a success,
  std::int64_t partition = -1;  ///< and its partition.
  Labels apis;
  void map(auto as) { as.ranked_counter(responses).maximum(failing_ns).newest(partition).labels(apis); }
};
constexpr SignalType<Failures> rejected{"rejected", 35 * second, 3};  ///< Errors that a retry does not cure.
constexpr SignalType<Failures> retried{"retried", 35 * second, 10};   ///< Errors that outlast the usual retry.
/// Retries succeed, but the error comes back. The subject's name is the partition, if there is one.
constexpr SignalType<Failures> recurring{"recurring", 35 * second, 10};
constexpr SignalType<FailureSample> error_facts{"error-facts", rejected.join_ns};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.add_limit("requests that are being retried", quota_);
    model.listen<&Watcher::on_failed, &Watcher::on_response, &Watcher::on_appended, &Watcher::on_fetched,
                 &Watcher::on_leader, &Watcher::on_group_response, &Watcher::on_committed, &Watcher::on_missed>(this);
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
  /// An error of the current response, whose facts are known only at its end.
  struct Unsampled {
    Subject subject;
    const model::Topic* topic;
    std::int32_t partition;
  };

  void on_failed(const model::Failed& f) {
    if (f.client == nullptr || f.server == nullptr || f.exchange == nullptr) return;
    const std::string_view api = name_of_api(f.exchange->api_key);
    const Severity severity = severity_of_failure(f.code, f.exchange->api_key, producers_);
    if (severity == Severity::info) return;
    const bool retriable = severity == Severity::notice;
    Attempts* attempts = nullptr;
    if (retriable) {
      Attempts* const of_topic = f.partition >= 0 ? count_attempt(f, -1, least_topic_retries) : nullptr;
      attempts = count_attempt(f, f.partition, least_retries);
      if (attempts == nullptr) attempts = of_topic;
    }
    const bool outlasts_retry = attempts != nullptr;
    if (retriable && !outlasts_retry) return;
    const auto [entry, added] = current_.try_emplace({f.code, f.topic});
    if (added) entry->second = log_.track(retriable ? retried : rejected, subject_of(f));
    auto e = log_.extend(entry->second, outlasts_retry ? attempts->first : f.at, f.at);
    if (outlasts_retry && !std::exchange(attempts->recorded, true) && e.responses == 0)
      e.responses = attempts->count - 1;
    if (added) ++e.responses;
    if (added && e.responses <= most_sampled && !model::is_producer_error(f.code))
      unsampled_.push_back({subject_of(f), f.topic, f.partition});
    e.apis.add(api);
    if (!outlasts_retry || f.at.time_ns - attempts->first.time_ns <= e.failing_ns) return;
    e.failing_ns.raise(f.at.time_ns - attempts->first.time_ns, attempts->first);
    e.partition = f.partition;
  }

  static Subject subject_of(const model::Failed& f) {
    return {.server = f.server->address,
            .client_id = f.client->id,
            .host = f.client->host,
            .name = model::clipped(f.group),
            .topic = f.topic != nullptr ? f.topic->kept() : TopicKept(),
            .number = f.code};
  }

  /// Keeps apart the groups of consumers that share a host and a client id. 0 for APIs that succeed without a group.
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
    // Failures within a moment count once: while a leader moves, errors and successes may alternate.
    if (seen.count > 0 && pause_ns < same_moment) return;
    seen.last_ns = f.at.time_ns;
    if (++seen.count < 2) return;
    Subject subject = subject_of(f);
    if (f.partition >= 0) subject.name = std::to_string(f.partition);
    auto e = log_.extend(recurring, std::move(subject), seen.count == 2 ? seen.first : f.at, f.at);
    e.responses += seen.count == 2 ? 2 : 1;
    e.apis.add(name_of_api(f.exchange->api_key));
  }

  /// Counts a failed attempt. Returns null while the attempts are no more than the usual retry.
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
    // Count anew after a gap in the capture, since a lost response may have been a success.
    const std::uint64_t gaps = gaps_[*f.client];
    const bool interrupted = attempts.gaps != gaps && !attempts.recorded;
    if (attempts.count == 0 || interrupted || f.at.time_ns - attempts.last_ns > longest_pause) attempts = {f.at};
    attempts.gaps = gaps;
    if (std::exchange(attempts.last_ns, f.at.time_ns) != f.at.time_ns) ++attempts.count;
    return attempts.count >= least && f.at.time_ns - attempts.first.time_ns >= usual_retry ? &attempts : nullptr;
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

  void end_failures(const Stamp& at) {
    for (Unsampled& error : unsampled_) {
      const auto code = static_cast<std::int16_t>(error.subject.number);
      auto e = log_.extend(error_facts, std::move(error.subject), at, at);
      if (!e.encoded.cut()) e.encoded.add(failures_.of_error(code, error.topic, error.partition).encode());
    }
    unsampled_.clear();
    current_.clear();
  }

  void on_response(const model::Responded& r) {
    if (r.error != 0) return end_failures(r.at);
    if (of(r) == nullptr) return;
    // These three succeed partition by partition.
    const bool partly = r.api_key == api_key::produce || r.api_key == api_key::fetch || r.api_key == api_key::metadata;
    succeed(r, r.api_key, 0, partly ? 0 : UINT32_MAX);
  }

  /// Forgets the failures for all topics up to `last_topic`. The client must have some.
  void succeed(const model::Origin& origin, std::int16_t key, std::size_t group, std::uint32_t last_topic) {
    Failing& failing = *of(origin);
    const std::size_t before = failing.size();
    failing.erase(failing.lower_bound({key, group, 0, INT32_MIN}),
                  failing.upper_bound({key, group, last_topic, INT32_MAX}));
    quota_.give_back(before - failing.size());
    if (failing.empty()) failing_.erase(*origin.client);
  }

  const model::Producers& producers_ = model_.part<model::Producers>();
  const model::Failures& failures_ = model_.part<model::Failures>();
  std::vector<Unsampled> unsampled_;
  Quota quota_{model_.budget().rows(Signal::max_tracks)};
  model::Slot<Client, Failing> failing_{model_};
  model::Slot<Client, std::uint64_t> gaps_{model_};
  model::Slot<Client, std::map<Target, Recurrences>> recurrences_{model_};
  std::map<std::pair<std::int16_t, const model::Topic*>, TrackOf<Failures>> current_;  ///< Of the current response.
  std::int64_t removed_ns_ = model::never_ns;
};

std::int16_t code_of(const RowList<Failures>& rows) { return static_cast<std::int16_t>(rows.front()->subject->number); }

bool has_kind(std::int16_t code, std::initializer_list<std::string_view> kinds) {
  const lint::ErrorAdvice* const known = lint::error_advice(code);
  return known != nullptr && std::ranges::count(kinds, known->kind) > 0;
}

/// Whether the state of the cluster causes this error, and not what a client asks for.
bool is_of_cluster(std::int16_t code) {
  if (code == error_code::duplicate_broker_registration) return true;  // Until a killed broker's session expires.
  return has_kind(code, {"self-healing", "cluster", "capacity", "fault"}) &&
         code != error_code::unknown_topic_or_partition && code != error_code::unknown_topic_id;
}

bool persists(const Row<Failures>& all) {
  return all.failing_ns >= usual_retry || (all.responses >= least_repeats && all.length() >= seconds(same_moment));
}

/// Adds the topic and the broker that the failures share to the culprit, and says what they were for.
std::string find_target(const Facts& facts, const RowList<Failures>& rows, Candidate& incident) {
  std::set<std::string> named;
  for (const auto* row : rows) named.insert(facts.topic(*row->subject).name);
  named.erase("");
  // An id without a name is most likely that of a topic that other requests name.
  const std::set<std::string>& topics = named.empty() ? incident.topics : named;
  incident.culprit.topic = only(topics);
  if (incident.servers.size() == 1 && code_of(rows) == error_code::kafka_storage_error) {
    const Culprit server = facts.server(only(incident.servers));
    incident.culprit = {.broker = server.broker, .address = server.address, .topic = only(topics)};
  }
  if (!topics.empty()) return " for " + names_text(topics, "topic");
  return incident.culprit.group.empty() ? "" : " for group " + incident.culprit.group;
}

/// Names the transactional id that the fenced producers take from each other.
void add_rivals(Facts& facts, Candidate& incident) {
  for (const auto* row : facts.rows(signals::taken_over)) {
    const std::set<std::string>& hosts = row->hosts.items();
    if (row->times < least_takeovers || !row->period().touches(incident.period()) || hosts != incident.hosts) continue;
    incident.culprit.transactional_id = row->subject->name;
    incident.summary += fmt::format(" {} take turns with the transactional id {}, and so fence each other.",
                                    names_text(hosts, "host"), row->subject->name);
    incident.next = "Give each instance its own transactional.id, or stop all but one.";
    return;
  }
}

/// The words before "requests".
std::string apis_text(const RowList<Failures>& rows) {
  const std::set<std::string> apis = distinct(rows, &Failures::apis);
  return names_text(apis, "kind") + (apis.size() > 2 ? " of" : "");
}

Candidate describe(Facts& facts, const RowList<Failures>& rows) {
  const std::int16_t code = code_of(rows);
  const auto all = joined(rows);
  const auto& worst = largest(rows, [](const auto* row) { return std::pair(row->failing_ns.amount, row->responses); });
  Candidate incident = about_clients(facts, "requests-refused", rows);
  incident.fault = code == error_code::kafka_storage_error ? Fault::broker_errors
                   : is_of_cluster(code)                   ? Fault::retries
                   : has_kind(code, {"fenced"})            ? Fault::fenced
                                                           : Fault::rejections;
  incident.errors = {code};
  incident.reason = Proof::error_code;
  incident.ongoing = persists(all) && facts.near_end(all.last.time_ns, usual_retry);
  const std::string clients = clients_text(incident), target = find_target(facts, rows, incident);
  incident.summary = fmt::format("{} requests of {}{} failed {}{} with {}, on {}.", apis_text(rows), clients, target,
                                 all.failing_ns > 0 || facts.lacks_responses() ? "at least " : "",
                                 all.responses == 1 ? "once" : plural(all.responses, "time"), error_text(code),
                                 servers_text(facts, incident.servers));
  incident.evidence.push_back({all.first, "The first response with this error."});
  if (all.responses > 1) incident.evidence.push_back({all.last, "The last one."});
  const lint::ErrorAdvice* const known = lint::error_advice(code);
  incident.next = known != nullptr ? known->advice_in(worst.apis.newest)
                                   : "Kafka does not define this error code. See the broker's log.";
  const auto has_other_advice = [&](const std::string& api) { return known->advice_in(api) != incident.next; };
  if (known != nullptr && known->name.ends_with("_AUTHORIZATION_FAILED") &&
      std::ranges::any_of(distinct(rows, &Failures::apis), has_other_advice))
    incident.summary +=
        fmt::format(" The next step is for {}, and the others may need other permissions.", worst.apis.newest);
  if (code == error_code::leader_not_available && worst.partition >= 0) {
    incident.culprit = {.topic = facts.topic(*worst.subject).shown(),
                        .partition = static_cast<std::int32_t>(worst.partition)};
    incident.detail = fmt::format("Partition {}-{} had no leader for {}.", incident.culprit.topic, worst.partition,
                                  least_duration_text(seconds(worst.failing_ns)));
    incident.summary += ' ' + incident.detail;
  } else if (all.failing_ns > 0) {
    incident.summary += fmt::format(" Retries did not succeed for {}.", least_duration_text(seconds(all.failing_ns)));
  }
  const auto& samples = model::is_producer_error(code) ? producer_error_facts : error_facts;
  add_explanation(incident, model::explain(sample_of(facts, samples, rows), all.responses));
  if (code == error_code::invalid_producer_epoch || code == error_code::producer_fenced) add_rivals(facts, incident);
  incident.tolerable = !persists(all);
  const bool rare = all.failing_ns == 0 && all.length() >= rare_interval_s * static_cast<double>(all.responses - 1);
  const bool curable = is_of_cluster(code) && severity_of_error(code, worst.apis.newest) != Severity::error;
  incident.prove_if(persists(all) && !rare && !curable && !has_kind(code, {"conflict", "position"}), Proof::error_code,
                    curable && persists(all) ? "The capture does not show why the error persists."
                                             : "The capture does not show whether the application handles this error.");
  if (curable) incident.reason = Proof::none;
  return incident;
}

/// `series` have one error code. Each is about one client and one partition or group.
Candidate describe_recurrence(Facts& facts, const std::vector<RowList<Failures>>& series) {
  RowList<Failures> rows;
  for (const auto& one : series) rows.insert(rows.end(), one.begin(), one.end());
  const auto worst = joined(*std::ranges::max_element(series, {}, [](const auto& r) { return joined(r).responses; }));
  const std::string topic = facts.topic(*worst.subject).shown();
  Candidate incident = describe(facts, rows);
  incident.only_these_groups = incident.topics.empty();
  if (!topic.empty()) {  // The names in these subjects are partitions.
    incident.groups.clear();
    incident.culprit.group.clear();
  }
  const std::string target =
      topic.empty() || worst.subject->name.empty() ? topic + worst.subject->name : topic + '-' + worst.subject->name;
  incident.summary = fmt::format(
      "{} requests of {} kept failing with {}. Retries succeeded, but{} the error came back {} in {}.", apis_text(rows),
      clients_text(incident), error_text(code_of(rows)), target.empty() ? "" : " for " + target,
      plural(worst.responses - 1, "time"), duration_text(worst.length()));
  incident.leave_open("The capture does not show why the error returns.");
  return incident;
}

void add_recurrences(Facts& facts, std::vector<Candidate>& found) {
  auto series = bursts_by(facts.rows(recurring), recurring.join_ns, [](const auto& row) {
    Subject on_any_server = *row.subject;
    on_any_server.server.clear();
    return on_any_server;
  });
  std::erase_if(series, [](const auto& rows) { return joined(rows).responses < least_recurrences; });
  std::map<std::int16_t, std::vector<RowList<Failures>>> by_code;
  for (RowList<Failures>& rows : series) {
    const auto is_known = [&, period = joined(rows).period()](const Candidate& c) {
      return c.errors.contains(code_of(rows)) && c.period().touches(period);
    };
    if (std::ranges::none_of(found, is_known)) by_code[code_of(rows)].push_back(std::move(rows));
  }
  for (const auto& [code, of_code] : by_code) found.push_back(describe_recurrence(facts, of_code));
}

/// Clients that have only the error code in common are separate incidents, unless the cluster causes it.
std::vector<RowList<Failures>> split(const Facts& facts, const RowList<Failures>& rows) {
  if (is_of_cluster(code_of(rows))) return bursts(rows, longest_cluster_pause);
  const auto by_host = bursts_by(rows, longest_pause, [](const auto& row) { return row.subject->host; });
  const auto by_target = bursts_by(rows, longest_pause, [&](const auto& row) {
    return row.subject->topic == TopicKept() ? row.subject->name : facts.topic(*row.subject).shown();
  });
  const auto& fewer = by_host.size() < by_target.size() ? by_host : by_target;
  return fewer.size() <= most_incidents ? fewer : std::vector<RowList<Failures>>{rows};
}

/// The clients and errors whose refused batches were all stored soon after, which is no harm.
std::set<Subject> all_stored(Facts& facts) {
  std::set<Subject> stored;
  for (const auto* row : facts.rows(work::refused_batches))
    if (static_cast<std::uint64_t>(row->stored) == row->refused) stored.insert(*row->subject);
  return stored;
}

/// Only failed retries measure a wait. Between two other errors, the client may have recovered.
void add_wait(Facts& facts, const Row<Failures>& row) {
  const Period wait =
      row.failing_ns > 0 ? instant(row.failing_ns.at.time_ns).widened(0, row.failing_ns) : instant(row.last.time_ns);
  facts.waits.push_back({client_of(*row.subject), Waiting::refused, WaitSums::of(wait),
                         fmt::format("{}, {}", row.apis.newest, error_text(code_of({&row}))), true});
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  auto failures = facts.rows(retried);
  std::ranges::copy(facts.rows(rejected), std::back_inserter(failures));
  std::erase_if(failures, [stored = all_stored(facts)](const auto* row) {
    const Subject& who = *row->subject;
    return only(distinct<Failures>({row}, &Failures::apis)) == "Produce" &&
           stored.contains({.client_id = who.client_id, .host = who.host, .number = who.number});
  });
  for (const auto* row : failures) add_wait(facts, *row);
  std::vector<RowList<Failures>> series;
  for (const auto& of_code : bursts_by(failures, longest_pause, [](const auto& row) { return row.subject->number; })) {
    // One such error is enough, since clients treat it as fatal and do not try again.
    const bool fatal = has_kind(code_of(of_code), {"access", "fenced"});
    for (RowList<Failures>& rows : split(facts, of_code))
      if (const auto all = joined(rows); persists(all) || all.responses >= many_failures || fatal)
        series.push_back(std::move(rows));
  }
  facts.keep_largest(series, [](const auto& rows) { return rows.size(); });
  for (const auto& rows : series) found.push_back(describe(facts, rows));
  add_recurrences(facts, found);
}

}  // namespace

const Detector detector{start<Watcher>, judge, Fault::rejections};

}  // namespace kparse::analysis::incidents::failing_requests
