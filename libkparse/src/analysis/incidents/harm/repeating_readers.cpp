// SPDX-License-Identifier: MIT
// consumer-stopped: a consumer keeps returning to one offset, as when a record makes it crash.
#include <algorithm>
#include <string>
#include <vector>

#include "analysis/incidents/detector.h"
#include "analysis/incidents/signals.h"
#include "model/readers.h"
#include "render/human.h"

namespace kparse::analysis::incidents {

namespace repeating_readers_detail {
namespace {

/// Subject: client_id, host, server, topic, number. count, total: returns. value: the offset.
constexpr SignalType returning{"returning", 0, 3};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) { model.listen(this, &Watcher::on_served); }

 private:
  struct Returns {
    std::int64_t offset = -1;
    Stamp first;
    std::uint64_t count = 0;
  };

  void on_served(const model::ReaderServed& r) {
    if (!r.rewound || r.reader.follower || r.client == nullptr || r.server == nullptr) return;
    Returns& returns = returns_[r.reader];
    if (returns.offset != r.result.asked_offset) returns = {r.result.asked_offset, r.at};
    if (++returns.count < 2) return;
    const model::Partition& partition = *r.reader.partition;
    Episode& e = log_.extend(returning,
                             {.server = r.server->address,
                              .client_id = r.client->id,
                              .host = r.client->host,
                              .topic = partition.topic->kept(),
                              .number = partition.number},
                             returns.first, r.at);
    e.count = returns.count;
    e.total = static_cast<std::int64_t>(e.count);
    e.value = returns.offset;
  }

  model::Slot<model::Reader, Returns> returns_{model_};
};

Candidate describe(Facts& facts, const RowList& rows) {
  const Row& worst = **std::ranges::max_element(rows, {}, &Row::count);
  Candidate incident = about_clients("consumer-stopped", rows);
  const std::int64_t interval_ns = (worst.last.time_ns - worst.first.time_ns) /
                                   static_cast<std::int64_t>(std::min<std::uint64_t>(worst.count, INT32_MAX) / 2);
  incident.ongoing = facts.near_end(incident.end_ns, std::max(interval_ns, second));
  incident.culprit.group = facts.group_of(*worst.subject);
  incident.culprit.topic = facts.topic(*worst.subject).shown();
  std::set<std::string> places;
  for (const Row* row : rows)
    if (row->count == worst.count)
      places.insert(
          fmt::format("offset {} of {}-{}", row->value, facts.topic(*row->subject).shown(), row->subject->number));
  if (places.size() == 1) incident.culprit.partition = worst.subject->number;
  incident.detail = fmt::format("It went back {1} to {0}, although it had been sent the records there.",
                                names_text(places, "partition"), plural(worst.count, "time"));
  incident.summary =
      fmt::format("Consumer {}{} made no progress. {}", clients_text(incident),
                  incident.culprit.group.empty() ? "" : " of group " + incident.culprit.group, incident.detail);
  incident.evidence = {{worst.first, "It gets those records again."}, {worst.last, "The last time."}};
  incident.next = fmt::format(
      "Look in its log for a record at or soon after that offset on which it fails (kparse records --topic {}).",
      incident.culprit.topic);
  if (!incident.ongoing && incident.period().length() < 30)
    incident.doubt = "It stopped going back, as after an error handler's retries. Its log would settle it.";
  if (incident.culprit.group.empty())
    incident.doubt = "It was seen in no group, so it may read these records again on purpose. Its log would settle it.";
  return incident;
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  const RowList suspects =
      facts.suspects(returning, [](const Row& row) { return row.count >= 3 && row.period().length() >= 5; });
  const auto client = [](const Row& row) { return std::pair(row.subject->client_id, row.subject->host); };
  for (const RowList& rows : bursts_by(suspects, 10 * second, client)) found.push_back(describe(facts, rows));
}

}  // namespace
}  // namespace repeating_readers_detail

const Detector repeating_readers{start<repeating_readers_detail::Watcher>, repeating_readers_detail::judge,
                                 harm::repeats, harm::lag | harm::load | harm::stuck_client | harm::waits};

}  // namespace kparse::analysis::incidents
