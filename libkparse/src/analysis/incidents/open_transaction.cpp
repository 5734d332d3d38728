// SPDX-License-Identifier: MIT
// open-transaction: a transaction stays open far longer than usual, and holds back consumers with read_committed.
#include <algorithm>
#include <deque>
#include <map>
#include <set>

#include <fmt/format.h>

#include "analysis/common/topic_table.h"
#include "analysis/incidents/detector.h"
#include "analysis/incidents/signals.h"
#include "kparse/api_key.h"
#include "kparse/saturate.h"
#include "render/human.h"

namespace kparse::analysis::incidents {
namespace open_transaction_detail {
namespace {

/// The last stable offset stays below the high watermark. Subject: topic, number, and the producer's client_id, host
/// and name (its transactional id) if they are known. total: ns. value: the offset. peak: the records behind it, and
/// peak_at: the last response that showed it. note: the name that the producer gave the topic.
constexpr SignalType held{"held", 0, 8 * second};
/// Subject: topic. count, total: the number and the length of all times that an offset was held.
constexpr SignalType holds{"holds", 60 * second};
/// A producer does nothing in an open transaction. Subject: client_id, host, name, and the topic of its last write.
/// total: ns.
constexpr SignalType idle{"idle-transaction", 0, 8 * second};
/// Subject: client_id, host, name. count, total: the number and the length of all idle times that ended with a request.
constexpr SignalType endings{"transaction-endings", 60 * second};
constexpr std::int64_t least_hold = 2 * second;

class Watcher final : public Tracker {
 public:
  using Tracker::Tracker;

  [[nodiscard]] Wants wants() const noexcept override { return Wants::transactions; }
  void on_transactional_id(std::string_view id) override {
    if (id.empty() || client() == nullptr || seen_.exchange == nullptr || seen_.exchange->api_key != api_key::produce)
      return;
    Producer* const producer = producer_of(id);
    if (producer == nullptr) return;
    producer->last_write = seen_.now;
    writers_[seen_.connection->number] = producer;
  }
  void on_produce_answered(const ProduceAnswered& answer) override {
    const auto writer = writers_.find(seen_.connection->number);
    if (writer == writers_.end() || answer.base_offset < 0) return;
    Producer& producer = *writer->second;
    if (!same_topic(producer.subject.topic, answer.topic)) producer.subject.topic = keep_topic(answer.topic);
    if (producer.last_write.packet != 0) producer.last_write = seen_.now;
    if (recent_.size() == max_recent) {
      writes_.erase(recent_.front());
      recent_.pop_front();
    }
    recent_.push_back(writes_.emplace(Position(answer.partition, answer.base_offset),
                                      Write{&producer, with_both_forms(answer.topic)}));
  }
  void on_txn_call(const TxnCall& call) override {
    if (call.kind != TxnCall::Kind::end && call.kind != TxnCall::Kind::init) return;
    Producer* const producer = call.transactional_id.empty() ? nullptr : producer_of(call.transactional_id);
    if (producer == nullptr || producer->last_write.packet == 0) return;
    add_idle(log_, *producer, false);
    const Subject& who = producer->subject;
    if (!producer->endings)
      producer->endings = log_.slot(endings, {.client_id = who.client_id, .host = who.host, .name = who.name});
    Episode& totals = log_.extend(producer->endings, seen_.now, seen_.now);
    ++totals.count;
    totals.total = saturated_sum(totals.total, seen_.now.time_ns - std::exchange(producer->last_write, {}).time_ns);
  }
  void on_partition_fetched(const PartitionFetched& f) override {
    if (server() == nullptr || (f.error == 0 && (f.last_stable_offset < 0 || f.high_watermark < 0))) return;
    const bool behind = f.error == 0 && f.last_stable_offset < f.high_watermark;
    if (!behind && holding_ == 0) return;
    Topic* const topic = topics_.get(f.topic);
    if (topic == nullptr) return;
    const std::pair key(server()->index, f.partition);
    auto hold = topic->partitions.find(key);
    if (hold != topic->partitions.end() && is_over(hold->second.episode, f)) {
      end_hold(*topic, keep_topic(f.topic), f.partition, hold->second);
      topic->partitions.erase(std::exchange(hold, topic->partitions.end()));
      --holding_;
    }
    if (!behind) return;
    if (hold == topic->partitions.end()) {
      if (!hold_quota_.has_room(holding_)) return;
      hold = topic->partitions.emplace(key, Hold()).first;
      ++holding_;
      hold->second.episode.first = seen_.now;
      hold->second.episode.value = f.last_stable_offset;
    }
    Episode& e = hold->second.episode;
    if (f.last_stable_offset != e.value) return;  // an older response on another connection
    e.peak = std::max(e.peak, f.high_watermark - f.last_stable_offset);
    e.peak_at = seen_.now;
    if (hold->second.holder == nullptr && hold->second.topic.name.empty())
      hold->second.topic = with_both_forms(f.topic);
    find_holder(f.partition, hold->second);
  }
  void on_close(const ConversationInfo& c, Stamp /*at*/) override { writers_.erase(c.number); }
  void add_unfinished(Log& copy) const override {
    for (const auto& [kept, topic] : topics_.all())
      for (const auto& [key, hold] : topic.partitions) add_hold(copy, kept, key.second, hold, true);
    for (const auto& [id, producer] : producers_)
      if (producer.last_write.packet != 0) add_idle(copy, producer, true);
    merge_limits(copy.observations.limits, {limit_of("held partitions followed over time", hold_quota_),
                                            limit_of("transactional ids followed over time", producer_quota_),
                                            limit_of("topics followed over time", topics_.quota())});
  }

