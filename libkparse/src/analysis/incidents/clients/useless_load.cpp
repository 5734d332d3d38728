// SPDX-License-Identifier: MIT
// request-storm: an application keeps opening connections that do little work, or rapidly repeats requests that do
// none. Work is a write, an acknowledgement or a fetch with records.
// A report on one shard does not look for it.
#include "analysis/common/phrases.h"
#include "analysis/incidents/detector.h"
#include "model/network/estimates.h"
#include "model/network/tcp.h"

namespace kparse::analysis::incidents::useless_load {
namespace {

constexpr std::int64_t window_ns = 2 * second;  ///< The next five thresholds count within such a window.
constexpr int least_opened = 6;                 ///< A client that starts opens a few connections,
constexpr int most_work_each = 3;               ///< and uses each of them for more requests than this.
constexpr int least_encrypted = 4;              ///< Encrypted connections count only if they are short.
constexpr int least_repeated = 30;              ///< Retries with the default backoff of 100 ms are fewer.
constexpr int least_excess = 2;  ///< Repeats for each useful request. One commit for each fetch is normal.
constexpr std::int64_t short_connection = 10 * second;     ///< Clients keep a connection for minutes.
constexpr std::int64_t rapid_fetch = 20 * millisecond;     ///< Consumers choose short waits, but rarely this short.
constexpr std::int64_t rapid_request = 200 * millisecond;  ///< No other API needs to be polled this often.
constexpr int start_responses = 20;       ///< A client that starts sends up to this many requests at once.
constexpr double least_length_s = 10;     ///< The start of many instances is over sooner.
constexpr double least_rate = 15;         ///< Requests a second. It is least_repeated, kept up over the whole storm.
constexpr double least_commit_rate = 50;  ///< Many consumers commit after each poll, and fetch from other brokers.
constexpr double certain_connection_rate = 5;  ///< Short jobs and health checks may open fewer a second on purpose.
constexpr double certain_fetch_rate = 200;     ///< A consumer that is tuned for latency may send fewer on purpose.

/// Subject: host, and as name the client id up to its first digit.
struct Storm {
  std::uint64_t events = 0;  ///< Connections, or requests.
  Peak short_connections;    ///< In one window.
  std::string main_api;
  Names clients;
  void map(auto as) { as.ranked_counter(events).maximum(short_connections).label(main_api).names(clients); }
};
constexpr SignalType<Storm> connecting{"connection-storm", 3 * second, 100},
    requesting{"request-storm", 3 * second, 1'000};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_request, &Watcher::on_response, &Watcher::on_side_closed>(this);
    model.part<model::Estimates>();
  }

  void expire(std::int64_t before_ns) override { senders_.expire(before_ns); }

 private:
  struct Window {
    Stamp first, last;
    std::uint32_t useful = 0, repeated = 0, opened = 0, closed = 0;
    std::uint32_t encrypted = 0;  ///< Short connections whose requests cannot be read.
    std::int16_t api_key = -1;    ///< The one with most repeats, if any has (Boyer-Moore majority vote).
    std::int32_t lead = 0;
  };
  /// Libraries number their instances, so an application that keeps making new ones has many client ids.
  struct Sender : model::Entity {
    std::string key;
    Window window;
  };

  static std::string stem_of(const Client& client) {
    return client.id.substr(0, client.id.find_first_of("0123456789"));
  }

  Window* window_of(const model::Origin& r) {
    if (r.client == nullptr || r.connection.purpose != Purpose::application) return nullptr;
    model::Ref<Sender>& sender = by_client_[*r.client];
    if (sender == nullptr)
      sender = senders_.get(r.client->host + ' ' + stem_of(*r.client), r.at.time_ns, [](Sender& /*added*/) {});
    if (sender == nullptr) return nullptr;
    Window& w = senders_.edit(*sender).window;
    if (std::abs(r.at.time_ns - w.first.time_ns) >= window_ns) {
      if (w.opened >= least_opened && w.useful <= most_work_each * w.opened) add(connecting, *r.client, w, w.opened);
      if (w.encrypted >= least_encrypted) add(connecting, *r.client, w, w.encrypted);
      if (w.repeated >= least_repeated && w.repeated >= least_excess * w.useful)
        add(requesting, *r.client, w, w.repeated);
      w = {r.at, r.at};
    }
    w.last = r.at;
    return &w;
  }

