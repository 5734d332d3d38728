// SPDX-License-Identifier: MIT
// Memory is bounded: which bounds a capture reached, and what that cost.
#include <algorithm>
#include <iterator>

#include "analysis/common/bounded_table.h"
#include "base/support/format.h"
#include "capture/tcp/tcp.h"
#include "model/core/connection_limit.h"
#include "analysis/pipeline/event_order.h"
#include "analysis/render/human.h"
#include "analysis/report/headers/headers.h"
#include "analysis/report/report.h"
#include "analysis/report/text_parts.h"

namespace kparse::analysis::report {
namespace {

using Why = TableLimit::Why;

/// Of each kind of list in the rows of tables, how many were cut.
std::vector<TableLimit> cut_lists(const Report& r) {
  std::vector<TableLimit> out;
  const auto look_at = [&out](std::string_view name, const auto& list) {
    if (!list.cut()) return;
    auto kind = std::ranges::find(out, name, &TableLimit::name);
    if (kind == out.end()) kind = out.insert(kind, {std::string(name), list.limit(), 0, Why::list});
    ++kind->left_out;
  };
  for (const NamedTopic& t : r.topics) {
    look_at("producers of a topic", t.row.produced.clients);
    look_at("consumers of a topic", t.row.fetched.clients);
    look_at("partition numbers of a topic", t.row.partitions);
  }
  for (const auto& [key, c] : r.data.clients.by_key) {
    look_at("APIs and versions of a client", c.calls);
    look_at("hosts of a client", c.hosts);
    look_at("proxied hosts of a client", c.proxied);
    look_at("servers of a client", c.servers);
  }
  for (const auto& [key, g] : r.data.groups.by_key) {
    look_at("APIs and versions of a group", g.calls);
    look_at("members of a group", g.members);
    look_at("clients of a group", g.clients);
    look_at("coordinators of a group", g.coordinators);
  }
  for (const NamedError& e : r.errors) look_at("clients with an error", e.row.clients);
  for (const auto& [key, t] : r.data.tls.by_key) {
    look_at("TLS fingerprints", t.fingerprints);
    look_at("server certificates", t.certificates);
    look_at("client certificates", t.client_certificates);
  }
  return out;
}

}  // namespace

std::vector<TableLimit> limits_reached(const Report& r) {
  std::vector<TableLimit> out;
  const Traffic& d = r.data;
  const auto each_table = [&d](const auto& visit) {
    visit("topics", d.topics);
    visit("header names by topic", d.headers);
    visit("clients", d.clients);
    visit("groups", d.groups);
    visit("servers", d.servers);
    visit("advertised brokers", d.endpoints);
    visit("errors", d.errors);
    visit("kinds of TLS", d.tls);
    visit("schemas by topic and producer", d.schemas);
  };
  each_table([&out](const char* name, const auto& t) { out.push_back({name, t.by_key.size(), t.left_out}); });
  each_table([&out](const char* name, const auto& t) { out.push_back({name, max_key, t.too_long, Why::long_key}); });
  const auto add_by_client = [&out](const char* name, const auto& t) {
    out.push_back({name, t.by_key.size(), t.left_out});
    out.push_back({name, max_client_key, t.too_long, Why::long_key});
  };
  add_by_client("clients by topic", d.topic_clients);
  add_by_client("header names by client", d.client_headers);
  for (const auto& [name, t] : d.event_limits) out.push_back(t);
  out.push_back(r.summary.topic_ids);
  out.push_back({"names", max_name, r.summary.names_cut, Why::cut});

  constexpr capture::TcpOptions most;
  const capture::TcpStats& tcp = r.summary.tcp;
  out.push_back({"live connections", model::open_connection_limit(r.summary.memory_budget), tcp.evicted});
  out.push_back({"connections without data", most.max_silent, tcp.silent_evicted});
  out.push_back({"closed connections", most.max_closed, tcp.maybe_old, Why::forgotten});
  out.push_back({"bytes behind holes", most.max_held, tcp.held_limit, Why::holes});
  out.push_back({"bytes behind the holes of one direction", most.max_held_direction, tcp.held_direction_limit, Why::holes});
  out.push_back({"bytes of messages behind a hole", most_queued_bytes, tcp.order_limit, Why::holes});
  out.push_back({"translations and proxies", Paths::most_rows, r.summary.streams.paths.rows_left_out});

  std::ranges::move(cut_lists(r), std::back_inserter(out));
  std::erase_if(out, [](const TableLimit& t) { return t.left_out == 0; });
  return out;
}

std::string_view unit_of(const TableLimit& t) noexcept {
  switch (t.why) {
    case Why::long_key:
    case Why::cut: return "bytes of a name";
    case Why::list: return "entries of a list";
    case Why::holes: return "bytes";
    case Why::rows:
    case Why::forgotten: break;
  }
  return "rows";
}

std::string not_seen(const TableLimit& t) {
  switch (t.why) {
    case Why::long_key:
      return format_text("{}: {} skipped because of names longer than {}", t.name, human_count(t.left_out),
                         human_bytes(t.limit));
    case Why::cut: return format_text("names longer than {} were truncated", human_bytes(t.limit));
    case Why::list:
      return format_text("{}: {} truncated at {} entries", t.name, plural(t.left_out, "list"), human_count(t.limit));
    case Why::forgotten:
      return format_text("{} without a SYN may be counted twice (only the last {} closed connections are remembered)",
                         plural(t.left_out, "connection"), human_count(t.limit));
    case Why::holes:
      return format_text("stopped waiting for missing TCP segments {} (the {} reorder buffer was full)", t.left_out == 1 ? "once" : plural(t.left_out, "time"), human_bytes(t.limit));
    case Why::rows: break;
  }
  return format_text("too many {} (limit {}): {} omitted", t.name, human_count(t.limit), human_count(t.left_out));
}

}  // namespace kparse::analysis::report
