// SPDX-License-Identifier: MIT
// rebalance-storm: the same consumer leaves its group and joins it again, over and over. Its member id changes, so it
// is followed by host and client id. Many rebalances in a row count too, with low confidence.
#include "analysis/incidents/detector.h"
#include "model/consumers/groups.h"
#include "model/error_code.h"

namespace kparse::analysis::incidents::rebalance_storm {
namespace {

constexpr std::int64_t stable_time = 300 * second;  ///< A member that stays for longer has recovered,
constexpr int stable_polls = 3;                     ///< if that is also this many times its max.poll.interval.ms.
constexpr std::int64_t same_storm = 60 * second;    ///< A dead member is removed sooner, so closer ones share a storm.
constexpr int least_rebalances = 6;  ///< Without a member to blame. Scaling a group up or down causes fewer.
constexpr std::int64_t rebalance_gap = 20 * second;  ///< With longer gaps, a group gets work done between rebalances.
constexpr std::size_t max_reason_length = 200;       ///< Bounds the memory of an episode.

/// Subject: the group as name, host, and the consumer's first client_id.
struct Flapping {
  static constexpr bool named_by_group = true;
  static constexpr std::int64_t voluntary = -1, evicted = 0;
  std::uint64_t departures = 0;
  Peak in_a_row;                              ///< The most departures of one consumer.
  std::int64_t exceeded_poll_ns = voluntary;  ///< Its max.poll.interval.ms if it left for that, or one of the above.
  std::string reason;
  Names client_ids;
  void map(auto as) {
    as.ranked_counter(departures).maximum(in_a_row).newest(exceeded_poll_ns).label(reason).names(client_ids);
  }
};
constexpr SignalType<Flapping> flapping{"flapping", 2 * stable_time, 2};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_request, &Watcher::on_response>(this);
  }

 private:
  void on_request(const model::GroupRequest& r) {
    if (r.client == nullptr) return;
    const GroupCall& call = r.call;
    const bool leaves = model::leaves(call), joins = model::joins(call);
    if (leaves || joins || call.kind == GroupCall::Kind::sync) mark_rebalance(call, r.at, false);
    if (joins && (call.member.empty() || call.group_kind != GroupKind::classic))
      log_.extend(signals::newcomers, {.name = std::string(call.group), .cluster = here()}, r.at, r.at);
    // A static member that leaves for a while (epoch -2) causes no rebalance.
    if (leaves && r.member != nullptr && call.generation != -2)
      depart(call, *r.member, call.members.empty() ? call.reason : call.members.front().reason, false);
  }

  void on_response(const model::GroupResponse& r) {
    if (r.client == nullptr) return;
    // A refused join starts no generation.
    const bool joined = model::joins(r.call) && r.answer.error == 0;
    if (joined || r.call.kind != GroupCall::Kind::heartbeat || r.answer.assignment_told)
      mark_rebalance(r.call, r.call.at, joined);
    if (r.member == nullptr || r.connection.info->proxy_leg) return;
    if (r.answer.error == error_code::unknown_member_id || r.answer.error == error_code::fenced_member_epoch)
      depart(r.call, *r.member, "the coordinator had removed it", true);
    if (r.answer.error == 0 && !model::leaves(r.call)) confirm(r.call, *r.member);
  }

  /// One consumer, through all its member ids.
  struct Consumer {
    model::Ref<Client> client;
    model::Ref<Client> first_client;  ///< Some clients number their client ids, so a restart changes it.
    Stamp joined, seen, first_departure;
    std::int64_t poll_interval = 0;
    std::int64_t departures = 0;
    std::int64_t exceeded_poll_ns = Flapping::voluntary;
    bool gone = false;
  };
  static constexpr std::size_t max_recent = 256;

  void mark_rebalance(const GroupCall& call, const Stamp& since, bool joins) {
    auto e = log_.extend(signals::rebalancing, {.name = std::string(call.group), .cluster = here()}, since, seen_.now);
    e.joins += joins ? 1 : 0;
    e.clients.add(client()->name());
  }

  void depart(const GroupCall& call, const model::Member& member, std::string_view reason, bool evicted) {
    Consumer* const consumer = consumers_.find(member);
    if (consumer == nullptr || consumer->gone) return;
    const std::int64_t stayed = seen_.now.time_ns - consumer->joined.time_ns, limit = consumer->poll_interval;
    // Not every client gives a reason, but one that leaves soon after its poll interval has most likely exceeded it.
    if (limit > 0 && !evicted &&
        (reason.find("poll") != std::string_view::npos ||
         (reason.empty() && stayed >= limit && stayed <= limit + limit / 2))) {
      consumer->exceeded_poll_ns = limit;
    } else if (evicted) {
      consumer->exceeded_poll_ns = Flapping::evicted;
    }
    count_departure(call, *consumer, seen_.now, reason);
  }

