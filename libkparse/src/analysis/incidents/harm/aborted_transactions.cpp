// SPDX-License-Identifier: MIT
// transactions-aborted: a producer's transactions keep aborting, so its records reach no consumer with read_committed.
#include <fmt/format.h>

#include "analysis/incidents/detector.h"
#include "model/producers.h"

namespace kparse::analysis::incidents {
namespace aborted_transactions_detail {

/// A restart or a rebalance aborts one or two.
constexpr std::int64_t least_aborts = 3;
/// Longer than a rebalance, in seconds.
constexpr double least_length = 5;
/// Applications abort some on purpose.
constexpr double least_share = 0.5;
/// After so many commits in a row, the producer has recovered.
constexpr std::uint64_t commits_to_recover = 5;

/// Subject: name (the transactional id), client_id, host; or the producer id as name and the server, from markers.
/// count: transactions since the first abort. total: aborts. Episodes are joined over the default
/// transaction.timeout.ms.
constexpr SignalType aborting{"aborting", 70 * second, least_aborts};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.add_limit("producers that abort", quota_);
    model.listen(this, &Watcher::on_response, &Watcher::on_sent);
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

  void on_response(const model::TxnResponded& r) {
    // A partition's leader sees only the markers, unless it is the coordinator too.
    const bool marker = r.call.kind == TxnCall::Kind::write_markers;
    if ((!marker && r.call.kind != TxnCall::Kind::end) || !r.call.whole || r.answer.error != 0 || r.client == nullptr)
      return;
    const Key key(r.call.producer_id, marker ? r.connection.number + 1 : 0);
    const auto known = producers_.find(key);
    if (r.call.committed) {
      if (known != producers_.end() && ++known->second.commits == commits_to_recover) producers_.erase(known);
      return;
    }
    if (known == producers_.end() && !quota_.has_room(producers_.size())) return;
    Producer& producer = producers_[key];
    Subject subject{.client_id = r.client->id, .host = r.client->host, .name = model::clipped(r.call.transactional_id)};
    if (marker) subject = {.server = std::string(r.connection.server()), .name = std::to_string(r.call.producer_id)};
    const Slot slot = log_.slot(aborting, std::move(subject));
    Episode& e = producer.last_ns == 0 ? log_.begin(slot, r.at, r.at) : log_.extend(slot, r.at, r.at);
    e.count += 1 + std::exchange(producer.commits, 0);
    ++e.total;
    e.value = r.call.producer_id;
    if (!producer.writer.empty()) e.clients.add(producer.writer);
    producer.last_ns = r.at.time_ns;
  }

  void on_sent(const model::BatchSent& sent) {
    const auto known = producers_.lower_bound({sent.batch.producer_id, 1});
    if (known != producers_.end() && known->first.first == sent.batch.producer_id && sent.client != nullptr)
      known->second.writer = sent.client->name();
  }

  using Key = std::pair<std::int64_t, std::uint64_t>;  ///< The producer id, and the connection of its markers plus one.
  Quota quota_{model_.budget().rows(100'000)};
  std::map<Key, Producer> producers_;
};

Candidate describe(Facts& facts, const RowList& rows) {
  const Row& worst = **std::ranges::max_element(
      rows, {}, [](const Row* row) { return std::pair(!row->subject->host.empty(), row->total); });
  const Subject& who = *worst.subject;
  Candidate incident = about_clients("transactions-aborted", {&worst});
  incident.ongoing =
      facts.near_end(worst.last.time_ns, second + (worst.last.time_ns - worst.first.time_ns) / (worst.total / 2));
  std::string producer = fmt::format("{}, transactional id {},", client_name(who.client_id, who.host), who.name);
  if (who.host.empty()) {
    add_affected(incident, joined(rows).clients);
    if (incident.affected.size() == 1) incident.culprit.client_id = incident.affected.front();
    producer = incident.culprit.client_id.empty() ? "producer id " + who.name : incident.culprit.client_id;
  } else {
    incident.culprit.transactional_id = who.name;
  }
  incident.summary = fmt::format(
      "{} of {} transactions of {} were aborted in {}. Consumers with read_committed never get their records.",
      worst.total, worst.count, producer, duration_text(worst.period().length()));
  incident.evidence = {{worst.first, "The first abort."}, {worst.last, "The last one."}};
  incident.next =
      "Look in that application's log for the error before each abort, and at transaction.timeout.ms (kparse txns).";
  if (static_cast<std::uint64_t>(worst.total) < worst.count)
    incident.doubt = "Others were committed, so it may abort on purpose. Its log would settle it.";
  return incident;
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  const RowList suspects = facts.suspects(aborting, [](const Row& row) {
    // The episode begins with an abort, which would favour them.
    return row.total >= least_aborts && row.period().length() >= least_length &&
           static_cast<double>(row.total - 1) >= least_share * static_cast<double>(row.count - 1);
  });
  for (const RowList& rows : bursts_by(suspects, aborting.join_ns, [](const Row& row) { return row.value; }))
    found.push_back(describe(facts, rows));
}

}  // namespace aborted_transactions_detail

const Detector aborted_transactions{start<aborted_transactions_detail::Watcher>, aborted_transactions_detail::judge,
                                    Fault::aborts};

}  // namespace kparse::analysis::incidents
