// SPDX-License-Identifier: MIT
#include "analysis/incidents/lines.h"
#include "kparse/api_key.h"

namespace kparse::analysis::incidents::repeated_requests {
namespace {

constexpr std::int64_t longest_pause = 2 * second;
constexpr std::int64_t rapid_fetch = 20 * millisecond;     ///< Consumers choose short waits, but rarely this short.
constexpr std::int64_t rapid_request = 200 * millisecond;  ///< No other API needs to be polled this often.
constexpr int start_responses = 20;  ///< A client that starts sends up to this many requests at once.
constexpr std::int64_t least_time = 10 * second;
constexpr int least_rate = 15;    ///< Each second. Retries with the default backoff of 100 ms are fewer.
constexpr int failing_rate = 50;  ///< A consumer that commits after each poll sends fewer.

/// Subject: host, and the API as name.
struct Repeats {
  std::uint64_t requests = 0;
  Names clients;

  void map(auto as) { as.ranked_counter(requests).names(clients); }
};
constexpr SignalType<Repeats> repeats{"repeated-requests", longest_pause, 1'000};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) { model.listen<&Watcher::on_response>(this); }

 private:
  struct State {
    std::int64_t previous_ns = 0;
    std::int16_t api_key = -1;  ///< That of `track`.
    TrackOf<Repeats> track;
  };

  static bool does_work(const model::Responded& r) noexcept {
    return r.has_records || r.api_key == api_key::produce || r.api_key == api_key::share_acknowledge ||
           r.exchange->transactional;
  }

  void on_response(const model::Responded& r) {
    if (r.exchange == nullptr || !r.decoded || does_work(r)) return;
    if (r.client == nullptr || r.connection.purpose != Purpose::application) return;
    State& state = states_[r.connection];
    const std::int64_t interval_ns = r.at.time_ns - std::exchange(state.previous_ns, r.at.time_ns);
    if (interval_ns >= (r.max_wait_ms >= 0 ? rapid_fetch : rapid_request) || r.connection.responses < start_responses)
      return;
    if (std::exchange(state.api_key, r.api_key) != r.api_key || !state.track)
      state.track = log_.track(repeats, {.host = r.client->host, .name = name_or_key(r.api_key)});
    auto e = log_.extend(state.track, r.at, r.at);
    ++e.requests;
    e.clients.add(r.client->name());
  }

  model::PerConnection<State> states_{model_};
};

double rate_of(const Row<Repeats>& row) { return static_cast<double>(row.requests) / row.length(); }

void list(Facts& facts, Lines& lines) {
  const auto lasts = [](const Row<Repeats>& row) { return length_ns(row) >= least_time && rate_of(row) >= least_rate; };
  for (const Row<Repeats>* row : facts.rows(repeats, lasts)) {
    const Participants who(facts, {row});
    lines.add(who, rate_of(*row) >= failing_rate,
              format_text(
                  "{} {} requests of {} on {} followed each other rapidly and moved no records: {:.0f} a second.",
                  human_count(row->requests), row->subject->name, who.clients_text(), who.hosts_text(), rate_of(*row)),
              "The first of these responses.");
  }
}

Definition define() {
  return {format_text(
              "A response without records comes within {} of the previous such response on its connection, or within {}"
              " for a fetch. Writes, acknowledgements, transactions and the first {} responses of a connection do not "
              "count. One host has {} of them a second for one API, over {} and at most {} apart.",
              threshold_text(rapid_request), threshold_text(rapid_fetch), start_responses, least_rate,
              threshold_text(least_time), threshold_text(longest_pause)),
          format_text("{} a second.", failing_rate)};
}

}  // namespace

const TrackerType tracker{start<Watcher>, Scope::server, {repeats.name}};
const Kind kind{
    "repeated-requests",
    Basis::statement,
    list,
    define,
    {{{"The application looks up metadata or offsets in a loop.",
       "The API is Metadata, ListOffsets or OffsetFetch, and the responses hardly change."},
      {"A consumer does not let the broker wait.", "The API is Fetch. Check fetch.max.wait.ms and fetch.min.bytes."},
      {"A consumer commits after each record.", "The API is OffsetCommit."}}}};

}  // namespace kparse::analysis::incidents::repeated_requests
