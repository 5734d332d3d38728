// SPDX-License-Identifier: MIT
// Counts what the measures had to work with, so that the report can say what it could not measure.
#include "analysis/common/broker_speed.h"
#include "analysis/common/selection.h"
#include "analysis/incidents/tracker.h"
#include "model/consumers/readers.h"

namespace kparse::analysis::incidents::coverage {
namespace {

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_request, &Watcher::on_response, &Watcher::on_no_response, &Watcher::on_served,
                 &Watcher::on_missed, &Watcher::on_closed>(this);
  }

  void add_unfinished(Log& copy) const override {
    const std::pair<const char*, std::uint64_t> counts[] = {{"summaries", 1},
                                                            {"summaries with readers", 1},
                                                            {"summaries with missed offsets", 1},
                                                            {"summaries with paths", 1},
                                                            {"consumer positions", positions_},
                                                            {"requests at the end", in_flight_},
                                                            {"responses at the start", orphans_},
                                                            {"messages cut by the end", cut_},
                                                            {"bytes lost by the network", undelivered_},
                                                            {"bytes not yet acknowledged", unacknowledged_}};
    for (const auto& [name, count] : counts)
      copy.extend(signals::coverage, {.name = name}, seen_.now, seen_.now)->times = count;
  }

 private:
  void on_request(const model::Requested& r) {
    if (!r.exchange.whole && is_open_and_complete(r.connection) && selection_.has(&r.exchange)) ++cut_;
  }

  void on_response(const model::Responded& r) {
    /// Clients keep only a few requests in flight, so further ones are missing for another reason.
    constexpr std::uint64_t max_in_flight = 100;
    const model::Connection& c = r.connection;
    if (r.exchange == nullptr && !c.info->syn_seen && !c.lost[0] && !c.lost[1] && c.requests == c.outstanding.size() &&
        c.responses <= max_in_flight && (c.responses == 1 || c.flow(Side::client).seen))
      ++orphans_;
    if (!seen_.whole && is_open_and_complete(c) && selection_.has(r.exchange)) ++cut_;
  }

  void on_no_response(const model::NoResponse& r) {
    if (!r.connection.is_ended() && r.sure && !waited_in_vain(r) && selection_.has(&r.exchange)) ++in_flight_;
  }

  void on_missed(const model::BytesMissed& r) {
    if (!r.connection.kafka) return;
    if (r.connection.network_lost(r.gap, r.at.time_ns))
      undelivered_ += r.gap.bytes;
    else if (r.connection.is_unacknowledged(r.gap))
      recent_gaps_[r.connection][static_cast<std::size_t>(r.gap.from)] = r.gap;
  }

  /// On such a connection, only the end of the capture can have cut a message.
  static bool is_open_and_complete(const model::Connection& c) { return !c.is_ended() && !c.lost[0] && !c.lost[1]; }

  void on_closed(const model::Closed& r) {
    // Only the packets after a gap show that the receiver lacks its bytes too.
    if (const auto* const gaps = recent_gaps_.find(r.connection))
      for (const Gap& gap : *gaps)
        if (gap.bytes > 0 && r.connection.is_unacknowledged(gap) && r.connection.flow(gap.from).stall->receiver_alive)
          unacknowledged_ += gap.bytes;
  }

  void on_served(const model::ReaderServed& r) { positions_ += r.reader.follower ? 0 : 1; }

  /// The report subtracts `in_flight_` and `cut_` from its counts, which have only the selected messages.
  const Selection& selection_ = model_.part<Selection>();
  std::uint64_t positions_ = 0, in_flight_ = 0, orphans_ = 0, cut_ = 0, undelivered_ = 0, unacknowledged_ = 0;
  model::PerConnection<std::array<Gap, 2>> recent_gaps_{model_};
};

}  // namespace

const TrackerType tracker{start<Watcher>};

}  // namespace kparse::analysis::incidents::coverage
