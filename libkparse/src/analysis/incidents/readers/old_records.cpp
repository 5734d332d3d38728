// SPDX-License-Identifier: MIT
#include "analysis/incidents/lines.h"
#include "analysis/incidents/readers/runs.h"
#include "model/consumers/readers.h"
#include "model/core/partition_map.h"

namespace kparse::analysis::incidents::old_records {
namespace {

constexpr std::int64_t least_age = 5 * second;   ///< Lingering and ordinary transactions explain less.
constexpr std::int64_t least_time = 8 * second;  ///< A consumer that starts catches up sooner.
constexpr std::int64_t failing_growth = 5 * second;
constexpr std::int64_t least_advance = 100 * millisecond;  ///< Constant timestamps grow older by themselves.

/// The subject has client_id and host.
constexpr SignalType<Run> runs{"old-records", 0, least_time};

class Watcher final : public Tracker, public Observer {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_served>(this);
    model.events().add(*this);
  }

  [[nodiscard]] Wants wants() const noexcept override { return Wants::batches; }

  void on_batch(const BatchSeen& seen) override {
    if (seen.via != Via::share_fetch || seen.records_before > 0 || seen.batch.max_timestamp <= 0) return;
    const model::Partition* const partition = partitions_.of(seen.topic, seen.partition);
    const Client* const client = seen_.connection->from;
    if (partition == nullptr || client == nullptr) return;
    if (RunRecorder* const run = share_runs_.get(*partition, client->number))
      add(*run, *client, *partition, seen.batch.max_timestamp);
  }

 private:
  void on_served(const model::ReaderServed& r) {
    // An incomplete response may be dated at the end of the capture.
    if (r.timestamp <= 0 || r.reader.follower || r.client == nullptr || !seen_.whole) return;
    if (age_at(r.at, r.timestamp) >= least_age || runs_.find(r.reader) != nullptr)
      add(runs_[r.reader], *r.client, *r.reader.partition, r.timestamp);
  }

  void add(RunRecorder& run, const Client& client, const model::Partition& partition, std::int64_t timestamp_ms) {
    const std::int64_t age_ns = age_at(seen_.now, timestamp_ms);
    if (age_ns < least_age) return run.end();
    run.add(log_, runs, [&] { return in_partition(about(client), partition); }, seen_.now, age_ns, least_time);
  }

  model::Partitions& partitions_ = model_.part<model::Partitions>();
  model::Slot<model::Reader, RunRecorder> runs_{model_};
  model::PartitionMap<RunRecorder> share_runs_{model_, "partitions of share consumers"};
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
        format_text(
            "By their timestamps, the records that {} fetched from {} were {} old at first, and {} old {} later.{}",
            who.clients_text(), partition_text(facts, *worst.subject), time_text(worst.at_first),
            time_text(worst.at_last), time_text(worst.length_ns), other_partitions_text(who)),
        "The first of these responses.");
  });
}

Definition define() {
  return {
      format_text("For {}, whenever a whole Fetch or ShareFetch response gives a consumer records of a partition, the "
                  "newest timestamp of "
                  "the first batch is {} older than the response. Such times of one client that overlap are one line, "
                  "with the figures of the oldest partition. Failures and other times are joined separately.",
                  threshold_text(least_time), threshold_text(least_age)),
      format_text(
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
