// SPDX-License-Identifier: MIT
// The timeline, and the figures that come from it, as fields.
#include <algorithm>
#include <utility>

#include "analysis/common/most_important.h"
#include "analysis/common/phrases.h"
#include "analysis/common/topic_index.h"
#include "analysis/timeline/buckets.h"
#include "analysis/timeline/timeline_view.h"

namespace kparse::analysis::timeline {
namespace {

double in_ms(double ns) { return ns * 1e-6; }

/// Leaves out a series that has only zeros.
template <class Labels>
void describe_series(Fields& f, std::string_view name, std::string_view unit, const Labels& labels,
                     const Values& values) {
  if (std::ranges::all_of(values, [](const auto& value) { return value.value_or(0) == 0; })) return;
  f.object({}, [&] {
    f.text("name", name);
    f.text("unit", unit);
    f.object("labels", labels);
    f.each("values", Nesting::list, values, [&](const std::optional<double>& value) {
      if (unit == "ms") {
        f.add({}, FieldType::milliseconds, value.value_or(0), value.has_value());
      } else {
        f.count({}, static_cast<std::uint64_t>(std::clamp(value.value_or(0), 0.0, 1e19)), value.has_value());
      }
    });
  });
}

template <class Labels>
void describe_row(Fields& f, const View& view, const Row& row, const Labels& labels) {
  struct Counter {
    std::string_view name, unit;
    std::uint64_t Counts::* member;
  };
  static constexpr Counter counters[] = {{"requests", "requests", &Counts::requests},
                                         {"responses", "responses", &Counts::responses},
                                         {"errors", "responses", &Counts::errors},
                                         {"requestBytes", "bytes", &Counts::request_bytes},
                                         {"responseBytes", "bytes", &Counts::response_bytes},
                                         {"recordsProduced", "records", &Counts::produced},
                                         {"recordsFetched", "records", &Counts::fetched},
                                         {"recordsReplicated", "records", &Counts::replicated},
                                         {"throttleTime", "ms", &Counts::throttle_ms}};
  for (const Counter& counter : counters)
    describe_series(f, counter.name, counter.unit, labels, view.counts(row, counter.member));
  describe_series(f, "meanLatency", "ms", labels, view.mean_latency_ms(row));
  describe_series(f, "maxLatency", "ms", labels, view.max_latency_ms(row));
}

/// The busiest topics have their own series, and the others share those without a label.
void describe_topic_series(Fields& f, const View& view) {
  std::vector<std::uint64_t> bytes;
  for (const TopicRow& topic : view.topics) {
    const Counts sum = sum_of(topic.row.buckets);
    bytes.push_back(sum.request_bytes + sum.response_bytes);
  }
  const auto busiest = most_important(bytes, view.report.rows_shown(Timeline::max_rows), std::identity());
  Row others;
  for (std::size_t i = 0; i < view.topics.size(); ++i) {
    const TopicRow& topic = view.topics[i];
    if (topic.label.shown().empty() || !std::ranges::binary_search(busiest, i)) {
      add_buckets(others.buckets, topic.row.buckets);
    } else {
      describe_row(f, view, topic.row, [&] { f.topic(topic.label); });
    }
  }
  describe_row(f, view, others, [&] { f.topic(TopicLabel()); });
}

void describe_broker(Fields& f, const BrokerRow& broker) {
  f.text_or_null("address", broker.address);
  f.integer("broker", broker.id.value_or(0), broker.id.has_value());
}

// JSON (report, traffic): `role` is `"application"`, `"replication"`, `"controller"`, or `"setup"` for ApiVersions and
// SASL.
void describe_roles(Fields& f, const Timeline& t) {
  f.rows("traffic", t.roles, [&](const auto& entry) {
    const Counts sum = sum_of(entry.second.buckets);
    f.text("role", name_of(entry.first));
    f.count("requests", sum.requests);
    f.count("responses", sum.responses);
    f.bytes("requestBytes", sum.request_bytes);
    f.bytes("responseBytes", sum.response_bytes);
    f.count("recordsProduced", sum.produced);
    f.count("recordsFetched", sum.fetched);
    f.nest("apis", Nesting::list, [&] {
      for (const auto& api : t.apis_by_role)
        if (api.first.first == entry.first) f.object({}, [&] { report::describe_api(f, api.second); });
    });
  });
}

void describe_latencies(Fields& f, const View& view) {
  f.rows("brokerLatency", view.brokers, [&](const BrokerRow& broker) {
    describe_broker(f, broker);
    f.count("count", broker.row->latency.count());
    f.percentiles("latencyMs", broker.row->latency, in_ms);
  });
  f.rows("topicTraffic", view.topics, [&](const TopicRow& topic) {
    const Counts sum = sum_of(topic.row.buckets);
    f.topic(topic.label);
    f.count("recordsProduced", sum.produced);
    f.count("recordsConsumed", sum.fetched - sum.replicated);
    f.count("recordsReplicated", sum.replicated);
    f.percentiles("produceLatencyMs", topic.row.latency, in_ms);
  });
  // JSON (report, waiting): These are the 20 longest waits without a response.
  f.rows("waiting", view.timeline.unanswered, [&](const Unanswered& request) {
    f.text_or_null("api", name_of_api(request.api_key));
    f.integer("apiKey", request.api_key);
    f.integer("version", request.version);
    f.text_or_null("clientId", request.client_id);
    f.text("server", request.server);
    f.duration("waitedMs", request.waited_ns);
    f.place(request.request, request.request);
    f.count("conversation", request.conversation);
  });
}

void describe_lag(Fields& f, const View& view) {
  f.rows("peakLag", view.groups, [&](const GroupRow& group) {
    f.text("group", group.name);
    f.text_or_null("clusterId", group.lag->cluster_id);
    f.integer("peak", group.lag->peak);
    f.place(group.lag->at, group.lag->at);
    f.nest("partitions", Nesting::list, [&] {
      if (group.worst == nullptr) return;
      for (const PartitionLag& lag : view.timeline.lags) {
        if (lag.group != group.name) continue;
        f.object({}, [&] {
          f.topic(label_of(lag.topic, view.summary.topic_names));
          f.integer("partition", lag.partition);
          f.text_or_null("clientId", lag.client_id);
          f.integer("peak", lag.peak);
          f.place(lag.at, lag.at);
        });
      }
    });
  });
}

}  // namespace

// JSON (Timeline): Each of the `series` in the report's `timeline` has a `name`, `labels`, and one value for each time
// step, or null where nothing was measured. A series that has only zeros is omitted. A series whose label is null
// collects responses whose request was not captured, and traffic beyond the timeline's row limit or outside the 500
// largest topics.
// - The series of traffic are `requests`, `responses`, `errors` (responses with an error code), `requestBytes`,
//   `responseBytes`, `recordsProduced`, `recordsFetched` (including `recordsReplicated`), `throttleTime`, `meanLatency`
//   and `maxLatency`. They exist without labels, by `role`, by `address` and `broker`, and by `api`. For each of these
//   ways of labelling, the counts add up to the report's totals.
// - The same series exist by `.topic` and `.topicId`. They count only Produce requests, the bytes of record batches,
//   and no control records.
// - `lag` has the label `group`.
// - `latencyClass` has the label `upToMs`, the upper bound of one bucket of the latency histogram.
// - `rebalances` and `leaderChanges` have no labels.
void describe_all_series(Fields& f, const View& view) {
  const Timeline& t = view.timeline;
  const auto no_labels = [] {};
  describe_row(f, view, t.total, no_labels);
  for (const auto& entry : t.roles) describe_row(f, view, entry.second, [&] { f.text("role", name_of(entry.first)); });
  for (const BrokerRow& broker : view.brokers) describe_row(f, view, *broker.row, [&] { describe_broker(f, broker); });
  for (const auto& entry : t.apis)
    describe_row(f, view, entry.second, [&] { f.text("api", name_or_key(entry.first), entry.first != -1); });
  describe_topic_series(f, view);
  for (const GroupRow& group : view.groups)
    describe_series(f, "lag", "records", [&] { f.text("group", group.name); }, view.lag(*group.lag));
  for (std::size_t i = 0; i < t.heat_map.size(); ++i) {
    const bool bounded = i < Timeline::latency_bounds.size();
    describe_series(
        f, "latencyClass", "requests",
        [&] { f.duration("upToMs", bounded ? Timeline::latency_bounds[i] : 0, bounded); }, view.counts(t.heat_map[i]));
  }
  describe_series(f, "rebalances", "events", no_labels, view.counts(t.rebalances));
  describe_series(f, "leaderChanges", "events", no_labels, view.counts(t.leader_changes));
}

void describe(Fields& f, const View& view) {
  describe_roles(f, view.timeline);
  f.rows("internalClients", view.timeline.internal_clients, [&](const auto& client) {
    f.text("clientId", client.first);
    f.text("address", client.second);
  });
  describe_latencies(f, view);
  describe_lag(f, view);
  f.object("timeline", [&] {
    f.time("start", view.start_ns(), view.size() > 0);
    f.integer("stepMs", view.timeline.step_ns() / 1'000'000);
    f.nest("series", Nesting::list, [&] { describe_all_series(f, view); });
  });
}

}  // namespace kparse::analysis::timeline
