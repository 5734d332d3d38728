// SPDX-License-Identifier: MIT
// records-lost: a consumer's position jumps. If its group goes far back of its own accord, the cause is consumer-lag.
#include <algorithm>
#include <string>
#include <vector>

#include "analysis/incidents/detector.h"
#include "analysis/incidents/signals.h"
#include "kparse/saturate.h"
#include "lint/common/error_severity.h"
#include "model/error_code.h"
#include "model/offsets.h"
#include "model/readers.h"
#include "render/human.h"

namespace kparse::analysis::incidents {

namespace offset_resets_detail {
namespace {

/// Subject: client_id, host, topic, number, and as name "forward" or "back" after OFFSET_OUT_OF_RANGE, and else "skip"
/// or "rewind". count: jumps. total: offsets. value: the offset before the newest one. note: the offset after it.
constexpr SignalType resets{"offset-resets", 60 * second, 1};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen(this, &Watcher::on_reset, &Watcher::on_skipped, &Watcher::on_committed);
  }

 private:
  /// Smaller jumps follow from rebalances and error handlers.
  static constexpr std::int64_t least_jump = 1'000;

  void on_reset(const model::PositionReset& r) {
    // Some clients find the start of a log by trying offset 0.
    if (r.from > 0) add(r, *r.reader.partition, r.to > r.from ? "forward" : "back", {r.from, r.to});
  }

  void on_skipped(const model::OffsetsSkipped& r) {
    if (r.to - r.from >= least_jump) add(r, *r.reader.partition, "skip", {r.from, r.to});
  }

  void on_committed(const model::Committed& c) {
    const std::int64_t to = c.commit.offset;
    if (c.commit.answered && c.commit.error == 0 && !c.commit.transactional && to >= 0 &&
        saturated_difference(c.previous, to) >= least_jump)
      add(c, *c.progress.partition, "rewind", {c.previous, to});
  }

  void add(const model::Origin& r, const model::Partition& partition, const char* kind,
           std::pair<std::int64_t, std::int64_t> jump) {
    if (r.client == nullptr) return;
    Episode& e = log_.extend(resets,
                             {.client_id = r.client->id,
                              .host = r.client->host,
                              .name = kind,
                              .topic = partition.topic->kept(),
                              .number = partition.number},
                             r.at, r.at);
    ++e.count;
    e.total = saturated_sum(e.total, std::abs(jump.second - jump.first));
    e.value = jump.first;
    e.note = std::to_string(jump.second);
  }
};

Candidate describe(Facts& facts, const RowList& rows) {
  const Row& worst = **std::ranges::max_element(rows, {}, &Row::total);
  const std::string& kind = worst.subject->name;
  const bool forward = kind == "forward" || kind == "skip", forced = kind == "forward" || kind == "back";
  Candidate incident = about_clients(kind == "rewind" ? "consumer-lag" : "records-lost", rows);
  if (kind == "rewind") incident.fault = Fault::lag;
  if (forced) incident.errors = {error_code::offset_out_of_range};
  incident.culprit.group = facts.group_of(*worst.subject);
  incident.culprit.topic = facts.topic(*worst.subject).shown();
  incident.summary = fmt::format(
      "{}, {}{} {} {} in {}{}: {}-{} continued at {} instead of {}.",
      forced ? "After OFFSET_OUT_OF_RANGE" : "Without an error", clients_text(incident),
      incident.culprit.group.empty() ? "" : " of group " + incident.culprit.group, forward ? "skipped" : "went back by",
      plural(static_cast<std::uint64_t>(joined(rows).total), "offset"), plural(rows.size(), "partition"),
      forward ? " without reading them" : "", incident.culprit.topic, worst.subject->number, worst.note, worst.value);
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
  std::vector<RowList> series = bursts_by(facts.rows(resets), resets.join_ns, [&](const Row& row) {
    const std::string group = facts.group_of(*row.subject);
    return std::pair(group.empty() ? row.subject->client_id : group, row.subject->name);
  });
  facts.keep_largest(series, [](const RowList& rows) { return rows.size(); });
  for (const RowList& rows : series) found.push_back(describe(facts, rows));
}

}  // namespace
}  // namespace offset_resets_detail

const Detector offset_resets{start<offset_resets_detail::Watcher>, offset_resets_detail::judge, Fault::offset_reset};

}  // namespace kparse::analysis::incidents
