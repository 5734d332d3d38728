// SPDX-License-Identifier: MIT
// The functions of ReportObserver that hand over or drop what it has counted.
#include "analysis/common/topic_names.h"
#include "analysis/report/report_observer.h"
#include "kparse/analysis/summary.h"

namespace kparse::analysis::report {

// Clients, servers and TLS are counted when a connection closes, so a snapshot closes copies of the open ones.
void ReportObserver::snapshot(Summary& summary) const {
  if (clusters_ != nullptr) summary.cluster_ids = cluster_ids_of(clusters_->brokers());
  Traffic& traffic = summary.traffic.emplace(data_.copy());
  ReportData open(data_.budget);
  KeyBuilder key;
  conversations_.each([&](std::uint64_t, ConversationState c) { close(c, c.connection->proxied, open, key); });
  tls_.each([&](std::uint64_t, const ConversationInfo* c) { add_tls(open.tls, key, c->server, *c->tls); });
  traffic.merge(open.take(), data_.budget.mib << 20);
  traffic.seen.conversations = summary.run.connections.all;  // Open ones without Kafka messages have no state here.
}

Rows<ClientRow> ReportObserver::take_clients() {
  return std::exchange(data_.clients, ClientTable(data_.budget)).take();
}

void ReportObserver::forget_past() {
  if (data_.servers.is_filling()) data_.servers = ServerTable(data_.budget);
  if (data_.endpoints.is_filling()) data_.endpoints = EndpointTable(data_.budget);
  brokers_ = {};
}

void ReportObserver::finish(Summary& summary) {
  conversations_.each([this](std::uint64_t, ConversationState& c) { close(c, {}, data_, key_); });
  conversations_.clear();
  if (clusters_ != nullptr) summary.cluster_ids = cluster_ids_of(clusters_->brokers());
  summary.traffic.emplace(data_.take());
}

}  // namespace kparse::analysis::report
