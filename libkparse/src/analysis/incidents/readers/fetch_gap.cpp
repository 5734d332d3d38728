// SPDX-License-Identifier: MIT
#include "analysis/incidents/lines.h"
#include "kparse/api_key.h"
#include "model/consumers/offsets.h"
#include "model/network/estimates.h"
#include "model/network/tcp.h"

namespace kparse::analysis::incidents::fetch_gap {
namespace {

constexpr std::int64_t least_time = 5 * second;     ///< A consumer works through one poll sooner.
constexpr std::int64_t failing_time = 15 * second;  ///< A rebalance is over sooner.

constexpr std::int64_t least_reading = 3 * second;  ///< A client that only loads a table is done sooner.

/// Subject: client_id, host, and the broker id of a follower as number.
struct Gap {
  std::int64_t length_ns = 0;
  bool estimated = false;
  bool is_stuck = false;  ///< See the definition of a failure.

  void map(auto as) { as.length(length_ns).newest(is_stuck).label(estimated, {"", "estimated"}); }
};
constexpr SignalType<Gap> gaps{"fetch-gap", 0, failing_time};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_request, &Watcher::on_response, &Watcher::on_no_response, &Watcher::on_missed,
                 &Watcher::on_side_closed, &Watcher::on_fetched, &Watcher::on_committed, &Watcher::on_group_response>(
        this);
    model.part<model::Estimates>()
        .listen<&Watcher::on_request, &Watcher::on_response, &Watcher::on_no_response, &Watcher::on_missed>(this);
  }

  void add_unfinished(Log& copy) const override {
    if (seen_.defects.filtered.fins) return;  // The client may have closed its connection.
    fetchers_.each([&](const Client& client, const Fetcher& fetcher) { add(copy, client, fetcher, seen_.now, true); });
  }

 private:
  struct Fetcher {
    std::int64_t open = 0;  ///< Its connections with a fetch that has no response.
    Stamp since;            ///< The response that has left none open.
    std::uint64_t connection = 0;
    std::int64_t first_records_ns = model::never_ns, records_ns = model::never_ns;
    std::int64_t progress_ns = model::never_ns;  ///< Of its newest higher commit or acknowledgement.
    std::int64_t assigned_ns = model::never_ns;  ///< Of its newest assignment, until least_time into the gap.
    bool estimated = false;
    bool redirected = false;  ///< By the current response.
    std::int32_t replica = -1;
  };

  Fetcher* of(const model::Origin& r, const Exchange* request) {
    const bool fetches =
        request != nullptr && (request->api_key == api_key::fetch || request->api_key == api_key::share_fetch);
    return fetches && r.client != nullptr ? &fetchers_[*r.client] : nullptr;
  }

  void on_request(const model::Requested& r) {
    Fetcher* const fetcher = of(r, &r.exchange);
    if (fetcher == nullptr) return;
    add(log_, *r.client, *fetcher, r.exchange.first, false);
    fetcher->since = {};
    fetcher->open += std::exchange(newest_open_[r.connection], r.exchange.serial + 1) == 0 ? 1 : 0;
  }

  // Only the newest fetch of a connection counts, because the capture may lack the responses to earlier ones.
  // Estimates have one response for all requests since the last one.
  void close(Fetcher& fetcher, const model::Connection& c, const Exchange& request) {
    std::uint64_t& newest = newest_open_[c];
    if (newest == 0 || (!request.estimated && newest != request.serial + 1)) return;
    newest = 0;
    fetcher.open = std::max<std::int64_t>(fetcher.open - 1, 0);
  }

  void on_fetched(const model::Fetched& f) {
    if (f.client == nullptr) return;
    if (f.result.preferred_read_replica >= 0) fetchers_[*f.client].redirected = true;
    got_records_ = got_records_ || f.result.record_bytes > 0;
  }

  void on_committed(const model::Committed& c) {
    if (c.consumer != nullptr && c.commit.answered && c.commit.error == 0 && c.commit.offset != c.previous)
      fetchers_[*c.consumer].progress_ns = c.at.time_ns;
  }

  void on_group_response(const model::GroupResponse& r) {
    if (r.client == nullptr || !r.answer.assignment_told) return;
    Fetcher& fetcher = fetchers_[*r.client];
    if (fetcher.since.packet == 0 || r.at.time_ns - fetcher.since.time_ns < least_time)
      fetcher.assigned_ns = r.at.time_ns;
  }

  void on_response(const model::Responded& r) {
    const bool has_records = std::exchange(got_records_, false) || r.has_records;
    if (r.api_key == api_key::share_acknowledge && r.client != nullptr) fetchers_[*r.client].progress_ns = r.at.time_ns;
    Fetcher* const fetcher = of(r, r.exchange);
    if (fetcher == nullptr) return;
    if (has_records) fetcher->records_ns = r.at.time_ns;
    if (has_records && fetcher->first_records_ns == model::never_ns) fetcher->first_records_ns = r.at.time_ns;
    close(*fetcher, r.connection, *r.exchange);
    const bool is_sent_away = std::exchange(fetcher->redirected, false) || r.error != 0 || r.throttle_ms > 0;
    if (fetcher->open > 0 || is_sent_away || r.connection.is_ended()) return;
    fetcher->since = r.at;
    fetcher->connection = r.connection.number;
    fetcher->replica = r.connection.replica_id;
    fetcher->estimated = r.exchange->estimated;
  }

