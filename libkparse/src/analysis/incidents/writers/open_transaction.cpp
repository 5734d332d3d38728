// SPDX-License-Identifier: MIT
// open-transaction: a transaction stays open far longer than usual, and holds back consumers with read_committed.
// Either a partition's last stable offset stands still, or a producer is idle between its last write and its EndTxn.
#include <deque>
#include <tuple>

#include "analysis/incidents/detector.h"
#include "model/producers/holds.h"
#include "model/producers/producers.h"

namespace kparse::analysis::incidents::open_transaction {
namespace {

constexpr std::int64_t least_hold = 2 * second;  ///< Shorter times are common, and only count towards the mean.
constexpr double least_incident_s = 8;           ///< An ordinary rebalance keeps a transaction open for less.
constexpr int hold_contrast = 5;   ///< Times the topic's mean hold. The lengths of normal transactions vary by less.
constexpr int idle_contrast = 10;  ///< Times the producer's mean idle time, which is shorter and varies more.
constexpr int similar_factor = 3;  ///< Another hold within this factor shows that long ones are usual.
constexpr double same_hold_share = 0.75;  ///< A producer that was idle for this much of a hold is its likely cause.
constexpr std::int64_t forwarding_time = 500 * millisecond;  ///< A proxy's copy of a request follows sooner.
constexpr std::size_t max_affected = 1'000;                  ///< Bounds the size of an incident.
constexpr std::size_t max_writes = 50'000;  ///< Bounds the recent writes, among which a hold finds its producer.

using signals::held, signals::HeldOffset;

/// The data for a mean time.
struct Lengths {
  std::uint64_t times = 0;
  std::int64_t sum_ns = 0;
  void map(auto as) { as.counter(times).sum(sum_ns); }
};
/// All times that an offset was held. Subject: topic.
constexpr SignalType<Lengths> holds{"holds", 60 * second};
/// All idle times that ended with a request. Subject: client_id, host, and the transactional id as name.
constexpr SignalType<Lengths> endings{"transaction-endings", 60 * second};

/// A producer does nothing in an open transaction. Subject: as above, with the topic of its last write.
struct Idle {
  std::int64_t idle_ns = 0;
  Stamp last_write;
  void map(auto as) { as.sum(idle_ns).packet(last_write); }
};
constexpr SignalType<Idle> idle{"idle-transaction", 0, 8 * second};

Subject subject_of(const model::TransactionalId& id, const Client& client) {
  return {.client_id = client.id, .host = client.host, .name = id.name, .cluster = in_cluster(id.cluster)};
}

Subject subject_of(const model::Topic& topic) { return {.topic = topic.kept(), .cluster = in_cluster(topic.cluster)}; }

void count(Log& log, const TrackOf<Lengths>& track, const Stamp& now, std::int64_t length_ns) {
  auto totals = log.extend(track, now, now);
  ++totals.times;
  totals.sum_ns = saturated_sum(totals.sum_ns, std::max<std::int64_t>(0, length_ns));
}

/// Follows the last stable offsets, which a partition's leader shows together with the writes.
class HoldWatcher final : public Tracker {
 public:
  HoldWatcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&HoldWatcher::on_written, &HoldWatcher::on_hold, &HoldWatcher::on_hold_ended>(this);
  }

  void add_unfinished(Log& copy) const override {
    holders_.each([&](const model::Hold& hold, const Write& /*holder*/) {
      if (hold.state != model::Hold::State::held && hold.begin_seen)
        count(copy, copy.track(holds, subject_of(*hold.partition->topic)), seen_.now,
              hold.until.time_ns - hold.since.time_ns);
      add_hold(copy, hold);
    });
  }

 private:
  struct Write {
    model::Ref<model::TransactionalId> id;
    model::Ref<Client> client;
    model::Ref<model::Topic> topic;
  };
  using Position = std::pair<std::int32_t, std::int64_t>;
  static constexpr std::size_t max_examined = 64;

