// SPDX-License-Identifier: MIT
#include "analysis/incidents/lines.h"
#include "model/producers/transactions.h"

namespace kparse::analysis::incidents::transactions_aborted {
namespace {

constexpr std::int64_t longest_pause = 70 * second;  ///< Longer than the default transaction.timeout.ms.
constexpr std::int64_t least_aborts = 3;             ///< A restart or a rebalance aborts one or two transactions,
constexpr std::int64_t failing_time = 5 * second;    ///< and is over sooner.
constexpr int most_sources = 3;
constexpr std::uint64_t commits_to_recover = 5;  ///< After so many commits in a row, the producer has recovered.

/// Subject: client_id, host and the transactional id as name; or, from markers, server and the producer id as name, and
/// for fetched ones the partition.
struct Aborts {
  std::uint64_t transactions = 0;  ///< From the first abort to the last.
  std::int64_t aborts = 0, producer_id = -1;
  Names clients;
  void map(auto as) { as.counter(transactions).sum(aborts).newest(producer_id).names(clients); }
};
constexpr SignalType<Aborts> aborting{"aborting", longest_pause, least_aborts};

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

  // A capture may have any kind of evidence, or all. Each source counts apart, and the line has the fullest.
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
    if (!producer.writer.empty()) e.clients.add(producer.writer);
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
    for (int n = 0; n < most_sources && known != producers_.end() && known->first.first == sender; ++n, ++known)
      if (sent.client != nullptr) known->second.writer = sent.client->name();
  }

  using Key = std::pair<model::Ref<model::Producer>, std::uint64_t>;  ///< With the source of the evidence.
  model::Producers& identities_ = model_.part<model::Producers>();
  Quota quota_{model_.budget().rows(Signal::max_tracks)};
  std::map<Key, Producer> producers_;
  model::Slot<model::Producer, std::uint64_t> counted_{model_};  ///< The newest transaction, by its own requests.
  model::Slot<model::Partition, std::optional<std::int64_t>> next_markers_{model_};
};

void list(Facts& facts, Lines& lines) {
  const auto by_producer = [](const Aborts& row) { return row.producer_id; };
  const auto repeats = [](const Aborts& row) { return row.aborts >= least_aborts; };
  for (const auto& rows : bursts_by(facts.rows(aborting, repeats), 0, by_producer)) {
    // Only the producer's own requests have a host and a transactional id.
    const auto& fullest =
        largest(rows, [](const Row<Aborts>* row) { return std::pair(row->aborts, !row->subject->host.empty()); });
    const auto& named = largest(rows, [](const AnyRow* row) { return !row->subject->host.empty(); });
    const std::string id = named.subject->host.empty() ? "" : named.subject->name;
    Participants who(facts, rows);
    who.servers.clear();
    const bool is_most = 2 * static_cast<double>(fullest.aborts) >= static_cast<double>(fullest.transactions);
    // Markers show only the transactions that wrote to their partitions.
    const Subject& source = *fullest.subject;
    const std::string scope = !source.host.empty()          ? ""
                              : source.topic == TopicKept() ? " whose markers one connection carried"
                                                            : " that wrote to " + partition_text(facts, source);
    Line& line = lines.add(
        who, is_most && length_ns(fullest) >= failing_time,
        format_text("{} of {} of {}{}{} were aborted.", fullest.aborts, plural(fullest.transactions, "transaction"),
                    id.empty() ? format_text("producer {}", fullest.producer_id) : "the transactional id " + id,
                    who.clients.empty() ? "" : format_text(" ({})", who.clients_text()), scope),
        "The first abort.");
    line.subject.transactional_id = id;
  }
}

Definition define() {
  return {format_text(
              "A producer id has {} aborts, at most {} apart and with fewer than {} commits in between. The evidence is"
              " its EndTxn responses, its fencing, WriteTxnMarkers, or the markers of one partition, whichever shows "
              "most.",
              least_aborts, threshold_text(longest_pause), commits_to_recover),
          format_text("Half of its transactions, over {}.", threshold_text(failing_time))};
}

}  // namespace

const TrackerType tracker{start<Watcher>, Scope::server, {aborting.name}};
const Kind kind{"transactions-aborted",
                Basis::statement,
                list,
                define,
                {{{"The application aborts after an error.", "It sends EndTxn with committed=false. Check its log."},
                  {"The coordinator aborts after transaction.timeout.ms.",
                   "The producer is fenced, and its transactions are that long."},
                  {"Two instances share one transactional id.", "InitProducerId comes from both in turn."}}}};

}  // namespace kparse::analysis::incidents::transactions_aborted
