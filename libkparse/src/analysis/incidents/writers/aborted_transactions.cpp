// SPDX-License-Identifier: MIT
// transactions-aborted: a producer's transactions keep aborting, so its records reach no consumer with read_committed.
#include "analysis/incidents/detector.h"
#include "model/producers/transactions.h"

namespace kparse::analysis::incidents::aborted_transactions {
namespace {

constexpr std::int64_t least_aborts = 3;         ///< A restart or a rebalance aborts one or two transactions.
constexpr double least_length_s = 5;             ///< A rebalance is over sooner.
constexpr double least_share = 0.5;              ///< Of the transactions. Applications abort some on purpose.
constexpr std::uint64_t commits_to_recover = 5;  ///< After so many commits in a row, the producer has recovered.

/// Subject: client_id, host and the transactional id as name; or, from markers, server and the producer id as name, and
/// for fetched ones the partition.
struct Aborts {
  std::uint64_t transactions = 0;  ///< From the first abort to the last.
  std::int64_t aborts = 0, producer_id = -1;
  Names writers;
  void map(auto as) { as.counter(transactions).sum(aborts).newest(producer_id).names(writers); }
};
constexpr SignalType<Aborts> aborting{"aborting", 70 * second, least_aborts};  ///< Joins over transaction.timeout.ms.

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.add_limit("producers that abort", quota_);
    model.listen<&Watcher::on_ended, &Watcher::on_sent>(this);
  }

  void expire(std::int64_t before_ns) override {
    std::erase_if(producers_, [before_ns](const auto& entry) { return entry.second.last_ns < before_ns; });
  }

 private:
  struct Producer {
    std::string writer;
    std::uint64_t commits = 0;  ///< Since its last abort.
    std::int64_t last_ns = 0;
  };

  // A capture may have any kind of evidence, or all. Each source counts apart, and the judge takes the fullest.
  void on_ended(const model::TxnEnded& ended) {
    using Evidence = model::TxnEnded::Evidence;
    std::uint64_t source = 0;
    if (ended.evidence == Evidence::fetched) {
      if (ended.fetched == nullptr || !is_new_marker(*ended.fetched)) return;
      source = UINT64_MAX - ended.fetched->partition->index;
    } else if (ended.evidence == Evidence::written_marker) {
      if (ended.response->answer.error != 0) return;
      source = seen_.connection->number + 1;
    } else if (seen_.connection->from == nullptr || ended.number <= counted_[ended.producer]) {
      return;
    } else {
      counted_[ended.producer] = ended.number;
    }
    const Key key(&ended.producer, source);
    const auto known = producers_.find(key);
    if (ended.committed) {
      if (known != producers_.end() && ++known->second.commits == commits_to_recover) producers_.erase(known);
      return;
    }
    if (known == producers_.end() && !quota_.has_room(producers_.size())) return;
    Producer& producer = producers_[key];
    Subject subject{.server = std::string(seen_.connection->server()), .name = std::to_string(ended.producer.id)};
    if (ended.fetched != nullptr) {
      subject.topic = ended.fetched->partition->topic->kept();
      subject.number = ended.fetched->partition->number;
    } else if (source == 0) {
      const Client* const writer = ended.writes.empty() ? nullptr : ended.writes.front().client;
      subject = about(writer == nullptr || ended.evidence == Evidence::end_txn ? *seen_.connection->from : *writer);
      if (const model::TransactionalId* const id = ended.producer.transactional_id) subject.name = id->name;
    }
    subject.cluster = here();
    const auto track = log_.track(aborting, std::move(subject));
    auto e = producer.last_ns == 0 ? log_.begin(track, seen_.now, seen_.now) : log_.extend(track, seen_.now, seen_.now);
    e.transactions += 1 + std::exchange(producer.commits, 0);
    ++e.aborts;
    e.producer_id = ended.producer.id;
    if (!producer.writer.empty()) e.writers.add(producer.writer);
    producer.last_ns = seen_.now.time_ns;
  }

