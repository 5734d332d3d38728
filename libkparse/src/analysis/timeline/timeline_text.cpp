// SPDX-License-Identifier: MIT
// The report's tables that come from the timeline.
#include <algorithm>

#include "analysis/common/most_important.h"
#include "analysis/render/sparkline.h"
#include "analysis/report/text_parts.h"
#include "analysis/timeline/buckets.h"
#include "analysis/timeline/timeline_view.h"
#include "base/support/format.h"
#include "base/support/sort_rows.h"

namespace kparse::analysis::timeline {
namespace {

using report::brief_count;
using report::brief_percentile;

/// With fewer buckets a sparkline shows nothing.
constexpr std::size_t least_buckets = 24;
constexpr std::size_t spark_width = 22;

void compose_roles(Page& page, const View& view) {
  const auto& roles = view.timeline.roles;
  if (!roles.contains(Role::replication) && !roles.contains(Role::controller)) return;
  Table table = table_with_sparklines(view,
                                      {{"Traffic"},
                                       {"requests", Align::right},
                                       {"bytes", Align::right},
                                       {"produced", Align::right},
                                       {"fetched", Align::right}},
                                      {"requests over time"});
  for (const auto& [role, row] : roles) {
    const Counts sum = sum_of(row.buckets);
    table.row({role == Role::setup ? "connection setup" : std::string(name_of(role)), brief_count(sum.requests),
               human_bytes(sum.request_bytes + sum.response_bytes), brief_count(sum.produced), brief_count(sum.fetched),
               spark(view.counts(row, &Counts::requests))});
  }
  page.section("traffic");
  page.blank();
  page.table(table, 0);
}

std::vector<Column> latency_columns(const char* title) {
  return {{title}, {"p50", Align::right}, related_column("p99"), related_column("max")};
}

void compose_brokers(Page& page, const View& view) {
  std::vector<const BrokerRow*> rows;
  for (const BrokerRow& broker : view.nodes)
    if (broker.row->latency.count() > 0) rows.push_back(&broker);
  if (rows.empty()) return;
  const std::size_t most = view.report.rows_shown(12);
  Table table =
      table_with_sparklines(view, latency_columns("Latency by broker"), {"max over time", "responses over time"});
  // One scale for all, so that the slow one stands out.
  const double top = highest(view.max_latency_ms(view.timeline.total));
  for (const std::size_t i : most_important(rows, most, [](const BrokerRow* b) { return b->row->latency.max(); })) {
    const BrokerRow* const b = rows[i];
    const Histogram& h = b->row->latency;
    table.row({b->id ? format_text("{} ({}{})", b->name(), printable(b->address), b->inferred ? ", inferred" : "")
                     : printable(b->name()),
               brief_percentile(h, 50), brief_percentile(h, 99), brief_percentile(h, 100),
               spark(view.max_latency_ms(*b->row), top), spark(view.counts(*b->row, &Counts::responses))});
  }
  page.section("broker-latency");
  page.blank();
  page.table(table, 0);
  report::and_more(page, most, rows.size(), "brokers");
  report::text_queued_by_broker(page, view.report);
}

void compose_topics(Page& page, const View& view) {
  std::vector<std::pair<std::int64_t, const TopicRow*>> rows;
  for (const TopicRow& topic : view.topics)
    if (topic.row.latency.count() > 0) rows.emplace_back(topic.row.latency.percentile(99), &topic);
  if (rows.empty()) return;
  sort_rows(rows, std::greater(), [](const auto& entry) { return entry.first; });
  const std::size_t most = view.report.rows_shown(3);
  Table table =
      table_with_sparklines(view, latency_columns("Produce latency by topic"), {"max over time", "records over time"});
  const double top = highest(view.max_latency_ms(view.timeline.total));
  for (std::size_t i = 0; i < std::min(most, rows.size()); ++i) {
    const auto& [label, row] = *rows[i].second;
    table.row({label.shown().empty() ? "(others)" : report::shown(label.shown()), brief_percentile(row.latency, 50),
               brief_percentile(row.latency, 99), brief_percentile(row.latency, 100),
               spark(view.max_latency_ms(row), top), spark(view.counts(row, &Counts::produced))});
  }
  page.section("topic-latency");
  page.blank();
  page.table(table, 0);
  report::and_more(page, most, rows.size(), "topics", view.timeline.topics.contains({}));
}

void compose_lag(Page& page, const View& view) {
  if (view.groups.empty()) return;
  const std::size_t most = view.report.rows_shown(10);
  Table table = table_with_sparklines(
      view, {{"Lag by group"}, {"peak", Align::right}, {"at"}, {"worst partition"}, {"its lag", Align::right}},
      {"lag over time"});
  const auto records = [](std::int64_t n) { return human_count(static_cast<std::uint64_t>(n)); };
  for (std::size_t i = 0; i < std::min(most, view.groups.size()); ++i) {
    const GroupRow& group = view.groups[i];
    const bool lagged = group.worst != nullptr;
    table.row({report::shown(group.name), records(group.lag->peak),
               time_of_day(group.lag->at.time_ns, view.summary.run),
               lagged ? report::shown(view.partition_name(*group.worst)) : std::string(report::none),
               lagged ? records(group.worst->peak) : std::string(report::none), spark(view.lag(*group.lag))});
  }
  page.section("lag");
  page.blank();
  page.table(table, 0);
  report::and_more(page, most, view.groups.size(), "groups", view.report.data.groups.left_out > 0);
}

}  // namespace

Table table_with_sparklines(const View& view, std::vector<Column> columns,
                            std::initializer_list<const char*> sparklines) {
  if (view.report.sparklines && view.size() >= least_buckets)
    for (const char* title : sparklines) columns.push_back({title});
  return Table(std::move(columns));
}

std::string spark(const Values& values, double top) {
  return sparkline(values, std::max(top, highest(values)), spark_width);
}

void compose(Page& page, const View& view) {
  if (view.report.shows_brokers_traffic()) compose_roles(page, view);
  compose_brokers(page, view);
  if (!view.report.shows_all()) return;
  compose_topics(page, view);
  compose_lag(page, view);
}

}  // namespace kparse::analysis::timeline
