// SPDX-License-Identifier: MIT
#include "analysis/incidents/lines.h"
#include "analysis/incidents/readers/runs.h"
#include "model/consumers/readers.h"

namespace kparse::analysis::incidents::short_responses {
namespace {

using readers::least_change, readers::least_lag;

constexpr std::int64_t least_time = 10 * second;  ///< A burst is read sooner.

/// The subject has client_id and host.
constexpr SignalType<Run> runs{"short-responses", 0, least_time};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) { model.listen<&Watcher::on_served>(this); }

 private:
  void on_served(const model::ReaderServed& r) {
    const bool is_short = r.reader.end >= 0 && r.next >= 0 && r.reader.end - r.next >= least_lag && seen_.whole;
    if (is_short && r.client != nullptr && r.connection.purpose != Purpose::controller) {
      // Without records, the offset of a fetch session from before the capture may not be known.
      if (r.result.record_bytes == 0 && runs_.find(r.reader) == nullptr) return;
      const auto subject = [&] { return in_partition(about(*r.client), *r.reader.partition); };
      runs_[r.reader].add(log_, runs, subject, r.at, r.reader.end - r.next, least_time, r.next);
    } else if (RunRecorder* const run = runs_.find(r.reader)) {
      r.reader.end >= 0 && r.next >= 0 && seen_.whole ? run->end_caught_up() : run->end();
    }
  }

  model::Slot<model::Reader, RunRecorder> runs_{model_};
};

void list(Facts& facts, Lines& lines) {
  const auto is_failure = [&](const Run& run) {
    return !run.caught_up && (run.has_grown(least_change) || run.stays_behind(facts.max_lag_ns()));
  };
  list_runs(facts, runs, is_failure, [&](const Participants& who, const Row<Run>& worst, bool failure) {
    lines.add(
        who, failure,
        format_text(
            "For {}, every Fetch response to {} ended short of the end of {}: by {} at first, and {} at last.{}",
            time_text(worst.length_ns), who.clients_text(), partition_text(facts, *worst.subject),
            count_text(worst.at_first, "offset"), count_text(worst.at_last, "offset"), other_partitions_text(who)),
        "The first of these responses.");
  });
}

Definition define() {
  return {
      format_text(
          "For {}, every Fetch response with a partition leaves its reader {} offsets or more before the high "
          "watermark, or before the last stable offset if it reads committed records. The first such response of a "
          "reader must have records. Such times of one client id that overlap are one line, with the figures of the"
          " partition that is furthest behind. Failures and other times are joined separately.",
          threshold_text(least_time), least_lag),
      format_text("The distance has grown by a quarter and by {} offsets. Or it has shrunk by at most a quarter of the "
                  "offsets that were read meanwhile, and reading it at that rate would take --max-lag. In both cases, "
                  "the next response does not reach the end.",
                  least_change)};
}

}  // namespace

const TrackerType tracker{start<Watcher>};
const Kind kind{"short-responses",
                Basis::timing,
                list,
                define,
                {{{"The reader is slower than the writers.",
                   "The distance grows. See whether its time goes between fetches or in them."},
                  {"The reader catches up after a start or a burst.", "The distance shrinks."},
                  {"Its fetches are too small for the distance to the broker.",
                   "Each response is full, and the next request follows at once. Check max.partition.fetch.bytes."}}}};

}  // namespace kparse::analysis::incidents::short_responses