  void on_no_response(const model::NoResponse& r) {
    if (Fetcher* const fetcher = of(r, &r.exchange)) close(*fetcher, r.connection, r.exchange);
  }

  void on_missed(const model::BytesMissed& r) {
    if (newest_open_.find(r.connection) == nullptr) return;  // Lost heartbeats hide no fetch.
    if (Fetcher* const fetcher = r.client != nullptr && !r.gap.cut ? fetchers_.find(*r.client) : nullptr)
      fetcher->since = {};
  }

  void on_side_closed(const model::SideClosed& r) {
    Fetcher* const fetcher = r.client != nullptr ? fetchers_.find(*r.client) : nullptr;
    if (fetcher == nullptr || fetcher->connection != r.connection.number) return;
    add(log_, *r.client, *fetcher, r.at, false);
    fetcher->since = {};
  }

  static void add(Log& log, const Client& client, const Fetcher& fetcher, const Stamp& until, bool open) {
    if (fetcher.since.packet == 0 || until.time_ns - fetcher.since.time_ns < least_time) return;
    auto e = log.begin(log.track(gaps, about(client, nullptr, fetcher.replica)), fetcher.since, until);
    e.length_ns = until.time_ns - fetcher.since.time_ns;
    const std::int64_t since_ns = fetcher.since.time_ns;
    const bool was_reading =
        since_ns - fetcher.records_ns < least_time && fetcher.records_ns - fetcher.first_records_ns >= least_reading;
    const bool was_reassigned = since_ns - fetcher.assigned_ns < least_time;
    e.is_stuck =
        was_reading && !was_reassigned && until.time_ns - std::max(since_ns, fetcher.progress_ns) >= failing_time;
    e.estimated = fetcher.estimated;
    e.open = open;
  }

  model::Slot<Client, Fetcher> fetchers_{model_};
  model::PerConnection<std::uint64_t> newest_open_{model_};  ///< One more than its serial, or 0.
  bool got_records_ = false;  ///< In the current response. Saved events lack Outcome::has_records.
};

void list(Facts& facts, Lines& lines) {
  // A truncated message may hide a commit or an assignment.
  const auto is_failure = [is_cut = facts.cuts_packets()](const Gap& gap) {
    return gap.is_stuck && gap.length_ns >= failing_time && !is_cut;
  };
  const auto key = [&](const Row<Gap>& row) {
    const std::string group = facts.group_of(*row.subject);
    return std::tuple(is_failure(row), row.subject->number, group, group.empty() ? row.subject->host : "");
  };
  const auto lasts = [](const Gap& row) { return row.length_ns >= least_time; };
  for (const auto& rows : bursts_by(facts.rows(gaps, lasts), failing_time, key)) {
    const auto& longest = largest(rows, &Gap::length_ns);
    Participants who(facts, rows);
    const std::int32_t follower = longest.subject->number;
    std::string name = who.clients_text();
    if (const std::string group = facts.group_of(*longest.subject); !group.empty()) {
      who.groups.insert(group);
      name += " in " + who.groups_text();
    }
    if (follower >= 0) name += format_text(" (replica {})", follower);
    Line& line = lines.add(
        who, is_failure(longest),
        format_text("{} Fetch of {} was open here for {}.",
                    longest.estimated ? "By the sizes and times of its TLS records, no" : "No", name,
                    rows.size() == 1 ? time_text(longest.length_ns)
                                     : format_text("up to {}, {} times", time_text(longest.length_ns), rows.size())),
        "The last Fetch response before it.");
    if (follower >= 0) line.subject.broker = follower;
  }
}

Definition define() {
  return {
      format_text("After a Fetch or ShareFetch response without an error, a throttle time or a preferred replica, its "
                  "client has no such request open at any captured address for {}, while that connection stays open. A "
                  "client is a client id on a host, and may be a follower. Under TLS without keys, fetches are "
                  "estimated. The gaps of one group or host that are at most "
                  "{} apart are one line.",
                  threshold_text(least_time), threshold_text(failing_time)),
      format_text(
          "{} of it pass without a new commit or acknowledgement. The client must have got records for {}, the last"
          " within {} of the gap, and no new assignment within {} of its start. Never if the snapshot length has "
          "truncated packets.",
          threshold_text(failing_time), threshold_text(least_reading), threshold_text(least_time),
          threshold_text(least_time))};
}

}  // namespace

const TrackerType tracker{start<Watcher>, Scope::server, {gaps.name}};
const Kind kind{"fetch-gap",
                Basis::timing,
                list,
                define,
                {{{"The application is busy or stuck between two polls.", "Its heartbeats go on. Take a thread dump."},
                  {"The process is frozen, or cannot reach the broker.", "Its heartbeats stop too."},
                  {"Its partitions are paused, or have moved to another member or broker.",
                   "A rebalance or a change of leader comes first. See kparse groups."}}}};

}  // namespace kparse::analysis::incidents::fetch_gap
