// SPDX-License-Identifier: MIT
#include <algorithm>
#include <array>
#include <set>
#include <vector>

#include "lint/keys.h"
#include "lint/rule.h"
#include "lint/telling.h"

namespace kparse::lint::kp_silent {
namespace {

constexpr RuleOption options[] = {{"silent-factor", 2, "times", "its heartbeat interval or fetch wait"},
                                  {"silent-seconds", 60, "s", "at least"}};
constexpr std::size_t pace = 10;

/// What a client sends over and over while it lives: Fetch, ShareFetch, and the heartbeats of all kinds of groups.
bool steady(std::int16_t key) noexcept { return key == 1 || key == 12 || key == 68 || key == 76 || key == 78 || key == 88; }

class Silent final : public Rule {
 public:
  using Rule::Rule;

  Hooks skips(Routine r) const noexcept override { return all_if(r == Routine::produce); }

  void begin_request(const Conn& c, const Request& r) override {
    if (c.requests == 1)
      if (Client* const k = clients_.get(client_key(c), room_for_clients_)) k->open.insert(c.number);
    State* const s = steady(r.api_key) ? &state_[c] : state_.find(c);
    if (!s) return;
    if (s->requests + 1 == c.requests && s->idle) judge(c, *s, s->asked, r.frame.first);
    s->requests = r.api_key == 0 ? 0 : c.requests;  // not every Produce is shown
    s->asked = r.frame.first;
    s->idle = false;
    if (!steady(r.api_key)) return;
    if (r.api_key != s->key) s->count = 0;
    s->key = r.api_key;
    s->at[s->count++ % pace] = r.frame.completed.time_ns;
  }
  void begin_response(const Conn& c, const Response& r) override {
    State* const s = r.api_key == 0 ? nullptr : state_.find(c);
    if (!s) return;
    s->idle = !c.waits;
    s->answered = r.frame.completed;
  }
  void on_close(const Conn& c, const Stamp& at) override {
    Stamp until = at;
    for (const int d : {0, 1})
      if (c.end[d] != End::open && c.ended[d].time_ns < until.time_ns) until = c.ended[d];
    if (const State* const s = state_.find(c); s && !c.waits) judge(c, *s, c.last_request, until);
    if (Client* const k = c.requests > 0 ? clients_.find(client_key(c)) : nullptr) {
      k->open.erase(c.number);
      if (k->newest.time_ns < c.last_request.time_ns) k->newest = c.last_request;
    }
    state_.drop(c);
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
    Stamp newest;                  ///< request on those that are closed
  };

  void judge(const Conn& c, const State& s, const Stamp& from, const Stamp& until) {
    const double silence = seconds_between(from, until);
    const double own = std::min(silence, seconds_between(s.answered, until));  // a late answer is the broker's silence
    if (own < option(1) || c.lost[static_cast<std::size_t>(Side::client)]) return;
    const double interval = interval_of(s);
    if (interval < 0 || silence < option(0) * interval) return;
    // It may have gone on over another connection.
    const Client* const k = clients_.find(client_key(c));
    if (!k || seconds_between(from, k->newest) > 1 || !room_for_connections_.beside(k->open.size())) return;
    for (const std::uint64_t number : k->open)
      if (const Conn* const o = desk_.conn(number); o && o != &c && seconds_between(from, o->last_request) > 1) return;
    const Witness w = witness_of(c, from);
    hit({.witness = &w}, [&](Text& t) {
      t << who(c) << " has sent nothing for " << Decimal{silence, 0} << " s; the connection is open.";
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

  Room room_for_clients_{*this, "clients"};
  Room room_for_connections_{*this, "a silent client's connections", 1000};
  PerConn<State> state_;
  Bounded<std::string, Client> clients_;
};

}  // namespace

KPARSE_RULE(Silent, .id = "KP-SILENT", .severity = Severity::notice, .scope = RuleScope::client,
            .condition = "A client that fetched or sent heartbeats at a steady pace, at least 10 times, sends nothing on any "
                         "connection for silent-factor times that pace and at least silent-seconds, with nothing "
                         "outstanding, while the connection stays open and the capture goes on.",
            .why = "The broker is innocent: the client is stuck or does nothing.",
            .fix = "Look at the client: thread dump, logs.",
            .example = "10.0.0.1:50000 (\"t1\") has sent nothing for 90 s; the connection is open.",
            .sources = "kafka-python#1310", .healthy = true, .options = options);

}  // namespace kparse::lint::kp_silent