 private:
  struct Producer {
    Subject subject;
    Stamp last_write;  ///< In the open transaction.
    Slot endings;
  };
  struct Write {
    const Producer* producer = nullptr;
    TopicKept topic;
  };
  struct Hold {
    Episode episode;
    TopicKept topic;
    const Producer* holder = nullptr;
  };
  struct Topic {
    std::map<std::pair<std::size_t, std::int32_t>, Hold> partitions;  ///< By server and partition.
    Slot totals;
  };
  using Position = std::pair<std::int32_t, std::int64_t>;
  static constexpr std::size_t max_recent = 16'384, max_examined = 64;

  Producer* producer_of(std::string_view id) {
    if (client() == nullptr) return nullptr;
    std::pair key(std::string(id), client()->index);
    if (const auto known = producers_.find(key); known != producers_.end()) return &known->second;
    if (!producer_quota_.has_room(producers_.size())) return nullptr;
    const Subject subject{.client_id = client()->id, .host = client()->host, .name = key.first};
    return &producers_.emplace(std::move(key), Producer{subject, {}, {}}).first->second;
  }
  /// After an error the partition has another leader. An offset that stays lower belongs to a recreated topic.
  [[nodiscard]] bool is_over(const Episode& hold, const PartitionFetched& f) const noexcept {
    return f.error != 0 || f.last_stable_offset > hold.value ||
           (f.last_stable_offset < hold.value && seen_.now.time_ns - hold.peak_at.time_ns > second);
  }
  static TopicKept with_both_forms(const TopicRef& topic) {
    TopicKept kept = keep_topic(topic);
    kept.name = topic.name;
    return kept;
  }
  /// A producer may name the topic and a consumer give its id, with nothing to pair the two.
  static bool may_be_same(const TopicKept& a, const TopicKept& b) noexcept {
    if (a.has_id && b.has_id) return a.id == b.id;
    return a.name.empty() || b.name.empty() || a.name == b.name;
  }
  void find_holder(std::int32_t partition, Hold& hold) const {
    if (hold.holder != nullptr) return;
    const Write* found = nullptr;
    std::size_t examined = 0;
    for (auto [write, end] = writes_.equal_range({partition, hold.episode.value}); write != end; ++write) {
      if (++examined > max_examined) return;
      if (!may_be_same(write->second.topic, hold.topic)) continue;
      if (found != nullptr && found->producer != write->second.producer) return;
      found = &write->second;
    }
    if (found == nullptr) return;
    hold.holder = found->producer;
    hold.episode.note = found->topic.name;
  }
  void end_hold(Topic& topic, const TopicKept& kept, std::int32_t partition, const Hold& hold) {
    if (!topic.totals) topic.totals = log_.slot(holds, {.topic = kept});
    Episode& totals = log_.extend(topic.totals, seen_.now, seen_.now);
    ++totals.count;
    totals.total = saturated_sum(totals.total, seen_.now.time_ns - hold.episode.first.time_ns);
    add_hold(log_, kept, partition, hold, false);
  }
  void add_hold(Log& log, const TopicKept& topic, std::int32_t partition, const Hold& hold, bool open) const {
    if (seen_.now.time_ns - hold.episode.first.time_ns < least_hold) return;
    Hold done = hold;
    find_holder(partition, done);
    done.episode.last = seen_.now;
    done.episode.total = seen_.now.time_ns - hold.episode.first.time_ns;
    done.episode.count = 1;
    done.episode.open = open;
    Subject subject = done.holder != nullptr ? done.holder->subject : Subject();

    subject.topic = topic;
    subject.number = partition;
    log.add(held, std::move(subject), done.episode);
  }
  // Without an earlier EndTxn, the capture may just lack the coordinator.
  void add_idle(Log& log, const Producer& producer, bool open) const {
    Episode e;
    e.first = e.peak_at = producer.last_write;
    e.last = seen_.now;
    e.total = e.last.time_ns - e.first.time_ns;
    e.open = open;
    if ((open && !producer.endings) || e.total < least_hold) return;
    log.add(idle, producer.subject, e);
  }

