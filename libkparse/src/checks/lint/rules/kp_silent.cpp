// SPDX-License-Identifier: MIT
#include <algorithm>
#include <array>
#include <set>
#include <vector>

#include "kparse/api_key.h"
#include "checks/lint/engine/keys.h"
#include "checks/lint/engine/rule.h"
#include "checks/lint/text/telling.h"

namespace kparse::lint::kp_silent {
namespace {

constexpr RuleOption options[] = {{"silent-factor", 2, "times", "shortest silence, as a multiple of the client's "
                                                                "heartbeat or fetch interval"},
                                  {"silent-seconds", 60, "s", "shortest silence that is reported"}};
constexpr std::size_t pace = 10;

/// What a client sends over and over while it lives: Fetch, ShareFetch, and the heartbeats of all kinds of groups.
bool steady(std::int16_t key) noexcept {
  return key == api_key::fetch || key == api_key::heartbeat || key == api_key::consumer_group_heartbeat ||
         key == api_key::share_group_heartbeat || key == api_key::share_fetch ||
         key == api_key::streams_group_heartbeat;
}

/// Of requests, ns: the newest, and the newest pause before it.
struct Activity {
  std::int64_t last = 0, paused = 0, resumed = 0;
};
Activity activity_of(const Conn& c) noexcept { return {c.last_request.time_ns, c.paused_ns, c.resumed_ns}; }
Activity together(Activity a, Activity b) noexcept {
  if (a.last > b.last) std::swap(a, b);
  if (b.resumed - a.last >= Conn::least_pause_ns) return {b.last, std::max(a.last, b.paused), b.resumed};
  return {b.last, std::max(a.paused, b.paused), std::min(a.resumed, b.resumed)};
}

class Silent final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine r) const noexcept override { return all_if(r == Routine::produce); }

  void begin_request(const Conn& c, const Request& r) override {
    if (listed_[c].who != c.from) list(c);
    State* const s = steady(r.api_key) ? &state_[c] : state_.find(c);
    if (!s) return;
    if (s->requests + 1 == c.requests && s->idle) judge(c, *s, s->asked, r.frame.first);
    s->requests = r.api_key == api_key::produce ? 0 : c.requests;  // not every Produce is shown
    s->asked = r.frame.first;
    s->idle = false;
    if (!steady(r.api_key)) return;
    if (r.api_key != s->key) s->count = 0;
    s->key = r.api_key;
    s->at[s->count++ % pace] = r.frame.completed.time_ns;
  }
  void begin_response(const Conn& c, const Response& r) override {
    State* const s = r.api_key == api_key::produce ? nullptr : state_.find(c);
    if (!s) return;
    s->idle = !c.waits;
    s->answered = r.frame.completed;
  }
  void on_close(const Conn& c, const Stamp& at) override {
    Stamp until = at;
    for (const int d : {0, 1})
      if (c.end[d] != End::open && c.ended[d].time_ns < until.time_ns) until = c.ended[d];
    if (const State* const s = state_.find(c); s && !c.waits) judge(c, *s, c.last_request, until);
    if (Client* const k = listed_[c].client) {
      k->open.erase(c.number);
      k->closed = together(k->closed, activity_of(c));
    }
  }

 private:
  struct State {
    std::int16_t key = -1;
    std::array<std::int64_t, pace> at{};
    std::uint64_t count = 0;
    std::uint64_t requests = 0;  ///< of the connection, with the one at `asked`
    Stamp asked, answered;
    bool idle = false;  ///< all is answered
  };
  struct Client {
    std::set<std::uint64_t> open;  ///< connections
    std::int64_t told_until_ns = 0;
    Activity closed;
  };

  struct Listed {
    model::Ref<model::Client> who;
    Client* client = nullptr;
  };

  void list(const Conn& c) {
    Listed& l = listed_[c];
    if (l.client) l.client->open.erase(c.number);
    l = {c.from, c.from != nullptr ? &clients_[*c.from] : nullptr};
    if (l.client) l.client->open.insert(c.number);
  }

  void judge(const Conn& c, const State& s, const Stamp& from, Stamp until) {
    // A late answer is the broker's silence.
    const auto long_enough = [&] {
      return std::min(seconds_between(from, until), seconds_between(s.answered, until)) >= option(1);
    };
    if (!long_enough() || c.lost[static_cast<std::size_t>(Side::client)]) return;
    // It may have gone on over another connection: all the time, or a little sooner than here.
    Client* const k = listed_[c].client;
    if (!k || !room_for_connections_.beside(k->open.size())) return;
    const auto later = [&](std::int64_t ns) { return ns - from.time_ns > 1'000'000'000; };
    const auto shorten = [&](const Activity& a) {
      if (later(a.last)) until.time_ns = std::min(until.time_ns, later(a.paused) ? from.time_ns : a.resumed);
    };
    shorten(k->closed);
    for (const std::uint64_t number : k->open)
      if (const Conn* const o = desk_.conn(number); o && o != &c) shorten(activity_of(*o));
    const double silence = seconds_between(from, until), interval = interval_of(s);
    if (!long_enough() || interval < 0 || silence < option(0) * interval || from.time_ns < k->told_until_ns) return;
    k->told_until_ns = until.time_ns;
    const Witness w = witness_of(c, from);
    hit({.witness = &w}, [&](Text& t) {
      t << "No request from " << who(c) << " was captured for " << Decimal{silence, 0}
        << " s, although its connection stayed open.";
    });
  }

  /// Seconds from one to the next, the longest of the last ones; -1: there was no steady pace.
  static double interval_of(const State& s) {
    if (s.count < pace) return -1;
    std::array<double, pace - 1> gaps{};
    for (std::size_t n = 0; n + 1 < pace; ++n)
      gaps[n] = static_cast<double>(s.at[(s.count + n + 1) % pace] - s.at[(s.count + n) % pace]) / 1e9;
    std::ranges::sort(gaps);
    const double median = gaps[gaps.size() / 2];
    return gaps.back() <= 3 * median + 1 ? gaps.back() : -1;
  }

  Room room_for_connections_{*this, "a silent client's connections", 1000};
  PerConnection<State> state_{model()};
  PerConnection<Listed> listed_{model()};
  model::Slot<model::Client, Client> clients_{model()};
};

}  // namespace

KPARSE_RULE(Silent, Needs::traffic, .id = "KP-SILENT", .severity = Severity::notice, .scope = RuleScope::client,
            .condition = "A client that sent at least 10 fetches or heartbeats at a steady interval then sends "
                         "nothing on any connection for silent-factor times that interval and at least "
                         "silent-seconds. It has no request in flight, its connection stays open, and the capture "
                         "continues.",
            .why = "Common reasons are a stuck or idle client, and a network that drops its packets.",
            .fix = "Check the client's logs and take a thread dump.",
            .example =
                "No request from 10.0.0.1:50000 (\"t1\") was captured for 90 s, although its connection stayed open.",
            .sources = "kafka-python#1310", .healthy = true, .options = options);

}  // namespace kparse::lint::kp_silent