  void count_departure(const GroupCall& call, Consumer& consumer, const Stamp& at, std::string_view reason) {
    consumer.gone = true;
    if (at.time_ns - consumer.joined.time_ns > std::max(stable_time, stable_polls * consumer.poll_interval))
      consumer.departures = 0;
    if (++consumer.departures == 1) {
      consumer.first_departure = at;
      consumer.first_client = consumer.client;
      return;
    }
    auto e = log_.extend(flapping, subject_of(call, consumer), consumer.first_departure, at);
    add_consumer(e, consumer);
    e.departures += consumer.departures == 2 ? 2 : 1;
    if (!reason.empty()) e.reason = clipped(reason, max_reason_length);
    e.in_a_row.raise(consumer.departures, at);
  }

  [[nodiscard]] Subject subject_of(const GroupCall& call, const Consumer& consumer) const {
    return {.client_id = consumer.first_client->id,
            .host = consumer.client->host,
            .name = std::string(call.group),
            .cluster = here()};
  }

  static void add_consumer(Flapping& e, const Consumer& consumer) {
    e.exceeded_poll_ns = consumer.exceeded_poll_ns;
    e.client_ids.add(consumer.first_client->name());
    e.client_ids.add(consumer.client->name());
  }

  /// The consumer that a new member continues: one that has left, or whose connection has closed since it was last
  /// seen. Under another client id, it must have connected after that one joined, or the two were running side by side.
  const model::Member* predecessor(const model::Member& added, const GroupCall& call) {
    const model::Connection& on = *seen_.connection;
    const model::Member* best = nullptr;
    std::tuple<bool, bool, std::int64_t> best_rank;
    for (const std::string& id : recent_[*added.group]) {
      const model::Member* const member = groups_.find(*added.group, id);
      const Consumer* const c = member != nullptr ? consumers_.find(*member) : nullptr;
      if (c == nullptr || c->client->host != client()->host) continue;
      if (c->client != client() && on.segments && on.opened.time_ns < c->joined.time_ns) continue;
      const bool crashed = call.instance.empty() && seen_.find(member->connection.value_or(0)) == nullptr &&
                           c->seen.time_ns <= call.at.time_ns;
      const std::tuple rank(c->client == client(), c->gone, c->seen.time_ns);
      if ((!c->gone && !crashed) || (best != nullptr && rank <= best_rank)) continue;
      best = member;
      best_rank = rank;
    }
    return best;
  }

  /// Returns whether it continues an earlier member.
  bool add(const GroupCall& call, const model::Member& member) {
    const model::Member* const before = model::joins(call) ? predecessor(member, call) : nullptr;
    std::vector<std::string>& recent = recent_[*member.group];
    if (before != nullptr) {
      consumers_[member] = consumers_[*before];
      consumers_.erase(*before);
      std::erase(recent, before->id);
    } else {
      consumers_[member].joined = seen_.now;
      if (recent.size() == max_recent) recent.erase(recent.begin());
    }
    recent.push_back(member.id);
    return before != nullptr;
  }

  void confirm(const GroupCall& call, const model::Member& member) {
    const bool restarted = consumers_.find(member) == nullptr && add(call, member);
    Consumer& consumer = consumers_[member];
    if (consumer.gone && !model::joins(call)) return;  // a response from before it left
    if (consumer.gone || restarted) {
      if (!consumer.gone) count_departure(call, consumer, consumer.seen, "its connection closed");
      if (consumer.departures >= 2) {
        auto e = log_.extend(flapping, subject_of(call, consumer), consumer.first_departure, seen_.now);
        add_consumer(e, consumer);
        e.client_ids.add(client()->name());
      }
      consumer.joined = seen_.now;
    }
    if (call.rebalance_timeout_ms > 0) consumer.poll_interval = call.rebalance_timeout_ms * millisecond;
    consumer.client = client();
    consumer.seen = seen_.now;
    consumer.gone = false;
  }

  [[nodiscard]] const Client* client() const noexcept { return seen_.connection->from; }

  const model::Groups& groups_ = model_.part<model::Groups>();
  model::Slot<model::Member, Consumer> consumers_{model_};
  model::Slot<model::Group, std::vector<std::string>> recent_{model_};  ///< The ids of those that joined last.
};