  /// Whether it was written during the capture, and no other reader has fetched it.
  bool is_new_marker(const model::OutcomeFetched& fetched) {
    if (fetched.marker_offset < 0 || fetched.partition->high_watermark.offset < 0) return false;
    std::optional<std::int64_t>& next = next_markers_[*fetched.partition];
    if (!next) next = fetched.partition->high_watermark.offset;
    if (fetched.marker_offset < *next) return false;
    next = saturated_sum(fetched.marker_offset, std::int64_t{1});
    return true;
  }

  void on_sent(const model::BatchSent& sent) {
    if (producers_.empty() || !sent.batch.transactional) return;
    const model::Producer* const sender = identities_.of(sent);
    // The first sources are enough to name it.
    auto known = producers_.lower_bound({sender, 1});
    for (int n = 0; n < least_repeats && known != producers_.end() && known->first.first == sender; ++n, ++known)
      if (sent.client != nullptr) known->second.writer = sent.client->name();
  }

  using Key = std::pair<model::Ref<model::Producer>, std::uint64_t>;  ///< With the source of the evidence.
  model::Producers& identities_ = model_.part<model::Producers>();
  Quota quota_{model_.budget().rows(Signal::max_tracks)};
  std::map<Key, Producer> producers_;
  model::Slot<model::Producer, std::uint64_t> counted_{model_};  ///< The newest transaction, by its own requests.
  model::Slot<model::Partition, std::optional<std::int64_t>> next_markers_{model_};
};

Candidate describe(Facts& facts, const RowList<Aborts>& rows) {
  const auto& worst =
      largest(rows, [](const auto* row) { return std::pair(!row->subject->host.empty(), row->aborts); });
  const Subject& who = *worst.subject;
  Candidate incident = about_clients(facts, "transactions-aborted", {&worst});
  incident.only_these_topics = false;  // A marker shows only one of the transaction's topics.
  incident.ongoing =
      facts.near_end(worst.last.time_ns, one_poll + (worst.last.time_ns - worst.first.time_ns) / (worst.aborts / 2));
  std::string producer = fmt::format("{}, transactional id {},", client_name(who.client_id, who.host), who.name);
  if (who.host.empty()) {
    add_affected(incident, joined(rows).writers);
    if (incident.affected.size() == 1) incident.culprit.client_id = model::id_in_label(incident.affected.front());
    producer = incident.culprit.client_id.empty() ? "producer id " + who.name : incident.culprit.client_id;
  } else {
    incident.culprit.transactional_id = who.name;
  }
  if (!incident.culprit.client_id.empty() && static_cast<std::uint64_t>(worst.aborts) == worst.transactions)
    facts.waits.push_back({incident.culprit, Waiting::aborted, WaitSums::of(worst.period()),
                           plural(worst.transactions, "transaction") + " in a row were aborted"});
  incident.summary = fmt::format(
      "{} of {} transactions of {} were aborted in {}. Consumers with read_committed never get their records.",
      worst.aborts, worst.transactions, producer, duration_text(worst.length()));
  incident.evidence = {{worst.first, "The first abort."}, {worst.last, "The last one."}};
  incident.next = "See the application's log, and compare their lengths with transaction.timeout.ms (kparse txns).";
  incident.prove_if(static_cast<std::uint64_t>(worst.aborts) == worst.transactions, Proof::count,
                    "Others were committed, so it may abort on purpose.");
  return incident;
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  const auto suspects = facts.suspects(aborting, [](const auto& row) {
    // Leave the first abort out of the share, since every episode begins with one.
    return row.aborts >= least_aborts && row.length() >= least_length_s &&
           static_cast<double>(row.aborts - 1) >= least_share * static_cast<double>(row.transactions - 1);
  });
  for (const auto& rows : bursts_by(suspects, aborting.join_ns, [](const auto& row) { return row.producer_id; }))
    found.push_back(describe(facts, rows));
}

}  // namespace

const Detector detector{start<Watcher>, judge, Fault::aborts, Scope::server, {aborting.name}};

}  // namespace kparse::analysis::incidents::aborted_transactions
