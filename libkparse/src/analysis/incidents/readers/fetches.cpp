// SPDX-License-Identifier: MIT
// Measures consumers and followers by their fetches.
#include <map>

#include "analysis/incidents/detector.h"
#include "analysis/incidents/readers/backlog.h"
#include "analysis/incidents/readers/reader.h"
#include "kparse/saturate.h"
#include "model/readers.h"
#include "model/replicas.h"
#include "model/sweeps.h"
#include "model/tcp.h"

namespace kparse::analysis::incidents {
namespace readers {
namespace {

/// Without a pause to confirm it, a greater age is more likely that of copied or replayed records.
constexpr std::int64_t oldest_unconfirmed = 60 * second;
/// A broker may send nothing for a while as it loads a segment, or as a follower falls out of sync.
constexpr std::int64_t least_starvation = 10 * second;
constexpr std::uint64_t least_empty_responses = 5;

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
    model.listen(this, &FetchWatcher::on_served, &FetchWatcher::on_window);
  }

  // The fetchers of an expired client have gone with it.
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
        for (const auto& [reader, state] : places[&fetcher]) {
          const Place& place = state->place;
          if (place.counted == 0 || moves.has_moved(*reader)) continue;
          backlog.include(place);
          if (place.counted > 0) age_ns = std::max(age_ns, state->age_ns);
          // A session leaves out a partition for which nothing has changed.
          const Stamp& until = reader->follower && reader->session == fetcher.session ? fetcher.served : place.seen;
          if (Episode* const e =
                  backlog.add_standstill(copy, place, {until, place.position, place.end, *reader->partition, &client}))
            e->open = true;
        }
        backlog.finish(copy);
        if (fetcher.repeated == 0 && age_ns == 0) continue;
        Episode& e = copy.extend(
            delivered,
            {.server = fetcher.server->address, .client_id = client.id, .host = client.host, .number = key.second},
            fetcher.served, fetcher.served);
        e.count = static_cast<std::uint64_t>(fetcher.repeated);
        raise_peak(e, age_ns, fetcher.served);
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
  };
  struct Returns {
    std::int64_t offset = -1;
    Stamp first;
    std::uint64_t count = 0;
  };

  void on_served(const model::ReaderServed& r) {
    const model::Reader& reader = r.reader;
    if (reader.end < 0 || !is_known(reader) || r.connection.purpose == Purpose::controller) return;
    const bool at_end = reader.end - r.next < least_lag;
    if (at_end && !reader.follower && (r.pause_ns < 0 || r.pause_ns >= least_wait / 2)) add_wait(r);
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
    if (!at_end || states_.find(reader) != nullptr) add_sample(r, fetcher);
  }

  void add_sample(const model::ReaderServed& r, Fetcher& fetcher) {
    State& state = states_[r.reader];
    if (state.fetcher == nullptr) {
      state.fetcher = &fetcher;
      // It had kept up, so all of this lag is new.
      if (r.previous_end >= 0)
        state.place = {.position = r.previous_end, .end = r.previous_end, .still_since = r.at, .seen = r.at};
    }
    // It was further back than the capture could show, or has sought there. That is no growth.
    if (r.repeated == 0 && r.position <= state.place.position - least_lag) state.place.position = -1;
    if (r.timestamp > 0) state.age_ns = age_of(r);
    state.fetcher->backlog.add(log_, state.place, {r.at, r.next, r.reader.end, *r.reader.partition, r.reader.client});
    // A consumer's response may be full of other partitions. StarvationWatcher has the other case.
    if (!r.reader.follower) state.place.still_since = r.at;
  }

  static std::int64_t age_of(const model::ReaderServed& r) {
    const std::int64_t now_ms = r.at.time_ns / millisecond;
    return r.timestamp > 0 && r.timestamp < now_ms ? (now_ms - r.timestamp) * millisecond : 0;
  }

  void add_wait(const model::ReaderServed& r) {
    const std::int64_t age_ns = age_of(r);
    const std::int64_t wait_ns = r.pause_ns >= 0                ? std::min(r.pause_ns, age_ns)
                                 : age_ns <= oldest_unconfirmed ? age_ns
                                                                : 0;
    if (wait_ns < least_wait / 2 || r.next - r.position < least_lag) return;
    const Slot slot = log_.slot(late_reads, {.client_id = r.reader.client->id, .host = r.reader.client->host});
    const bool same_round = slot && !slot.track->episodes.empty() &&
                            slot.track->episodes.back().total / step_time == r.at.time_ns / step_time;
    Episode& e = same_round ? slot.track->episodes.back() : log_.begin(slot, r.at, r.at);
    e.total = r.at.time_ns;
    raise_peak(e, wait_ns, r.at);
  }

  void add_return(const model::ReaderServed& r) {
    Returns& returns = returns_[r.reader];
    if (returns.offset != r.position) returns = {r.position, r.at};
    if (++returns.count == 1) return;
    Episode& e = log_.extend(returning, subject_of(r.reader), returns.first, r.at);
    e.count = returns.count;
    e.total = static_cast<std::int64_t>(e.count);
    e.value = returns.offset;
    e.note = r.named ? "" : "session";
  }

  void on_window(const model::WindowChanged& r) {
    if (r.closed || r.side != Side::client || r.client == nullptr || !r.connection.fetched) return;
    Stamp since = r.at;
    since.time_ns = std::min(r.connection.flow(Side::client).troubles->window_closed_ns, r.at.time_ns);
    Episode& e = log_.extend(not_reading, {.client_id = r.client->id, .host = r.client->host}, since, r.at);
    ++e.count;
    e.total = saturated_sum(e.total, r.at.time_ns - since.time_ns);
  }

  model::Replicas& replicas_ = model_.part<model::Replicas>();
  Quota quota_{model_.budget().rows(Signal::max_tracks)};
  model::Slot<Client, Fetchers> fetchers_{model_};
  model::Slot<model::Reader, State> states_{model_};
  model::Slot<model::Reader, Returns> returns_{model_};
};

/// It needs the producers' connections too, since only they show the log beyond the high watermark.
class StarvationWatcher final : public Tracker {
 public:
  StarvationWatcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen(this, &StarvationWatcher::on_served, &StarvationWatcher::on_end_moved);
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

  // A session leaves the partition out of its responses while the high watermark stands still.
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
    // Other partitions may have filled the responses, and a throttled one is empty.
    if (!withheld && !last.empty) return;
    Wait& wait = waits_[reader];
    if (wait.offset != reader.next) wait = {reader.next, seen_.now};
    const Stamp& until = last.at;
    if (++wait.checks < least_empty_responses || until.time_ns - wait.since.time_ns < least_starvation) return;
    Episode& e = log_.extend(starving, subject_of(reader), wait.since, until);
    e.total = static_cast<std::int64_t>(++e.count);
    e.value = reader.next;
    e.note = unreplicated ? "unreplicated" : withheld ? "uncommitted" : "";
    raise_peak(e, end - reader.next, until);
  }

  model::Readers& readers_ = model_.part<model::Readers>();
  model::Slot<model::Reader, Wait> waits_{model_};
  model::Slot<model::Partition, Checked> checked_{model_};
  model::Sweeps sweeps_{model_, "readers that wait for one partition"};
};

}  // namespace
}  // namespace readers

const Detector lagging_readers{start<readers::FetchWatcher>, readers::judge, Fault::lag};
const Detector starved_readers{
    start<readers::StarvationWatcher>, nullptr, Fault::none, Detector::Scope::server, {readers::starving.name}};

}  // namespace kparse::analysis::incidents
