// SPDX-License-Identifier: MIT
#include <algorithm>

#include <fmt/format.h>

#include "analysis/details/everything.h"
#include "analysis/common/phrases.h"
#include "kparse/convert.h"
#include "render/human.h"
#include "analysis/trace/trace_out.h"

namespace kparse::analysis::details {
namespace {

constexpr std::size_t shown = 12;

struct Printer {
  Page& page;
  const Everything& all;

  void more(std::size_t of, std::string_view command) const {
    if (of > shown)
      page.line(2, Style::dim, fmt::format("… {} more ({})", human_count(of - shown), command));
  }
  static std::string number(std::uint64_t n) { return n ? human_count(n) : "–"; }

  void groups() const {
    const auto& rows = all.groups.groups;
    if (rows.empty()) return;
    page.title("Groups");
    Table table({{"group", Align::left, 40},
                      {"type"},
                      {"members", Align::right},
                      {"joins", Align::right},
                      {"fenced", Align::right},
                      {"stood still", Align::right},
                      {"lag", Align::right}});
    for (std::size_t i = 0; i < std::min(shown, rows.size()); ++i) {
      const groups::Group& g = rows[i];
      const std::int64_t lag = total_lag(g, all.groups);
      table.row({printable(g.name), g.kind_known ? std::string(kparse::name_of(g.kind)) : "–", number(g.members.size()),
                 number(count_events(g, groups::What::joined)), number(count_events(g, groups::What::fenced)),
                 g.standstill_ns < 0 ? "–" : human_duration(g.standstill_ns),
                 lag < 0 ? "–" : human_count(static_cast<std::uint64_t>(lag))});
    }
    page.table(table);
    more(rows.size(), "kparse groups");
  }

  void transactions() const {
    const auto [transactional, committed, aborted, others, open, repeated, gaps] = totals_of(all.txns);
    if (transactional == 0 && repeated == 0 && gaps == 0) return;
    page.title("Transactions");
    page.line(2, "{} transactional producers: {} committed, {} aborted, {} ended otherwise, {} open at the end",
              transactional, human_count(committed), human_count(aborted), human_count(others), human_count(open));
    if (repeated > 0) page.line(2, "{} batches were sent again", human_count(repeated));
    if (gaps > 0) page.line(2, "{} gaps in producers' sequences", human_count(gaps));
    if (!all.txns.held.empty())
      page.line(2, "the last stable offset was held back {} times (kparse txns)", human_count(all.txns.held.size()));
  }

  void delays() const {
    std::vector<const trace::Delay*> rows = measured_delays(all);
    if (rows.empty()) return;
    page.title("From the Produce request to the Fetch answer");
    const std::size_t total = rows.size();
    if (total > shown) {
      std::ranges::stable_sort(rows, std::greater{}, [](const trace::Delay* d) { return d->ns.max(); });
      rows.resize(shown);
    }
    trace::compose_delay_table(page, all.trace, rows);
    more(total, "with shorter delays: kparse trace");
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
    std::string line;
    for (const auto& [leader, n] : by_leader)
      line += fmt::format("{}{} {} {}", line.empty() ? "" : " · ",
                          leader < 0 ? "nobody" : fmt::format("broker {}", leader), leader < 0 ? "has" : "leads",
                          plural(n, "partition"));
    page.line(2, "{}", line);
    if (changes > 0)
      page.line(2, Style::yellow, fmt::format("{} changes of leader", human_count(changes)));
    if (errors > 0) page.line(2, "{} answers told of a leader with an error", human_count(errors));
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
      page.line(2, "fetch sessions: {} refused (no room at the broker), {} lost (evicted, or a restart), {} broken",
                number(refused), number(lost), number(broken));
    for (std::size_t i = 0; i < std::min(shown, d.stuck.size()); ++i) {
      const StuckFetch& f = d.stuck[i].fetch;
      page.line(2, "{} at {} is stuck on {}-{} at offset {}: it got the same records {} times in {}, and is {} behind",
                printable(f.client_id), printable(host_of(f.host)), printable(d.stuck[i].topic.shown()),
                f.partition, f.offset, human_count(f.responses),
                human_duration(std::max<std::int64_t>(0, f.last.time_ns - f.first.time_ns)),
                human_count(static_cast<std::uint64_t>(f.behind)));
    }
    more(d.stuck.size(), "--format json");
    std::size_t n = 0;
    for (const auto& [key, t] : d.throttled) {
      if (n++ >= shown) break;
      const Api* api = find_api(key.first);
      page.line(2, "{} of {} throttled {} times, {} in all, at most {}", api ? api->name : "?", printable(key.second),
                human_count(t.answers), human_duration(t.sum_ms * 1'000'000), human_duration(t.most_ms * 1'000'000));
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
  compose_limits(page, limits_reached(all), "The details are incomplete. Limit reached");
}

}  // namespace kparse::analysis::details
