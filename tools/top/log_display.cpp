// SPDX-License-Identifier: MIT
#include "top/log_display.h"

#include <cmath>
#include <thread>
#include <utility>

#include "analysis/common/describe.h"
#include "analysis/incidents/incidents_out.h"
#include "analysis/render/human.h"
#include "analysis/render/json_renderer.h"
#include "top/layout.h"

namespace kparse::top {
namespace {

void describe_name(Fields& f, const Row& row, By by) {
  const bool named = row.key.kind == RowKey::Kind::named;
  f.flag("other", row.key.kind == RowKey::Kind::other);
  switch (by) {
    case By::topic:
      f.text("topic", row.key.name, named);
      f.text("topicId", row.key.name, row.key.kind == RowKey::Kind::topic_id);
      if (!row.cluster_id.empty()) f.text("clusterId", row.cluster_id);
      if (!row.with_cluster.empty()) f.text("topicLabel", row.with_cluster);
      if (row.inferred) f.flag("nameInferred", true);
      break;
    case By::client:
      f.text("clientId", row.key.name, named);
      break;
    case By::broker:
      f.text("server", row.key.name, named);
      f.integer_or_null("broker", row.broker_id.value_or(-1));
      break;
    case By::group:
      f.text("group", row.key.name, named);
      f.integer_or_null("members", row.members.value_or(-1));
      f.integer_or_null("lag", row.lag.value_or(-1));
      f.flag("partial", row.partial);
      break;
  }
}

/// `by` is empty for the totals.
void describe_row(Fields& f, const Sample& sample, const Row& row, std::optional<By> by) {
  const auto count = [&](const std::string& name, std::uint64_t value) {
    f.count(name, value);
    f.add(name + "PerSecond", FieldType::number, std::round(sample.rate(value) * 1000) / 1000);
  };
  f.time("time", sample.time_ns);
  f.duration("windowMs", sample.span_ns);
  f.text("by", by ? by_names[place(*by)] : "total");
  f.text("traffic", traffic_names[place(row.key.traffic)]);
  if (by) describe_name(f, row, *by);
  count("requests", row.counts.requests);
  if (by != By::group) {
    count("producedBytes", row.counts.produced_bytes);
    count("producedRecords", row.counts.produced_records);
    count("fetchedBytes", row.counts.fetched_bytes);
    count("fetchedRecords", row.counts.fetched_records);
  }
  if (by != By::topic) count("commits", row.counts.commits);
  count("errors", row.counts.errors);
  f.error("lastError", row.counts.last_error);
  f.duration_or_null("p50Ms", row.p50_ns.value_or(-1));
  f.duration_or_null("p99Ms", row.p99_ns.value_or(-1));
}

void describe_state(Fields& f, const Sample& sample) {
  f.count("connections", sample.connections);
  incidents::describe(f, sample.incidents);
  describe(f, sample.inferred);
  f.rows("notSeen", sample.not_seen, [&f](const NotSeen& entry) {
    f.text("what", entry.what);
    f.count("count", entry.count);
    f.text("message", entry.message);
  });
}

}  // namespace

// JSON (top): For each interval, the first object has the totals of application traffic, even if they are zero. The
// totals of replication and controller traffic follow if there is any, and then one object for each row of the table.
// - The counts cover a window of `windowMs` that ends at `time`, but `notSeen` covers the whole run.
// - A first or last window that is shorter than 100 ms counts as that long.
// - `other` is true for the row that adds up everything beyond the limit on rows.
// - `topicId` is given only if the topic's name is unknown.
// - `notSeen` can also have the values `"unreadableMessages"`, `"unreadableBatches"`, `"unmatchedResponses"`,
//   `"tableFull"` and `"renewed"`. The last means that older incidents and lag were dropped to make room.
// Columns (Other CSV output): `kparse frames`, `kparse records` and `kparse top` write a row for each object of their
// ndjson output. Leave out the rows whose `by` is `"total"` before you add up a column.
void LogDisplay::describe_rows(const Sample& sample, FieldVisitor& visitor) const {
  Fields f(visitor, *sample.captures);
  for (const Row& total : sample.totals) {
    const bool application = total.key.traffic == Traffic::application;
    if (!application && !total.active) continue;
    f.object({}, [&] {
      describe_row(f, sample, total, std::nullopt);
      if (application) describe_state(f, sample);
    });
  }
  for (const Row* row : arrange(sample, options_.arrangement, false))
    f.object({}, [&] { describe_row(f, sample, *row, options_.arrangement.by); });
}

void LogDisplay::write_text(const Sample& sample) {
  const auto write = [this](const Lines& lines) {
    for (const std::string& line : lines) out_.write(line + '\n');
  };
  if (!std::exchange(first_, false)) out_.write('\n');
  if (sample.skipped_ns > 0) write({"No packets for another " + human_duration(sample.skipped_ns) + ".", ""});
  const Layout layout(sample, Painter(options_.color), 0);
  write({layout.heading()});
  write(layout.totals());
  write(layout.not_seen());
  write(layout.incidents());
  const std::vector<const Row*> rows = arrange(sample, options_.arrangement, false);
  if (!rows.empty()) write(layout.table(options_.arrangement, rows));
}

void LogDisplay::show(Sample sample) {
  if (options_.format == Format::text) return write_text(sample);
  if (csv_) return csv_->add([&](FieldVisitor& visitor) { describe_rows(sample, visitor); });
  JsonRenderer json(out_);
  describe_rows(sample, json);
}

bool LogDisplay::attend(std::chrono::milliseconds wait) {
  out_.flush();
  std::this_thread::sleep_for(wait);
  return out_.wanted() && (options_.stop == nullptr || !*options_.stop);
}

}  // namespace kparse::top
