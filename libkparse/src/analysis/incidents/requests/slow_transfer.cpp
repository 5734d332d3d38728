// SPDX-License-Identifier: MIT
#include "analysis/incidents/lines.h"
#include "model/network/time_split.h"

namespace kparse::analysis::incidents::slow_transfer {
namespace {

constexpr std::int64_t longest_pause = 10 * second;
constexpr std::int64_t least_time = second;
constexpr std::int64_t failing_time = 5 * second;  ///< In all. A consumer that catches up may get one large response.

/// Subject: server, client_id, host, and Server::route() as number.
struct Transfers {
  static constexpr bool numbered_by_route = true;
  std::uint64_t messages = 0;
  std::int64_t total_ns = 0;
  Peak longest_ns;
  std::string last_split;  ///< Where the time of the last exchange went.

  void map(auto as) { as.counter(messages).sum(total_ns).maximum(longest_ns).label(last_split); }
};
constexpr SignalType<Transfers> requests{"slow-request-transfer", longest_pause, failing_time},
    responses{"slow-response-transfer", longest_pause, failing_time};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_request, &Watcher::on_response>(this);
  }

 private:
  /// A message behind missing bytes is dated when kparse gives up on those.
  static bool has_gap(const model::Origin& r, Side side) noexcept {
    return r.connection.lost[static_cast<std::size_t>(side)];
  }

  void on_request(const model::Requested& r) {
    if (r.at.time_ns - r.exchange.first.time_ns >= least_time && r.exchange.whole && !has_gap(r, Side::client))
      add(requests, r, r.exchange.first, "");
  }

  void on_response(const model::Responded& r) {
    if (r.at.time_ns - r.first.time_ns < least_time || r.exchange == nullptr) return;
    if (has_gap(r, Side::server)) return;
    const auto split = model::split_time(r.connection, *r.exchange, {r.first.time_ns, seen_.at.time_ns, r.overdue_ns});
    add(responses, r, r.first, format_text("The last {} spent {}.", name_or_key(r.api_key), split.text()));
  }

  void add(const SignalType<Transfers>& signal, const model::Origin& r, const Stamp& first, const std::string& split) {
    const std::int64_t time_ns = seen_.at.time_ns - first.time_ns;
    if (r.client == nullptr || r.server == nullptr || time_ns < least_time) return;
    auto e = log_.extend(signal, about(*r.client, r.server, r.server->route()), first, seen_.at);
    ++e.messages;
    e.total_ns = saturated_sum(e.total_ns, time_ns);
    e.longest_ns.raise(time_ns, first);
    e.last_split = split;
  }
};

void list(Facts& facts, Lines& lines) {
  for (const auto* signal : {&requests, &responses}) {
    for (const auto& rows : bursts_by(facts.rows(*signal), longest_pause, by_time)) {
      const auto all = joined(rows);
      const Participants who(facts, rows);
      std::string sender = who.clients_text(), receiver = who.servers_text();
      if (signal == &responses) std::swap(sender, receiver);
      Line& line = lines.add(who, largest(rows, &Transfers::total_ns).total_ns >= failing_time,
                             format_text("{} from {} to {} took {}{} from the first byte until TCP had all.",
                                         plural(all.messages, signal == &requests ? "request" : "response"), sender,
                                         receiver, all.messages > 1 ? "up to " : "", time_text(all.longest_ns)),
                             "The first of these messages begins.");
      if (!all.last_split.empty()) line.evidence.push_back({all.last, all.last_split});
    }
  }
}

Definition define() {
  return {format_text(
              "A request or a response takes {} from its first byte until TCP has all bytes up to its last. It does not"
              " count once the capture lacks bytes of that direction. Those of one direction that are at most {} apart "
              "are one line.",
              threshold_text(least_time), threshold_text(longest_pause)),
          format_text("{} in all between one client and one address.", threshold_text(failing_time))};
}

}  // namespace

const TrackerType tracker{start<Watcher>};
const Kind kind{
    "slow-transfer",
    Basis::timing,
    list,
    define,
    {{{"The TCP window is too small for the distance.",
       "One window arrives in each round trip. Check receive.buffer.bytes and socket.receive.buffer.bytes."},
      {"The receiver reads slowly.",
       "Its TCP window is zero at times. For a response, the broker's ResponseSendTimeMs shows the time."},
      {"The link is slow or loses packets.", "All connections over it have the same rate, or TCP retransmits."}}}};

}  // namespace kparse::analysis::incidents::slow_transfer
