// SPDX-License-Identifier: MIT
#include "analysis/incidents/lines.h"
#include "analysis/incidents/share.h"
#include "model/network/estimates.h"
#include "model/network/proxy_notes.h"
#include "model/network/time_split.h"

namespace kparse::analysis::incidents::slow_responses {
namespace {

constexpr std::int64_t longest_pause = 6 * second;
constexpr int least_responses = 6;
constexpr std::int64_t least_time = 8 * second;  ///< A flush or a leader election is over sooner.
constexpr double least_percent = 25;             ///< Fewer are the tail.
constexpr double failing_percent = 50;
constexpr const char* encrypted = "encrypted";  ///< In place of an API.

/// Subject: server, client_id, host, the API as name, and Server::route() as number.
struct Responses : Share {
  static constexpr bool numbered_by_route = true;
};
/// A healthy broker needs a few milliseconds.
constexpr Levels<Responses> levels{{"slow-responses-100ms", longest_pause, 100},
                                   {"slow-responses-200ms", longest_pause, 100},
                                   100 * millisecond,
                                   200 * millisecond};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_response>(this);
    model.part<model::Estimates>().listen<&Watcher::on_response>(this);
  }

 private:
  /// By Server::index and API.
  using Counters = std::map<std::pair<std::uint32_t, std::int16_t>, LevelCounter<Responses>>;

  void on_response(const model::Responded& r) {
    const Exchange* const request = r.exchange;
    if (r.client == nullptr || (r.overdue_ns < levels.line_ns && counters_.find(*r.client) == nullptr)) return;
    if (request == nullptr || r.server == nullptr || !r.timed || request->needs == Needs::other) return;
    if (request->purpose != Purpose::application || r.connection.client_stopped_reading(request->sent_ns)) return;
    const std::int64_t time_ns =
        model::broker_time_ns(r.connection, *request, {r.first.time_ns, r.at.time_ns, r.overdue_ns}) -
        notes_.of_packet(r.first).delay_ns;
    Counters& counters = counters_[*r.client];
    const std::pair key(r.server->index, request->api_key);
    if (time_ns < levels.line_ns && !counters.contains(key)) return;
    const auto subject = [&] {
      Subject about_api = about(*r.client, r.server, r.server->route());
      about_api.name = request->estimated ? encrypted : name_or_key(request->api_key);
      return about_api;
    };
    counters[key].add(log_, levels, subject, r.at, time_ns, nullptr);
  }

  const model::ProxyNotes& notes_ = model_.part<model::ProxyNotes>();
  model::Slot<Client, Counters> counters_{model_};
};

void list(Facts& facts, Lines& lines) {
  const auto lasts = [](const Row<Responses>& row) {
    return row.hits >= least_responses && length_ns(row) >= least_time && row.reaches(least_percent);
  };
  const auto add = [&](const RowList<Responses>& rows, bool failure, std::int64_t least_ns) {
    const auto all = joined(rows);
    const Participants who(facts, rows);
    Line& line = lines.add(who, failure,
                           format_text("{} ({}) from {} to {} took {} or more, up to {}.", hits_text(rows, "response"),
                                       apis_text(distinct(rows, &Subject::name)), who.servers_text(),
                                       who.clients_text(), threshold_text(least_ns), time_text(all.longest_ns)),
                           "The first slow response.");
    line.evidence.push_back({all.longest_ns.at, "The slowest."});
  };
  const auto fails = [&](const Row<Responses>& row) { return lasts(row) && row.reaches(failing_percent); };
  // Lines that are no failures are folded further, so that they leave room on the screen.
  const auto key = [](const AnyRow& row, bool failure) { return failure ? row.subject->server : ""; };
  list_levels(facts, levels, lasts, fails, key, add);
}

Definition define() {
  return {format_text(
              "Of one client's requests of one API to one address, {} over {} take {} or more, at most {} apart, and "
              "they are {} % of all. The time runs until the first byte of the response. It excludes the wait that the "
              "request allows, its time behind earlier requests, retransmissions, and the round trip to a distant "
              "broker. Only the APIs for writes, fetches, offsets, heartbeats, transactions and lookups count, and "
              "under TLS without keys the estimated writes. A line runs from the first slow response to the last. Those"
              " that overlap are one line, but failures only if they have one address.",
              least_responses, threshold_text(least_time), threshold_text(levels.line_ns),
              threshold_text(longest_pause), least_percent),
          format_text("The same with {} and {} %. It replaces the line for the lower threshold.",
                      threshold_text(levels.failure_ns), failing_percent)};
}

}  // namespace

const TrackerType tracker{start<Watcher>};
const Kind kind{
    "slow-responses",
    Basis::timing,
    list,
    define,
    {{{"Followers are slow to replicate.", "Only writes with acks=all and commits are slow, and RemoteTimeMs is high."},
      {"The disk is slow.", "LocalTimeMs is high."},
      {"The broker is overloaded.", "All APIs are slow, and RequestQueueTimeMs is high."}}}};

}  // namespace kparse::analysis::incidents::slow_responses
