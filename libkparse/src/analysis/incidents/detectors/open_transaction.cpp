// SPDX-License-Identifier: MIT
// open-transaction: a transaction stays open far longer than usual, and holds back consumers with read_committed.
#include <algorithm>
#include <deque>
#include <map>
#include <set>
#include <tuple>

#include <fmt/format.h>

#include "analysis/incidents/detector.h"
#include "analysis/incidents/signals.h"
#include "kparse/saturate.h"
#include "model/holds.h"
#include "model/producers.h"
#include "render/human.h"

namespace kparse::analysis::incidents {
namespace open_transaction_detail {
namespace {

using signals::held;
/// Subject: topic. count, total: the number and the length of all times that an offset was held.
constexpr SignalType holds{"holds", 60 * second};
/// A producer does nothing in an open transaction. Subject: client_id, host, name, and the topic of its last write.
/// total: ns.
constexpr SignalType idle{"idle-transaction", 0, 8 * second};
/// Subject: client_id, host, name. count, total: the number and the length of all idle times that ended with a request.
constexpr SignalType endings{"transaction-endings", 60 * second};
constexpr std::int64_t least_hold = 2 * second;

Subject subject_of(const model::TransactionalId& id, const Client& client) {
  return {.client_id = client.id, .host = client.host, .name = id.name};
}

void count(Log& log, const Slot& slot, const Stamp& now, std::int64_t length_ns) {
  Episode& totals = log.extend(slot, now, now);
  ++totals.count;
  totals.total = saturated_sum(totals.total, std::max<std::int64_t>(0, length_ns));
}

/// Follows the last stable offsets, which a partition's leader shows together with the writes.
class HoldWatcher final : public Tracker {
 public:
  HoldWatcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen(this, &HoldWatcher::on_written, &HoldWatcher::on_hold, &HoldWatcher::on_hold_ended);
  }