Candidate describe(Facts& facts, const RowList<Flapping>& rows) {
  const auto& worst = largest(rows, &Flapping::departures);
  const auto all = joined(rows);
  const Subject& who = *worst.subject;
  Candidate incident = candidate(facts, "rebalance-storm", rows);
  const double period = all.length() / static_cast<double>(std::max<std::uint64_t>(worst.departures, 2) - 1);
  incident.ongoing = facts.near_end(all.last.time_ns, static_cast<std::int64_t>(std::min(period, 1e6) * 1e9));
  incident.culprit = {.address = who.host, .client_id = who.client_id, .group = who.name};
  for (const auto* row : rows) incident.hosts.insert(row->subject->host);
  incident.summary =
      fmt::format("Group {} kept rebalancing: {} left it or was removed {} times{}.", who.name,
                  client_name(who.client_id, who.host), worst.departures,
                  rows.size() > 1 ? fmt::format(", and {} did the same", plural(rows.size() - 1, "other member")) : "");
  if (worst.client_ids.items().size() > 1) incident.summary += " It came back under other client ids on its host.";
  if (worst.exceeded_poll_ns > 0) incident.fault = Fault::slow_polls;
  if (worst.exceeded_poll_ns > 0 && worst.reason.find("poll") != std::string::npos) {
    // The application had stopped polling that long before it first left.
    incident.start_ns =
        std::max(all.period().widened(worst.exceeded_poll_ns, 0).from, facts.captured_around(all.first.time_ns).from);
    incident.summary += fmt::format(" It gave a poll timeout as the reason, and its max.poll.interval.ms is {}.",
                                    duration_text(seconds(worst.exceeded_poll_ns)));
    incident.next = "Find what takes that consumer so long. Lower max.poll.records, or raise max.poll.interval.ms.";
    incident.reason = Proof::exclusion;
  }
  incident.evidence = {{worst.first, "The first time that it left the group."},
                       {worst.in_a_row.at, worst.reason.empty() ? "Its last departure."
                                                                : fmt::format("Its last departure: {}{}", worst.reason,
                                                                              worst.reason.ends_with('.') ? "" : ".")}};
  Names members;
  for (const auto* row : facts.rows(signals::rebalancing))
    if (row->subject->name == who.name && row->period().touches(all.period())) members.merge(row->clients);
  add_affected(incident, members);
  const bool harmless =
      worst.exceeded_poll_ns < Flapping::evicted && std::ranges::includes(all.client_ids.items(), members.items());
  incident.prove_if(worst.in_a_row >= least_repeats && !harmless, Proof::count,
                    harmless ? "No other member was seen to rebalance, so this may be a job that restarts by design."
                             : "It left only twice, which two restarts would also explain.");
  return incident;
}

/// Finds groups that rebalance often, although no captured member leaves repeatedly.
void judge_groups(Facts& facts, std::vector<Candidate>& found) {
  std::map<std::string_view, RowList<signals::Rebalance>> by_group;
  for (const auto* row : facts.rows(signals::rebalancing))
    if (row->joins > 0) by_group[row->subject->name].push_back(row);
  std::vector<RowList<signals::Rebalance>> series;
  for (const auto& [group, rows] : by_group)
    for (RowList<signals::Rebalance>& close : bursts(rows, rebalance_gap))
      if (close.size() >= least_rebalances) series.push_back(std::move(close));
  facts.keep_largest(series, [](const auto& rows) { return rows.size(); });
  for (const auto& rows : series) {
    const auto all = joined(rows);
    if (std::ranges::any_of(found, [&](const Candidate& c) {
          return c.culprit.group == all.subject->name && c.period().touches(all.period());
        }))
      continue;
    Candidate incident = candidate(facts, "rebalance-storm", rows);
    incident.ongoing = facts.near_end(all.last.time_ns, rebalance_gap / 2);
    incident.culprit.group = all.subject->name;
    incident.summary =
        fmt::format("Group {} rebalanced {} times in {}.", all.subject->name, rows.size(), duration_text(all.length()));
    incident.evidence = {{all.first, "The first rebalance begins."}, {all.last, "The last one ends."}};
    incident.next = "See who joins and leaves (kparse groups).";
    incident.leave_open("No member was seen to leave repeatedly, so this may be a deployment.");
    found.push_back(std::move(incident));
  }
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  // Two departures count only if they were forced, since two orderly restarts in a row are normal.
  const auto suspects = facts.suspects(flapping, [](const auto& row) {
    return row.in_a_row >= least_repeats || row.exceeded_poll_ns >= Flapping::evicted;
  });
  for (const auto& rows :
       bursts(suspects, same_storm, [](const auto&a, const auto&b) { return a.subject->name == b.subject->name; }))
    found.push_back(describe(facts, rows));
  judge_groups(facts, found);
}

}  // namespace

const Detector detector{start<Watcher>,
                        judge,
                        Fault::rebalance_storm,
                        Scope::cluster,
                        {flapping.name, signals::rebalancing.name, signals::newcomers.name}};

}  // namespace kparse::analysis::incidents::rebalance_storm
