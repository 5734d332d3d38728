// SPDX-License-Identifier: MIT
#include "analysis/incidents/lines.h"
#include "analysis/incidents/share.h"
#include "model/network/tcp.h"

namespace kparse::analysis::incidents::slow_acks {
namespace {

constexpr std::int64_t longest_pause = 6 * second;
constexpr int least_samples = 6;
constexpr std::int64_t least_time = 5 * second;  ///< One large transfer fills a queue for a shorter time.
constexpr double least_percent = 90;             ///< A slow path delays nearly all acknowledgements.

/// Subject: server, host, and the Side that acknowledges as number. No two cloud regions are 300 ms apart.
constexpr Levels<> levels{{"slow-acks-75ms", longest_pause, 100},
                          {"slow-acks-300ms", longest_pause, 100},
                          model::Tcp::least_distant_ns,
                          300 * millisecond};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) { model.listen<&Watcher::on_round_trip>(this); }

  void expire(std::int64_t before_ns) override { paths_.expire(before_ns); }

 private:
  /// All connections from one host to one server.
  struct Path : model::Entity {
    std::string key;
    std::array<LevelCounter<>, 2> by_side;
  };

  void on_round_trip(const model::RoundTrip& r) {
    const model::Connection& c = r.connection;
    model::Ref<Path>& path = by_connection_[c];
    if (path == nullptr)
      path = paths_.get(format_text("{} {}", c.server(), c.client_host()), r.at.time_ns, [](Path&) {});
    if (path == nullptr) return;
    path->seen_ns = r.at.time_ns;
    const auto subject = [&] {
      return Subject{.server = std::string(c.server()),
                     .host = std::string(host_of(c.client())),
                     .number = static_cast<std::int32_t>(r.side)};
    };
    paths_.edit(*path)
        .by_side.at(static_cast<std::size_t>(r.side))
        .add(log_, levels, subject, r.at, r.time_ns, r.client);
  }

  model::Table<Path> paths_{model_, "pairs of hosts", Signal::max_tracks};
  model::PerConnection<model::Ref<Path>> by_connection_{model_};
};

void list(Facts& facts, Lines& lines) {
  const auto lasts = [](const Row<Share>& row) {
    return row.hits >= least_samples && length_ns(row) >= least_time && row.reaches(least_percent);
  };
  const auto by_side = [](const AnyRow& row, bool /*failure*/) { return row.subject->number; };
  list_levels(
      facts, levels, lasts, lasts, by_side, [&](const RowList<Share>& rows, bool failure, std::int64_t least_ns) {
        const auto all = joined(rows);
        const Participants who(facts, rows);
        std::string sender = who.hosts_text(), receiver = who.servers_text();
        if (all.subject->number == static_cast<std::int32_t>(Side::server)) std::swap(sender, receiver);
        lines.add(
            who, failure,
            format_text("{} from {} to {} took {} or more, up to {}.", hits_text(rows, "timed TCP acknowledgement"),
                        sender, receiver, threshold_text(least_ns), time_text(all.longest_ns)),
            "The first slow acknowledgement.");
      });
}

Definition define() {
  return {format_text(
              "One segment at a time of each connection is timed from the capture point until a packet without data "
              "acknowledges it, unless it is retransmitted. Between one host and one server, in one direction, {} such "
              "times over {} are {} or more, at most {} apart, and {} % of all. Those of one direction that overlap are"
              " one line.",
              least_samples, threshold_text(least_time), threshold_text(levels.line_ns), threshold_text(longest_pause),
              least_percent),
          format_text("The same with {}. It replaces the line for the lower threshold.",
                      threshold_text(levels.failure_ns))};
}

}  // namespace

const TrackerType tracker{start<Watcher>, Scope::path, {levels.line.name, levels.failure.name}};
const Kind kind{"slow-acks",
                Basis::timing,
                list,
                define,
                {{{"The hosts are far apart.", "The time is constant, and equals that of ping."},
                  {"A queue on the path is full.", "The time rises and falls with the traffic."}}}};

}  // namespace kparse::analysis::incidents::slow_acks