  void add_unfinished(Log& copy) const override {
    holders_.each([&](const model::Hold& hold, const Write& /*holder*/) {
      if (hold.state != model::Hold::State::held && hold.begin_seen)
        count(copy, copy.slot(holds, {.topic = hold.partition->topic->kept()}), seen_.now,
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
  struct Waiting {
    Waiting() noexcept = default;
    SmallSet<std::string> clients{Episode::max_clients};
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
    // A consumer that is held back gets no records, so nothing else connects it with the topic.
    if (seen_.now.time_ns - seen.hold.since.time_ns >= least_hold && seen_.exchange != nullptr &&
        seen_.exchange->read_committed && seen_.connection->from != nullptr)
      waiting_[seen.hold].clients.add(seen_.connection->from->name());
  }
  void on_hold_ended(const model::HoldEnded& ended) {
    const model::Topic& topic = *ended.hold.partition->topic;
    Slot& totals = totals_[topic];
    if (!totals) totals = log_.slot(holds, {.topic = topic.kept()});
    if (ended.hold.begin_seen) count(log_, totals, seen_.now, ended.hold.until.time_ns - ended.hold.since.time_ns);
    add_hold(log_, ended.hold);
  }

  /// A producer may name the topic and a consumer give its id, with nothing to pair the two.
  static bool may_be_same(const model::Topic& a, const model::Topic& b) noexcept {
    if (a.has_id && b.has_id) return a.id == b.id;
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
    Episode e;
    e.open = hold.state == model::Hold::State::held;
    e.first = hold.since;
    e.last = e.open ? seen_.now : hold.until;
    e.total = e.last.time_ns - e.first.time_ns;
    if (e.total < least_hold) return;
    e.count = hold.begin_seen ? 1 : 0;
    e.value = hold.offset;
    e.peak = hold.most;
    e.peak_at = hold.shown;
    if (const Waiting* const waiting = waiting_.find(hold)) e.clients = waiting->clients;
    Subject subject;
    if (const Write holder = holder_of(hold); holder.id != nullptr) {
      subject = subject_of(*holder.id, *holder.client);
      e.note = holder.topic->name;
    }
    subject.topic = hold.partition->topic->kept();
    subject.number = hold.partition->number;
    log.add(held, std::move(subject), e);
  }

  model::Slot<model::Hold, Write> holders_{model_};
  model::Slot<model::Hold, Waiting> waiting_{model_};
  model::Slot<model::Topic, Slot> totals_{model_};
  std::multimap<Position, Write> writes_;
  std::deque<std::multimap<Position, Write>::iterator> recent_;
  std::size_t max_recent_ = model_.budget().rows(50'000);
};

/// Follows each producer between its writes and its EndTxn, which go to different brokers.
class IdleWatcher final : public Tracker {
 public:
  IdleWatcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen(this, &IdleWatcher::on_writing, &IdleWatcher::on_written, &IdleWatcher::on_request);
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
    Stamp last_write;         ///< In the open transaction.
    Slot endings;             ///< Those of `ended_by`.
    model::Ref<Client> user;  ///< Who last spoke to the coordinator, and when.
    std::int64_t used_ns = 0;
  };
  /// A proxy forwards a request sooner, and its copy is no second user.
  static constexpr std::int64_t forwarding_time = 500 * millisecond;

  void note_user(const model::TransactionalId& id, const model::Origin& request) {
    if (request.client == nullptr) return;
    Producer& producer = producers_[id];
    if (producer.user != nullptr && producer.user != request.client && producer.user->host != request.client->host) {
      if (request.at.time_ns - producer.used_ns < forwarding_time) return;
      Episode& e = log_.extend(signals::taken_over, {.name = id.name}, request.at, request.at);
      e.total = static_cast<std::int64_t>(++e.count);
      e.clients.add(producer.user->host);
      e.clients.add(request.client->host);
    }
    producer.user = request.client;
    producer.used_ns = request.at.time_ns;
  }

  // Another client is a proxy or has been fenced, unless the broker acknowledges its write.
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
      producer->endings = log_.slot(endings, subject_of(id, *producer->client));
    count(log_, producer->endings, seen_.now, request.at.time_ns - std::exchange(producer->last_write, {}).time_ns);
  }
  // Without an earlier EndTxn, the capture may just lack the coordinator.
  void add_idle(Log& log, const model::TransactionalId& id, const Producer& producer, bool open) const {
    Episode e;
    e.first = e.peak_at = producer.last_write;
    e.last = seen_.now;
    e.total = e.last.time_ns - e.first.time_ns;
    e.open = open;
    if ((open && !producer.endings) || e.total < least_hold) return;
    Subject subject = subject_of(id, *producer.client);
    if (producer.topic != nullptr) subject.topic = producer.topic->kept();
    log.add(idle, std::move(subject), e);
  }

  model::Slot<model::TransactionalId, Producer> producers_{model_};
};

constexpr double least_incident = 8;
constexpr std::size_t max_affected = 1'000;

/// The mean time for which the topic's offsets were held, apart from this incident. Negative if they never were.
double usual_hold(Facts& facts, const Row& hold) {
  const auto same_topic = [&](const Row& row) { return row.subject->topic == hold.subject->topic; };
  double count = 0, total = 0, longest_other = 0;
  for (const Row* row : facts.rows(holds, same_topic)) {
    count += static_cast<double>(row->count);
    total += seconds(row->total);
  }
  for (const Row* row : facts.rows(held, same_topic)) {
    const bool same = row->period().overlap(hold.period()) >= row->period().length() / 2;
    if (!same) longest_other = std::max(longest_other, seconds(row->total));
    if (row->open || row->count == 0 || !same) continue;
    count -= static_cast<double>(row->count);
    total -= seconds(row->total);
  }
  if (count >= 1) return std::max(0.0, total / count);
  // One that the capture has cut is no baseline, but it can show that long ones are usual.
  return longest_other >= std::max(least_incident, seconds(hold.total) / 3) ? longest_other : -1;
}

/// The mean of the producer's other idle times. Negative if it has had too few to tell.
double usual_idle(Facts& facts, const Row& wait) {
  const RowList all = facts.rows(endings, [&](const Row& row) {
    return row.subject->name == wait.subject->name && row.subject->host == wait.subject->host;
  });
  if (all.empty()) return -1;
  const Row sum = joined(all);
  const double count = static_cast<double>(sum.count) - (wait.open ? 0 : 1);
  return count < 3 ? -1 : std::max(0.0, (seconds(sum.total) - (wait.open ? 0 : seconds(wait.total))) / count);
}

/// Whether a fetch showed the offset for long enough, or the producer was seen to idle meanwhile.
bool is_confirmed(Facts& facts, const Row& hold) {
  if (Period{hold.first.time_ns, hold.peak_at.time_ns}.length() >= least_incident) return true;
  if (facts.drops_packets()) return false;
  const auto meanwhile = [&](const Row* row) {
    return row->subject->name == hold.subject->name && row->period().overlap(hold.period()) >= least_incident;
  };
  return std::ranges::any_of(facts.rows(idle), meanwhile) && !lacks_traffic(facts, *hold.subject, hold.period());
}

Candidate begin(Facts& facts, const Row& all, const Subject& who) {
  Candidate incident = candidate("open-transaction", all);
  incident.culprit = {
      .address = who.host, .client_id = who.client_id, .transactional_id = who.name, .topic = facts.topic(who).shown()};
  if (!who.host.empty()) incident.hosts = {who.host};
  incident.waited =
      time_waiting(facts, who.client_id.empty() ? who.host : who.client_id, all.period()) >= all.period().length() / 2;
  incident.next =
      "Find what that producer was waiting for. If it is gone, kafka-transactions.sh find-hanging and abort release "
      "the partition.";
  std::set<std::string_view> affected;
  for (const Row* row : facts.rows(signals::receiving)) {
    if (row->value != 1 || facts.topic(*row->subject).shown() != incident.culprit.topic) continue;
    const std::string& client = row->subject->client_id.empty() ? row->subject->host : row->subject->client_id;
    incident.more_affected = affected.size() == max_affected && !affected.contains(client);
    if (incident.more_affected) break;
    affected.insert(client);
  }
  incident.affected.insert(incident.affected.end(), affected.begin(), affected.end());
  return incident;
}

/// If the hold's summary lacks the write, as one from a consumer's host does, the producer that alone left a
/// transaction on that topic idle meanwhile.
Subject with_producer(Facts& facts, const Row& hold) {
  Subject who = *hold.subject;
  if (!who.name.empty()) return who;
  const RowList waits = facts.rows(idle, [&](const Row& row) {
    return row.period().overlap(hold.period()) >= hold.period().length() * 3 / 4 &&
           facts.topic(*row.subject).shown() == facts.topic(who).shown();
  });
  if (waits.size() == 1) {
    const Subject& producer = *waits.front()->subject;
    std::tie(who.client_id, who.host, who.name) = std::tie(producer.client_id, producer.host, producer.name);
  }
  return who;
}

Candidate describe_holds(Facts& facts, const RowList& rows, double usual) {
  const Row all = joined(rows);
  const Row& main = **std::ranges::max_element(
      rows, {}, [](const Row* row) { return std::pair(!row->subject->name.empty(), row->total); });
  const Subject who = with_producer(facts, main);
  Candidate incident = begin(facts, all, who);
  if (facts.topic(who).name.empty() && !main.note.empty()) incident.culprit.topic = main.note;
  incident.culprit.partition = who.number;
  add_affected(incident, all.clients);
  const bool began_earlier = main.count == 0;
  std::set<std::pair<TopicKept, std::int32_t>> partitions;
  for (const Row* row : rows) partitions.emplace(row->subject->topic, row->subject->number);
  incident.summary = fmt::format(
      "{} stayed open for {}{}. Consumers with read_committed could not read past it in {}{}-{}{}; up to {} waited in "
      "a "
      "partition.",
      who.name.empty()
          ? "A transaction"
          : fmt::format("A transaction of {}, transactional id {},", client_name(who.client_id, who.host), who.name),
      began_earlier || main.open ? "at least " : "", duration_text(main.period().length()),
      facts.topic(who).name.empty() && main.note.empty() ? "topic id " : "", incident.culprit.topic, who.number,
      partitions.size() > 1 ? " and " + plural(partitions.size() - 1, "other partition") : "",
      plural(static_cast<std::uint64_t>(std::max<std::int64_t>(all.peak, 0)), "record"));
  incident.evidence.push_back({main.first, fmt::format("The last stable offset stops at {}.", main.value)});
  incident.evidence.push_back(main.open ? Evidence{main.peak_at, "The last stable offset has still not advanced."}
                                        : Evidence{main.last, "The last stable offset advances again."});

  if (who.name.empty() && began_earlier) {
    incident.doubt =
        "It began before the capture, which therefore shows neither its producer nor its whole length. "
        "kafka-transactions.sh describe-producers would settle it.";
  } else if (who.name.empty()) {
    incident.doubt = fmt::format(
        "The capture does not have the write at offset {}. One on the partition's leader would name the producer, as "
        "does kafka-transactions.sh describe-producers.",
        main.value);
  } else if (!is_confirmed(facts, main)) {
    incident.doubt =
        "No consumer fetched the partition meanwhile, so the transaction may have ended earlier. A capture on the "
        "producer's host would settle it.";
  } else if (usual < 0) {
    incident.doubt =
        "The capture has no other transaction to compare it with, and some applications keep theirs open this long. A "
        "longer capture would settle it.";
  }
  return incident;
}

Candidate describe_idle(Facts& facts, const Row& row) {
  const Subject& who = *row.subject;
  Candidate incident = begin(facts, row, who);
  incident.summary = fmt::format(
      "A transaction of {}, transactional id {}, stayed open for {} after its last write; usually it ends within {}. "
      "Consumers with read_committed cannot read past it in {}.",
      client_name(who.client_id, who.host), who.name, duration_text(row.period().length()),
      duration_text(usual_idle(facts, row)), incident.culprit.topic);
  incident.evidence.push_back({row.first, "The producer's last write."});
  if (row.open) {
    incident.doubt =
        "It may have ended the transaction through a coordinator that the capture does not have. A capture on the "
        "partition's leader would settle it.";
  } else {
    incident.evidence.push_back({row.last, "The producer ends the transaction, or restarts."});
  }
  return incident;
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  RowList suspects = facts.suspects(held, [](const Row& row) { return row.period().length() >= least_incident; });
  std::erase_if(suspects, [&](const Row* row) {
    // An offset that was never seen again is most likely that of a partition that has moved.
    const bool may_have_ended = row->open || facts.drops_packets() || facts.cuts_packets();
    return row->period().length() < 5 * usual_hold(facts, *row) || (may_have_ended && !is_confirmed(facts, *row));
  });
  const auto same_transaction = [](const Row& a, const Row& b) {
    const bool named = !a.subject->name.empty() && !b.subject->name.empty();
    return named ? a.subject->name == b.subject->name : a.subject->topic == b.subject->topic;
  };
  const std::size_t first = found.size();
  for (const RowList& rows : bursts(suspects, 0, same_transaction))
    found.push_back(describe_holds(facts, rows, usual_hold(facts, *rows.front())));
  const auto long_enough = [](const Row& row) { return row.period().length() >= least_incident; };
  for (const Row* row : facts.suspects(idle, long_enough)) {
    const double usual = usual_idle(facts, *row);
    if (usual < 0 || row->period().length() < 10 * usual) continue;
    if (lacks_traffic(facts, *row->subject, row->period()) || (row->open && facts.drops_packets())) continue;
    const auto same =
        std::find_if(found.begin() + static_cast<std::ptrdiff_t>(first), found.end(), [&](const Candidate& other) {
          const std::string& id = other.culprit.transactional_id;
          return (id.empty() || id == row->subject->name) &&
                 other.period().overlap(row->period()) >= row->period().length() / 2;
        });
    if (same == found.end()) {
      found.push_back(describe_idle(facts, *row));
    } else if (same->culprit.transactional_id.empty() && !row->open) {
      *same = describe_idle(facts, *row);
    }
  }
}

}  // namespace
}  // namespace open_transaction_detail

const Detector open_transaction{start<open_transaction_detail::HoldWatcher>,
                                open_transaction_detail::judge,
                                Fault::open_transaction,
                                Detector::Scope::server,
                                {open_transaction_detail::held.name, open_transaction_detail::holds.name}};
const Detector idle_transactions{
    .start = start<open_transaction_detail::IdleWatcher>,
    .judge = nullptr,
    .scope = Detector::Scope::cluster,
    .signals = {open_transaction_detail::idle.name, open_transaction_detail::endings.name, signals::taken_over.name}};

}  // namespace kparse::analysis::incidents