  TopicTable<Topic> topics_;
  std::map<std::pair<std::string, std::size_t>, Producer> producers_;  ///< By transactional id and client.
  std::map<std::uint64_t, Producer*> writers_;                         ///< By connection number.
  std::multimap<Position, Write> writes_;
  std::deque<std::multimap<Position, Write>::iterator> recent_;
  std::size_t holding_ = 0;
  Quota hold_quota_{100'000}, producer_quota_{Signal::max_tracks};
};

constexpr double least_incident = 8;

/// The mean time for which the topic's offsets were held, apart from this incident. Negative if they never were.
double usual_hold(Facts& facts, const Row& hold) {
  const auto same_topic = [&](const Row& row) { return row.subject->topic == hold.subject->topic; };
  double count = 0, total = 0;
  for (const Row* row : facts.rows(holds, same_topic)) {
    count += static_cast<double>(row->count);
    total += seconds(row->total);
  }
  for (const Row* row : facts.rows(held, same_topic)) {
    if (row->open || row->period().overlap(hold.period()) < row->period().length() / 2) continue;
    count -= static_cast<double>(row->count);
    total -= seconds(row->total);
  }
  return count >= 1 ? std::max(0.0, total / count) : -1;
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
  for (const Row* row : facts.rows(signals::receiving))
    if (row->value == 1 && facts.topic(*row->subject).shown() == incident.culprit.topic)
      incident.affected.push_back(row->subject->client_id.empty() ? row->subject->host : row->subject->client_id);
  return incident;
}

Candidate describe_holds(Facts& facts, const RowList& rows, double usual) {
  const Row all = joined(rows);
  const Row& main = **std::ranges::max_element(
      rows, {}, [](const Row* row) { return std::pair(!row->subject->name.empty(), row->total); });
  const Subject& who = *main.subject;
  Candidate incident = begin(facts, all, who);
  if (facts.topic(who).name.empty() && !main.note.empty()) incident.culprit.topic = main.note;
  incident.culprit.partition = who.number;
  std::set<std::pair<TopicKept, std::int32_t>> partitions;
  for (const Row* row : rows) partitions.emplace(row->subject->topic, row->subject->number);
  incident.summary = fmt::format(
      "{} stayed open for {}. Consumers with read_committed could not read past it in {}{}-{}{}; up to {} waited in a "
      "partition.",
      who.name.empty()
          ? "A transaction"
          : fmt::format("A transaction of {}, transactional id {},", client_name(who.client_id, who.host), who.name),
      duration_text(main.period().length()), facts.topic(who).name.empty() && main.note.empty() ? "topic id " : "",
      incident.culprit.topic, who.number,
      partitions.size() > 1 ? " and " + plural(partitions.size() - 1, "other partition") : "",
      plural(static_cast<std::uint64_t>(std::max<std::int64_t>(all.peak, 0)), "record"));
  incident.evidence.push_back({main.first, fmt::format("The last stable offset stops at {}.", main.value)});
  incident.evidence.push_back(main.open ? Evidence{main.peak_at, "The last stable offset has still not advanced."}
                                        : Evidence{main.last, "The last stable offset advances again."});

  if (who.name.empty()) {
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
    return row->period().length() < 5 * usual_hold(facts, *row) || (row->open && !is_confirmed(facts, *row));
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
    if (lacks_traffic(facts, *row->subject, row->period())) continue;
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

const Detector open_transaction{start<open_transaction_detail::Watcher>,
                                open_transaction_detail::judge,
                                Detector::Scope::cluster,
                                {open_transaction_detail::held.name, open_transaction_detail::holds.name,
                                 open_transaction_detail::idle.name, open_transaction_detail::endings.name}};

}  // namespace kparse::analysis::incidents
