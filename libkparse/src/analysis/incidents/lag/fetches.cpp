// SPDX-License-Identifier: MIT
// Measures consumers and followers by their fetches: their backlog, and whether they get the same records again, or
// none.
#include "analysis/incidents/lag/backlog.h"
#include "analysis/incidents/lag/reader.h"
#include "analysis/incidents/tracker.h"
#include "model/cluster/replicas.h"
#include "model/consumers/readers.h"
#include "model/core/sweeps.h"
#include "model/network/tcp.h"

namespace kparse::analysis::incidents {
namespace readers {
namespace {

/// Unless the consumer paused, older timestamps more likely belong to copied or replayed records.
constexpr std::int64_t oldest_unconfirmed = 60 * second;
constexpr std::uint64_t least_empty_responses = 5;  ///< Fewer may span that time only because of long polls.

Subject subject_of(const model::Reader& reader) {
  return {.server = reader.server->address,
          .client_id = reader.client->id,
          .host = reader.client->host,
          .topic = reader.partition->topic->kept(),
          .number = reader.partition->number};
}

bool is_known(const model::Reader& reader) { return reader.client != nullptr && reader.server != nullptr; }

/// Finds the readers whose client has since read their partition from another server.
class Moves {
 public:
  explicit Moves(model::Readers& readers) noexcept : readers_(readers) {}

  [[nodiscard]] bool has_moved(const model::Reader& reader) {
    const auto [clients, added] = partitions_.try_emplace(reader.partition);
    if (added)
      readers_.each_of(*reader.partition,
                       [&all = clients->second](const model::Reader& other) { all[other.client].add(other); });
    const Newest& newest = clients->second[reader.client];
    const model::Reader* const other =
        newest.first != nullptr && newest.first->server != reader.server ? newest.first : newest.elsewhere;
    return other != nullptr && other->seen_ns - reader.seen_ns > least_wait;
  }

 private:
  /// Of a client's readers of one partition, the newest, and the newest at another server than that.
  struct Newest {
    const model::Reader *first = nullptr, *elsewhere = nullptr;

    void add(const model::Reader& reader) noexcept {
      const bool other_server = first != nullptr && first->server != reader.server;
      if (first == nullptr || reader.seen_ns > first->seen_ns) {
        if (other_server) elsewhere = first;
        first = &reader;
      } else if (other_server && (elsewhere == nullptr || reader.seen_ns > elsewhere->seen_ns)) {
        elsewhere = &reader;
      }
    }
  };

  model::Readers& readers_;
  std::map<const model::Partition*, std::map<const Client*, Newest>> partitions_;
};

class FetchWatcher final : public Tracker {
 public:
  FetchWatcher(Model& model, Log& log) : Tracker(model, log) {
    model.add_limit("clients that are behind at a server", quota_);
    model.listen<&FetchWatcher::on_served, &FetchWatcher::on_missed>(this);
  }

  // Count the fetchers again, since those of an expired client have gone with it.
  void expire(std::int64_t /*before_ns*/) override {
    quota_.give_back(quota_.limit());
    fetchers_.each([this](const Client& /*client*/, const Fetchers& fetchers) { (void)quota_.take(fetchers.size()); });
  }

  void add_unfinished(Log& copy) const override {
    std::map<const Fetcher*, std::vector<std::pair<const model::Reader*, const State*>>> places;
    states_.each(
        [&](const model::Reader& reader, const State& state) { places[state.fetcher].emplace_back(&reader, &state); });
    Moves moves(model_.part<model::Readers>());
    fetchers_.each([&](const Client& client, const Fetchers& fetchers) {
      for (const auto& [key, fetcher] : fetchers) {
        Backlog backlog = fetcher.backlog;
        std::int64_t age_ns = 0;
        const std::int64_t* const missed_ns = missed_ns_.find(client);
        bool outdated = false;
        for (const auto& [reader, state] : places[&fetcher]) {
          const Place& place = state->place;
          if (place.counted == 0 || moves.has_moved(*reader)) continue;
          backlog.include(place);
          outdated = outdated || state->cut || (missed_ns != nullptr && *missed_ns >= place.seen.time_ns);
          if (place.counted > 0) age_ns = std::max(age_ns, state->age_ns);
          // A fetch session omits unchanged partitions, so a follower's standstill lasts until its last response.
          const Stamp& until = reader->follower && reader->session == fetcher.session ? fetcher.served : place.seen;
          backlog.add_standstill(copy, place, {until, place.position, place.end, *reader->partition, &client},
                                 {.open = true});
        }
        backlog.finish(copy, outdated);
        if (fetcher.repeated == 0 && age_ns == 0) continue;
        auto e = copy.extend(delivered, about(client, fetcher.server, key.second), fetcher.served, fetcher.served);
        e.sent_again = static_cast<std::uint64_t>(fetcher.repeated);
        e.age_ns.raise(age_ns, fetcher.served);
      }
    });
  }

