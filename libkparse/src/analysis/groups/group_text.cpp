// SPDX-License-Identifier: MIT
#include <algorithm>
#include <functional>
#include <set>
#include <tuple>

#include "analysis/common/members.h"
#include "analysis/common/most_important.h"
#include "analysis/common/phrases.h"
#include "analysis/groups/group_out.h"
#include "base/support/format.h"
#include "base/support/sort_rows.h"
#include "kparse/events.h"
#include "base/support/saturate.h"
#include "analysis/render/human.h"

namespace kparse::analysis::groups {
namespace {

constexpr std::size_t events_shown = 60, rows_shown = 24;
constexpr std::size_t groups_shown = 20;
constexpr std::size_t groups_detailed = 3;  ///< If the overview does not show them all.

/// Departures and errors explain a rebalance; the steps of joining only follow from it.
int importance(const Event& e) noexcept {
  switch (e.what) {
    case What::leave:
    case What::removed:
    case What::not_listed:
    case What::fenced:
    case What::status:
    case What::error: return 2;
    case What::generation:
    case What::static_leave:
    case What::subscribed: return 1;
    default: return 0;
  }
}

struct Printer {
  Page& page;
  const GroupsSeen& seen;
  const Group& g;
  bool all;

  std::string short_member(std::uint32_t m) const {
    if (m == 0) return "";
    const Member& member = g.members[m - 1];
    if (!member.instance.empty()) return printable(member.instance);
    // Ids end in a UUID or are one: its first digits tell members apart.
    const std::string& id = member.member;
    if (id.size() > 37 && id[id.size() - 37] == '-')
      return printable(id.substr(0, id.size() - 37)) + "-" + printable(id.substr(id.size() - 36, 8));
    return printable(id);
  }

  /// A consumer has no member id in its first JoinGroup.
  std::string subject(const Event& e) const {
    if (e.member) return short_member(e.member);
    return printable(e.instance.empty() && e.what == What::join && e.by ? g.people[e.by - 1].client_id : e.instance);
  }

  std::string work(const Assignment& a) const {
    if (!a.told) return "";
    if (a.cut) return "too many partitions to list";
    if (!a.raw.empty() && g.protocol_type == "consumer")
      return format_text("{} bytes that cannot be decoded (see kparse lint)", a.raw.size());
    if (!a.raw.empty()) return format_text("{} bytes of {} data", a.raw.size(), printable(g.protocol_type));
    if (!a.tasks.empty()) {
      std::string text;
      for (const Task& t : a.tasks)
        text += format_text("{}{} {}_{}", text.empty() ? "" : ", ", role_names[static_cast<int>(t.role)],
                            printable(t.subtopology), t.partition);
      return text;
    }
    return partitions_text(a.partitions, seen.topics);
  }

  /// Groups other than classic ones join and leave with their heartbeat.
  std::string api_of(const Event& e) const {
    if (g.kinds.size() > 1) return e.call + " request";
    if (g.kind == GroupKind::consumer) return "ConsumerGroupHeartbeat";
    if (g.kind == GroupKind::share) return "ShareGroupHeartbeat";
    if (g.kind == GroupKind::streams) return "StreamsGroupHeartbeat";
    if (e.call == "join") return "JoinGroup";
    if (e.call == "sync") return "SyncGroup";
    return e.call == "leave" ? "LeaveGroup" : "Heartbeat";
  }

