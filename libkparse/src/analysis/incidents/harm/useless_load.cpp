// SPDX-License-Identifier: MIT
// request-storm: an application's connections or requests far outnumber its writes and its fetches with records.
#include <algorithm>
#include <string>
#include <vector>

#include "analysis/common/phrases.h"
#include "analysis/incidents/detector.h"
#include "analysis/incidents/signals.h"
#include "model/estimates.h"
#include "model/tcp.h"
#include "render/human.h"

namespace kparse::analysis::incidents {

namespace useless_load_detail {
namespace {

/// Subject: host, and as name the client id up to its first digit. count, total: connections, or requests. note: the
/// main API. clients: the client ids. peak: in the busiest window, the short connections.
constexpr SignalType connecting{"connection-storm", 3 * second, 100};
constexpr SignalType requesting{"request-storm", 3 * second, 1'000};

constexpr std::int64_t window_ns = 2 * second;

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen(this, &Watcher::on_request, &Watcher::on_response, &Watcher::on_side_closed);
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
      if (w.opened >= 6 && w.useful <= 3 * w.opened) add(connecting, *r.client, w, w.opened);
      if (w.encrypted >= 4) add(connecting, *r.client, w, w.encrypted);
      if (w.repeated >= 30 && w.repeated >= 2 * w.useful) add(requesting, *r.client, w, w.repeated);
      w = {r.at, r.at};
    }
    w.last = r.at;
    return &w;
  }

  void add(const SignalType& type, const Client& client, const Window& w, std::uint32_t count) {
    Episode& e = log_.extend(type, {.host = client.host, .name = stem_of(client)}, w.first, w.last);
    e.count += count;
    e.total = static_cast<std::int64_t>(e.count);
    e.note = name_or_key(w.api_key);
    raise_peak(e, w.closed, w.last);
    e.clients.add(client.name());
  }

  void on_request(const model::Requested& r) {
    const bool opens = r.connection.requests == 1 && r.connection.any_syn;
    Window* const w = opens || !r.exchange.answer_expected ? window_of(r) : nullptr;
    if (w != nullptr) ++(opens ? w->opened : w->useful);
  }

  void on_side_closed(const model::SideClosed& r) {
    const model::Connection& c = r.connection;
    Window* const w = r.first && r.at.time_ns - c.opened.time_ns < 10 * second ? window_of(r) : nullptr;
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
    const std::int64_t least_interval_ns = (r.max_wait_ms >= 0 ? 20 : 200) * millisecond;
    if (r.at.time_ns - previous_ns >= least_interval_ns || r.connection.responses < 20) return;
    ++w->repeated;
    if (w->lead == 0) w->api_key = r.api_key;
    w->lead += w->api_key == r.api_key ? 1 : -1;
  }

  model::Table<Sender> senders_{model_, "applications", Signal::max_tracks};
  model::Slot<Client, model::Ref<Sender>> by_client_{model_};
  model::PerConnection<std::int64_t> previous_ns_{model_};
};

double rate_of(const Row& row) { return static_cast<double>(row.count) / row.period().length(); }

Candidate describe(Facts& facts, const Row& row, bool connections) {
  const std::string& host = row.subject->host;
  const std::string id = only(row.clients.items());
  Candidate incident = candidate("request-storm", row);
  incident.ongoing = facts.near_end(row.last.time_ns, 2 * window_ns);
  incident.culprit = {.address = host, .client_id = id == host ? "" : id};
  incident.hosts = {host};
  incident.tolerable = true;
  add_affected(incident, row.clients);
  incident.summary = fmt::format("{:.0f} {} a second came from {} for {}, with little useful work{}.", rate_of(row),
                                 connections ? "new connections" : "requests",
                                 client_name(id.empty() ? row.subject->name + '*' : incident.culprit.client_id, host),
                                 duration_text(row.period().length()),
                                 connections                   ? ""
                                 : row.note.ends_with("Fetch") ? ": most were fetches without records"
                                                               : ": most were " + row.note);
  incident.evidence = {{row.first, "The storm begins."}};
  incident.next =
      connections ? "Make the application keep its producer or consumer, instead of creating one for each use."
      : row.note.ends_with("Fetch") ? "Raise that consumer's fetch.max.wait.ms, and set fetch.min.bytes to at least 1."
                                    : "Find the loop in that application, and make it send that request less often.";
  const bool certain = connections ? rate_of(row) >= 5 && static_cast<double>(row.peak) >= rate_of(row)
                                   : row.note == "Metadata" || (row.note == "Fetch" && rate_of(row) >= 200);
  if (!certain)
    incident.doubt = "The application may be meant to work like this. A capture of a healthy period would settle it.";
  return incident;
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  if (facts.is_selection()) return;  // It may have hidden the useful work.
  for (const Row* row : facts.suspects(connecting, [](const Row& r) { return r.period().length() >= 10; }))
    found.push_back(describe(facts, *row, true));
  // Many consumers commit after each poll, and their fetches may go to other brokers.
  const auto is_storm = [](const Row& r) {
    return r.period().length() >= 10 && rate_of(r) >= (r.note == "OffsetCommit" ? 50 : 15);
  };
  for (const Row* row : facts.suspects(requesting, is_storm)) found.push_back(describe(facts, *row, false));
}

}  // namespace
}  // namespace useless_load_detail

const Detector useless_load{start<useless_load_detail::Watcher>, useless_load_detail::judge, Fault::load};

}  // namespace kparse::analysis::incidents
