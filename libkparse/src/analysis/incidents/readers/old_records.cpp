// SPDX-License-Identifier: MIT
#include "analysis/incidents/lines.h"
#include "analysis/incidents/readers/runs.h"
#include "model/consumers/readers.h"

namespace kparse::analysis::incidents::old_records {
namespace {

constexpr std::int64_t least_age = 5 * second;   ///< Lingering and ordinary transactions explain less.
constexpr std::int64_t least_time = 8 * second;  ///< A consumer that starts catches up sooner.
constexpr std::int64_t failing_growth = 5 * second;
constexpr std::int64_t least_advance = 100 * millisecond;  ///< Constant timestamps grow older by themselves.

/// The subject has client_id and host.
constexpr SignalType<Run> runs{"old-records", 0, least_time};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) { model.listen<&Watcher::on_served>(this); }

 private:
  void on_served(const model::ReaderServed& r) {
    if (r.timestamp <= 0 || r.reader.follower || r.client == nullptr) return;
    if (const std::int64_t age_ns = age_at(r.at, r.timestamp); age_ns >= least_age) {
      const auto subject = [&] { return in_partition(about(*r.client), *r.reader.partition); };
      runs_[r.reader].add(log_, runs, subject, r.at, age_ns, least_time);
    } else if (RunRecorder* const run = runs_.find(r.reader)) {
      run->end();
    }
  }

  model::Slot<model::Reader, RunRecorder> runs_{model_};
};

void list(Facts& facts, Lines& lines) {
  const auto is_failure = [&](const Run& run) {
    const std::int64_t growth_ns = saturated_difference(run.at_last, run.at_first);
    const bool timestamps_advance = growth_ns < run.length_ns - least_advance;
    return timestamps_advance &&
           (run.has_grown(failing_growth) || (run.at_last >= facts.max_lag_ns() && growth_ns >= failing_growth));
  };
  list_runs(facts, runs, is_failure, [&](const Participants& who, const Row<Run>& worst, bool failure) {
    lines.add(
        who, failure,
        fmt::format(
            "By their timestamps, the records that {} fetched from {} were {} old at first, and {} old {} later.{}",
            who.clients_text(), partition_text(facts, *worst.subject), time_text(worst.at_first),
            time_text(worst.at_last), time_text(worst.length_ns), other_partitions_text(who)),
        "The first of these responses.");
  });
}

Definition define() {
  return {fmt::format(
              "For {}, whenever a consumer gets records of a partition, the newest timestamp of the first batch is {} "
              "older than the response. Such times of one client id that overlap are one line, which has the figures of"
              " the oldest partition.",
              threshold_text(least_time), threshold_text(least_age)),
          fmt::format(
              "The age has grown by {}, and either by a quarter or beyond --max-lag, while the timestamps advanced by "
              "more than {}.",
              threshold_text(failing_growth), threshold_text(least_advance))};
}

}  // namespace

const TrackerType tracker{start<Watcher>};
const Kind kind{
    "old-records",
    Basis::timing,
    list,
    define,
    {{{"The consumer is behind.", "Its responses end short of the log's end, or it pauses between fetches."},
      {"The producer sets old timestamps, or its clock is behind.",
       "The records are as old in their Produce requests."},
      {"The records waited for their transaction.",
       "The consumer reads committed records, and gets them in bursts."}}}};

}  // namespace kparse::analysis::incidents::old_records
