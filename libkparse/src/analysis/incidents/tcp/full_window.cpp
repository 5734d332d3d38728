// SPDX-License-Identifier: MIT
#include "analysis/incidents/lines.h"
#include "model/network/tcp.h"

namespace kparse::analysis::incidents::full_window {
namespace {

constexpr std::int64_t longest_pause = 5 * second;
constexpr std::int64_t least_time = 2 * second;     ///< A burst fills a buffer for a shorter time.
constexpr std::int64_t failing_time = 10 * second;  ///< A consumer works through one poll sooner.

/// Subject: server, client_id, host, and the Side that advertises the window as number.
struct ZeroWindows {
  std::uint64_t times = 0;
  std::int64_t closed_ns = 0;

  void map(auto as) { as.counter(times).sum(closed_ns); }
};
constexpr SignalType<ZeroWindows> windows{"full-window", longest_pause, failing_time};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_window, &Watcher::on_closed>(this);
  }

  void add_unfinished(Log& copy) const override {
    closed_since_.each([&](const model::Connection& c, const Since& since) { add_both(copy, c, since); });
  }

 private:
  using Since = std::array<Stamp, 2>;  ///< By Side.

  void on_window(const model::WindowChanged& r) {
    Stamp& since = closed_since_[r.connection].at(static_cast<std::size_t>(r.side));
    if (!r.closed) add(log_, r.connection, r.side, since, r.at, false);
    since = r.closed ? r.at : Stamp();
  }

  void on_closed(const model::Closed& r) {
    if (const Since* const since = closed_since_.find(r.connection)) add_both(log_, r.connection, *since);
  }

  // Probes show that the window is still closed, so it counts only until the connection's last packet.
  static void add_both(Log& log, const model::Connection& c, const Since& since) {
    for (const Side side : {Side::client, Side::server})
      add(log, c, side, since.at(static_cast<std::size_t>(side)), c.closer >= 0 ? c.ended[c.closer] : c.last,
          !c.is_ended());
  }

  static void add(Log& log, const model::Connection& c, Side side, const Stamp& since, const Stamp& until, bool open) {
    if (since.packet == 0 || !c.followed || until.time_ns < since.time_ns) return;
    Subject subject = about(c);
    subject.number = static_cast<std::int32_t>(side);
    auto e = log.extend(windows, std::move(subject), since, until);
    ++e.times;
    e.closed_ns = saturated_sum(e.closed_ns, until.time_ns - since.time_ns);
    e.open = open;
  }

  model::PerConnection<Since> closed_since_{model_};
};

void list(Facts& facts, Lines& lines) {
  const auto by_server_side = [](const AnyRow& row) {
    return row.subject->number == static_cast<std::int32_t>(Side::server);
  };
  const auto key = [&](const AnyRow& row) {
    return by_server_side(row) ? std::pair(row.subject->server, std::string()) : by_client(row);
  };
  const auto lasts = [](const ZeroWindows& row) { return row.closed_ns >= least_time; };
  for (const auto& rows : bursts_by(facts.rows(windows, lasts), longest_pause, key)) {
    const auto all = joined(rows);
    const Participants who(facts, rows);
    std::string receiver = who.clients_text(), sender = who.servers_text();
    if (by_server_side(all)) std::swap(receiver, sender);
    lines.add(who, largest(rows, &ZeroWindows::closed_ns).closed_ns >= failing_time,
              format_text("The TCP window of {} was zero for {} {}, for {} in all.", receiver, sender,
                          plural(all.times, "time"), time_text(all.closed_ns)),
              "The first zero window.");
  }
}

Definition define() {
  return {format_text(
              "On the connections between one client and one server, one side advertises a TCP window of zero for {} in"
              " all, with pauses of at most {}. The windows of one client, or of one server, that are at most {} apart "
              "are one line, which adds up their times.",
              threshold_text(least_time), threshold_text(longest_pause), threshold_text(longest_pause)),
          format_text("{} in all towards one peer.", threshold_text(failing_time))};
}

}  // namespace

const TrackerType tracker{start<Watcher>};
const Kind kind{"full-window",
                Basis::timing,
                list,
                define,
                {{{"The application does not read its socket, because it is busy or stopped.",
                   "The window is the client's. Take a thread dump."},
                  {"The broker has paused the connection for a quota, or its request queue is full.",
                   "The window is the broker's. Look for throttle times, and at RequestQueueSize."}}}};

}  // namespace kparse::analysis::incidents::full_window
