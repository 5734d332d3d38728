// SPDX-License-Identifier: MIT
#include "analysis/incidents/lines.h"
#include "analysis/incidents/share.h"
#include "kparse/api_key.h"
#include "model/cluster/replicas.h"

namespace kparse::analysis::incidents::slow_follower {
namespace {

constexpr std::int64_t longest_pause = 6 * second;
constexpr int least_fetches = 4;
constexpr std::int64_t least_time = 4 * second;  ///< One garbage collection or flush is shorter.
constexpr double least_percent = 10;             ///< After each pause, it catches up with several quick fetches.
constexpr double least_percent_with_drops = 50;  ///< A long poll that the capture lacks looks like a pause.

/// Subject: as signals::following. A healthy follower appends and fetches again within milliseconds.
constexpr Levels<> levels{{"slow-follower-150ms", longest_pause, 100},
                          {"slow-follower-300ms", longest_pause, 100},
                          150 * millisecond,
                          300 * millisecond};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_request, &Watcher::on_response, &Watcher::on_fetched>(this);
  }

 private:
  struct Fetcher {
    TrackOf<Presence> following;
    LevelCounter<> pauses;
    std::int64_t response_ns = 0;  ///< Of the last one, until the next request.
  };

  static bool is_follower(const model::Origin& r) noexcept {
    return r.connection.replica_id >= 0 && r.connection.purpose == Purpose::replication && r.client != nullptr &&
           r.server != nullptr;
  }

  void on_request(const model::Requested& r) {
    if (!is_follower(r) || !replicas_.admit(*r.client, r.connection.replica_id)) return;
    Fetcher& fetcher = fetchers_[r.connection];
    const std::int64_t response_ns = std::exchange(fetcher.response_ns, 0);
    if (r.exchange.api_key != api_key::fetch) return;
    const auto subject = [&] { return about(*r.client, r.server, r.connection.replica_id); };
    if (!fetcher.following) fetcher.following = log_.track(signals::following, subject());
    log_.extend(fetcher.following, r.at, r.at);
    if (response_ns != 0 && !r.connection.lossy)
      fetcher.pauses.add(log_, levels, subject, r.exchange.first, r.exchange.first.time_ns - response_ns, nullptr);
  }

  // A replica that catches up may be throttled on purpose, and holds nobody up.
  void on_fetched(const model::Fetched& f) {
    in_sync_ =
        in_sync_.value_or(false) || f.result.asked_offset < 0 || f.result.asked_offset >= f.result.high_watermark;
  }

  void on_response(const model::Responded& r) {
    const bool in_sync = std::exchange(in_sync_, std::nullopt).value_or(true);
    if (r.api_key == api_key::fetch && is_follower(r) && r.timed && r.error == 0 && in_sync)
      fetchers_[r.connection].response_ns = r.at.time_ns;
  }

  model::Replicas& replicas_ = model_.part<model::Replicas>();
  model::PerConnection<Fetcher> fetchers_{model_};
  std::optional<bool> in_sync_;  ///< For any partition of the current response.
};

void list(Facts& facts, Lines& lines) {
  const double percent = facts.drops_packets() ? least_percent_with_drops : least_percent;
  const auto lasts = [percent](const Row<Share>& row) {
    return row.hits >= least_fetches && length_ns(row) >= least_time && row.reaches(percent);
  };
  const auto by_follower = [](const AnyRow& row, bool /*failure*/) { return row.subject->number; };
  list_levels(
      facts, levels, lasts, lasts, by_follower, [&](const RowList<Share>& rows, bool failure, std::int64_t least_ns) {
        const auto all = joined(rows);
        const Participants who(facts, rows);
        Line& line =
            lines.add(who, failure,
                      format_text("{} of broker {} to {} came {} or more after the previous response, up to {}.",
                                  hits_text(rows, "Fetch request"), all.subject->number, who.servers_text(),
                                  threshold_text(least_ns), time_text(all.longest_ns)),
                      "The first of these requests.");
        line.subject = facts.broker(all.subject->number, all.subject->host);
      });
}

Definition define() {
  return {format_text(
              "A follower sends its next Fetch {} or more after a response without an error, on the same connection. "
              "Responses count only if they have no partition, or one in which it had reached the high watermark. That "
              "happens {} times over {}, at most {} apart, and for {} % of these fetches, or {} % if the capture has "
              "dropped packets.",
              threshold_text(levels.line_ns), least_fetches, threshold_text(least_time), threshold_text(longest_pause),
              least_percent, least_percent_with_drops),
          format_text("The same with {}.", threshold_text(levels.failure_ns))};
}

}  // namespace

const TrackerType tracker{start<Watcher>};
const Kind kind{
    "slow-follower",
    Basis::timing,
    list,
    define,
    {{{"The follower's disk or process is slow.", "It is slow at every leader. Check its disk and its GC log."},
      {"The follower is far away.", "Its TCP acknowledgements take as long."}}}};

}  // namespace kparse::analysis::incidents::slow_follower
