// SPDX-License-Identifier: MIT
#include "analysis/incidents/lines.h"
#include "analysis/incidents/share.h"
#include "model/network/tcp.h"

namespace kparse::analysis::incidents::retransmissions {
namespace {

constexpr std::int64_t longest_pause = 8 * second;
constexpr int least_losses = 5, failing_losses = 8;         ///< A few segments get lost on any network.
constexpr double least_percent = 0.5, failing_percent = 2;  ///< A wide area network may normally lose less.

/// The samples are segments with data. Subject: server, host.
constexpr SignalType<Share> losses{"retransmissions", longest_pause, failing_losses};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) { model.listen<&Watcher::on_data, &Watcher::on_loss>(this); }

  void expire(std::int64_t before_ns) override { paths_.expire(before_ns); }

 private:
  /// All connections from one host to one server.
  struct Path : model::Entity {
    std::string key;
    ShareCounter<> segments;
  };

  void on_data(const model::DataSent& r) {
    const model::Connection& c = r.connection;
    model::Ref<Path>& path = by_connection_[c];
    if (path == nullptr)
      path = paths_.get(format_text("{} {}", c.server(), c.client_host()), r.at.time_ns, [](Path&) {});
    if (path == nullptr) return;
    path->seen_ns = r.at.time_ns;
    paths_.edit(*path).segments.add_miss();
  }

  void on_loss(const model::SegmentLost& r) {
    const model::Connection& c = r.connection;
    const auto subject = [&] {
      return Subject{.server = std::string(c.server()), .host = std::string(host_of(c.client()))};
    };
    if (const Path* const path = by_connection_[c])
      paths_.edit(*path).segments.add_hit(log_, losses, subject, r.at, r.delay_ns, r.client);
  }

  model::Table<Path> paths_{model_, "pairs of hosts", Signal::max_tracks};
  model::PerConnection<model::Ref<Path>> by_connection_{model_};
};

void list(Facts& facts, Lines& lines) {
  const auto has_rate = [](const Share& row) { return row.reaches(least_percent); };
  for (const auto& rows : bursts_by(facts.rows(losses, has_rate), 0, by_time)) {
    const auto all = joined(rows);
    if (all.hits < least_losses) continue;
    const Participants who(facts, rows);
    lines.add(who, all.hits >= failing_losses && all.reaches(failing_percent),
              format_text(
                  "TCP had to recover {} between {} and {}, about {:.0f} % of those sent.",
                  count_text(all.hits, "segment"), who.hosts_text(), who.servers_text(),
                  std::max(100 * static_cast<double>(all.hits) / std::max(static_cast<double>(all.samples), 1.0), 1.0)),
              "The first recovery.");
  }
}

Definition define() {
  return {format_text(
              "TCP recovers {} segments of Kafka connections. A segment counts if it is retransmitted to a live "
              "receiver after 150 ms without progress or after two duplicate ACKs, or if it arrives at least 1 ms after"
              " later bytes. Recoveries between one host and one server that are at most {} apart count if they are {} "
              "% of the segments. Those that overlap are one line. A connection that is older than the capture counts "
              "once its messages are recognised.",
              least_losses, threshold_text(longest_pause), least_percent),
          format_text("{} segments and {} %.", failing_losses, failing_percent)};
}

}  // namespace

const TrackerType tracker{start<Watcher>, Scope::path, {losses.name}};
const Kind kind{
    "retransmissions",
    Basis::timing,
    list,
    define,
    {{{"A link or an interface drops packets.", "All lines share one host. Check its counters with ip -s link."},
      {"A queue overflows under load.",
       "The losses come with peaks of traffic. Check tc -s qdisc, and the limits of the cloud instance."}}}};

}  // namespace kparse::analysis::incidents::retransmissions