  void on_written(const model::TxnWritten& write) {
    if (write.client == nullptr) return;
    if (recent_.size() == max_recent_) {
      writes_.erase(recent_.front());
      recent_.pop_front();
    }
    recent_.push_back(writes_.emplace(Position(write.partition.number, write.offset),
                                      Write{&write.transactional_id, write.client, write.partition.topic}));
  }
  void on_hold(const model::HoldSeen& seen) {
    holders_[seen.hold] = holder_of(seen.hold);
    // Remember who is held back. Such a consumer gets no records, so nothing else connects it with the topic.
    if (seen_.now.time_ns - seen.hold.since.time_ns >= least_hold && seen_.exchange != nullptr &&
        seen_.exchange->read_committed && seen_.connection->from != nullptr)
      waiting_[seen.hold].add(seen_.connection->from->name());
  }
  void on_hold_ended(const model::HoldEnded& ended) {
    const model::Topic& topic = *ended.hold.partition->topic;
    auto& totals = totals_[topic];
    if (!totals) totals = log_.track(holds, subject_of(topic));
    if (ended.hold.begin_seen) count(log_, totals, seen_.now, ended.hold.until.time_ns - ended.hold.since.time_ns);
    add_hold(log_, ended.hold);
  }

  /// A producer may name the topic and a consumer give its id, with nothing to pair the two.
  static bool may_be_same(const model::Topic& a, const model::Topic& b) noexcept {
    if (a.has_id && b.has_id) return &a == &b;
    return a.cluster == b.cluster && (a.name.empty() || b.name.empty() || a.name == b.name);
  }
  /// The write at the held offset. Its id is null if there is none, or if several producers have one.
  [[nodiscard]] Write holder_of(const model::Hold& hold) const {
    if (const Write* const known = holders_.find(hold); known != nullptr && known->id != nullptr) return *known;
    Write found;
    std::size_t examined = 0;
    for (auto [write, end] = writes_.equal_range({hold.partition->number, hold.offset}); write != end; ++write) {
      if (++examined > max_examined) return {};
      if (!may_be_same(*write->second.topic, *hold.partition->topic)) continue;
      if (found.id != nullptr && found.id != write->second.id) return {};
      found = write->second;
    }
    return found;
  }
  void add_hold(Log& log, const model::Hold& hold) const {
    Row<HeldOffset> e;
    e.open = hold.state == model::Hold::State::held;
    e.first = hold.since;
    e.last = e.open ? seen_.now : hold.until;
    e.held_ns = e.last.time_ns - e.first.time_ns;
    if (e.held_ns < least_hold) return;
    e.starts_seen = hold.begin_seen ? 1 : 0;
    e.offset = hold.offset;
    e.waiting_records = hold.most;
    e.last_shown = hold.shown;
    if (const Names* const waiting = waiting_.find(hold)) e.clients = *waiting;
    Subject subject;
    if (const Write holder = holder_of(hold); holder.id != nullptr) {
      subject = subject_of(*holder.id, *holder.client);
      e.topic_name = holder.topic->name;
    }
    subject.topic = hold.partition->topic->kept();
    subject.number = hold.partition->number;
    subject.cluster = in_cluster(hold.partition->topic->cluster);
    log.add(held, std::move(subject), e);
  }

  model::Slot<model::Hold, Write> holders_{model_};
  model::Slot<model::Hold, Names> waiting_{model_};
  model::Slot<model::Topic, TrackOf<Lengths>> totals_{model_};
  std::multimap<Position, Write> writes_;
  std::deque<std::multimap<Position, Write>::iterator> recent_;
  std::size_t max_recent_ = model_.budget().rows(max_writes);
};

/// Follows each producer between its writes and its EndTxn, which go to different brokers.
class IdleWatcher final : public Tracker {
 public:
  IdleWatcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&IdleWatcher::on_writing, &IdleWatcher::on_written, &IdleWatcher::on_request>(this);
  }

  void add_unfinished(Log& copy) const override {
    producers_.each([&](const model::TransactionalId& id, const Producer& producer) {
      if (producer.last_write.packet != 0) add_idle(copy, id, producer, true);
    });
  }

 private:
  struct Producer {
    model::Ref<Client> client, ended_by;
    model::Ref<model::Topic> topic;
    Stamp last_write;          ///< In the open transaction.
    TrackOf<Lengths> endings;  ///< Those of `ended_by`.
    model::Ref<Client> user;   ///< Who last spoke to the coordinator, and when.
    std::int64_t used_ns = 0;
  };

