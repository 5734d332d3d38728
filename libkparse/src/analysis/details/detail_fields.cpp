// SPDX-License-Identifier: MIT
#include "analysis/common/members.h"
#include "analysis/common/phrases.h"
#include "analysis/details/everything.h"
#include "analysis/trace/trace_out.h"
#include "base/support/sort_rows.h"
#include "kparse/convert.h"

namespace kparse::analysis::details {
namespace {

// JSON (report, details.groups): `members` counts all members that were seen, and `currentMembers` counts those at the
// end of the capture.
void describe_groups(Fields& f, const groups::GroupsSeen& seen) {
  using groups::What;
  f.rows("groups", seen.groups, [&](const groups::Group& g) {
    f.text("group", g.name);
    f.text_or_null("clusterId", g.cluster_id);
    f.text("type", kparse::name_of(g.kind), g.kind_known);
    f.count("members", admitted_members(g).size());
    f.count("currentMembers", count_current_members(g));
    f.count("generations", g.generations);
    f.count("joins", count_events(g, What::joined));
    f.count("leaves",
            count_events(g, What::leave) + count_events(g, What::static_leave) + count_events(g, What::removed));
    f.count("fenced", count_events(g, What::fenced));
    f.duration_or_null("standstillMs", g.standstill_ns);
    f.integer_or_null("lag", total_lag(g, seen));
  });
}

void describe_transactions(Fields& f, const txns::TxnsSeen& seen) {
  const TxnTotals totals = totals_of(seen);
  f.object("transactions", [&] {
    f.count("producers", seen.producers.size());
    f.count("transactional", totals.transactional);
    f.count("committed", totals.committed);
    f.count("aborted", totals.aborted);
    f.count("endedOtherwise", totals.others);
    f.count("open", totals.open);
    f.count("repeatedBatches", totals.repeated);
    f.count("sequenceGaps", totals.gaps);
    f.count("heldBack", seen.held.size());
  });
}

/// Adds the id that Metadata gave for a topic that was only fetched by name.
void describe_topic(Fields& f, TopicLabel label, const DetailsSeen& seen) {
  if (label.id.empty()) label.id = seen.topics.id_of(label.name);
  f.topic(label);
}

void describe_delays(Fields& f, const Everything& all) {
  f.rows("delays", measured_delays(all), [&](const trace::Delay* row) {
    describe_topic(f, all.trace.names.label(row->topic), all.details);
    const trace::Actor& reader = all.trace.actors[row->actor];
    f.text("client", reader.who.client_id);
    f.text_or_null("host", reader.who.address);
    f.text_or_null("group", reader.group);
    f.count("records", row->ns.count());
    trace::describe_delay(f, *row);
  });
}

void describe_fetches(Fields& f, const DetailsSeen& seen) {
  std::vector<std::pair<PartitionKey, Leadership>> leaders(seen.leaders.begin(), seen.leaders.end());
  sort_rows(leaders, {}, [&seen](const auto& row) {
    const TopicLabel& topic = seen.topics.label(row.first.topic);
    return std::tie(topic.shown(), topic.id, row.first);
  });
  f.rows("leaders", leaders, [&](const auto& row) {
    f.partition(row.first, seen.topics);
    f.integer_or_null("leader", row.second.leader);
    f.integer_or_null("epoch", row.second.epoch);
    f.count("changes", row.second.changes);
    f.count("errors", row.second.errors);
  });
  f.rows("throttled", seen.throttled, [&](const auto& row) {
    const std::string_view api = name_of_api(row.first.first);
    f.text("api", api.empty() ? "?" : api);
    f.text("client", row.first.second);
    f.count("answers", row.second.answers);
    f.integer("sumMs", row.second.sum_ms);
    f.integer("maxMs", row.second.most_ms);
  });
  f.rows("fetchSessions", seen.sessions, [&](const auto& row) {
    const Sessions& s = row.second;
    f.text("client", row.first);
    f.count("full", s.full);
    f.count("incremental", s.incremental);
    f.count("sessionless", s.sessionless);
    f.count("opened", s.opened);
    f.count("refused", s.refused);
    f.count("lost", s.lost);
    f.count("broken", s.broken);
    f.count("closed", s.closed);
  });
  // JSON (report, details.stuck): Each entry is a client's longest time at one fetch offset. `behind` counts the
  // records that the client could still read.
  f.rows("stuck", seen.stuck, [&](const Stuck& row) {
    const StuckFetch& fetch = row.fetch;
    f.text("client", fetch.client_id);
    f.text("host", host_of(fetch.host));
    describe_topic(f, row.topic, seen);
    f.integer("partition", fetch.partition);
    f.integer("offset", fetch.offset);
    f.integer("behind", fetch.behind);
    f.count("answers", fetch.responses);
    f.duration_or_null("ms", fetch.last.time_ns - fetch.first.time_ns);
  });
}

}  // namespace

void describe(Fields& f, const Everything& all) {
  f.object("details", [&] {
    describe_groups(f, all.groups);
    describe_transactions(f, all.txns);
    describe_delays(f, all);
    describe_fetches(f, all.details);
    if (all.with_network != nullptr) describe_network(f, *all.with_network);
    f.limits(limits_reached(all));
  });
}

}  // namespace kparse::analysis::details
