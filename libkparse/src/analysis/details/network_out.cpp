// SPDX-License-Identifier: MIT
#include "analysis/details/everything.h"

#include <algorithm>
#include <vector>

#include "analysis/render/human.h"
#include "base/support/format.h"
#include "base/support/sort_rows.h"

namespace kparse::analysis::details {
namespace {

constexpr std::size_t rows_shown = 12;

void describe_side(Fields& f, std::string_view name, const NetworkSide& s) {
  f.object(name, [&] {
    f.count("segments", s.segments);
    f.count("sentAgain", s.again);
    f.count("zeroWindows", s.full);
    f.duration_or_null("zeroWindowMs", s.full_ns);
    f.duration_or_null("longestZeroWindowMs", s.longest_full_ns);
    f.count("resets", s.resets);
    f.count("idleEnds", s.idle_ends);
    f.duration_or_null("shortestIdleMs", s.shortest_idle_ns);
    f.duration_or_null("longestIdleMs", s.longest_idle_ns);
  });
}

std::string times(std::uint64_t n) { return n == 1 ? std::string("once") : human_count(n) + " times"; }
std::string connections(std::uint64_t n) { return n == 1 ? std::string("1 connection") : human_count(n) + " connections"; }

void tell_side(std::vector<std::string>& lines, std::string_view who, const NetworkSide& s) {
  if (s.again > 0)
    lines.push_back(format_text("{} retransmitted {} of {} segments ({:.1f} %)", who, human_count(s.again),
                                human_count(s.segments),
                                100.0 * static_cast<double>(s.again) / static_cast<double>(s.segments)));
  if (s.full > 0) {
    std::string line = format_text("{} advertised a zero window {}", who, times(s.full));
    if (s.full_ns > 0) line += format_text(", {} in total", human_duration(s.full_ns));
    if (s.full > 1 && s.full_ns > 0) line += format_text(", longest {}", human_duration(s.longest_full_ns));
    lines.push_back(std::move(line));
  }
  if (s.resets > 0) lines.push_back(format_text("{} reset {} (RST)", who, plural(s.resets, "open connection")));
  if (s.idle_ends > 0) {
    std::string line = format_text("{} closed {} after an idle time of {}", who, connections(s.idle_ends),
                                   human_duration(s.shortest_idle_ns));
    if (s.longest_idle_ns != s.shortest_idle_ns) line += " to " + human_duration(s.longest_idle_ns);
    lines.push_back(std::move(line));
  }
}

double retransmitted_share(const NetworkRow& row) {
  return static_cast<double>(row.client.again + row.server.again) /
         static_cast<double>(std::max<std::uint64_t>(1, row.client.segments + row.server.segments));
}

/// Tail loss probes alone retransmit about 1 % on a healthy network, and many clients close connections with a RST.
bool stands_out(const NetworkRow& row) {
  const bool lossy = row.client.again + row.server.again >= 10 && retransmitted_share(row) >= 0.02;
  return lossy || row.client.full + row.server.full + row.server.resets + row.vanished > 0;
}

}  // namespace

// JSON (report, clientHosts): Only hosts with TCP problems are listed. `vanished` counts connections that were dropped
// after silence.
void describe_client_hosts(Fields& f, const Network& network) {
  f.nest("clientHosts", Nesting::list, [&] {
    for (const auto& entry : network.clients) {
      const NetworkRow& row = entry.second;
      if (row.quiet()) continue;
      f.object({}, [&] {
        f.text("address", entry.first);
        f.count("connections", row.connections);
        f.count("vanished", row.vanished);
        describe_side(f, "fromClients", row.client);
        describe_side(f, "fromBroker", row.server);
      });
    }
  });
}

void compose_client_hosts(Page& page, const Network& network, std::size_t most) {
  std::vector<std::pair<std::string_view, const NetworkRow*>> rows;
  for (const auto& [host, row] : network.clients)
    if (stands_out(row)) rows.emplace_back(host, &row);
  if (rows.empty()) return;
  sort_rows(rows, std::greater(), [](const auto& entry) { return retransmitted_share(*entry.second); });
  Table table({{"Network by client host"}, {"segments", Align::right}, {"retransmitted", Align::right}, related_column("by brokers"),
               {"zero windows", Align::right}, {"reset by broker", Align::right}, {"dropped when idle", Align::right}});
  const auto count = [](std::uint64_t n) { return n == 0 ? std::string("–") : human_count(n); };
  for (std::size_t i = 0; i < std::min(most, rows.size()); ++i) {
    const NetworkRow& row = *rows[i].second;
    table.row({printable(rows[i].first), count(row.client.segments + row.server.segments), human_share(row.client.again, row.client.segments),
               human_share(row.server.again, row.server.segments), count(row.client.full + row.server.full), count(row.server.resets),
               count(row.vanished)});
  }
  page.section("client-hosts");
  page.blank();
  page.table(table, 0);
  if (rows.size() > most) page.line(2, Style::dim, format_text("… {} more hosts (see --all)", rows.size() - most));
}

void describe_network(Fields& f, const Summary& summary) {
  const capture::TcpStats& tcp = summary.run.tcp;
  f.object("network", [&] {
    f.bytes("retransmittedBytes", tcp.retransmitted_bytes);
    f.bytes("lateBytes", tcp.late_bytes);
    f.count("keepalives", tcp.keepalives);
    f.count("strayPackets", tcp.stray_packets);
    f.rows("brokers", summary.network.value().troubled_brokers(), [&](const auto& entry) {
      const NetworkRow& row = entry.second;
      f.text("broker", entry.first);
      f.count("connections", row.connections);
      f.count("refused", row.refused);
      f.count("noAnswer", row.unheard);
      f.count("vanished", row.vanished);
      describe_side(f, "fromClients", row.client);
      describe_side(f, "fromBroker", row.server);
    });
  });
}

void compose_network(Page& page, const Summary& summary) {
  const capture::TcpStats& tcp = summary.run.tcp;
  const auto brokers = summary.network.value().troubled_brokers();
  page.section("network");
  if (brokers.empty() && tcp.stray_packets == 0 && tcp.late_bytes == 0) return;
  page.title("Network");
  std::size_t n = 0;
  for (const auto& [address, row] : brokers) {
    if (n++ >= rows_shown) break;
    std::vector<std::string> lines;
    if (row.refused > 0) lines.push_back(format_text("refused {} (RST to a SYN)", connections(row.refused)));
    if (row.unheard > 0) lines.push_back(format_text("did not respond to the SYN of {}", connections(row.unheard)));
    if (row.vanished > 0)
      lines.push_back(format_text("{} dropped on the network path while idle: the next data got no ACK, or a RST",
                                  connections(row.vanished)));
    tell_side(lines, "the broker", row.server);
    tell_side(lines, row.connections == 1 ? "the client" : "clients", row.client);
    page.line(2, "{}  {}", printable(address), lines.front());
    for (std::size_t i = 1; i < lines.size(); ++i) page.line(2 + address.size() + 2, Style::plain, lines[i]);
  }
  if (brokers.size() > rows_shown)
    page.line(2, Style::dim, format_text("… {} more (see --format json)", brokers.size() - rows_shown));
  if (tcp.late_bytes > 0)
    page.line(2, "{} arrived too late to be reassembled", human_bytes(tcp.late_bytes));
  if (tcp.stray_packets > 0) page.line(2, "{} did not belong to any connection", plural(tcp.stray_packets, "packet"));
}

}  // namespace kparse::analysis::details
