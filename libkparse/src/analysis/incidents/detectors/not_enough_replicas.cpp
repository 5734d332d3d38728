// SPDX-License-Identifier: MIT
// not-enough-replicas: writes fail because a partition has fewer in-sync replicas than min.insync.replicas.
#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "analysis/common/topic_index.h"
#include "analysis/incidents/detector.h"
#include "kparse/enums.h"
#include "model/error_code.h"
#include "model/producers.h"
#include "model/topics.h"
#include "render/human.h"

namespace kparse::analysis::incidents {
namespace not_enough_replicas_detail {
namespace {

/// Subject: topic, the error as name, and number 1 for transactional writes. count, total: errors. note: the error.
constexpr SignalType rejecting{"too-few-replicas", 10 * second, 1};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) { model.listen(this, &Watcher::on_failed); }

  void on_failed(const model::Failed& f) {
    if (f.code != error_code::not_enough_replicas && f.code != error_code::not_enough_replicas_after_append) return;
    if (producers_.is_brief_wait(f.code)) return;
    const bool in_transaction =
        f.code == error_code::not_enough_replicas && f.exchange != nullptr && f.exchange->transactional;
    Episode& e = log_.extend(rejecting,
                             {.name = error_text(f.code),
                              .topic = f.topic != nullptr ? f.topic->kept() : TopicKept(),
                              .number = in_transaction ? 1 : 0},
                             f.at, f.at);
    e.total = static_cast<std::int64_t>(++e.count);
    e.note = error_text(f.code);
    if (f.client != nullptr) e.clients.add(f.client->name());
  }

 private:
  const model::Producers& producers_ = model_.part<model::Producers>();
};

void judge(Facts& facts, std::vector<Candidate>& found) {
  const RowList suspects = facts.suspects(rejecting, [](const Row& /*row*/) { return true; });
  for (const RowList& rows : bursts(suspects, 10 * second, [](const Row& /*a*/, const Row& /*b*/) { return true; })) {
    const Row all = joined(rows);
    Candidate incident = candidate("not-enough-replicas", all);
    incident.ongoing = facts.near_end(all.last.time_ns, second);
    incident.errors = {error_code::not_enough_replicas, error_code::not_enough_replicas_after_append};
    std::set<std::string>& topics = incident.topics;
    std::set<std::string> errors;
    for (const Row* row : rows) {
      topics.insert(facts.topic(*row->subject).shown());
      errors.insert(row->note);
    }
    incident.culprit.topic = facts.topic(*(*std::ranges::max_element(rows, {}, &Row::count))->subject).shown();
    incident.summary = fmt::format("{} to {}{} failed with {}.", plural(all.count, "write"),
                                   incident.culprit.topic.empty() ? "a topic" : incident.culprit.topic,
                                   topics.size() > 1 ? " and " + plural(topics.size() - 1, "other topic") : "",
                                   names_text(errors, "error"));
    incident.evidence.push_back({all.first, "The first response with this error."});
    if (all.count > 1) incident.evidence.push_back({all.last, "The last one."});
    add_affected(incident, all.clients);
    incident.next =
        "Find the missing replicas (kafka-topics.sh --describe --under-min-isr-partitions), and compare "
        "min.insync.replicas with the replication factor.";
    // With this error, a leader also makes a producer retry when it cannot verify a transaction (KIP-890).
    if (std::ranges::all_of(rows, [](const Row* row) { return row->subject->number == 1; })) {
      incident.fault = Fault::retries;
      incident.doubt =
          "All were in transactions, which also get this error while their coordinator is unavailable. The error "
          "message "
          "in the response (kparse dump) would settle it.";
    } else {
      incident.summary += " Fewer replicas were in sync than min.insync.replicas.";
    }
    found.push_back(std::move(incident));
  }
}

}  // namespace
}  // namespace not_enough_replicas_detail

const Detector not_enough_replicas{start<not_enough_replicas_detail::Watcher>, not_enough_replicas_detail::judge,
                                   Fault::too_few_replicas};

}  // namespace kparse::analysis::incidents
