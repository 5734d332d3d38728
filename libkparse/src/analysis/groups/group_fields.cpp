// SPDX-License-Identifier: MIT
#include <algorithm>

#include "analysis/common/members.h"
#include "analysis/common/phrases.h"
#include "analysis/groups/group_out.h"
#include "base/support/saturate.h"
#include "base/support/sort_rows.h"
#include "kparse/events.h"
#include "kparse/json.h"
#include "protocol/schema/credentials.h"

namespace kparse::analysis::groups {
namespace {

// JSON (groups, groups): `lag` covers `partitionsMeasured` of the group's `partitions`, and `partial` is true if the
// real lag may be larger. `generations` counts its rebalances.
// JSON (groups, groups.events): `event` is `"join"`, `"memberId"`, `"joined"`, `"assigned"`, `"owns"`, `"epoch"`,
// `"generation"`, `"rebalance"`, `"subscribed"`, `"leave"`, `"staticLeave"`, `"removed"`, `"notListed"`, `"fenced"`,
// `"status"`, `"error"` or `"unanswered"`.
// JSON (groups, groups.members): A consumer's `assignment` lists `.topic`, `.topicId` and `partitions`. In a Streams
// group, it lists tasks by `role` (`"active"`, `"standby"` or `"warmup"`), `subtopology` and `partitions`. In a Kafka
// Connect group, it is the output of `kparse decode --payload connect-assignment`: an object with the worker's
// `.connectors` and `.tasks`. For any other protocol it is base64.
struct GroupFields {
  Fields& f;
  const GroupsSeen& seen;
  const Group& g;

  void tasks(const std::set<Task>& all) const { tasks(std::vector<Task>(all.begin(), all.end())); }
  void tasks(std::vector<Task> all) const {
    sort_rows(all);
    std::map<std::pair<StreamsTask::Role, std::string>, std::vector<std::int32_t>> partitions;
    for (const Task& task : all) partitions[{task.role, task.subtopology}].push_back(task.partition);
    f.rows("assignment", partitions, [&](const auto& entry) {
      f.text("role", role_names[static_cast<int>(entry.first.first)]);
      f.text("subtopology", entry.first.second);
      f.each("partitions", Nesting::list, entry.second, [&](std::int32_t partition) { f.integer({}, partition); });
    });
  }

  void raw_assignment(Bytes raw) const {
    JsonWriter json;
    Error error;
    const bool decoded =
        g.protocol_type == "connect" && JsonDump(JsonOptions{}).payload(json, "connect-assignment", -1, -1, raw, error);
    if (!json.ok() || error.code == Code::noMemory) throw_no_memory();
    if (!decoded && holds_credential(text(raw), Forms::certain)) return f.text("assignment", redacted_text);
    f.add("assignment", decoded ? FieldType::json : FieldType::binary, decoded ? json.view() : text(raw));
  }

  void assignment(const Assignment& a) const {
    if (!a.told || a.cut) return f.text_or_null("assignment", {});
    if (!a.raw.empty()) return raw_assignment(a.raw);
    if (!a.tasks.empty()) return tasks(a.tasks);
    f.partitions("assignment", a.partitions, seen.topics);
  }

  void member_name(std::string_view name, std::uint32_t member) const {
    f.text_or_null(name, member != 0 ? g.members[member - 1].member : std::string_view());
  }
  /// Adds the client id and the address.
  const Person& person(std::uint32_t number) const {
    static const Person nobody;
    const Person& p = number != 0 ? g.people[number - 1] : nobody;
    f.client_id("clientId", p);
    f.text_or_null("address", p.address);
    return p;
  }
  void acknowledgements(const std::map<std::int8_t, std::uint64_t>& by_type) const {
    f.counts("acknowledged", by_type, share_acknowledge_name);
  }

  void describe(const Event& e) const {
    f.place(e.first, e.at);
    f.text("event", name_of(e.what));
    f.integer_or_null("generation", e.generation);
    member_name("member", e.member);
    f.text_or_null("instance", e.instance.empty() && e.member != 0 ? g.members[e.member - 1].instance : e.instance);
    person(e.by);
    f.text_or_null("reason", e.reason);
    assignment(e.assignment);
    f.error("error", e.error);
    if (!e.call.empty()) f.text("call", e.call);
    if (e.count > 1) f.count("count", e.count);
    if (e.what == What::assigned && !e.assignment.cut) {
      f.partitions("added", e.added, seen.topics);
      f.partitions("removed", e.removed, seen.topics);
    }
    if (!e.leader.empty()) f.text("leader", e.leader);
    if (!e.protocol.empty()) f.text("protocol", e.protocol);
    if (e.what == What::generation) generation(e);
  }

  void generation(const Event& e) const {
    f.duration_or_null("standstillMs", e.standstill_ns);
    f.count("members", e.members, e.members > 0);
    f.count("synced", e.synced);
    f.rows("assignments", e.plan, [&](const auto& entry) {
      member_name("member", entry.first);
      assignment(entry.second);
    });
    if (!e.moved_known) return f.text_or_null("moved", {});
    f.rows("moved", e.moved, [&](const Moved& m) {
      f.topic(seen.topics.label(m.what.topic));
      f.integer("partition", m.what.partition);
      member_name("from", m.from);
      member_name("to", m.to);
    });
  }

