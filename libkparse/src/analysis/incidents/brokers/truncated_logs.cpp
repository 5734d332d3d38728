// SPDX-License-Identifier: MIT
// records-lost: a partition's log continues below offsets that it had acknowledged or shown to consumers. Every
// loss that KP-RECORDS-LOST proves is such an incident, also if only the contents of records show it.
#include "analysis/incidents/detector.h"
#include "checks/lint/responses/guarantee_tables.h"
#include "model/cluster/log_end.h"

namespace kparse::analysis::incidents::truncated_logs {
namespace {

constexpr std::int64_t same_election = 30 * second;  ///< One failure moves its partitions within this time.
constexpr const char* next_step = "See the controller's log for that partition at this time.";
constexpr const char* acks_doubt = "The producer uses acks=1, which allows such a loss.";
constexpr std::string_view others_too = " Other partitions went back too.";

/// It begins with the first response that has a lower offset. Subject: server, topic, and the partition as number.
struct Truncation {
  Peak old_end;
  std::int64_t new_offset = -1, lost_records = 0;
  bool acknowledged = false;  ///< Produce responses show it, and not the high watermark.
  enum Caveat : std::uint64_t { none, leader_acks_only, cluster_unknown, no_election } caveat = none;
  Names clients;
  void map(auto as) {
    as.maximum(old_end).newest(new_offset).sum(lost_records).counter(caveat).names(clients);
    as.label(acknowledged, {"committed", "acknowledged"});
  }
};
constexpr SignalType<Truncation> truncated{"truncated", 0, 1};

/// The newest of a partition.
struct Election {
  std::int32_t epoch = 0;
  std::int64_t time_ns = 0;
};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_appended, &Watcher::on_fetched, &Watcher::on_leader>(this);
  }

 private:
  void on_appended(const model::Appended& a) {
    if (a.error == 0 && a.base_offset >= 0 && a.write != nullptr && !a.write->may_be_resent)
      follow(written_[a.partition], a, a.partition, {a.base_offset, saturated_sum(a.base_offset, a.records)});
  }

  void on_fetched(const model::Fetched& f) {
    if (f.result.error == 0 && f.result.high_watermark >= 0 && f.exchange != nullptr &&
        f.exchange->purpose == Purpose::application)
      follow(committed_[f.partition], f, f.partition, {f.result.high_watermark, f.result.high_watermark});
  }

  // A new topic begins in epoch 0, perhaps at another leader.
  void on_leader(const model::LeaderSeen& seen) {
    if (seen.leader < 0 || (seen.epoch <= 0 && !seen.moved)) return;
    auto& [epoch, elected_ns] = elections_[seen.partition];
    if (seen.epoch > epoch || seen.epoch < 0) elected_ns = seen.at.time_ns;
    epoch = std::max(epoch, seen.epoch);
  }

  /// `ends` are those of the log before and after the current request.
  void follow(model::LogEnd& end, const model::Origin& origin, const model::Partition& partition,
              std::pair<std::int64_t, std::int64_t> ends) {
    const auto [before, after] = ends;
    const bool write = after > before;
    const auto* const election = elections_.find(partition);
    const std::int64_t elected_ns = election != nullptr ? election->time_ns : INT64_MIN;
    const auto cut = end.follow(origin, *seen_.exchange, before, after, elected_ns);
    if (!cut) return;
    auto e = log_.extend(
        truncated, {.server = origin.server->address, .topic = partition.topic->kept(), .number = partition.number},
        cut->to.at, origin.at);
    e.old_end.raise(cut->from.offset, cut->from.at);
    e.caveat = write && seen_.exchange->acks == 1 ? Truncation::leader_acks_only : Truncation::none;
    if (elected_ns < cut->from.at.time_ns) e.caveat = Truncation::no_election;
    if (!cut->one_cluster) e.caveat = Truncation::cluster_unknown;
    e.new_offset = cut->to.offset;
    e.lost_records = e.old_end - e.new_offset;
    e.acknowledged = write;
    if (origin.client != nullptr) e.clients.add(origin.client->name());
  }

  model::Slot<model::Partition, model::LogEnd> written_{model_}, committed_{model_};
  model::Slot<model::Partition, Election> elections_{model_};
};

/// The losses that the check of Kafka's guarantees has proved, which knows the contents of the logs too.
std::vector<const Finding*> proven_losses(const Facts& facts) {
  std::vector<const Finding*> losses;
  for (const Shard& shard : facts.summary().shards) {
    if (!shard.findings) continue;
    for (const Finding& finding : shard.findings->findings) {
      const bool proven = finding.rule->id == "KP-RECORDS-LOST" && finding.severity() == Severity::error;
      if (proven && !finding.places.empty() && facts.in_cluster({.server = finding.server})) losses.push_back(&finding);
    }
  }
  return losses;
}

/// Only its message says so, also in saved summaries.
bool acks_allow(const Finding& loss) { return loss.message.find("as acks=1 allows") != std::string::npos; }

