// SPDX-License-Identifier: MIT
#include "analysis/incidents/lines.h"
#include "analysis/incidents/share.h"

namespace kparse::analysis::incidents::old_timestamps {
namespace {

constexpr std::int64_t least_age = 2 * second;  ///< Producers linger for less.
constexpr std::int64_t longest_pause = 20 * second;
constexpr int least_batches = 2;
constexpr double least_percent = 25;  ///< Fewer are retries.

/// Subject: server, client_id, host. Each connection counts apart, so that shards give the same result.
constexpr SignalType<Share> old_batches{"old-timestamps", longest_pause, 100};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) { model.listen<&Watcher::on_sent>(this); }

 private:
  void on_sent(const model::BatchSent& sent) {
    if (sent.client == nullptr) return;
    const std::int64_t age_ns = age_at(sent.at, sent.batch.max_timestamp);
    if (age_ns >= least_age) {
      counters_[sent.connection].add_hit(
          log_, old_batches, [&] { return about(*sent.client, sent.server); }, sent.at, age_ns, nullptr);
    } else if (ShareCounter<>* const counter = counters_.find(sent.connection)) {
      counter->add_miss();
    }
  }

  model::PerConnection<ShareCounter<>> counters_{model_};
};

void list(Facts& facts, Lines& lines) {
  const auto is_common = [](const Share& row) { return row.hits >= least_batches && row.reaches(least_percent); };
  for (const auto& rows : bursts_by(facts.rows(old_batches, is_common), longest_pause, by_time)) {
    const auto all = joined(rows);
    const Participants who(facts, rows);
    lines.add(who, false,
              format_text("The timestamps in {} of {} were {} or more older than their Produce request, up to {}.",
                          plural(static_cast<std::uint64_t>(all.hits), "batch", "batches"), who.clients_text(),
                          threshold_text(least_age), time_text(all.longest_ns)),
              "The first of these requests.");
  }
}

Definition define() {
  return {
      format_text("The newest timestamp of a batch is {} older than the packet that completes its Produce request. One "
                  "client sends {} such batches to one address at most {} apart, and they are {} % of its batches "
                  "there. Those that are at most "
                  "{} apart are one line.",
                  threshold_text(least_age), least_batches, threshold_text(longest_pause), least_percent,
                  threshold_text(longest_pause)),
      "Never."};
}

}  // namespace

const TrackerType tracker{start<Watcher>};
const Kind kind{"old-timestamps",
                Basis::timing,
                list,
                define,
                {{{"The application sets the time of the event, or copies records.",
                   "The age varies with the data, or the client is a mirror or a stream processor."},
                  {"The records waited in the producer's buffer.", "Its record-queue-time-max is as high."},
                  {"The clocks of the producer and of the capture differ.", "The age is constant."}}}};

}  // namespace kparse::analysis::incidents::old_timestamps
