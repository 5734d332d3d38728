// SPDX-License-Identifier: MIT
#include "analysis/report/limits.h"

#include <algorithm>
#include <iterator>

#include <fmt/format.h>

#include "render/human.h"
#include "analysis/report/report.h"
#include "analysis/report/text_parts.h"

namespace kparse::report {
namespace {

using Why = FullTable::Why;

/// Of each kind of list in the rows of tables, how many were cut.
std::vector<FullTable> cut_lists(const Report& r) {
  std::vector<FullTable> out;
  const auto look_at = [&out](std::string_view name, const auto& list) {
    if (!list.cut()) return;
    auto kind = std::ranges::find(out, name, &FullTable::name);
    if (kind == out.end()) kind = out.insert(kind, {std::string(name), list.limit(), 0, Why::list});
    ++kind->left_out;
  };
  for (const NamedTopic& t : r.topics) {
    look_at("producers of a topic", t.row.produced.clients);
    look_at("consumers of a topic", t.row.fetched.clients);
    look_at("partition numbers of a topic", t.row.partitions);
  }
  for (const auto* c : r.data.clients.sorted()) {
    look_at("APIs and versions of a client", c->row.calls);
    look_at("hosts of a client", c->row.hosts);
    look_at("proxied hosts of a client", c->row.proxied);
    look_at("servers of a client", c->row.servers);
  }
  for (const auto* g : r.data.groups.sorted()) {
    look_at("APIs and versions of a group", g->row.calls);
    look_at("members of a group", g->row.members);
    look_at("clients of a group", g->row.clients);
    look_at("coordinators of a group", g->row.coordinators);
  }
  for (const NamedError& e : r.errors) look_at("clients with an error", e.row.clients);
  for (const auto* t : r.data.tls.sorted()) {
    look_at("TLS fingerprints", t->row.fingerprints);
    look_at("server certificates", t->row.certificates);
    look_at("client certificates", t->row.client_certificates);
  }
  return out;
}

}  // namespace

std::vector<FullTable> limits_reached(const Report& r, const Cluster& cluster) {
  std::vector<FullTable> out;
  const auto add = [&out](const auto&... tables) { out.insert(out.end(), {tables.full()..., tables.long_keys()...}); };
  const ReportData& d = r.data;
  add(d.topics, d.headers, d.clients, d.groups, d.servers, d.endpoints, d.errors, d.tls);
  for (const auto& [name, t] : d.event_limits) out.push_back({name, t.limit, t.left_out});
  out.push_back({"topic ids", cluster.limit(), cluster.left_out()});
  out.push_back({"names", max_name, cluster.names_cut(), Why::cut});

  constexpr capture::TcpOptions most;
  const capture::TcpStats& tcp = r.summary.tcp;
  out.push_back({"live connections", most.max_connections, tcp.evicted});
  out.push_back({"connections without data", most.max_silent, tcp.silent_evicted});
  out.push_back({"closed connections", most.max_closed, tcp.maybe_old, Why::forgotten});
  out.push_back({"bytes behind holes", most.max_held, tcp.held_limit, Why::holes});
  out.push_back({"bytes behind the holes of one direction", most.max_held_direction, tcp.held_direction_limit, Why::holes});
  out.push_back({"bytes of messages behind a hole", cli::most_queued_bytes, tcp.order_limit, Why::holes});
  out.push_back({"translations and proxies", cli::Paths::most_rows, r.summary.streams.paths.rows_left_out});

  std::ranges::move(cut_lists(r), std::back_inserter(out));
  std::erase_if(out, [](const FullTable& t) { return t.left_out == 0; });
  return out;
}

std::string_view unit_of(const FullTable& t) noexcept {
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

std::string not_seen(const FullTable& t) {
  using cli::human_bytes, cli::human_count;
  switch (t.why) {
    case Why::long_key:
      return fmt::format("{} of the table \"{}\", whose names have more than {}", human_count(t.left_out), t.name,
                         human_bytes(t.limit));
    case Why::cut: return fmt::format("the ends of names of more than {}", human_bytes(t.limit));
    case Why::list:
      return fmt::format("some {} ({} cut at {})", t.name, plural(t.left_out, "list"), human_count(t.limit));
    case Why::forgotten:
      return fmt::format("whether {} without a SYN had been counted before (the last {} closed ones are remembered)",
                         plural(t.left_out, "conversation"), human_count(t.limit));
    case Why::holes:
      return fmt::format("late packets, if any: {} ended at {} {}", plural(t.left_out, "wait"), human_count(t.limit), t.name);
    case Why::rows: break;
  }
  return fmt::format("the table \"{}\" was full ({}): {} left out", t.name, human_count(t.limit), human_count(t.left_out));
}

}  // namespace kparse::report