 private:
  /// A client at one server.
  struct Fetcher {
    model::Ref<Server> server;
    Backlog backlog;
    std::int64_t repeated = 0;
    Stamp served = {};
    std::uint64_t session = 0;
  };
  using Fetchers = std::map<std::pair<std::uint32_t, std::int32_t>, Fetcher>;  ///< By server and replica id.
  struct State {
    Fetcher* fetcher = nullptr;
    Place place;
    std::int64_t age_ns = 0;
    bool cut = false;  ///< The newest response lacks bytes.
  };
  struct Returns {
    std::int64_t offset = -1;
    Stamp first;
    std::uint64_t count = 0;
  };

  [[nodiscard]] bool is_cut(const model::ReaderServed& r) const noexcept {
    return !seen_.whole && r.connection.lost[static_cast<std::size_t>(Side::server)];
  }

  void on_served(const model::ReaderServed& r) {
    const model::Reader& reader = r.reader;
    if (reader.end < 0 || !is_known(reader) || r.connection.purpose == Purpose::controller) return;
    // A response that lacks bytes does not show how far it gets the reader. Its request shows that of the one before.
    const bool cut = is_cut(r);
    const Backlog::Sample sample{r.at, cut ? r.position : r.next, cut ? r.previous_end : reader.end, *reader.partition,
                                 reader.client};
    if (sample.end < 0) return;
    const bool at_end = sample.end - sample.position < least_lag;
    if (at_end && !cut && !reader.follower && r.repeated == 0 && (r.pause_ns < 0 || r.pause_ns >= late_read))
      add_wait(r);
    const std::pair key(reader.server->index, r.connection.replica_id);
    // Readers that keep up need no state.
    if (at_end && r.repeated == 0) {
      const Fetchers* const known = fetchers_.find(*reader.client);
      if (known == nullptr || !known->contains(key)) return;
    }
    Fetchers& fetchers = fetchers_[*reader.client];
    auto found = fetchers.find(key);
    if (found == fetchers.end()) {
      if (!replicas_.admit(*reader.client, key.second) || !quota_.take()) return;
      const Subject owner{.server = reader.server->address, .number = key.second};
      found = fetchers.emplace(key, Fetcher{reader.server, {by_fetches, owner}}).first;
    }
    Fetcher& fetcher = found->second;
    fetcher.served = r.at;
    fetcher.session = reader.session;
    fetcher.repeated = saturated_sum(fetcher.repeated, r.repeated);
    if (r.rewound && !reader.follower) add_return(r);
    if (!at_end || states_.find(reader) != nullptr) add_sample(r, sample, fetcher);
  }

  /// The timestamp is that of the response's first batch. The records that remain are younger, at an even rate.
  static std::int64_t age_of_rest(const model::ReaderServed& r, const Backlog::Sample& sample) noexcept {
    const auto rest = static_cast<double>(saturated_difference(sample.end, sample.position)),
               all = static_cast<double>(saturated_difference(sample.end, r.position));
    const std::int64_t age_ns = age_at(r.at, r.timestamp);
    return rest < all
               ? static_cast<std::int64_t>(static_cast<double>(age_ns) * std::max(rest, 0.0) / std::max(all, 1.0))
               : age_ns;
  }

  void add_sample(const model::ReaderServed& r, const Backlog::Sample& sample, Fetcher& fetcher) {
    State& state = states_[r.reader];
    if (state.fetcher == nullptr) {
      state.fetcher = &fetcher;
      // The reader had kept up until now, so start from a lag of 0.
      if (r.previous_end >= 0)
        state.place = {.position = r.previous_end, .end = r.previous_end, .still_since = r.at, .seen = r.at};
    }
    // The reader's position moved back. Restart the measurement, so that the jump does not count as new lag.
    if (r.repeated == 0 && r.position <= state.place.position - least_lag) state.place.position = -1;
    if (r.timestamp > 0 && r.repeated == 0) state.age_ns = age_of_rest(r, sample);
    state.fetcher->backlog.add(log_, state.place, sample);
    state.cut = is_cut(r);
    // A consumer has no standstill here, since other partitions may fill its responses. See StarvationWatcher.
    if (!r.reader.follower) state.place.still_since = r.at;
  }