  void note_user(const model::TransactionalId& id, const model::Origin& request) {
    if (request.client == nullptr) return;
    Producer& producer = producers_[id];
    if (producer.user != nullptr && producer.user != request.client && producer.user->host != request.client->host) {
      if (request.at.time_ns - producer.used_ns < forwarding_time) return;
      auto e = log_.extend(signals::taken_over, {.name = id.name, .cluster = in_cluster(id.cluster)}, request.at,
                           request.at);
      ++e.times;
      e.hosts.add(producer.user->host);
      e.hosts.add(request.client->host);
    }
    producer.user = request.client;
    producer.used_ns = request.at.time_ns;
  }

  // Ignore another client's write until the broker acknowledges it: that client may be a proxy, or have been fenced.
  void on_writing(const model::TxnWriting& request) {
    if (request.client == nullptr) return;
    Producer& producer = producers_[request.transactional_id];
    if (producer.last_write.packet == 0) producer.client = request.client;
    if (producer.client == request.client) producer.last_write = request.at;
  }
  void on_written(const model::TxnWritten& write) {
    if (write.client == nullptr) return;
    Producer& producer = producers_[write.transactional_id];
    producer.client = write.client;
    producer.topic = write.partition.topic;
    if (producer.last_write.packet != 0) producer.last_write = write.at;
  }
  void on_request(const model::TxnRequested& request) {
    const bool restarts = request.call.kind == TxnCall::Kind::init;
    if (request.transactional_id == nullptr || (!restarts && request.call.kind != TxnCall::Kind::end)) return;
    const model::TransactionalId& id = *request.transactional_id;
    note_user(id, request);
    Producer* const producer = producers_.find(id);
    if (producer == nullptr || producer->last_write.packet == 0) return;
    // Sampled series may lack later writes of the same interval.
    if (seen_.in_one_sample(producer->last_write.time_ns, request.at.time_ns)) producer->last_write = request.at;
    add_idle(log_, id, *producer, false);
    if (std::exchange(producer->ended_by, producer->client) != producer->client)
      producer->endings = log_.track(endings, subject_of(id, *producer->client));
    count(log_, producer->endings, seen_.now, request.at.time_ns - std::exchange(producer->last_write, {}).time_ns);
  }
  // An idle time without an end counts only after an earlier EndTxn, which shows that the capture has the coordinator.
  void add_idle(Log& log, const model::TransactionalId& id, const Producer& producer, bool open) const {
    Row<Idle> e;
    e.first = e.last_write = producer.last_write;
    e.last = seen_.now;
    e.idle_ns = e.last.time_ns - e.first.time_ns;
    e.open = open;
    if ((open && !producer.endings) || e.idle_ns < least_hold) return;
    Subject subject = subject_of(id, *producer.client);
    if (producer.topic != nullptr) subject.topic = producer.topic->kept();
    log.add(idle, std::move(subject), e);
  }

  model::Slot<model::TransactionalId, Producer> producers_{model_};
};

/// The mean time for which the topic's offsets were held, apart from this incident. Negative if they never were.
double usual_hold(Facts& facts, const Row<HeldOffset>& hold) {
  const auto same_topic = [&](const auto& row) { return row.subject->topic == hold.subject->topic; };
  double count = 0, total = 0, longest_other = 0;
  for (const auto* row : facts.rows(holds, same_topic)) {
    count += static_cast<double>(row->times);
    total += seconds(row->sum_ns);
  }
  for (const auto* row : facts.rows(held, same_topic)) {
    const bool same = hold.covers_half_of(*row);
    if (!same) longest_other = std::max(longest_other, seconds(row->held_ns));
    if (row->open || row->starts_seen == 0 || !same) continue;
    count -= static_cast<double>(row->starts_seen);
    total -= seconds(row->held_ns);
  }
  if (count >= 1) return std::max(0.0, total / count);
  // A hold that the capture has cut gives no mean, but it can show that long ones are usual.
  return longest_other >= std::max(least_incident_s, seconds(hold.held_ns) / similar_factor) ? longest_other : -1;
}

/// The mean of the producer's other idle times. Negative if it has had too few to tell.
double usual_idle(Facts& facts, const Row<Idle>& wait) {
  const auto all = facts.rows(endings, [&](const auto& row) {
    return row.subject->name == wait.subject->name && row.subject->host == wait.subject->host;
  });
  if (all.empty()) return -1;
  const auto sum = joined(all);
  const double count = static_cast<double>(sum.times) - (wait.open ? 0 : 1);
  return count < least_repeats ? -1
                               : std::max(0.0, (seconds(sum.sum_ns) - (wait.open ? 0 : seconds(wait.idle_ns))) / count);
}