  void add(const SignalType<Storm>& type, const Client& client, const Window& w, std::uint32_t count) {
    auto e = log_.extend(type, {.host = client.host, .name = stem_of(client)}, w.first, w.last);
    e.events += count;
    e.main_api = name_or_key(w.api_key);
    e.short_connections.raise(w.closed, w.last);
    e.clients.add(client.name());
  }

  void on_request(const model::Requested& r) {
    const bool opens = r.connection.requests == 1 && r.connection.any_syn;
    Window* const w = opens || !r.exchange.answer_expected ? window_of(r) : nullptr;
    if (w != nullptr) ++(opens ? w->opened : w->useful);
  }

  void on_side_closed(const model::SideClosed& r) {
    const model::Connection& c = r.connection;
    Window* const w = r.first && r.at.time_ns - c.opened.time_ns < short_connection ? window_of(r) : nullptr;
    if (w == nullptr) return;
    if (c.kafka) ++w->closed;
    if (c.estimated_exchange && c.any_syn) ++w->encrypted;
  }

  void on_response(const model::Responded& r) {
    Window* const w = r.exchange != nullptr && r.decoded ? window_of(r) : nullptr;
    if (w == nullptr) return;
    if (r.has_records || (r.error == 0 && (r.api_key == api_key::produce || r.api_key == api_key::share_acknowledge ||
                                           r.exchange->transactional))) {
      ++w->useful;
      return;
    }
    // Many instances that each ask now and then, or that are starting, are no storm.
    const std::int64_t previous_ns = std::exchange(previous_ns_[r.connection], r.at.time_ns);
    const std::int64_t least_interval_ns = r.max_wait_ms >= 0 ? rapid_fetch : rapid_request;
    if (r.at.time_ns - previous_ns >= least_interval_ns || r.connection.responses < start_responses) return;
    ++w->repeated;
    if (w->lead == 0) w->api_key = r.api_key;
    w->lead += w->api_key == r.api_key ? 1 : -1;
  }

  model::Table<Sender> senders_{model_, "applications", Signal::max_tracks};
  model::Slot<Client, model::Ref<Sender>> by_client_{model_};
  model::PerConnection<std::int64_t> previous_ns_{model_};
};

double rate_of(const Row<Storm>& row) { return static_cast<double>(row.events) / row.length(); }

Candidate describe(Facts& facts, const Row<Storm>& row, bool connections) {
  const std::string& host = row.subject->host;
  const std::string id = only(row.clients.items());
  const bool fetches = row.main_api == "Fetch" || row.main_api == "ShareFetch";
  Candidate incident = candidate(facts, "request-storm", {&row});
  incident.ongoing = facts.near_end(row.last.time_ns, 2 * window_ns);
  incident.culprit = {.address = host, .client_id = id == host ? "" : std::string(model::id_in_label(id))};
  incident.hosts = {host};
  incident.tolerable = true;
  incident.summary = fmt::format("{:.0f} {} a second came from {} for {}, with little useful work{}.", rate_of(row),
                                 connections ? "new connections" : "requests",
                                 client_name(id.empty() ? row.subject->name + '*' : incident.culprit.client_id, host),
                                 duration_text(row.length()),
                                 connections ? ""
                                 : fetches   ? ": most were fetches without records"
                                             : ": most were " + row.main_api);
  incident.evidence = {{row.first, "The storm begins."}};
  if (fetches && !connections) incident.next = "Check that consumer's fetch.max.wait.ms and fetch.min.bytes.";
  // A window has two seconds, so about half of the connections must be short ones.
  const bool certain =
      connections
          ? rate_of(row) >= certain_connection_rate && static_cast<double>(row.short_connections) >= rate_of(row)
          : row.main_api == "Metadata" || (row.main_api == "Fetch" && rate_of(row) >= certain_fetch_rate);
  incident.prove_if(certain, Proof::count, "The application may be meant to work like this.");
  return incident;
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  if (facts.is_selection()) return;  // A filter may have hidden the useful work.
  for (const auto* row : facts.suspects(connecting, [](const auto& r) { return r.length() >= least_length_s; }))
    found.push_back(describe(facts, *row, true));
  const auto is_storm = [](const auto& r) {
    return r.length() >= least_length_s &&
           rate_of(r) >= (r.main_api == "OffsetCommit" ? least_commit_rate : least_rate);
  };
  for (const auto* row : facts.suspects(requesting, is_storm)) found.push_back(describe(facts, *row, false));
}

}  // namespace

const Detector detector{start<Watcher>, judge, Fault::load};

}  // namespace kparse::analysis::incidents::useless_load
