// SPDX-License-Identifier: MIT
#include "analysis/report/tables.h"

#include <algorithm>

namespace kparse::analysis::report {
namespace {

template <class Data, class Extract>
Traffic traffic_of(Data& data, const Extract& extract) {
  Traffic traffic;
  traffic.seen = data.seen;
  traffic.apis = data.apis.copy();
  traffic.slowest = data.slowest.copy();
  traffic.event_limits = data.event_limits;
  extract(data.topics, traffic.topics);
  extract(data.headers.by_topic, traffic.headers);
  extract(data.topic_clients, traffic.topic_clients);
  extract(data.headers.by_client, traffic.client_headers);
  extract(data.clients, traffic.clients);
  extract(data.groups, traffic.groups);
  extract(data.servers, traffic.servers);
  extract(data.endpoints, traffic.endpoints);
  extract(data.errors, traffic.errors);
  extract(data.tls, traffic.tls);
  return traffic;
}

}  // namespace

Traffic ReportData::copy() const {
  return traffic_of(*this, []<class Row>(const auto& table, Rows<Row>& rows) { rows = table.template copy<Row>(); });
}

Traffic ReportData::take() {
  return traffic_of(*this, []<class Row>(auto& table, Rows<Row>& rows) { rows = table.template take<Row>(); });
}

void Traffic::merge(Traffic&& other, std::uint64_t memory_budget) {
  const auto add = [memory_budget]<class Row>(Rows<Row>& to, Rows<Row>& from) {
    merge_rows(to, std::move(from), model::Budget::of_bytes(memory_budget).rows(Row::max_rows));
  };
  seen.merge(other.seen);
  apis.merge(other.apis);
  for (auto& [key, row] : other.apis) apis.at(key).merge(std::move(row));
  add(topics, other.topics);
  add(headers, other.headers);
  add(clients, other.clients);
  add(groups, other.groups);
  add(servers, other.servers);
  add(endpoints, other.endpoints);
  add(errors, other.errors);
  add(tls, other.tls);
  add(schemas, other.schemas);
  add(topic_clients, other.topic_clients);
  add(client_headers, other.client_headers);
  Slowest both;
  for (SlowExchange& exchange : slowest) both.add(std::move(exchange));
  for (SlowExchange& exchange : other.slowest) both.add(std::move(exchange));
  slowest = both.copy();
  for (const auto& [name, limit] : other.event_limits) {
    TableLimit& mine = event_limits[name];
    mine = {name, std::max(mine.limit, limit.limit), mine.left_out + limit.left_out};
  }
}

}  // namespace kparse::analysis::report