  std::string what(const Event& e) const {
    const std::string times = e.count > 1 ? format_text(" ({} times)", human_count(e.count)) : "";
    switch (e.what) {
      case What::join:
        return e.reason.empty() ? "requested to join" : format_text("requested to join, saying \"{}\"", printable(e.reason));
      case What::member_id:
        return "received a member id";
      case What::joined: {
        const bool leads = !e.leader.empty() && e.member && g.members[e.member - 1].member == e.leader;
        return format_text("joined{}{}", leads ? " as leader" : "",
                           e.protocol.empty() ? "" : ", " + printable(e.protocol));
      }
      case What::assigned: {
        std::string text = "assigned " + work(e.assignment);
        if (!e.removed.empty()) text += "; revoked " + partitions_text(e.removed, seen.topics);
        return text;
      }
      case What::owns:
        return "owns " + work(e.assignment);
      case What::epoch:
        return format_text("moved to epoch {}", e.generation);
      case What::generation:
        return generation(e);
      case What::rebalance:
        return "told to rejoin: REBALANCE_IN_PROGRESS";
      case What::subscribed:
        return "subscribed to " + printable(e.reason);
      case What::leave:
        if (e.member == 0) return "a member left or was removed (the capture does not show which)";
        return e.reason.empty() ? "left" : "left: " + printable(e.reason);
      case What::static_leave:
        return "left temporarily (static member)";
      case What::removed: {
        const std::string by = e.by ? printable(g.people[e.by - 1].client_id) : "an unknown client";
        return format_text("removed by {}{}", by, e.reason.empty() ? "" : ": " + printable(e.reason));
      }
      case What::not_listed:
        if (e.generation < 0) return "no longer a member: " + printable(e.reason);
        return format_text("no longer a member: missing from generation {}{}", e.generation,
                           e.reason.empty() ? "" : " (" + printable(e.reason) + ")");
      case What::fenced:
        return format_text("fenced: {} returned {}{}", api_of(e), error_text(e.error), times);
      case What::status:
        return printable(e.reason);
      case What::error:
        return format_text("{} returned {}{}{}", api_of(e), error_text(e.error),
                           e.reason.empty() ? "" : " (" + printable(e.reason) + ")", times);
      case What::unanswered:
        return format_text("no {} response in the capture", e.reason);
    }
    return "";
  }

  std::string generation(const Event& e) const {
    std::string text = e.members > 0
                           ? format_text("rebalance {} ({}/{} synced)", e.synced >= e.members ? "complete" : "partly seen", e.synced, e.members)
                           : format_text("rebalance partly seen ({} member{} synced)", e.synced, e.synced == 1 ? "" : "s");
    if (e.standstill_ns >= 0) text += e.standstill_ns == 0 ? ", no pause" : ", paused " + human_duration(e.standstill_ns);
    if (e.moved_known) {
      // A cooperative move takes two generations, and the partition has no owner in the first.
      const auto unowned = static_cast<std::size_t>(std::ranges::count(e.moved, 0U, &Moved::to));
      if (e.moved.empty()) text += ", no partitions moved";
      if (e.moved.size() > unowned) text += format_text(", {} moved", plural(e.moved.size() - unowned, "partition"));
      if (unowned > 0) text += format_text(", {} unassigned", plural(unowned, "partition"));
    }
    if (const std::vector<PartitionKey> twice = assigned_twice(e); !twice.empty())
      text += "; assigned to two members: " + partitions_text(twice, seen.topics);
    return text;
  }

  static std::vector<PartitionKey> assigned_twice(const Event& generation) {
    std::map<PartitionKey, std::uint32_t> owners;
    Partitions twice;
    for (const auto& [member, assignment] : generation.plan)
      for (const PartitionKey& p : assignment.partitions)
        if (owners.try_emplace(p, member).first->second != member) twice.insert(p);
    return {twice.begin(), twice.end()};
  }

  Style style(const Event& e) const {
    switch (e.what) {
      case What::generation:
        return Style::bold;
      case What::fenced:
      case What::error:
        return Style::red;
      case What::rebalance:
      case What::leave:
      case What::static_leave:
      case What::removed:
      case What::not_listed:
      case What::status:
      case What::unanswered:
        return Style::yellow;
      default:
        return Style::plain;
    }
  }

  void events() const {
    if (g.events.empty()) return;
    page.title("Events", 2);
    const bool epochs = g.kind != GroupKind::classic;
    Table table({{"time"},
                      {"packet", Align::right},
                      {epochs ? "epoch" : "generation", Align::right},
                      {"member"},
                      text_column("")});
    const std::size_t most = all ? g.events.size() : std::min(events_shown, g.events.size());
    for (const std::size_t i : most_important(g.events, most, importance)) {
      const Event& e = g.events[i];
      table.row({human_time(e.at.time_ns).substr(11), format_text("{}", e.first.packet),
                 e.generation < 0 ? std::string() : format_text("{}", e.generation),
                 subject(e), styled(style(e), what(e))});
    }
    page.table(table, 4);
    if (most < g.events.size())
      page.line(4, Style::dim, format_text("… {} more (see --all)", human_count(g.events.size() - most)));
  }