bool is_same_loss(const Facts& facts, const Finding& loss, const Row<Truncation>& row) {
  return loss.partition == row.subject->number && loss.topic == facts.topic(*row.subject).shown() &&
         std::ranges::any_of(loss.places, [&](const Stamp& at) {
           return row.period().widened(same_election, same_moment).contains(at.time_ns);
         });
}

/// For a loss that the ends of the log do not show.
Candidate describe(Facts& facts, const Finding& loss) {
  const Stamp& at = loss.places.front();
  const Subject subject{.server = loss.server, .topic = {false, {}, loss.topic}, .number = loss.partition};
  const AnyRow row{at, at, false, &subject, {}};
  Candidate incident = candidate(facts, "records-lost", {&row});
  incident.culprit = {.topic = loss.topic, .partition = loss.partition};
  incident.summary = fmt::format("{}-{} lost records: {} no longer had some that were acknowledged or readable before.",
                                 loss.topic, loss.partition, facts.name_of(facts.server(loss.server), false));
  incident.evidence = {{at, "The response that shows the loss."}};
  if (const Stamp* const earlier = lint::evidence_of(loss))
    incident.evidence.push_back({*earlier, "The response that it contradicts."});
  incident.next = next_step;
  incident.prove_if(!acks_allow(loss), Proof::contradiction, acks_doubt);
  return incident;
}

Candidate describe(Facts& facts, const RowList<Truncation>& rows, const std::vector<const Finding*>& proven) {
  const auto proof_of = [&](const Row<Truncation>& row) {
    const auto same =
        std::ranges::find_if(proven, [&](const Finding* loss) { return is_same_loss(facts, *loss, row); });
    return same != proven.end() ? *same : nullptr;
  };
  const auto& worst = largest(rows, [&](const auto* row) {
    return std::tuple(proof_of(*row) != nullptr, row->acknowledged, row->lost_records);
  });
  Candidate incident = candidate(facts, "records-lost", rows);
  incident.culprit = {.topic = facts.topic(*worst.subject).shown(), .partition = worst.subject->number};
  const Finding* const proof = proof_of(worst);
  const bool shows_election = worst.caveat != Truncation::cluster_unknown && worst.caveat != Truncation::no_election;
  const bool may_be_new =
      proof == nullptr && (worst.new_offset == 0 || !shows_election || !facts.server(worst.subject->server).broker);
  const std::string loss = "lost " + plural(static_cast<std::uint64_t>(worst.lost_records),
                                            worst.acknowledged ? "acknowledged record" : "committed record");
  incident.summary =
      fmt::format("{}-{} {}: its log had reached offset {}, and {} continued it at {}.", incident.culprit.topic,
                  worst.subject->number, may_be_new ? "went back" : loss, worst.old_end.amount,
                  facts.name_of(facts.server(worst.subject->server), false), worst.new_offset);
  if (std::ranges::any_of(rows, [&](const auto* row) { return row->subject->number != worst.subject->number; }))
    incident.summary += others_too;
  incident.evidence = {{worst.old_end.at, "The response with the old end."},
                       {worst.first, "The first one with a lower offset."}};
  incident.next = next_step;
  const bool same_log = proof != nullptr || (!may_be_new && worst.acknowledged);
  const bool allowed = proof != nullptr ? acks_allow(*proof) : worst.caveat == Truncation::leader_acks_only;
  incident.prove_if(same_log && !allowed, Proof::contradiction,
                    same_log ? acks_doubt : "The capture does not rule out a recreated topic, or one in two clusters.");
  return incident;
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  const auto without_gap = [&](const auto& row) {
    return facts.captured_around(row.first.time_ns).contains(row.old_end.at.time_ns);
  };
  auto series = bursts(facts.rows(truncated, without_gap), same_election);
  facts.keep_largest(series, [](const auto& rows) { return rows.size(); });
  std::vector<const Finding*> proven = proven_losses(facts);
  facts.keep_largest(proven, [](const Finding* loss) { return loss->count; });
  for (const auto& rows : series) found.push_back(describe(facts, rows, proven));
  for (const Finding* loss : proven) {
    const auto same_failure = [&](const Candidate& c) {
      return c.period().widened(same_election, same_election).contains(loss->places.front().time_ns);
    };
    // The loss must not hide in an incident of lower confidence.
    const auto known = std::ranges::find_if(
        found, [&](const Candidate& c) { return (c.high_confidence() || acks_allow(*loss)) && same_failure(c); });
    if (known == found.end()) {
      found.push_back(describe(facts, *loss));
      continue;
    }
    known->topics.insert(loss->topic);
    const bool named = known->culprit.topic == loss->topic && known->culprit.partition == loss->partition;
    if (!named && !known->summary.ends_with(others_too)) known->summary += others_too;
  }
}

}  // namespace

const Detector detector{start<Watcher>, judge, Fault::truncated_log, Scope::cluster, {truncated.name}};

}  // namespace kparse::analysis::incidents::truncated_logs