/// Whether a fetch showed the offset for long enough, or the producer was seen to idle meanwhile.
bool is_confirmed(Facts& facts, const Row<HeldOffset>& hold) {
  if (Period{hold.first.time_ns, hold.last_shown.time_ns}.length() >= least_incident_s) return true;
  if (facts.drops_packets()) return false;
  const auto meanwhile = [&](const auto* row) {
    return row->subject->name == hold.subject->name && row->period().overlap(hold.period()) >= least_incident_s;
  };
  return std::ranges::any_of(facts.rows(idle), meanwhile) && !lacks_traffic(facts, *hold.subject, hold.period());
}

Candidate begin(Facts& facts, const AnyRows& rows, const Subject& who) {
  Candidate incident = candidate(facts, "open-transaction", rows);
  incident.only_these_topics = false;  // The capture may lack the transaction's other partitions.
  if (!who.client_id.empty()) incident.client_ids.insert(who.client_id);
  incident.culprit = {
      .address = who.host, .client_id = who.client_id, .transactional_id = who.name, .topic = facts.topic(who).shown()};
  if (!who.host.empty()) incident.hosts = {who.host};
  const auto is_own = [&](const auto& late) { return late.clients.may_contain(id_or_host(who)); };
  incident.waited = cover_half_of(facts.rows(signals::late_replicated, is_own), incident.period());
  incident.next = "See that producer's log. transaction.timeout.ms limits how long it can hold up consumers.";
  if (incident.ongoing)
    incident.next +=
        " Since Kafka 4.1, kafka-transactions.sh forceTerminateTransaction --transactionalId ID ends it at once.";
  std::set<std::string> affected;
  for (const auto* row : facts.rows(signals::receiving)) {
    if (row->isolation != signals::Receipt::read_committed ||
        !incident.topics.contains(facts.topic(*row->subject).shown()))
      continue;
    const std::string client = id_or_host(*row->subject);
    incident.more_affected = affected.size() == max_affected && !affected.contains(client);
    if (incident.more_affected) break;
    affected.insert(client);
  }
  incident.affected.insert(incident.affected.end(), affected.begin(), affected.end());
  return incident;
}

/// The hold's subject. If the capture lacks the write, it gets the only producer that was idle on that topic meanwhile.
Subject with_producer(Facts& facts, const Row<HeldOffset>& hold) {
  Subject who = *hold.subject;
  if (!who.name.empty()) return who;
  const auto waits = facts.rows(idle, [&](const auto& row) {
    return row.period().overlap(hold.period()) >= same_hold_share * hold.length() &&
           facts.topic(*row.subject).shown() == facts.topic(who).shown();
  });
  if (waits.size() == 1) {
    const Subject& producer = *waits.front()->subject;
    std::tie(who.client_id, who.host, who.name) = std::tie(producer.client_id, producer.host, producer.name);
  }
  return who;
}