  void add_wait(const model::ReaderServed& r) {
    const std::int64_t age_ns = age_at(r.at, r.timestamp);
    const std::int64_t wait_ns = r.pause_ns >= 0                ? std::min(r.pause_ns, age_ns)
                                 : age_ns <= oldest_unconfirmed ? age_ns
                                                                : 0;
    // Whoever begins to read a log gets records as old as the log.
    if (r.pause_ns < 0 && r.position <= std::max<std::int64_t>(r.result.log_start_offset, 0)) return;
    if (wait_ns < late_read || r.next - r.position < least_lag) return;
    add_late_read(log_, about(*r.reader.client), r.at, wait_ns);
  }

  void add_return(const model::ReaderServed& r) {
    Returns& returns = returns_[r.reader];
    if (returns.offset != r.position) returns = {r.position, r.at};
    if (++returns.count == 1) return;
    auto e = log_.extend(returning, subject_of(r.reader), returns.first, r.at);
    e.times = returns.count;
    e.offset = returns.offset;
    e.waiting_records.raise(r.reader.end - r.position, r.at);
  }

  void on_missed(const model::BytesMissed& r) {
    if (r.client != nullptr && r.connection.fetched) missed_ns_[*r.client] = r.at.time_ns;
  }

  model::Replicas& replicas_ = model_.part<model::Replicas>();
  Quota quota_{model_.budget().rows(Signal::max_tracks)};
  model::Slot<Client, Fetchers> fetchers_{model_};
  model::Slot<Client, std::int64_t> missed_ns_{model_};
  model::Slot<model::Reader, State> states_{model_};
  model::Slot<model::Reader, Returns> returns_{model_};
};

/// Finds consumers that get nothing while records wait. Only producers show the log beyond the high watermark.
class StarvationWatcher final : public Tracker {
 public:
  StarvationWatcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&StarvationWatcher::on_served, &StarvationWatcher::on_end_moved>(this);
  }

 private:
  struct Wait {
    std::int64_t offset = -1;
    Stamp since;
    std::uint64_t checks = 0;
  };
  struct Checked {
    std::int64_t time_ns = 0;
    model::Sweeps::Debt debt = 0;
  };

  void on_served(const model::ReaderServed& r) {
    if (r.result.record_bytes == 0 && r.next < r.reader.partition->end.offset)
      check(r.reader, {r.at, !seen_.outcome.has_records && seen_.outcome.throttle_ms == 0});
  }

  // Check on writes too, since a fetch session omits the partition while its high watermark stands still.
  void on_end_moved(const model::EndMoved& moved) {
    const std::int64_t watermark = moved.partition.high_watermark.offset, now_ns = seen_.now.time_ns;
    if (watermark < 0 || now_ns - moved.partition.high_watermark.at.time_ns < step_time) return;
    Checked& checked = checked_[moved.partition];
    if (now_ns - checked.time_ns < step_time) return;
    checked.time_ns = now_ns;
    sweeps_.run(checked.debt, [&] {
      std::size_t visited = 0;
      readers_.each_of(moved.partition, [&](const model::Reader& reader) {
        ++visited;
        if (const auto last = readers_.confirmation_of(reader)) check(reader, *last);
      });
      return visited;
    });
  }

  void check(const model::Reader& reader, const model::Readers::Confirmation& last) {
    const bool unreplicated = reader.next == reader.partition->high_watermark.offset;
    const bool withheld = unreplicated || reader.next == reader.end;
    const std::int64_t end = withheld ? reader.partition->end.offset : reader.end;
    if (end <= reader.next || reader.follower || !is_known(reader)) return;
    // Readable records count only if the whole response was empty and not throttled: other partitions may fill it.
    if (!withheld && !last.empty) return;
    Wait& wait = waits_[reader];
    if (wait.offset != reader.next) wait = {reader.next, seen_.now};
    const Stamp& until = last.at;
    if (++wait.checks < least_empty_responses || until.time_ns - wait.since.time_ns < least_starvation) return;
    auto e = log_.extend(starving, subject_of(reader), wait.since, until);
    ++e.checks;
    e.offset = reader.next;
    // A follower responds with its own high watermark (KIP-392).
    e.reason = unreplicated  ? Starvation::unreplicated
               : !withheld   ? Starvation::unknown
               : reader.held ? Starvation::uncommitted
                             : Starvation::stale_replica;
    e.waiting_records.raise(end - reader.next, until);
  }

  model::Readers& readers_ = model_.part<model::Readers>();
  model::Slot<model::Reader, Wait> waits_{model_};
  model::Slot<model::Partition, Checked> checked_{model_};
  model::Sweeps sweeps_{model_, "readers that wait for one partition"};
};

}  // namespace
}  // namespace readers

const TrackerType lagging_readers::tracker{start<readers::FetchWatcher>};
const TrackerType starved_readers::tracker{start<readers::StarvationWatcher>, Scope::server, {readers::starving.name}};

}  // namespace kparse::analysis::incidents
