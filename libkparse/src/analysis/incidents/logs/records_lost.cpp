// SPDX-License-Identifier: MIT
#include "analysis/incidents/lines.h"
#include "analysis/incidents/readers/jumps.h"
#include "model/cluster/log_end.h"

namespace kparse::analysis::incidents::records_lost {
namespace {

constexpr std::int64_t same_election = 30 * second;  ///< One failure moves its partitions within this time.

/// It begins with the first response that has a lower offset. Subject: server, topic, and the partition as number.
struct Truncation {
  static constexpr bool numbered_by_partition = true;
  Peak old_end;
  std::int64_t new_offset = -1, lost_records = 0;
  bool acknowledged = false;  ///< Produce responses show it, and not the high watermark.
  enum Caveat : std::uint64_t { none, leader_acks_only, cluster_unknown, no_election, no_topic_id } caveat = none;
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
  std::int64_t moved_ns = INT64_MIN;  ///< When an election replaced a known leader.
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
    auto& [epoch, elected_ns, moved_ns] = elections_[seen.partition];
    const bool is_elected = seen.epoch > epoch || seen.epoch < 0;
    if (is_elected) elected_ns = seen.at.time_ns;
    if (seen.moved) moved_ns = is_elected ? seen.at.time_ns : INT64_MIN;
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
    // A replaced leader that does not know it yet still acknowledges writes with acks=1.
    const bool was_replaced =
        write && cut->other_server && election != nullptr && election->moved_ns > cut->from.at.time_ns - same_election;
    // A new topic may have another leader and a higher epoch too. With ids, the model makes it another Topic.
    // But the responses since may all lack the id, so a log that begins almost anew is left to lint.
    const bool begins_anew = cut->to.offset < cut->from.offset / 2;
    if (partition.topic->id_ns > cut->from.at.time_ns || partition.leader_epoch <= 0 || begins_anew)
      e.caveat = Truncation::no_topic_id;
    if (elected_ns < cut->from.at.time_ns && !was_replaced) e.caveat = Truncation::no_election;
    if (!cut->one_cluster) e.caveat = Truncation::cluster_unknown;
    e.new_offset = cut->to.offset;
    e.lost_records = e.old_end - e.new_offset;
    e.acknowledged = write;
    if (origin.client != nullptr) e.clients.add(origin.client->name());
  }

  model::Slot<model::Partition, model::LogEnd> written_{model_}, committed_{model_};
  model::Slot<model::Partition, Election> elections_{model_};
};

using Listed = std::set<std::pair<std::string, std::int32_t>>;

/// Without `same_topic`, the offsets may be those of a recreated topic, so the line is no incident.
void list_truncations(Facts& facts, Lines& lines, bool same_topic, Listed& listed) {
  const auto is_wanted = [&](const Row<Truncation>& row) {
    return (same_topic ? row.caveat <= Truncation::leader_acks_only : row.caveat == Truncation::no_topic_id) &&
           facts.captured_around(row.first.time_ns).contains(row.old_end.at.time_ns);
  };
  for (const auto& rows : bursts_by(facts.rows(truncated, is_wanted), same_election, by_time)) {
    const auto& worst = largest(rows, &Truncation::lost_records);
    const Participants who(facts, rows);
    if (same_topic) listed.insert(who.partitions.begin(), who.partitions.end());
    Line& line =
        lines.add(who, same_topic,
                  format_text("Responses for {} continued at offset {}, after {} up to {}.{}",
                              partition_text(facts, *worst.subject), worst.new_offset,
                              worst.acknowledged ? "writes had been acknowledged" : "consumers had been shown offsets",
                              worst.old_end.amount, other_partitions_text(who)),
                  "The first response with a lower offset.");
    line.evidence.push_back({worst.old_end.at, "The response with the higher offset."});
    line.parties.shared = true;
  }
}

void list(Facts& facts, Lines& lines) {
  Listed listed;
  list_truncations(facts, lines, true, listed);
  list_truncations(facts, lines, false, listed);
  for (const Finding* loss : facts.errors_of("KP-RECORDS-LOST"))
    if (listed.emplace(loss->topic, loss->partition).second)
      lines.add(Participants(facts, *loss), true, loss->message, "The response that shows it.").parties.shared = true;
  jumps::add_lines(facts, lines, jumps::Jumps::reset_forward, true,
                   "After OFFSET_OUT_OF_RANGE, {} passed over offsets of {}, from {} to {}.");
  jumps::add_lines(facts, lines, jumps::Jumps::late_start, true,
                   "Without a committed offset, {} passed over the first records of {}, from offset {} to {}.");
}

Definition define() {
  return {
      "After a change of leader, a partition's offsets continue below those that were acknowledged or shown to "
      "consumers, or the lint rule KP-RECORDS-LOST proves another loss. Or a consumer continues at a higher "
      "offset after OFFSET_OUT_OF_RANGE. Or its group has offsets for all but the highest partitions of a "
      "topic, and it begins one of those after the start of the log. Losses of logs that are at most 30 s apart are "
      "one line, and so are the jumps of one client and one way within 60 s.",
      "Always, except for lower offsets that may be a new topic's: its id was not seen before them, or they are "
      "below half of the old end and lint has no proof."};
}

}  // namespace

const TrackerType tracker{start<Watcher>, Scope::cluster, {truncated.name}};
const Kind kind{
    "records-lost",
    Basis::order,
    list,
    define,
    {{{"A replica that lacked the records became leader.",
       "The log goes back. Check acks, min.insync.replicas and unclean.leader.election.enable."},
      {"The topic was deleted and created again.", "It has a new id. Lint reports only a notice."},
      {"Retention deleted the records before they were read.",
       "The consumer gets OFFSET_OUT_OF_RANGE. Compare retention with its lag and with the records' timestamps."},
      {"Partitions were added while the consumer used auto.offset.reset=latest.",
       "Only the new partitions are affected."}}}};

}  // namespace kparse::analysis::incidents::records_lost
