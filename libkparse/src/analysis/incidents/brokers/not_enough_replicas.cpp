// SPDX-License-Identifier: MIT
// not-enough-replicas: writes fail because a partition has fewer in-sync replicas than min.insync.replicas. One error
// is enough, unless a transaction only had to wait briefly for its predecessor.
#include "analysis/common/topic_index.h"
#include "analysis/incidents/detector.h"
#include "model/cluster/topics.h"
#include "model/error_code.h"
#include "model/producers/producers.h"
#include "protocol/schema/enums.h"

namespace kparse::analysis::incidents::not_enough_replicas {
namespace {

/// Subject: topic, the error as name, and a WriteKind as number.
struct FailedWrites {
  std::uint64_t writes = 0;
  std::string error;
  Names clients;
  void map(auto as) { as.ranked_counter(writes).label(error).names(clients); }
};
enum WriteKind : std::int32_t { plain, transactional };
constexpr SignalType<FailedWrites> rejecting{"too-few-replicas", short_lull, 1};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) { model.listen<&Watcher::on_failed>(this); }

  void on_failed(const model::Failed& f) {
    if (f.code != error_code::not_enough_replicas && f.code != error_code::not_enough_replicas_after_append) return;
    if (producers_.is_excused(f.code)) return;
    const bool in_transaction = f.code == error_code::not_enough_replicas && f.exchange != nullptr &&
                                (f.exchange->transactional || (!f.exchange->whole && !f.exchange->acks_known));
    auto e = log_.extend(rejecting,
                         {.name = error_text(f.code),
                          .topic = f.topic != nullptr ? f.topic->kept() : TopicKept(),
                          .number = in_transaction ? transactional : plain,
                          .cluster = here()},
                         f.at, f.at);
    ++e.writes;
    e.error = error_text(f.code);
    if (f.client != nullptr) e.clients.add(f.client->name());
  }

 private:
  const model::Producers& producers_ = model_.part<model::Producers>();
};

void judge(Facts& facts, std::vector<Candidate>& found) {
  for (const auto& rows : bursts(facts.suspects(rejecting), short_lull)) {
    const auto all = joined(rows);
    Candidate incident = candidate(facts, "not-enough-replicas", rows);
    incident.ongoing = facts.near_end(all.last.time_ns, one_poll);
    incident.errors = {error_code::not_enough_replicas, error_code::not_enough_replicas_after_append};
    const std::set<std::string>& topics = incident.topics;
    std::set<std::string> errors;
    for (const auto* row : rows) errors.insert(row->error);
    incident.culprit.topic = facts.topic(*largest(rows, &FailedWrites::writes).subject).shown();
    incident.summary = fmt::format(
        "{}{} to {}{} failed with {}.", facts.lacks_responses() ? "At least " : "", plural(all.writes, "write"),
        incident.culprit.topic.empty() ? "a topic" : incident.culprit.topic,
        topics.size() > 1 ? " and " + plural(topics.size() - 1, "other topic") : "", names_text(errors, "error"));
    incident.evidence.push_back({all.first, "The first response with this error."});
    if (all.writes > 1) incident.evidence.push_back({all.last, "The last one."});
    // With this error, a leader also makes a producer retry when it cannot verify a transaction (KIP-890).
    if (std::ranges::all_of(rows, [](const auto* row) { return row->subject->number == transactional; })) {
      incident.fault = Fault::retries;
      incident.next = "Read the error message in the response (kparse dump).";
      incident.leave_open(
          "All may have been in transactions, which also get this error while their coordinator is unavailable.");
    } else {
      incident.proof = incident.reason = Proof::error_code;
      incident.summary += " Fewer replicas were in sync than min.insync.replicas.";
      incident.next =
          "Find the missing replicas (kafka-topics.sh --describe --under-min-isr-partitions), and compare "
          "min.insync.replicas with the replication factor.";
    }
    found.push_back(std::move(incident));
  }
}

}  // namespace

const Detector detector{start<Watcher>, judge, Fault::too_few_replicas};

}  // namespace kparse::analysis::incidents::not_enough_replicas
