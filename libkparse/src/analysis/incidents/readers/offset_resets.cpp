// SPDX-License-Identifier: MIT
// records-lost: a consumer's position is reset after OFFSET_OUT_OF_RANGE, or skips far ahead without an error. If its
// group commits a far lower offset without an error, the cause is consumer-lag.
#include "analysis/incidents/detector.h"
#include "checks/lint/errors/error_severity.h"
#include "model/consumers/offsets.h"
#include "model/consumers/readers.h"
#include "model/error_code.h"

namespace kparse::analysis::incidents::offset_resets {
namespace {

constexpr std::int64_t least_jump = 1'000;  ///< Without an error, rebalances and error handlers explain less.

/// Subject: client_id, host, topic, the partition as number, and one of these four kinds as name.
struct Jumps {
  static constexpr const char *reset_forward = "forward", *reset_back = "back", *skip = "skip", *rewind = "rewind";
  std::uint64_t jumps = 0;
  std::int64_t distance = 0, old_offset = -1;
  std::string new_offset;
  void map(auto as) { as.counter(jumps).sum(distance).newest(old_offset).label(new_offset); }
};
constexpr SignalType<Jumps> resets{"offset-resets", 60 * second, 1};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen(this, &Watcher::on_reset, &Watcher::on_skipped, &Watcher::on_committed);
  }

 private:
  void on_reset(const model::PositionReset& r) {
    // A reset from offset 0 loses nothing: some clients find the start of a log that way.
    if (r.from > 0)
      add(r, *r.reader.partition, r.to > r.from ? Jumps::reset_forward : Jumps::reset_back, {r.from, r.to});
  }

  void on_skipped(const model::OffsetsSkipped& r) {
    if (r.to - r.from >= least_jump) add(r, *r.reader.partition, Jumps::skip, {r.from, r.to});
  }

  void on_committed(const model::Committed& c) {
    const std::int64_t to = c.commit.offset;
    if (c.commit.answered && c.commit.error == 0 && !c.commit.transactional && to >= 0 &&
        saturated_difference(c.previous, to) >= least_jump)
      add(c, *c.progress.partition, Jumps::rewind, {c.previous, to});
  }

  void add(const model::Origin& r, const model::Partition& partition, const char* kind,
           std::pair<std::int64_t, std::int64_t> jump) {
    if (r.client == nullptr) return;
    auto e = log_.extend(resets,
                         {.client_id = r.client->id,
                          .host = r.client->host,
                          .name = kind,
                          .topic = partition.topic->kept(),
                          .number = partition.number},
                         r.at, r.at);
    ++e.jumps;
    e.distance = saturated_sum(e.distance, std::abs(jump.second - jump.first));
    e.old_offset = jump.first;
    e.new_offset = std::to_string(jump.second);
  }
};

Candidate describe(Facts& facts, const RowList<Jumps>& rows) {
  const auto& worst = largest(rows, &Jumps::distance);
  const std::string& kind = worst.subject->name;
  const bool forward = kind == Jumps::reset_forward || kind == Jumps::skip,
             forced = kind == Jumps::reset_forward || kind == Jumps::reset_back;
  Candidate incident = about_clients(kind == Jumps::rewind ? "consumer-lag" : "records-lost", rows);
  if (kind == Jumps::rewind) incident.fault = Fault::lag;
  if (forced) incident.errors = {error_code::offset_out_of_range};
  incident.culprit.group = facts.group_of(*worst.subject);
  incident.culprit.topic = facts.topic(*worst.subject).shown();
  incident.summary = fmt::format("{}, {}{} {} {} in {}{}: {}-{} continued at {} instead of {}.",
                                 forced ? "After OFFSET_OUT_OF_RANGE" : "Without an error", clients_text(incident),
                                 incident.culprit.group.empty() ? "" : " of group " + incident.culprit.group,
                                 forward ? "skipped" : "went back by",
                                 plural(static_cast<std::uint64_t>(joined(rows).distance), "offset"),
                                 plural(rows.size(), "partition"), forward ? " without reading them" : "",
                                 incident.culprit.topic, worst.subject->number, worst.new_offset, worst.old_offset);
  incident.evidence = {{worst.last, "The request with the new offset."}};
  incident.next = lint::error_advice(error_code::offset_out_of_range)->advice;
  if (!forward)
    incident.doubt =
        "The log was truncated or recreated, or the consumer's offset was wrong. The broker's log would settle it.";
  if (forced) return incident;
  incident.next = "Look for a call of seek() in that application, or a reset of its group's offsets.";
  incident.doubt = "It may have been moved on purpose. Its owner can settle that.";
  return incident;
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  auto series = bursts_by(facts.rows(resets), resets.join_ns, [&](const auto& row) {
    const std::string group = facts.group_of(*row.subject);
    return std::pair(group.empty() ? row.subject->client_id : group, row.subject->name);
  });
  facts.keep_largest(series, [](const auto& rows) { return rows.size(); });
  for (const auto& rows : series) found.push_back(describe(facts, rows));
}

}  // namespace

const Detector detector{start<Watcher>, judge, Fault::offset_reset};

}  // namespace kparse::analysis::incidents::offset_resets