  void members() const {
    const std::size_t admitted = admitted_members(g).size();
    if (admitted == 0) return;
    page.title("Members", 2);
    Table table({{"member"},
                      {"client id"},
                      {"address"},
                      text_column("software"),
                      text_column("assignment"),
                      text_column("state")});
    std::size_t n = 0;
    for (const Member& m : g.members) {
      if (m.gone == not_admitted) continue;
      if (!all && n++ >= rows_shown) break;
      const Person* p = m.person ? &g.people[m.person - 1] : nullptr;
      Assignment a;
      a.told = m.assigned_known;
      a.partitions.assign(m.assigned.begin(), m.assigned.end());
      a.tasks.assign(m.tasks.begin(), m.tasks.end());
      const std::string assignment =
          m.inferred.empty() ? work(a) : "at least " + partitions_text({m.inferred.begin(), m.inferred.end()}, seen.topics);
      std::string state = m.gone == "left for a while" ? "left temporarily" : m.gone;
      if (m.acquired > 0)
        state += format_text("{}{} records acquired", state.empty() ? "" : ", ", human_count(m.acquired));
      table.row({short_member(static_cast<std::uint32_t>(&m - g.members.data()) + 1), p ? printable(p->client_id) : "",
                 p ? printable(p->address) : "",
                 p && !p->software.empty() ? printable(p->software + " " + p->software_version) : "",
                 m.gone.empty() ? assignment : "", state});
    }
    page.table(table, 4);
    if (!all && admitted > rows_shown)
      page.line(4, Style::dim, format_text("… {} more (see --all)", admitted - rows_shown));
  }

  void offsets() const {
    std::vector<Lag> rows = lags(g, seen);
    if (rows.empty()) return;
    page.title("Offsets", 2);
    Table table({{"topic"},
                      key_column("partition", Align::right),
                      {"committed", Align::right},
                      {"end offset", Align::right},
                      {"lag", Align::right},
                      {"commits", Align::right},
                      {"failed", Align::right}});
    for (const std::size_t i : most_important(rows, all ? rows.size() : rows_shown, [](const Lag& l) { return l.lag(); })) {
      const Lag& l = rows[i];
      const auto number = [](std::int64_t v) {
        return v < 0 ? std::string("–") : human_count(static_cast<std::uint64_t>(v));
      };
      table.row({printable(seen.topics.label(l.partition.topic).shown()), format_text("{}", l.partition.partition),
                 l.committed < 0 && l.none ? "none" : number(l.committed), number(l.end.offset), number(l.lag()),
                 l.commits ? human_count(l.commits) : "–", l.failed ? human_count(l.failed) : "–"});
    }
    page.table(table, 4);
    if (!all && rows.size() > rows_shown)
      page.line(4, Style::dim, format_text("… {} more (see --all)", rows.size() - rows_shown));
  }

  void deliveries() const {
    if (g.deliveries.empty()) return;
    page.title("Deliveries", 2);
    Table table({{"topic"},
                      key_column("partition", Align::right),
                      {"acquired", Align::right},
                      {"redelivered", Align::right},
                      {"accepted", Align::right},
                      {"released", Align::right},
                      {"rejected", Align::right},
                      {"renewed", Align::right},
                      {"failed acks", Align::right}});
    const std::vector<std::pair<PartitionKey, Delivery>> rows(g.deliveries.begin(), g.deliveries.end());
    const auto trouble = [](const auto& row) { return std::pair(row.second.failed, row.second.redelivered); };
    for (const std::size_t i : most_important(rows, all ? rows.size() : rows_shown, trouble)) {
      const auto& [key, d] = rows[i];
      const auto of = [&d = d](std::int8_t type) {
        const auto it = d.acknowledged.find(type);
        return it == d.acknowledged.end() ? std::string("–") : human_count(it->second);
      };
      table.row({printable(seen.topics.label(key.topic).shown()), format_text("{}", key.partition),
                 human_count(d.acquired), human_count(d.redelivered), of(1), of(2), of(3), of(4),
                 d.failed ? human_count(d.failed) : "–"});
    }
    page.table(table, 4);
    if (table.size() < rows.size())
      page.line(4, Style::dim, format_text("… {} more (see --all)", human_count(rows.size() - table.size())));
  }