  void describe(const Member& m) const {
    f.text("member", m.member);
    f.text_or_null("instance", m.instance);
    const Person& p = person(m.person);
    f.text_or_null("software", p.software);
    f.text_or_null("softwareVersion", p.software_version);
    f.text_or_null("rack", m.rack);
    f.time("joined", m.joined.time_ns, m.joined.packet != 0);
    f.text_or_null("gone", m.gone);
    f.text_or_null("goneReason", m.gone_reason);
    f.time("goneAt", m.gone_at.time_ns, !m.gone.empty());
    f.integer_or_null("generation", m.generation);
    f.count("heartbeats", m.heartbeats);
    if (m.topics_known) {
      f.texts("topics", m.topics);
      f.text_or_null("topicRegex", m.topic_regex);
    }
    if (!m.tasks.empty()) {
      tasks(m.tasks);
    } else if (m.assigned_known) {
      f.partitions("assignment", {m.assigned.begin(), m.assigned.end()}, seen.topics);
    } else {
      f.text_or_null("assignment", {});
    }
    if (!m.inferred.empty()) f.partitions("assignmentFromCommits", {m.inferred.begin(), m.inferred.end()}, seen.topics);
    if (m.acquired == 0 && m.acknowledged.empty()) return;
    f.count("acquired", m.acquired);
    acknowledgements(m.acknowledged);
  }

  void describe(const Commit& c) const {
    f.place(c.first, c.at);
    member_name("member", c.member);
    person(c.by);
    f.integer_or_null("generation", c.generation);
    f.partition(c.partition, seen.topics);
    f.integer("offset", c.offset);
    f.text_or_null("metadata", c.metadata);
    f.text_or_null("transactionalId", c.transactional_id);
    f.flag("answered", c.answered);
    f.error("error", c.error);
  }

  void describe(const Lag& l) const {
    f.partition(l.partition, seen.topics);
    f.integer_or_null("committed", l.committed);
    f.time("committedAt", l.at.time_ns, l.committed_here);
    f.count("commits", l.commits);
    f.count("failed", l.failed);
    f.integer_or_null("end", l.end.offset);
    f.time("endAt", l.end.at.time_ns, l.end.offset >= 0);
    f.integer_or_null("lag", l.lag());
  }

  void describe(const std::pair<const PartitionKey, Delivery>& entry) const {
    const Delivery& d = entry.second;
    f.partition(entry.first, seen.topics);
    f.count("acquired", d.acquired);
    f.count("redelivered", d.redelivered);
    f.integer("mostDeliveries", d.most_deliveries);
    acknowledgements(d.acknowledged);
    f.count("failed", d.failed);
    f.count("unanswered", d.unanswered);
  }

  void describe() const {
    const auto row = [this](const auto& item) { describe(item); };
    f.text("group", g.name);
    f.text_or_null("clusterId", g.cluster_id);
    f.text("type", kparse::name_of(g.kind), g.kind_known);
    f.text_or_null("protocolType", g.protocol_type);
    f.text_or_null("protocol", g.protocol);
    f.texts("coordinators", g.coordinators);
    f.rows("events", g.events, row);
    f.rows("members", admitted_members(g), row);
    f.rows("commits", g.commits, row);
    f.rows("offsets", lags(g, seen), row);
    f.rows("deliveries", g.deliveries, row);
    f.duration_or_null("standstillMs", g.standstill_ns);
    f.count("generations", g.generations);
    const OverviewRow overview = overview_of(g, seen);
    f.count("currentMembers", count_current_members(g), overview.members_known);
    f.integer_or_null("lag", overview.lag);
    f.add("partial", FieldType::boolean, overview.is_lower_bound() || !beyond_budget(seen.limits).empty(),
          overview.lag >= 0);
    f.count("partitions", overview.partitions, overview.partitions > 0);
    f.count("partitionsMeasured", overview.with_lag);
    f.count("errors", overview.errors);
  }
};

}  // namespace

OverviewRow overview_of(const Group& g, const GroupsSeen& seen) {
  OverviewRow row{.group = &g, .rebalances = g.generations, .members_known = !g.members.empty() || g.described_empty};
  for (const Lag& l : lags(g, seen)) {
    ++row.partitions;
    row.errors += l.failed;
    if (l.lag() < 0) continue;
    ++row.with_lag;
    row.lag = saturated_sum(std::max<std::int64_t>(row.lag, 0), l.lag());
  }
  if (g.partition_count > 0) row.partitions = g.partition_count;
  for (const Event& e : g.events)
    if (e.what == What::error || e.what == What::fenced) row.errors += e.count;
  for (const auto& [key, delivery] : g.deliveries) row.errors += delivery.failed;
  return row;
}

void describe(Fields& f, const GroupsSeen& seen) {
  f.rows("groups", seen.groups, [&](const Group& g) { GroupFields{f, seen, g}.describe(); });
  f.limits(seen.limits);
}

}  // namespace kparse::analysis::groups