Candidate describe_holds(Facts& facts, const RowList<HeldOffset>& rows, double usual) {
  const auto all = joined(rows);
  const auto& main =
      largest(rows, [](const auto* row) { return std::pair(!row->subject->name.empty(), row->held_ns); });
  const Subject who = with_producer(facts, main);
  Candidate incident = begin(facts, rows, who);
  if (facts.topic(who).name.empty() && !main.topic_name.empty()) incident.culprit.topic = main.topic_name;
  incident.culprit.partition = who.number;
  incident.topics.insert(incident.culprit.topic);
  const bool began_earlier = main.starts_seen == 0;
  std::set<std::pair<TopicKept, std::int32_t>> partitions;
  for (const auto* row : rows) partitions.emplace(row->subject->topic, row->subject->number);
  incident.summary = fmt::format(
      "{} stayed open for {}. Consumers with read_committed could not read past it in {}{}-{}{}; up to {} waited in "
      "a partition.",
      who.name.empty()
          ? "A transaction"
          : fmt::format("A transaction of {}, transactional id {},", client_name(who.client_id, who.host), who.name),
      (began_earlier || main.open ? least_duration_text : duration_text)(main.length()),
      facts.topic(who).name.empty() && main.topic_name.empty() ? "topic id " : "", incident.culprit.topic, who.number,
      partitions.size() > 1 ? " and " + plural(partitions.size() - 1, "other partition") : "",
      plural(static_cast<std::uint64_t>(std::max<std::int64_t>(all.waiting_records, 0)), "record"));
  incident.evidence.push_back({main.first, fmt::format("The last stable offset stops at {}.", main.offset)});
  incident.evidence.push_back(main.open ? Evidence{main.last_shown, "The last stable offset has still not advanced."}
                                        : Evidence{main.last, "The last stable offset advances again."});

  if (who.name.empty()) {
    incident.next = "Find its producer with kafka-transactions.sh describe-producers --topic TOPIC --partition N.";
    incident.leave_open(fmt::format("The capture does not have the write at offset {}.", main.offset));
  } else {
    const bool confirmed = is_confirmed(facts, main);
    incident.prove_if(confirmed && usual >= 0, Proof::exclusion,
                      confirmed ? "The capture does not show how long this topic's transactions usually are."
                                : "No Fetch shows the partition meanwhile, so the transaction may have ended earlier.");
  }
  return incident;
}

Candidate describe_idle(Facts& facts, const Row<Idle>& row) {
  const Subject& who = *row.subject;
  Candidate incident = begin(facts, {&row}, who);
  incident.summary = fmt::format(
      "A transaction of {}, transactional id {}, stayed open for {} after its last write; usually it ends within {}. "
      "Consumers with read_committed cannot read past it in {}.",
      client_name(who.client_id, who.host), who.name, duration_text(row.length()),
      duration_text(usual_idle(facts, row)), incident.culprit.topic);
  incident.evidence.push_back({row.first, "The producer's last write."});
  if (!row.open) incident.evidence.push_back({row.last, "The producer ends the transaction, or restarts."});
  incident.prove_if(!row.open, Proof::exclusion,
                    "The capture may lack the coordinator at which it ended the transaction.");
  return incident;
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  auto suspects = facts.suspects(held, [](const auto& row) { return row.length() >= least_incident_s; });
  std::erase_if(suspects, [&](const auto* row) {
    // An offset that was never seen again is most likely that of a partition that has moved.
    const bool may_have_ended = row->open || facts.drops_packets() || facts.cuts_packets();
    return row->length() < hold_contrast * usual_hold(facts, *row) || (may_have_ended && !is_confirmed(facts, *row));
  });
  const auto same_transaction = [](const auto& a, const auto& b) {
    const bool named = !a.subject->name.empty() && !b.subject->name.empty();
    return named ? a.subject->name == b.subject->name : a.subject->topic == b.subject->topic;
  };
  for (const auto& rows : bursts(suspects, 0, same_transaction))
    found.push_back(describe_holds(facts, rows, usual_hold(facts, *rows.front())));
  const auto long_enough = [](const auto& row) { return row.length() >= least_incident_s; };
  for (const auto* row : facts.suspects(idle, long_enough)) {
    const double usual = usual_idle(facts, *row);
    if (usual < 0 || row->length() < idle_contrast * usual) continue;
    if (lacks_traffic(facts, *row->subject, row->period()) || (row->open && facts.drops_packets())) continue;
    const auto same = std::ranges::find_if(found, [&](const Candidate& other) {
      const std::string& id = other.culprit.transactional_id;
      return (id.empty() || id == row->subject->name) && other.period().overlap(row->period()) >= row->length() / 2;
    });
    if (same == found.end()) {
      found.push_back(describe_idle(facts, *row));
    } else if (same->culprit.transactional_id.empty() && !row->open) {
      *same = describe_idle(facts, *row);
    }
  }
}

}  // namespace

const Detector detector{start<HoldWatcher>, judge, Fault::open_transaction, Scope::server, {held.name, holds.name}};

}  // namespace kparse::analysis::incidents::open_transaction

namespace kparse::analysis::incidents::idle_transactions {
using open_transaction::IdleWatcher, open_transaction::idle, open_transaction::endings;
const Detector detector{
    start<IdleWatcher>, nullptr, Fault::none, Scope::cluster, {idle.name, endings.name, signals::taken_over.name}};
}  // namespace kparse::analysis::incidents::idle_transactions
