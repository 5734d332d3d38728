// SPDX-License-Identifier: MIT
// records-lost: a partition's log continues below offsets that it had acknowledged or shown to consumers.
#include <algorithm>
#include <string>
#include <vector>

#include "analysis/incidents/detector.h"
#include "analysis/incidents/signals.h"
#include "kparse/saturate.h"
#include "model/partitions.h"
#include "render/human.h"

namespace kparse::analysis::incidents {

namespace truncated_logs_detail {
namespace {

/// Subject: server, topic, number. first: the response with the lower offset. peak_at: the one with the old end. peak:
/// that end. value: the lower offset. total: their difference. note: "acknowledged" or "committed".
/// count: a Caveat.
constexpr SignalType truncated{"truncated", 0, 1};
enum Caveat : std::uint8_t { no_caveat, leader_acks_only, cluster_unknown };

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen(this, &Watcher::on_appended, &Watcher::on_fetched);
  }

 private:
  struct Drop {
    model::SeenOffset to;
    std::int64_t newest = 0;
  };
  struct End {
    model::SeenOffset highest;
    model::Ref<Server> server;  ///< The one that showed it.
    std::unique_ptr<Drop> drop;
    std::uint8_t rises = 0;  ///< Up to 2. Made-up offsets often do not rise.
    bool mixed = false;      ///< It went back and forth, as with two logs of one name.
  };

  void on_appended(const model::Appended& a) {
    if (a.error == 0 && a.base_offset >= 0 && a.write != nullptr && !a.write->may_be_resent)
      follow(written_[a.partition], a, a.partition, {a.base_offset, saturated_sum(a.base_offset, a.records)});
  }

  void on_fetched(const model::Fetched& f) {
    if (f.result.error == 0 && f.result.high_watermark >= 0 && f.exchange != nullptr &&
        f.exchange->purpose == Purpose::application)
      follow(committed_[f.partition], f, f.partition, {f.result.high_watermark, f.result.high_watermark});
  }

  /// `ends` are those of the log before and after the current request.
  void follow(End& end, const model::Origin& origin, const model::Partition& partition,
              std::pair<std::int64_t, std::int64_t> ends) {
    const auto [before, after] = ends;
    const bool write = after > before;
    if (before >= end.highest.offset) {
      if (after > end.highest.offset && end.rises < 2) ++end.rises;
      if (end.drop && write && before > end.drop->newest) end.mixed = true;
      end.highest = {after, origin.at};
      if (end.server != origin.server) end.server = origin.server;
      return end.drop.reset();
    }
    // Responses on different connections overtake each other.
    if (end.rises < 2 || end.mixed || origin.server == nullptr ||
        seen_.exchange->first.time_ns <= end.highest.at.time_ns)
      return;
    if (!end.drop || before < end.drop->newest) {
      end.drop = std::make_unique<Drop>(Drop{{before, origin.at}, after});
      return;
    }
    end.drop->newest = after;
    // The high watermark of a new leader, or of a follower, is behind for a moment.
    const model::SeenOffset to = end.drop->to;
    if (!write && (before == to.offset || origin.at.time_ns - to.at.time_ns < 2 * second)) return;
    Episode& e = log_.extend(
        truncated, {.server = origin.server->address, .topic = partition.topic->kept(), .number = partition.number},
        to.at, origin.at);
    raise_peak(e, end.highest.offset, end.highest.at);
    const bool one_cluster = end.server == origin.server ||
                             (end.server != nullptr && end.server->cluster_known && origin.server->cluster_known);
    e.count = !one_cluster ? cluster_unknown : write && seen_.exchange->acks == 1 ? leader_acks_only : no_caveat;
    e.value = to.offset;
    e.total = e.peak - e.value;
    e.note = write ? "acknowledged" : "committed";
    if (origin.client != nullptr) e.clients.add(origin.client->name());
    end = {{after, origin.at}, origin.server, nullptr};
  }

  model::Slot<model::Partition, End> written_{model_}, committed_{model_};
};

Candidate describe(Facts& facts, const RowList& rows) {
  const Row all = joined(rows);
  const Row& worst = **std::ranges::max_element(
      rows, {}, [](const Row* row) { return std::pair(row->note == "acknowledged", row->total); });
  Candidate incident = candidate("records-lost", all);
  incident.culprit = {.topic = facts.topic(*worst.subject).shown(), .partition = worst.subject->number};
  for (const Row* row : rows) incident.topics.insert(facts.topic(*row->subject).shown());
  incident.summary =
      fmt::format("{}-{} lost {}: its log had reached offset {}, and {} continued it at {}.", incident.culprit.topic,
                  worst.subject->number, plural(static_cast<std::uint64_t>(worst.total), worst.note + " record"),
                  worst.peak, facts.name_of(facts.server(worst.subject->server), false), worst.value);
  if (std::ranges::any_of(rows, [&](const Row* row) { return row->subject->number != worst.subject->number; }))
    incident.summary += " Other partitions went back too.";
  incident.evidence = {{worst.peak_at, "The response with the old end."},
                       {worst.first, "The first one with a lower offset."}};
  add_affected(incident, all.clients);
  incident.next =
      "Look for an unclean leader election, a change of leader with acks=1, or a topic that was deleted and created "
      "again.";
  if (worst.count == leader_acks_only)
    incident.doubt = "The producer uses acks=1, so its application may accept such a loss. Its owner can settle that.";
  if (worst.value == 0 || worst.note != "acknowledged" || worst.count == cluster_unknown ||
      !facts.server(worst.subject->server).broker)
    incident.doubt =
        "The topic may have been recreated on purpose, or be in two clusters. The controller's log would settle it.";
  return incident;
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  const auto without_gap = [&](const Row& row) {
    return facts.captured_around(row.first.time_ns).contains(row.peak_at.time_ns);
  };
  std::vector<RowList> series = bursts(facts.rows(truncated, without_gap), 30 * second);
  facts.keep_largest(series, [](const RowList& rows) { return rows.size(); });
  for (const RowList& rows : series) found.push_back(describe(facts, rows));
}

}  // namespace
}  // namespace truncated_logs_detail

const Detector truncated_logs{start<truncated_logs_detail::Watcher>,
                              truncated_logs_detail::judge,
                              Fault::truncated_log,
                              Detector::Scope::cluster,
                              {truncated_logs_detail::truncated.name}};

}  // namespace kparse::analysis::incidents
