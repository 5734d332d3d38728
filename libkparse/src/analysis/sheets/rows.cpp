// SPDX-License-Identifier: MIT
#include "analysis/sheets/rows.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "analysis/report/section_clients.h"

namespace kparse::analysis::sheets {
namespace {

void copy_as(FieldTree& row, std::string_view name, const FieldTree& from) { row.items.emplace_back(from).name = name; }

/// A list of one member of each object.
FieldTree column_of(const FieldTree& list, std::string_view member) {
  FieldTree column{.is_list = true};
  for (const FieldTree& item : list.items) column.items.push_back(item[member]);
  return column;
}

std::uint64_t total_of(const FieldTree& list, std::string_view member) {
  std::uint64_t total = 0;
  for (const FieldTree& item : list.items) total += item[member].as<std::uint64_t>();
  return total;
}

void add_duration(FieldTree& row) {
  if (row["start"].is_null() || row["end"].is_null()) return;
  const auto start = row["start"].as<std::int64_t>(), end = row["end"].as<std::int64_t>();
  // Unsigned, because the times of a damaged capture can be further apart than a signed number holds.
  const std::uint64_t ns = static_cast<std::uint64_t>(std::max(start, end)) - static_cast<std::uint64_t>(start);
  row.add("durationMs", FieldType::milliseconds, static_cast<double>(ns) / 1e6);
}

void add_period(FieldTree& row, const FieldTree& inputs) {
  std::set<std::int64_t> times;
  for (const FieldTree& file : inputs.items)
    for (const char* member : {"firstTime", "lastTime"})
      if (!file[member].is_null()) times.insert(file[member].as<std::int64_t>());
  if (times.empty()) return;
  row.add("start", FieldType::time, *times.begin());
  row.add("end", FieldType::time, *times.rbegin());
  add_duration(row);
}

void add_verdict(FieldTree& row, const FieldTree& json) {
  const FieldTree& verdict = json["verdict"];
  copy_as(row, "verdict", verdict["result"]);
  copy_as(row, "doubt", verdict["doubt"]);
  copy_as(row, "judged", verdict);
  if (json.has("incidents")) row.add("incidents", FieldType::count, std::uint64_t{json["incidents"].items.size()});
  copy_as(row, "causes", column_of(json["incidents"], "cause"));
}

void add_finding_counts(FieldTree& row, const FieldTree& json) {
  std::vector<const FieldTree*> owners = {&json};
  for (const FieldTree& shard : json["shards"].items) owners.push_back(&shard);
  if (!owners.back()->has("findings")) return;
  std::map<std::string, std::uint64_t> counts;
  for (const FieldTree* owner : owners)
    for (const FieldTree& finding : (*owner)["findings"].items) ++counts[finding["severity"].text()];
  row.add("errorFindings", FieldType::count, counts["error"]);
  row.add("warningFindings", FieldType::count, counts["warning"]);
}

void add_not_seen(FieldTree& row, const FieldTree& seen) {
  FieldTree messages = column_of(seen["notSeen"], "message");
  for (const FieldTree& limit : seen["limits"].items)
    messages.add({}, FieldType::text, limit["name"].text() + " beyond the limit");
  copy_as(row, "notSeen", messages);
}

/// For each address with traffic, the members that other lists have about it.
std::map<std::string, FieldTree> listeners_of(const FieldTree& json) {
  std::map<std::string, FieldTree> listeners;
  for (const FieldTree& node : json["nodes"].items)
    for (const FieldTree& listener : node["listeners"].items)
      for (const char* member : {"brokerId", "rack", "clusterId"})
        copy_as(listeners[listener["address"].text()], member, node[member]);
  for (const FieldTree& broker : json["brokerLatency"].items)
    copy_as(listeners[broker["address"].text()], "latencyMs", broker["latencyMs"]);
  return listeners;
}

}  // namespace

void add_listed_rows(const RowSource& source) { source.for_each(source.add); }

void add_summary_row(const RowSource& source) {
  static constexpr SheetColumn totals[] = {{"packets"},
                                           {"kafkaConnections", "kafkaConversations"},
                                           {"requests"},
                                           {"responses"},
                                           {"unansweredRequests", "unanswered"},
                                           {"throttledResponses", "throttled"},
                                           {"producedRecords", "recordsProduced"},
                                           {"fetchedRecords", "recordsFetched"},
                                           {"controlRecords"},
                                           {"lostBytes"}};
  const FieldTree& json = source.json;
  FieldTree row;
  add_verdict(row, json);
  add_finding_counts(row, json);
  add_period(row, json["inputs"]);
  row.add("files", FieldType::count, std::uint64_t{json["inputs"].items.size()});
  for (const SheetColumn& total : totals) copy_as(row, total.name, json["seen"][total.source()]);
  row.add("errorResponses", FieldType::count, total_of(json["apis"], "failed"));
  if (json.has("topicTraffic")) {
    row.add("consumedRecords", FieldType::count, total_of(json["topicTraffic"], "recordsConsumed"));
    row.add("replicatedRecords", FieldType::count, total_of(json["topicTraffic"], "recordsReplicated"));
  }
  for (const FieldTree& api : json["apis"].items)
    if (api["api"].text() == "Produce") copy_as(row, "latencyMs", api["latencyMs"]);
  add_not_seen(row, json["seen"]);
  copy_as(row, "notJudged", json["notJudged"]);
  source.add(row, {});
}

void add_incident_rows(const RowSource& source) {
  source.for_each([&](FieldTree& row, const FieldTree& /*owner*/) {
    add_duration(row);
    for (FieldTree& member : row.items)
      if (member.name == "evidence") member.items.resize(1);
    source.add(row, {});
  });
}

void add_topic_rows(const RowSource& source) {
  // A topic that was created again has one row and several ids, so the id identifies only a topic without a name.
  const auto label = [](const FieldTree& row) {
    if (row.has("topicLabel")) return row["topicLabel"].text();
    return row[row["topic"].is_null() ? "topicId" : "topic"].text();
  };
  std::map<std::string, const FieldTree*> traffic;
  for (const FieldTree& row : source.json["topicTraffic"].items) traffic.emplace(label(row), &row);
  const FieldTree unknown;
  source.for_each([&](FieldTree& row, const FieldTree& /*owner*/) {
    const auto found = traffic.find(label(row));
    source.add(row, found != traffic.end() ? *found->second : unknown);
  });
}

void add_broker_rows(const RowSource& source) {
  std::map<std::string, FieldTree> listeners = listeners_of(source.json);
  // The JSON repeats an address for each name that advertises it, which a column's sum would count twice.
  std::set<std::string> written;
  for (const FieldTree& broker : source.json["brokers"].items) {
    const std::string address = broker["address"].text();
    if (!address.empty() && written.insert(address).second) source.add(listeners[address], broker);
  }
}

void add_client_rows(const RowSource& source) {
  // The JSON has a row for each combination of client id, software and user, and so often several for one client.
  const Description clients = [&source](FieldVisitor& visitor) {
    const std::vector<std::string> captures;
    Fields fields(visitor, captures);
    report::describe_folded_clients(fields, report::Report(source.summary));
  };
  source.sheet.read_rows(clients, source.list, source.add);
}

void add_timeline_rows(const RowSource& source) {
  std::vector<FieldTree> steps;
  const auto add_series = [&steps](const FieldTree& series, const FieldTree& /*owner*/) {
    if (!series["labels"].items.empty()) return;
    const std::vector<FieldTree>& values = series["values"].items;
    steps.resize(values.size());
    for (std::size_t i = 0; i < values.size(); ++i) copy_as(steps[i], series["name"].text(), values[i]);
  };
  const FieldTree json =
      read_fields(source.describe, {"timeline.series.labels", "timeline.series.values"}, source.list, add_series);
  const FieldTree& timeline = json["timeline"];
  const std::int64_t step_ns = timeline["stepMs"].as<std::int64_t>() * 1'000'000;
  std::int64_t index = 0;
  for (const FieldTree& values : steps) {
    FieldTree row;
    row.add("time", FieldType::time, timeline["start"].as<std::int64_t>() + index++ * step_ns);
    copy_as(row, "values", values);
    source.add(row, timeline);
  }
}

void add_producer_rows(const RowSource& source) {
  source.for_each([&](FieldTree& row, const FieldTree& /*owner*/) {
    if (!row["requestsSeen"].as<bool>()) row.forget_zeros();
    source.add(row, {});
  });
}

void add_transaction_rows(const RowSource& source) {
  source.for_each([&](FieldTree& row, const FieldTree& producer) {
    row.add("records", FieldType::count, total_of(row["partitions"], "records"));
    // Its writes may have gone to a broker that was not captured.
    row.forget_zeros();
    source.add(row, producer);
  });
}

}  // namespace kparse::analysis::sheets
