// SPDX-License-Identifier: MIT
#include <algorithm>

#include "analysis/common/members.h"
#include "analysis/common/phrases.h"
#include "analysis/details/everything.h"
#include "analysis/trace/trace_out.h"
#include "base/support/format.h"
#include "base/support/sort_rows.h"
#include "kparse/convert.h"
#include "analysis/render/human.h"

namespace kparse::analysis::details {
namespace {

constexpr std::size_t shown = 12;

struct Printer {
  Page& page;
  const Everything& all;

  void more(std::size_t of, std::string_view command) const {
    if (of > shown)
      page.line(2, Style::dim, format_text("… {} more ({})", human_count(of - shown), command));
  }
  static std::string number(std::uint64_t n) { return n ? human_count(n) : "–"; }

  void groups() const {
    const auto& rows = all.groups.groups;
    if (rows.empty()) return;
    page.title("Groups");
    Table table({{"group"},
                      {"type"},
                      {"members", Align::right},
                      {"joins", Align::right},
                      {"fenced", Align::right},
                      {"paused", Align::right},
                      {"lag", Align::right}});
    for (std::size_t i = 0; i < std::min(shown, rows.size()); ++i) {
      const groups::Group& g = rows[i];
      const std::int64_t lag = total_lag(g, all.groups);
      table.row({printable(name_shown(g)), g.kind_known ? std::string(kparse::name_of(g.kind)) : "–", number(count_current_members(g)),
                 number(count_events(g, groups::What::joined)), number(count_events(g, groups::What::fenced)),
                 g.standstill_ns < 0 ? "–" : g.standstill_ns == 0 ? "none" : human_duration(g.standstill_ns),
                 lag < 0 ? "–" : human_count(static_cast<std::uint64_t>(lag))});
    }
    page.table(table);
    more(rows.size(), "see kparse groups");
  }

  void transactions() const {
    const auto [transactional, committed, aborted, others, open, repeated, gaps] = totals_of(all.txns);
    if (transactional == 0 && repeated == 0 && gaps == 0) return;
    page.title("Transactions");
    page.line(2, "{}: {} committed, {} aborted, {} fenced or unknown, {} open at the end",
              plural(transactional, "transactional producer"), human_count(committed), human_count(aborted), human_count(others), human_count(open));
    if (repeated > 0) page.line(2, "{} resent", plural(repeated, "batch", "batches"));
    if (gaps > 0) page.line(2, "{} in producer sequence numbers", plural(gaps, "gap"));
    if (!all.txns.held.empty())
      page.line(2, "the last stable offset fell behind the high watermark {} (see kparse txns)", plural(all.txns.held.size(), "time"));
  }

  void delays() const {
    std::vector<const trace::Delay*> rows = measured_delays(all);
    if (rows.empty()) return;
    page.title("Delay from Produce request to Fetch response");
    const std::size_t total = rows.size();
    if (total > shown) {
      sort_rows(rows, std::greater{}, [](const trace::Delay* d) { return d->ns.max(); });
      rows.resize(shown);
    }
    trace::compose_delay_table(page, all.trace, rows);
    more(total, "with shorter delays: see kparse trace");
  }

  void partitions() const {
    const DetailsSeen& d = all.details;
    std::map<std::int32_t, std::uint64_t> by_leader;
    std::uint64_t changes = 0, errors = 0;
    for (const auto& [key, l] : d.leaders) {
      if (d.topics.label(key.topic).name != "__cluster_metadata") ++by_leader[l.leader];  // a controller leads that
      changes += l.changes;
      errors += l.errors;
    }
    if (by_leader.empty()) return;
    page.title("Leaders");
    // The rows do not say which cluster they are of, and each cluster numbers its brokers anew.
    const bool may_share_ids = all.with_network != nullptr && all.with_network->cluster_ids.size() > 1;
    std::vector<std::string> leaders;
    for (const auto& [leader, n] : by_leader)
      leaders.push_back(leader < 0 ? plural(n, "partition") + " without a leader"
                        : may_share_ids
                            ? format_text("all brokers with id {} together lead {}", leader, plural(n, "partition"))
                            : format_text("broker {} leads {}", leader, plural(n, "partition")));
    page.items(2, "", leaders);
    if (changes > 0)
      page.line(2, Style::yellow, plural(changes, "leader change"));
    if (errors > 0) page.line(2, "{} named a new leader", plural(errors, "error response"));
  }

  void fetches() const {
    const DetailsSeen& d = all.details;
    std::uint64_t refused = 0, lost = 0, broken = 0;
    for (const auto& [client, s] : d.sessions) {
      refused += s.refused;
      lost += s.lost;
      broken += s.broken;
    }
    if (refused + lost + broken == 0 && d.stuck.empty() && d.throttled.empty()) return;
    page.title("Fetches and quotas");
    if (refused + lost + broken > 0)
      page.line(2, "fetch sessions: {} not created (session cache full), {} lost (evicted, or the broker restarted), {} with other session errors",
                human_count(refused), human_count(lost), human_count(broken));
    for (std::size_t i = 0; i < std::min(shown, d.stuck.size()); ++i) {
      const StuckFetch& f = d.stuck[i].fetch;
      page.line(2, "{} at {} is stuck on {}-{} at offset {}: it received the same records {} times in {}, and its lag is {}",
                printable(f.client_id), printable(host_of(f.host)), printable(d.stuck[i].topic.shown()),
                f.partition, f.offset, human_count(f.responses),
                human_duration(std::max<std::int64_t>(0, f.last.time_ns - f.first.time_ns)),
                human_count(static_cast<std::uint64_t>(f.behind)));
    }
    more(d.stuck.size(), "see --format json");
    std::size_t n = 0;
    for (const auto& [key, t] : d.throttled) {
      if (n++ >= shown) break;
      const Api* api = find_api(key.first);
      page.line(2, "{} requests of {} were throttled {}: {} in total, longest {}", api ? api->name : "?", printable(key.second),
                plural(t.answers, "time"), human_duration(t.sum_ms * 1'000'000), human_duration(t.most_ms * 1'000'000));
    }
  }
};

}  // namespace

void compose(Page& page, const Everything& all) {
  page.section("details");
  const Printer p{page, all};
  p.groups();
  p.transactions();
  p.delays();
  p.partitions();
  p.fetches();
  if (all.with_network != nullptr) compose_network(page, *all.with_network);
  compose_limits(page, limits_reached(all), "The details are incomplete");
}

}  // namespace kparse::analysis::details
