// SPDX-License-Identifier: MIT
#include <algorithm>

#include "base/support/format.h"
#include "base/support/sort_rows.h"
#include "kparse/api_key.h"
#include "analysis/render/human.h"
#include "analysis/report/report.h"
#include "analysis/report/text_parts.h"

namespace kparse::analysis::report {
namespace {

std::uint64_t calls_of(const GroupRow& g, std::int16_t key) {
  std::uint64_t n = 0;
  for (const auto& [api, times] : g.calls.counts()) n += key_of(api) == key ? times : 0;
  return n;
}

}  // namespace

// JSON (report, groups): `members` has every member id that was seen.
void describe_groups(Fields& f, const Report& r) {
  f.rows("groups", rows_of(r.data.groups), [&](const GroupRow* g) {
    f.text("group", g->group);
    f.count("requests", g->calls.total());
    f.each("apis", Nesting::map, g->calls.by_api(), [&](const auto& api) {
      std::uint64_t n = 0;
      for (const auto& [version, times] : api.second) n += times;
      f.count(name_or_key(api.first), n);
    });
    f.count("errors", g->errors);
    f.texts("members", g->members.items());
    f.flag("membersCut", g->members.cut());
    describe_hosts(f, "clients", g->clients);
    f.texts("coordinators", g->coordinators.items());
  });
}

void text_groups(Page& page, const Report& r) {
  std::vector<const GroupRow*> rows = rows_of(r.data.groups);
  const std::size_t all = rows.size();
  std::erase_if(rows, [](const GroupRow* g) { return g->calls.total() == 0; });
  if (rows.empty() || !r.shows_all()) return;
  sort_rows(rows, [](const GroupRow* a, const GroupRow* b) { return a->calls.total() > b->calls.total(); });
  Table table({{"Group"}, {"requests", Align::right}, {"joins", Align::right}, {"commits", Align::right}, {"errors", Align::right},
                    {"member ids", Align::right}, {"coordinator"}, list_column("clients")});
  const std::size_t most = r.rows_shown(12);
  for (std::size_t i = 0; i < std::min(most, rows.size()); ++i) {
    const GroupRow& g = *rows[i];
    std::vector<std::string> clients, coordinators;
    for (const auto& [client, host] : g.clients.items()) {
      std::string name = shown(client);
      if (clients.empty() || clients.back() != name) clients.push_back(std::move(name));
    }
    for (const std::string& c : g.coordinators.items()) coordinators.push_back(shown(c));
    const std::uint64_t joined = calls_of(g, api_key::join_group);
    table.row({g.group.empty() ? "\"\"" : shown(g.group), human_count(g.calls.total()), brief_count(joined), brief_count(calls_of(g, api_key::offset_commit)),
               brief_count(g.errors), brief_count(g.members.items().size()) + (g.members.cut() ? "+" : ""),
               coordinators.empty() ? std::string(none) : listed(coordinators, 1, g.coordinators.cut()),
               listed(clients, 2, g.clients.cut())});
  }
  page.blank();
  page.table(table, 0);
  and_more(page, most, rows.size(), "groups", r.data.groups.left_out > 0);
  if (all > rows.size()) page.line(2, Style::dim, format_text("{} named only in responses", plural(all - rows.size(), "more group")));
}

}  // namespace kparse::analysis::report
