// SPDX-License-Identifier: MIT
// The table with one row for each broker, and the racks of consumers.

#include "analysis/render/human.h"
#include "analysis/report/report.h"
#include "analysis/report/text_parts.h"
#include "base/support/format.h"

namespace kparse::analysis::report {
namespace {

/// "10.0.0.1:9091 (replication), :9092 (clients)". A broker that was seen only with clients needs no purposes.
std::string listeners_text(const Report& r, const Node& node) {
  const bool internal = std::ranges::any_of(node.addresses, [&](const std::string& address) {
    return r.nodes.at(address).replication || r.nodes.at(address).controller;
  });
  std::vector<std::string> items;
  std::string_view host;
  for (const std::string& address : node.addresses) {
    const bool same_host = std::exchange(host, without_port(address)) == without_port(address);
    items.push_back(shown(address.substr(same_host ? host.size() : 0)));
    if (const auto purposes = r.nodes.at(address).purposes(); internal && !purposes.empty())
      items.back() += format_text(" ({})", join_text(purposes, " and "));
  }
  return join_text(items, ", ");
}

bool is_inferred(const Report& r, const Node& node) {
  return std::ranges::any_of(node.addresses, [&](const std::string& address) { return r.nodes.at(address).inferred; });
}

bool has_only_tls(const Report& r, const Node& node) {
  return std::ranges::any_of(r.data.tls.by_key, [&](const auto& entry) {
    return std::ranges::any_of(node.advertised, [&](const std::string& name) {
      return model::match(name, entry.second.server) == model::Match::yes;
    });
  });
}

const char* why_without_traffic(const Report& r, const Node& node) {
  if (has_only_tls(r, node)) return "(only TLS seen)";
  for (const auto& [address, listener] : r.nodes.listeners)
    if (listener.shared.contains(node.id.value_or(-1))) return "(at a shared address)";
  // A server without an id may be this broker.
  const bool unmatched =
      std::ranges::any_of(r.nodes.all, [](const Node& other) { return !other.id && !other.addresses.empty(); });
  return unmatched ? "(address unknown)" : "(no messages seen)";
}

/// A client that cannot resolve a name may give up at once, and then looks like a tool that lists metadata.
void text_unused_address(Page& page, const Report& r, const Node& node) {
  if (node.advertised.empty() ||
      !std::ranges::all_of(r.data.apis, [](const auto& api) { return model::is_preparation(api.first); }))
    return;
  for (const auto& entry : r.nodes.listeners)
    if (model::match(node.advertised.front(), entry.first) == model::Match::yes) return;
  page.paragraph(format_text("These clients only looked up the cluster. If one was meant to do more, check that it can "
                             "resolve and reach {}, which the broker's advertised.listeners sets.",
                             shown(node.advertised.front())),
                 0);
}

std::vector<std::string> node_cells(const Report& r, const Node& node) {
  ServerRow sum;
  for (const std::string& address : node.addresses)
    if (const ServerRow* const traffic = r.nodes.at(address).traffic) sum.merge(ServerRow(*traffic));
  const std::string dash(none);
  std::string id = node.id ? format_text("{}{}", *node.id, is_inferred(r, node) ? "*" : "") : dash;
  if (!node.id && !r.nodes.at(node.addresses.front()).shared.empty()) id = "several";
  std::vector<std::string> cells{listeners_text(r, node),        id,
                                 human_count(sum.connections),   human_count(sum.requests),
                                 human_bytes(sum.request_bytes), human_bytes(sum.response_bytes)};
  if (sum.connections == 0) cells = {why_without_traffic(r, node), id, dash, dash, dash, dash};
  cells.push_back(node.advertised.empty() ? dash : listed(node.advertised, r.rows_shown(3), false));
  return cells;
}

void text_consumer_racks(Page& page, const Report& r) {
  if (!r.details || r.consumer_racks.empty()) return;
  Table table({{"Consumer"}, key_column("host"), {"rack"}});
  const std::size_t most = r.rows_shown(12);
  for (const ConsumerRack& consumer : r.consumer_racks)
    if (table.size() < most) table.row({shown(consumer.client_id), shown(consumer.host), shown(consumer.rack)});
  page.blank();
  page.table(table, 0);
  and_more(page, most, r.consumer_racks.size(), "consumers");
}

}  // namespace

void describe_nodes(Fields& f, const Report& r) {
  if (!r.edges) return;  // Only the incident analysis tells clusters and purposes apart.
  f.rows("nodes", r.nodes.all, [&](const Node& node) {
    f.integer("brokerId", node.id.value_or(0), node.id.has_value());
    f.text_or_null("clusterId", node.cluster);
    f.text_or_null("rack", node.rack);
    f.texts("advertised", node.advertised);
    f.rows("listeners", node.addresses, [&](const std::string& address) {
      f.text("address", address);
      f.texts("serves", r.nodes.at(address).purposes());
      f.flag("inferred", r.nodes.at(address).inferred);
    });
  });
  if (!r.details) return;
  f.rows("consumerRacks", r.consumer_racks, [&](const ConsumerRack& consumer) {
    f.text("clientId", consumer.client_id);
    f.text("address", consumer.host);
    f.text("rack", consumer.rack);
  });
}

void text_brokers(Page& page, const Report& r) {
  std::vector<const Node*> nodes;
  for (const Node& node : r.nodes.all)
    if (node.id || r.nodes.at(node.addresses.front()).traffic != nullptr) nodes.push_back(&node);
  // The table of latencies has the brokers. What they advertise matters where clients got no further than Metadata.
  const bool only_lookups =
      std::ranges::all_of(r.data.apis, [](const auto& api) { return model::is_preparation(api.first); });
  if (nodes.empty() || !(r.details || r.shows_all() || only_lookups)) return;
  std::vector<Column> columns{list_column("Broker"),       {"id", Align::right},       {"conns", Align::right},
                              {"requests", Align::right},  {"bytes in", Align::right}, related_column("bytes out"),
                              text_column("advertised as")};
  const bool racks = r.details && std::ranges::any_of(nodes, [](const Node* node) { return !node->rack.empty(); });
  std::set<std::string_view> clusters;
  for (const Node* node : nodes)
    if (!node->cluster.empty()) clusters.insert(node->cluster);
  if (racks) columns.push_back({"rack"});
  if (clusters.size() > 1) columns.push_back({"cluster"});
  Table table(std::move(columns));
  const std::size_t most = r.rows_shown(12), count = nodes.size();
  nodes.resize(std::min(most, count));
  for (const Node* node : nodes) {
    std::vector<std::string> cells = node_cells(r, *node);
    if (racks) cells.push_back(node->rack.empty() ? std::string(none) : shown(node->rack));
    if (clusters.size() > 1) cells.push_back(node->cluster.empty() ? std::string(none) : shown(node->cluster));
    table.row(std::move(cells));
  }
  page.blank();
  page.table(table, 0);
  and_more(page, most, count, "brokers", r.data.servers.left_out > 0);
  if (std::ranges::any_of(nodes, [&](const Node* node) { return is_inferred(r, *node); }))
    page.line(0, Style::dim, "* The broker behind an address was inferred from the traffic.");
  text_unused_address(page, r, *nodes.front());
  text_consumer_racks(page, r);
}

}  // namespace kparse::analysis::report
