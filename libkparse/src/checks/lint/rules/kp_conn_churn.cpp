// SPDX-License-Identifier: MIT
#include <algorithm>
#include <vector>

#include "base/support/sort_rows.h"
#include "checks/lint/engine/keys.h"
#include "checks/lint/engine/rule.h"
#include "checks/lint/text/telling.h"

namespace kparse::lint::kp_conn_churn {
namespace {

constexpr RuleOption options[] = {{"churn-per-minute", 20, "",
                                   "highest acceptable number of short connections in a minute"},
                                  {"churn-requests", 5, "", "a connection with fewer responses than this is short"}};
constexpr std::int64_t minute = 60'000'000'000;
constexpr std::size_t max_kept = 4096;  ///< Connections of a client.

class Churn final : public Rule {
 public:
  using Rule::Rule;

  void on_close(const Conn& c, const Stamp&) override {
    // Without the client's bytes nobody knows who it is, nor how much it asked.
    if (!c.kafka || !c.segments || c.requests == 0 || static_cast<double>(c.responses) >= option(1)) return;
    if (!c.any_syn) return;  // it may be as old as its client
    if (!silence_counts(c) && static_cast<double>(c.requests) >= option(1)) return;
    // In live use, idle clients are about to be dropped.
    if (room_for_clients_.expires() && model::Expiry::is_filling(opened_.size(), room_for_clients_.most()) &&
        judged_ns_ < model().expiry().before_ns()) {
      judged_ns_ = model().expiry().now_ns;
      on_finish({});
    }
    Opened* const o = opened_.get(client_key(c) + '\0' + std::string(c.server()), room_for_clients_);
    if (!o) return;
    if (o->at.size() == max_kept) {
      judge(*o);
      o->at.erase(o->at.begin(), o->at.begin() + std::ssize(o->at) / 2);
    }
    o->at.push_back({c.opened.time_ns, c.requests});
    if (o->at.size() == 1 || c.opened.time_ns < o->first.at.time_ns) o->first = witness_of(c, c.opened);
  }

  void on_finish(const Stamp&) override {
    for (auto& [key, o] : opened_) judge(o);
  }

 private:
  struct Once {
    std::int64_t time_ns;
    std::uint64_t requests;
  };
  struct Opened {
    std::vector<Once> at;
    Witness first;
  };

  void judge(Opened& o) {
    sort_rows(o.at, {}, &Once::time_ns);
    std::size_t from = 0, best = 0, best_from = 0;
    for (std::size_t to = 0; to < o.at.size(); ++to) {
      while (o.at[to].time_ns - o.at[from].time_ns >= minute) ++from;
      if (to - from + 1 > best) {
        best = to - from + 1;
        best_from = from;
      }
    }
    if (static_cast<double>(best) <= option(0)) return;
    double requests = 0;
    for (std::size_t i = best_from; i < best_from + best; ++i) requests += static_cast<double>(o.at[i].requests);
    hit({.cause = o.first.server, .witness = &o.first, .count = o.at.size(), .peak = static_cast<double>(best),
         .stable_cause = ""}, [&](Text& t) {
      t << o.first.client << " (\"" << Quoted{o.first.client_id} << "\") opened " << (best == max_kept ? "at least " : "") << best
        << " connections in one minute (average requests per connection: "
        << Decimal{requests / static_cast<double>(best)}
        << ").";
    });
    o.at.clear();
  }

  std::int64_t judged_ns_ = 0;
  ExpiringRoom room_for_clients_{*this, "clients of a server"};
  Bounded<std::string, Opened> opened_;
};

}  // namespace

KPARSE_RULE(Churn, Needs::packets, .id = "KP-CONN-CHURN", .severity = Severity::warning, .scope = RuleScope::client,
            .condition =
                "One client (address and client id, if any) opens more than churn-per-minute connections to one "
                "server within a minute, and gets fewer than churn-requests responses on each. Connections count only "
                "if the capture has their SYN and a request, so refused ones do not. If responses may be missing from "
                "the capture, requests are counted instead.",
            .why =
                "Each connection costs handshakes, threads and a TIME_WAIT entry. Common causes are a new producer "
                "for each record, and a client that is rejected on every attempt.",
            .fix = "Reuse one client in each process. If the connections are being rejected, see their other findings.",
            .example =
                "10.0.0.1:40000 (\"t1\") opened 21 connections in one minute (average requests per connection: 1).",
            .sources = "segmentio/kafka-go#1286; kafka#18291", .options = options);

}  // namespace kparse::lint::kp_conn_churn