  void print() const {
    std::string head = styled(Style::bold, printable(name_shown(g)));
    if (g.kind_known) head += format_text("  {} group", kparse::name_of(g.kind));
    if (!g.protocol_type.empty() && g.protocol_type != "consumer")
      head += format_text(", {}", printable(g.protocol_type));
    if (!g.protocol.empty()) head += format_text(", {}", printable(g.protocol));
    for (const std::string& c : g.coordinators)
      head += format_text("{}{}", &c == &*g.coordinators.begin() ? ", coordinator " : ", ", c);
    page.section("group");
    page.heading(head);
    if (g.generations > 0) {
      page.line(2, "{} generation{}{}", g.generations, g.generations == 1 ? "" : "s",
                g.standstill_ns < 0    ? ""
                : g.standstill_ns == 0 ? ", no pause"
                                       : format_text(", paused {} in total from first rejoin to last sync", human_duration(g.standstill_ns)));
    } else if (g.kind == GroupKind::consumer && g.standstill_ns == 0) {
      page.line(2, "no partition was left without an owner");
    } else if (g.kind == GroupKind::consumer && g.standstill_ns > 0) {
      page.line(2, "partitions had no owner for {} in total", human_duration(g.standstill_ns));
    }
    if (!g.kind_known) page.line(2, Style::dim, "No join or heartbeat of this group was captured and selected.");
    events();
    members();
    offsets();
    deliveries();
  }
};

std::vector<OverviewRow> worst_groups(const GroupsSeen& seen, bool all) {
  std::vector<OverviewRow> rows;
  for (const Group& g : seen.groups) rows.push_back(overview_of(g, seen));
  sort_rows(rows, std::greater(), [](const OverviewRow& row) {
    return std::tuple(std::max<std::int64_t>(row.lag, 0), row.errors, row.rebalances);
  });
  if (all || rows.size() <= groups_shown) return rows;
  // A group that keeps failing or rebalancing may commit nothing, and so have no known lag. Some rows are kept for those.
  std::set<std::size_t> chosen;
  for (const auto figure : {&OverviewRow::errors, &OverviewRow::rebalances})
    for (const std::size_t i : most_important(rows, groups_shown / 4, std::mem_fn(figure))) chosen.insert(i);
  for (std::size_t i = 0; chosen.size() < groups_shown; ++i) chosen.insert(i);
  std::vector<OverviewRow> worst;
  for (const std::size_t i : chosen) worst.push_back(rows[i]);
  return worst;
}

void compose_overview(Page& page, const std::vector<OverviewRow>& rows, const GroupsSeen& seen) {
  const std::size_t total = seen.groups.size();
  const bool capped = !beyond_budget(seen.limits).empty();
  page.section("overview");
  page.heading(styled(Style::bold, (capped ? "At least " : "") + plural(total, "group") +
                                       (total > 1 ? ", by their last lag (kparse report has the peaks)" : "")));
  Table table({{"group"},
               {"kind"},
               {"members", Align::right},
               {capped ? "lag at least" : "lag", Align::right},
               related_column("partitions"),
               {"errors", Align::right},
               {"rebalances", Align::right},
               related_column("paused")});
  for (const OverviewRow& row : rows) {
    const Group& g = *row.group;
    std::string partitions = row.partitions == 0 ? "–" : human_count(row.with_lag);
    const bool partial = row.is_lower_bound();
    if (row.with_lag < row.partitions) partitions += " of " + human_count(row.partitions);
    table.row({printable(name_shown(g)),
               g.kind_known ? std::string(kparse::name_of(g.kind)) : "–",
               row.members_known ? human_count(count_current_members(g)) : "–",
               row.lag < 0 ? "–" : (partial ? "≥ " : "") + human_count(static_cast<std::uint64_t>(row.lag)), partitions,
               row.errors == 0 ? "–" : human_count(row.errors), row.rebalances == 0 ? "–" : human_count(row.rebalances),
               g.standstill_ns < 0 ? "–" : g.standstill_ns == 0 ? "none" : human_duration(g.standstill_ns)});
  }
  page.table(table, 2);
  if (rows.size() < total)
    page.line(2, Style::dim,
              format_text("… {} more. Details follow for the first {} (--group NAME shows one group, --all every group)",
                          human_count(total - rows.size()), groups_detailed));
  if (std::ranges::any_of(rows, [](const OverviewRow& row) { return row.lag >= 0 && row.with_lag < row.partitions; }))
    page.line(2, Style::dim, "Only partitions whose offsets were captured are counted. A group may have more, and more lag.");
}

}  // namespace

void compose(Page& page, const GroupsSeen& seen, bool all) {
  page.section("nothing");
  if (seen.groups.empty() && beyond_budget(seen.limits).empty()) page.line(0, "No groups were found.");
  std::vector<OverviewRow> rows = worst_groups(seen, all);
  if (!rows.empty()) compose_overview(page, rows, seen);
  if (rows.size() < seen.groups.size()) rows.resize(groups_detailed);
  for (const OverviewRow& row : rows) {
    page.blank();
    Printer{page, seen, *row.group, all}.print();
  }
  compose_limits(page, seen.limits);
}

}  // namespace kparse::analysis::groups
