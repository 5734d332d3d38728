// SPDX-License-Identifier: MIT
// consumer-stopped: a consumer keeps fetching, and gets none of the records that the log has. If the high watermark
// withholds them, the cause is slow-replication.
#include <algorithm>
#include <string>
#include <vector>

#include "analysis/incidents/detector.h"
#include "analysis/incidents/signals.h"
#include "model/readers.h"
#include "render/human.h"

namespace kparse::analysis::incidents {

namespace starved_readers_detail {
namespace {

/// Subject: client_id, host, server, topic, number. count, total: responses. value: the offset. peak: the records that
/// wait. note: "unreplicated" if they lie beyond the high watermark.
constexpr SignalType starving{"starving", 5 * second, 10};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) { model.listen(this, &Watcher::on_served); }

 private:
  struct Wait {
    std::int64_t offset = -1;
    Stamp first;
    std::uint64_t responses = 0;
  };

  void on_served(const model::ReaderServed& r) {
    const PartitionFetched& result = r.result;
    const model::Partition& partition = *r.reader.partition;
    const std::int64_t offset = result.asked_offset;
    const bool unreplicated = offset == result.high_watermark;
    const std::int64_t end = unreplicated ? partition.end.offset : r.reader.end;
    // Other partitions may have filled the response, and a throttled one is empty.
    if (result.record_bytes > 0 || end <= offset || seen_.outcome.has_records || seen_.outcome.throttle_ms > 0 ||
        result.preferred_read_replica >= 0 || r.reader.follower || r.client == nullptr || r.server == nullptr)
      return;
    Wait& wait = waits_[r.reader];
    if (wait.offset != offset) wait = {offset, r.at};
    if (++wait.responses < 5 || r.at.time_ns - wait.first.time_ns < 10 * second) return;
    Episode& e = log_.extend(starving,
                             {.server = r.server->address,
                              .client_id = r.client->id,
                              .host = r.client->host,
                              .topic = partition.topic->kept(),
                              .number = partition.number},
                             wait.first, r.at);
    e.count = wait.responses;
    e.total = static_cast<std::int64_t>(e.count);
    e.value = offset;
    e.note = unreplicated ? "unreplicated" : "";
    raise_peak(e, end - offset, r.at);
  }

  model::Slot<model::Reader, Wait> waits_{model_};
};

Candidate describe(Facts& facts, const RowList& rows) {
  const Row& worst = **std::ranges::max_element(rows, {}, &Row::peak);
  const bool unreplicated = !worst.note.empty();
  Candidate incident = about_clients(unreplicated ? "slow-replication" : "consumer-stopped", rows);
  incident.ongoing = facts.near_end(incident.end_ns, 5 * second);
  incident.culprit.group = facts.group_of(*worst.subject);
  incident.culprit.topic = facts.topic(*worst.subject).shown();
  incident.culprit.partition = worst.subject->number;
  incident.summary =
      fmt::format("For {}, {} fetched {}-{} at offset {} and got nothing, although {} waited{}.",
                  duration_text(worst.period().length()), client_name(worst.subject->client_id, worst.subject->host),
                  incident.culprit.topic, worst.subject->number, worst.value,
                  plural(static_cast<std::uint64_t>(std::max<std::int64_t>(worst.peak, 0)), "record"),
                  unreplicated ? ": the high watermark did not move" : "");
  incident.evidence = {{worst.first, "The first of the empty responses."}, {worst.last, "The last one."}};
  incident.next = unreplicated ? "Find the in-sync follower that does not fetch, and check min.insync.replicas."
                               : "Look in that broker's log for errors on this partition, and at remote storage.";
  incident.doubt = "The capture does not show why the broker withholds them. Its log would settle it.";
  return incident;
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  const RowList suspects = facts.suspects(starving, [](const Row& /*row*/) { return true; });
  for (const RowList& rows : bursts_by(suspects, 10 * second, [](const Row& row) { return row.note; }))
    found.push_back(describe(facts, rows));
}

}  // namespace
}  // namespace starved_readers_detail

const Detector starved_readers{
    start<starved_readers_detail::Watcher>, starved_readers_detail::judge, harm::lag, 0, Detector::Scope::server,
    {starved_readers_detail::starving.name}};

}  // namespace kparse::analysis::incidents
